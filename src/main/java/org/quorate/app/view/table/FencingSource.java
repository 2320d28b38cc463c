package org.quorate.app.view.table;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Node;
import org.quorate.app.task.Newest;
import org.quorate.app.task.Tasks;
import org.quorate.compose.fencing.Coverage;
import org.quorate.compose.fencing.FencingRows;
import org.quorate.compose.fencing.FencingSetup;
import org.quorate.compose.fencing.FencingTable;
import org.quorate.compose.table.DesignTable;
import org.quorate.model.Design;

/// Supplies the Fencing tab. The coverage is simulated in the background, a few nodes at a time.
final class FencingSource implements TableSource {

    private static final int NODES_AT_A_TIME = 16;

    private final Newest simulating;
    private final Map<Node, List<Coverage.Cell>> coverage = new HashMap<>();
    private @Nullable FencingRows rows;
    private @Nullable Facts facts;

    /// The last edit. It can hold values that are written only with others, such as a PDU without an outlet.
    private Optional<FencingRows> draft = Optional.empty();

    FencingSource(Tasks tasks) {
        simulating = new Newest(tasks);
    }

    @Override
    public DesignTable read(Design design, Facts now) {
        draft = draft.filter(edited -> edited.design().equals(design));
        FencingRows read = rows;
        if (read == null || now != facts || draft.filter(edited -> edited != rows).isPresent() || !read.design().equals(design)) {
            read = draft.orElseGet(() -> new FencingRows(FencingTable.of(FencingSetup.of(design, now))));
            rows = read;
            facts = now;
            coverage.clear();
            simulating.forget();
        }
        return new FencingRows(read.table().with(new Coverage(Map.copyOf(coverage))));
    }

    @Override
    public void edited(DesignTable table) {
        draft = Optional.of(table).filter(FencingRows.class::isInstance).map(FencingRows.class::cast);
    }

    @Override
    public void watch(Runnable changed, BooleanSupplier shown) {
        FencingRows read = rows;
        Facts now = facts;
        if (read == null || now == null || simulating.isBusy()) {
            return;
        }
        List<Node> next = read.table().setup().nodes().stream().filter(node -> !coverage.containsKey(node)).limit(NODES_AT_A_TIME).toList();
        if (!next.isEmpty()) {
            simulating.run(() -> Coverage.of(read.result(), now, next), part -> {
                coverage.putAll(part.cells());
                if (shown.getAsBoolean()) {
                    changed.run();
                }
            });
        }
    }

    @Override
    public boolean isBusy() {
        return simulating.isBusy();
    }
}
