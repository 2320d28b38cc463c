package org.quorate.compose.resources;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.resources.Resources;
import org.quorate.compose.table.DesignTable;
import org.quorate.compose.table.TableEdit;
import org.quorate.finding.Finding;
import org.quorate.finding.FindingTarget;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Resource;

/// The resources of a design, each below its group, clone or bundle.
public final class ResourceTable implements DesignTable {

    private final Design design;
    private final List<Resource> rows = new ArrayList<>();
    private final List<Integer> depths = new ArrayList<>();
    private final List<ResourceColumn> columns;
    private final List<Column> headings;
    private final Map<Position, Cell> cells = new HashMap<>();

    public ResourceTable(Design design) {
        this.design = design;
        List<Resource> all = design.topology().all(Resource.class).toList();
        Map<String, Resource> byName = all.stream().collect(Collectors.toMap(Resource::name, each -> each, (first, _) -> first));
        Set<String> children = all.stream().flatMap(each -> Resources.children(each).stream()).collect(Collectors.toSet());
        Set<ElementId> listed = new HashSet<>();
        // In a broken configuration, a resource can be reached from no top-level one.
        Stream.concat(all.stream().filter(each -> !children.contains(each.name())), all.stream())
                .forEach(each -> list(each, 0, byName, listed));
        columns = ResourceColumn.of(rows);
        headings = columns.stream().map(ResourceColumn::heading).toList();
    }

    private void list(Resource resource, int depth, Map<String, Resource> byName, Set<ElementId> listed) {
        if (listed.add(resource.id())) {
            rows.add(resource);
            depths.add(depth);
            Resources.children(resource).stream().flatMap(name -> Stream.ofNullable(byName.get(name)))
                    .forEach(child -> list(child, depth + 1, byName, listed));
        }
    }

    @Override
    public Design design() {
        return design;
    }

    @Override
    public String noun() {
        return "resource";
    }

    @Override
    public List<ElementId> objects(int row) {
        return List.of(rows.get(row).id());
    }

    @Override
    public List<Column> columns() {
        return headings;
    }

    @Override
    public int rowCount() {
        return rows.size();
    }

    @Override
    public int depth(int row) {
        return depths.get(row);
    }

    @Override
    public Cell cell(Position at) {
        return cells.computeIfAbsent(at, _ -> columns.get(at.column()).cell(design.topology(), rows.get(at.row())));
    }

    @Override
    public List<String> choices(Position at) {
        return columns.get(at.column()).choices();
    }

    @Override
    public Optional<String> note(Position at) {
        return Optional.of((cell(at).text() + "\nThe inspector also shows secrets, shared values and values with a rule.").strip())
                .filter(_ -> columns.get(at.column()).hidesValues(rows.get(at.row())));
    }

    @Override
    public boolean shows(Position at, Finding finding) {
        return !finding.target().isWhole() && columns.get(at.column()).pairs(rows.get(at.row())).entrySet().stream()
                .anyMatch(pair -> finding.target().match(pair.getKey(), pair.getValue()) != FindingTarget.Match.NONE);
    }

    @Override
    public Optional<String> nextName() {
        Set<String> names = design.topology().elements().stream().map(Element::name).collect(Collectors.toSet());
        return IntStream.iterate(1, number -> number + 1).mapToObj(number -> "service" + number).filter(name -> !names.contains(name))
                .findFirst();
    }

    @Override
    public TableEdit<DesignTable> with(List<Value> values) {
        ResourceWriter writer = new ResourceWriter(design, rows, columns);
        Design after = writer.write(values);
        return new TableEdit<>(after == design ? this : new ResourceTable(after), writer.rejected());
    }
}
