package org.quorate.rules.fencing.levels;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.FencingMatrix;
import org.quorate.analysis.Node;
import org.quorate.analysis.UncutDisks;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.text.Names;

/// Finds storage fencing that succeeds after cutting off only some of the shared disks.
final class Fen62AllDisksInOneLevel extends BuiltInRule {

    Fen62AllDisksInOneLevel() {
        super(declare("FEN-62").goalImpact(GoalImpact.FENCING));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Map<UncutDisks, List<Node>> nodes = new LinkedHashMap<>();
        facts.fencingMatrix().byDevice().filter(FencingMatrix.ByDevice::enabled).forEach(row -> UncutDisks.of(facts, row)
                .ifPresent(shortfall -> nodes.computeIfAbsent(shortfall, _ -> new ArrayList<>()).add(row.node())));
        return nodes.entrySet().stream().map(entry -> problem(facts, entry.getKey(), entry.getValue()));
    }

    private static Problem problem(Facts facts, UncutDisks shortfall, List<Node> nodes) {
        return Problem
                .of("%s can still write to %s after fencing by %s.".formatted(Names.listed(nodes.stream().map(Node::name).toList(), 3),
                        Names.listed(shortfall.disks(), 3), Names.listed(shortfall.devices())),
                        shortfall.devices().stream().flatMap(name -> facts.fencing().device(name).stream())
                                .map(device -> device.primitive().id()).toList())
                .because("Fencing ends at the first device or level that succeeds, so two nodes can write to these disks.");
    }
}
