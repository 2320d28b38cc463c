package org.quorate.simulate.whatif;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.SbdFacts;
import org.quorate.analysis.fencing.availability.RemoteWatchdogs;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.unknown.Gap;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.placement.Course;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.state.Warning;

/// Finds the running remote nodes that sbd may reset because their connection is interrupted.
///
/// An unknown Pacemaker version is assumed to be a current one. That is no help to a node with only a watchdog, which is then
/// not fenced at all (FEN-66), so such a node gets the warning too.
final class RemoteResets {
    static final String VERSION = "whether sbd resets a remote node whose connection moves";
    private static final Set<Turn> INTERRUPTED = Set.of(Turn.MOVED, Turn.RESTARTED, Turn.LOST, Turn.BLOCKED);

    private RemoteResets() {
    }

    static Optional<Warning> warning(Facts facts, Course course) {
        List<Node> atRisk = atRisk(facts, course.fates(), course.fenced());
        List<String> remotes = atRisk.stream().filter(course.plan().failures().outage()::works)
                .filter(node -> !isAssumedSafe(facts, node)).map(Node::name).toList();
        return remotes.isEmpty() ? Optional.empty() : Optional.of(new Warning.RemoteMayReset(remotes));
    }

    /// The text names no node, so that a report on many failures has the caveat once.
    static Optional<Gap> gap(Facts facts, Outcome outcome) {
        List<Fate> running = outcome.fates().stream().filter(fate -> fate.to().isPresent()).toList();
        if (atRisk(facts, running, outcome.fenced()).stream().noneMatch(node -> isAssumedSafe(facts, node))) {
            return Optional.empty();
        }
        return Optional.of(new Gap(VERSION, "no",
                "The Pacemaker version is unknown: assuming %s or later. Otherwise, SBD can reset a remote node whose connection moves"
                        .formatted(SbdFacts.BLIND_SINCE)));
    }

    private static boolean isAssumedSafe(Facts facts, Node node) {
        return !facts.version().isKnown()
                && facts.fencing().covering(node.name()).anyMatch(device -> device.agent() != FenceAgent.WATCHDOG);
    }

    private static List<Node> atRisk(Facts facts, List<Fate> fates, List<FencingOutcome> fenced) {
        if (!facts.sbd().isByWatchdog()) {
            return List.of();
        }
        Set<String> fencedNodes = fenced.stream().map(FencingOutcome::node).collect(Collectors.toSet());
        return fates.stream().filter(fate -> INTERRUPTED.contains(fate.turn()) && !fencedNodes.contains(fate.instance()))
                .flatMap(fate -> facts.nodes().find(fate.instance()).stream())
                .filter(node -> RemoteWatchdogs.mayResetWithoutConnection(facts, node)).toList();
    }
}
