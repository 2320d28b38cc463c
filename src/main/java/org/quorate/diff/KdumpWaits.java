package org.quorate.diff;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FencingTimes;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.values.Durations;
import org.quorate.finding.Severity;
import org.quorate.text.Ranges;

/// Compares how long the fencing of a hung node waits for a crash dump in two designs.
final class KdumpWaits {

    private record Waits(long old, long now) {}

    private KdumpWaits() {
    }

    /// Returns one consequence for all nodes whose wait changes alike.
    static Stream<Consequence> between(Facts before, Facts after) {
        FencingTimes oldTimes = new FencingTimes(before);
        FencingTimes newTimes = new FencingTimes(after);
        Map<Waits, List<Node>> alike = new LinkedHashMap<>();
        for (Node node : after.nodes().all()) {
            before.nodes().find(node.name()).map(earlier -> new Waits(oldTimes.kdumpWait(earlier), newTimes.kdumpWait(node)))
                    .filter(waits -> waits.old() != waits.now())
                    .ifPresent(waits -> alike.computeIfAbsent(waits, _ -> new ArrayList<>()).add(node));
        }
        return alike.entrySet().stream().map(entry -> consequence(entry.getKey(), entry.getValue()));
    }

    private static Consequence consequence(Waits waits, List<Node> nodes) {
        String names = Ranges.of(nodes.stream().map(Node::name).toList());
        return new Consequence("kdump " + waits + names, "Fencing time of " + names,
                waits.now() > waits.old() ? Optional.of(Severity.INFO) : Optional.empty(), text(waits.old()), text(waits.now()),
                nodes.stream().map(Node::element).toList());
    }

    private static String text(long millis) {
        return millis == 0 ? "no wait for kdump" : "kdump adds %s to the fencing of a hung node".formatted(Durations.seconds(millis));
    }
}
