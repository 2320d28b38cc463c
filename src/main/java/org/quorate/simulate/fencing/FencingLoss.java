package org.quorate.simulate.fencing;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Fencing;
import org.quorate.analysis.FencingMatrix;
import org.quorate.analysis.Verdict;
import org.quorate.model.ElementId;

/// Detects changes that take a working fencing method from a node.
public final class FencingLoss {

    private FencingLoss() {
    }

    /// Whether any node that remains has a device that helped to fence it before, and no longer does.
    public static boolean isCaused(Facts before, Facts after) {
        Map<ElementId, FencingMatrix.ByDevice> rows = new HashMap<>();
        after.fencingMatrix().byDevice().forEach(row -> rows.put(row.node().element(), row));
        return before.fencingMatrix().byDevice().anyMatch(row -> {
            FencingMatrix.ByDevice now = rows.get(row.node().element());
            return now != null && !devices(after, now.possible().stream())
                    .containsAll(devices(before, row.possible().stream().filter(way -> !way.verdict().has(Verdict.Cause.PRETENCE))));
        });
    }

    /// Identifies devices by id, which a rename keeps. The watchdog needs no device.
    private static Set<String> devices(Facts facts, Stream<FencingMatrix.Way> ways) {
        return ways.flatMap(way -> way.cells().stream()).map(FencingMatrix.Cell::device)
                .map(name -> name.equals(Fencing.WATCHDOG) ? name : facts.fencing().device(name).orElseThrow().primitive().id().value())
                .collect(Collectors.toSet());
    }
}
