package org.quorate.compose.resources;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.compose.Verdict;
import org.quorate.compose.consequences.Consequences;
import org.quorate.compose.drop.NewService;
import org.quorate.compose.naming.Naming;
import org.quorate.compose.resources.ResourceColumn.Kind;
import org.quorate.compose.table.Table.Cell;
import org.quorate.compose.table.Table.Value;
import org.quorate.compose.table.TableEdit.Rejection;
import org.quorate.model.ClusterElement;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.NaturalId;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.edit.Edit;

/// Applies the values of one paste to the resources. All resources are replaced at once; only renaming needs a pass each.
final class ResourceWriter {

    private static final String NAME_FORM = "Enter a name that begins with a letter and has only letters, digits, '.', '_' and '-'.";
    private static final String GUEST_NODE = "remote-node";

    private final Design design;
    private final List<Resource> rows;
    private final List<ResourceColumn> columns;
    private final Set<String> names;
    private final Set<ElementId> ids;
    private final List<Resource> changed = new ArrayList<>();
    private final Map<ElementId, Value> renamed = new LinkedHashMap<>();
    private final List<GuestName> renamedGuests = new ArrayList<>();
    private final List<Rejection> rejected = new ArrayList<>();

    private record GuestName(ElementId resource, String old, String name, Value cell) {
    }

    ResourceWriter(Design design, List<Resource> rows, List<ResourceColumn> columns) {
        this.design = design;
        this.rows = rows;
        this.columns = columns;
        names = design.topology().all(ClusterElement.class).map(Element::name).collect(Collectors.toCollection(HashSet::new));
        ids = new HashSet<>(design.topology().elements().ids());
    }

    /// @return the same design if nothing changes
    Design write(List<Value> values) {
        values.stream().collect(Collectors.groupingBy(value -> value.at().row(), TreeMap::new, Collectors.toList()))
                .forEach((row, cells) -> (row < rows.size() ? Optional.of(rows.get(row)) : created(cells))
                        .ifPresent(resource -> writeRow(resource, row >= rows.size(), cells)));
        Design after = changed.isEmpty() ? design
                : Consequences.ofAgents(Edit.entered("", changed)).apply(design);
        for (GuestName guest : renamedGuests) {
            after = applied(Naming.ofGuestNode(after, guest.resource(), guest.old(), guest.name()), after, guest.cell());
        }
        for (Map.Entry<ElementId, Value> name : renamed.entrySet()) {
            after = rename(after, name.getKey(), name.getValue());
        }
        return after;
    }

    List<Rejection> rejected() {
        return rejected.stream()
                .sorted(Comparator.comparingInt((Rejection each) -> each.at().row()).thenComparingInt(each -> each.at().column()))
                .toList();
    }

    /// A row with an invalid name or agent adds nothing.
    private Optional<Resource> created(List<Value> cells) {
        Optional<Value> name = find(cells, Kind.NAME);
        Optional<Value> agent = find(cells, Kind.AGENT);
        Optional<Value> blamed = name;
        try {
            ResourceColumn.require(name.isPresent(), "A new resource needs a name.");
            String text = name.orElseThrow().text();
            ResourceColumn.require(isName(text), NAME_FORM);
            ResourceColumn.require(!names.contains(text), "The name " + text + " is already in use.");
            blamed = agent;
            Primitive primitive = NewService.of(NaturalId.free(ids::contains, Primitive.class, text), text,
                    agent.map(value -> ResourceColumn.agent(value.text())));
            names.add(text);
            ids.add(primitive.id());
            return Optional.of(primitive);
        } catch (IllegalArgumentException invalid) {
            Optional<Value> cause = blamed;
            cells.stream().filter(value -> !value.text().isEmpty()).forEach(value -> reject(value,
                    cause.isEmpty() || cause.get().equals(value) ? String.valueOf(invalid.getMessage()) : "The resource was not added."));
            return Optional.empty();
        }
    }

    private Optional<Value> find(List<Value> cells, Kind kind) {
        return cells.stream().filter(value -> columns.get(value.at().column()).kind() == kind && !value.text().isEmpty()).findFirst();
    }

    private void writeRow(Resource shown, boolean isNew, List<Value> cells) {
        Resource resource = shown;
        for (Value value : cells) {
            ResourceColumn column = columns.get(value.at().column());
            Cell cell = column.cell(design.topology(), shown);
            if (value.text().equals(cell.text()) || (isNew && (value.text().isEmpty() || column.kind() == Kind.TYPE))) {
                continue;
            }
            if (!cell.editable()) {
                reject(value, "The cell is read-only.");
            } else if (column.kind() == Kind.NAME) {
                renamed.put(shown.id(), value);
            } else {
                try {
                    resource = column.with(resource, shown, value.text());
                } catch (IllegalArgumentException invalid) {
                    reject(value, String.valueOf(invalid.getMessage()));
                }
            }
        }
        if (isNew || !resource.equals(shown)) {
            changed.add(keepingGuestName(shown, resource, cells));
        }
    }

    /// Constraints and fence devices follow a guest node to its new name, so that is a step of its own.
    private Resource keepingGuestName(Resource shown, Resource resource, List<Value> cells) {
        Optional<String> before = NvSet.text(shown.metaAttributes(), GUEST_NODE);
        Optional<String> after = NvSet.text(resource.metaAttributes(), GUEST_NODE);
        if (!(resource instanceof Primitive) || before.isEmpty() || after.isEmpty() || before.equals(after)) {
            return resource;
        }
        Value cell = cells.stream().filter(value -> value.text().contains(after.get())).findFirst().orElse(cells.getFirst());
        renamedGuests.add(new GuestName(resource.id(), before.get(), after.get(), cell));
        return resource.withMetaAttributes(Pairs.with(resource.metaAttributes(), GUEST_NODE, before));
    }

    private Design rename(Design before, ElementId id, Value name) {
        if (before.topology().find(id).filter(now -> now.name().equals(name.text())).isPresent()) {
            return before;
        }
        if (!isName(name.text())) {
            reject(name, NAME_FORM);
            return before;
        }
        return applied(Naming.of(before, id, name.text()), before, name);
    }

    private Design applied(Verdict verdict, Design before, Value cell) {
        if (verdict instanceof Verdict.Offers offers) {
            return offers.best().edit().apply(before);
        }
        reject(cell, verdict.sentence() + ".");
        return before;
    }

    private static boolean isName(String text) {
        return ElementId.isValid(text) && text.matches("[A-Za-z_].*");
    }

    private void reject(Value value, String reason) {
        rejected.add(new Rejection(value.at(), Pairs.masked(columns.get(value.at().column()).option(), value.text()), reason));
    }
}
