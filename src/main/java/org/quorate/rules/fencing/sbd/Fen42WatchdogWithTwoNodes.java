package org.quorate.rules.fencing.sbd;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.ElementId;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;

final class Fen42WatchdogWithTwoNodes extends BuiltInRule {

    Fen42WatchdogWithTwoNodes() {
        super(declare("FEN-42").inputs(RequiredInputs.CIB.andCorosync()).goalImpact(GoalImpact.SIMULATED));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<Node> nodes = facts.nodes().clusterNodes();
        if (nodes.size() != 2 || facts.topology().quorumDevice().isPresent() || facts.votes().tieBreaker()) {
            return Stream.empty();
        }
        return FencingMatrix.of(facts).byDevice().noneMatch(row -> row.node().isClusterNode() && row.isByWatchdogOnly())
                ? besideDevices(facts, nodes)
                : Stream.of(byWatchdogs(facts, nodes).withCase(facts.sbd().trustsTheLastOfTwo() ? "old-sbd" : "watchdogs-only")
                        .because(facts.sbd().trustsTheLastOfTwo()
                                ? "After a split, sbd before 1.3.1 resets neither node, so both run all resources."
                                : "When one node fails, sbd 1.3.1 and later also resets the surviving node."));
    }

    private static Problem byWatchdogs(Facts facts, List<Node> nodes) {
        String both = nodes.getFirst().name() + " and " + nodes.getLast().name();
        List<ElementId> subjects = nodes.stream().map(Node::element).toList();
        return !facts.sbd().disks().isUnknown()
                ? Problem.of(both + " rely on diskless SBD, but the two-node cluster has no quorum device.", subjects)
                : Problem.of("%s rely on watchdog fencing alone, but the two-node cluster has no quorum device.".formatted(both), subjects)
                        .because("SBD_DEVICE is unknown. Quorate assumes diskless SBD, because %s is set and no fence device uses a disk."
                                .formatted(facts.sbd().option()));
    }

    private static Stream<Problem> besideDevices(Facts facts, List<Node> nodes) {
        return !facts.sbd().resetsTheLastOfTwo() ? Stream.empty()
                : Stream.of(Problem.of(
                        "If %s or %s fails, sbd resets the surviving node, because there is no SBD disk and no quorum device."
                        .formatted(nodes.getFirst().name(), nodes.getLast().name()), nodes.stream().map(Node::element).toList())
                        .withCase("beside-devices")
                        .because("Diskless sbd treats the last of two nodes as having no quorum, even if other fence devices exist."));
    }
}
