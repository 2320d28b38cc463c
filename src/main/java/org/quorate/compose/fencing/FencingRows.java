package org.quorate.compose.fencing;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Lazy;
import org.quorate.analysis.Node;
import org.quorate.compose.table.DesignTable;
import org.quorate.compose.table.TableEdit;
import org.quorate.finding.Finding;
import org.quorate.model.Design;
import org.quorate.model.ElementId;

/// The table of the fencing dialog as a table of the design: each edit is written at once.
public final class FencingRows implements DesignTable {

    private final FencingTable table;
    private final List<Column> columns;
    private final Lazy<FencingResult> result;

    public FencingRows(FencingTable table) {
        this.table = table;
        columns = table.columns();
        result = new Lazy<>(table.setup()::result);
    }

    public FencingTable table() {
        return table;
    }

    public FencingResult result() {
        return result.get();
    }

    @Override
    public Design design() {
        return result().changesDesign() ? result().design() : table.setup().design();
    }

    @Override
    public String noun() {
        return "node";
    }

    @Override
    public List<ElementId> objects(int row) {
        Node node = table.setup().nodes().get(row);
        return Stream.concat(node.machine().stream(), Stream.of(node.element())).toList();
    }

    /// The table flags its own conflicts, and its results are not values of the design.
    @Override
    public boolean shows(Position at, Finding finding) {
        return false;
    }

    @Override
    public List<Column> columns() {
        return columns;
    }

    @Override
    public int rowCount() {
        return table.rowCount();
    }

    @Override
    public Cell cell(Position at) {
        return table.cell(at);
    }

    @Override
    public Optional<String> note(Position at) {
        return table.note(at);
    }

    @Override
    public TableEdit<DesignTable> with(List<Value> values) {
        TableEdit<FencingTable> edit = table.with(values);
        return new TableEdit<>(new FencingRows(edit.table().showing(edit.table().setup())), edit.rejected());
    }
}
