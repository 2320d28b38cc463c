package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.simulate.comparison.Counterparts;

/// The new names that a change gives to remote and guest nodes and to resources, by their old names. A cluster node cannot be renamed:
/// the script removes it, and adds another.
record Renames(Map<String, String> nodes, Map<String, String> resources) {

    static Renames between(Facts before, Facts after) {
        Counterparts counterparts = new Counterparts(before, after);
        Map<String, String> nodes = new LinkedHashMap<>(counterparts.nodeNames());
        nodes.entrySet().removeIf(names -> isClusterNode(before, names.getKey()) || isClusterNode(after, names.getValue()));
        return new Renames(nodes, counterparts.resourceNames());
    }

    private static boolean isClusterNode(Facts facts, String name) {
        return facts.nodes().find(name).filter(Node::isClusterNode).isPresent();
    }

    String node(String old) {
        return nodes.getOrDefault(old, old);
    }

    String resource(String old) {
        return resources.getOrDefault(old, old);
    }

    /// For the runner: the kind, the old name and the new name of each object.
    List<String> words() {
        List<String> words = new ArrayList<>();
        nodes.forEach((old, now) -> words.addAll(List.of(SettingOwner.Kind.NODE.word(), old, now)));
        resources.forEach((old, now) -> words.addAll(List.of(SettingOwner.Kind.RESOURCE.word(), old, now)));
        return words;
    }
}
