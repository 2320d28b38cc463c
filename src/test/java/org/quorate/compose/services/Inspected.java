package org.quorate.compose.services;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.nodes.Node;
import org.quorate.compose.drop.Room;
import org.quorate.model.Design;
import org.quorate.model.Resource;
import org.quorate.model.edit.Edit;

/// Selects resources by name and reads the results of edits, for tests of the resource inspector's edits.
public final class Inspected {

    private Inspected() {
    }

    static ResourceSelection select(Design design, String... names) {
        return ResourceSelection
                .of(design, Room.facts(design), Stream.of(names).map(name -> Room.id(design, Resource.class, name)).toList())
                .orElseThrow();
    }

    static AllowedNodes nodes(Design design, String... names) {
        return new AllowedNodes(select(design, names));
    }

    static Design typed(Design design, String name, ResourceType type) {
        return new TypeChoice(select(design, name)).change(type).edit().apply(design);
    }

    /// The nodes on which a resource may run.
    public static List<String> allowed(Design design, String name) {
        return Room.facts(design).locations().allowed(Room.get(design, Resource.class, name)).stream().map(Node::name).toList();
    }

    /// Each row as its values with spaces between them; `?` stands for mixed values.
    static List<String> rows(ConstraintList<?> list) {
        return list.rows().stream()
                .map(row -> row.settings().stream().map(setting -> setting.value().orElse("?")).collect(Collectors.joining(" "))).toList();
    }

    static Edit set(ConstraintList<?> list, int row, String attribute, String value) {
        return list.rows().get(row).settings().stream().filter(setting -> setting.attribute().equals(attribute)).findFirst().orElseThrow()
                .change(value);
    }
}
