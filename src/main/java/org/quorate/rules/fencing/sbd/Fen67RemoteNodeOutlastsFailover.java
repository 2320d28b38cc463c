package org.quorate.rules.fencing.sbd;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.SbdFacts;
import org.quorate.analysis.fencing.availability.RemoteWatchdogs;
import org.quorate.analysis.nodes.Node;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.Problem;
import org.quorate.text.Ranges;

final class Fen67RemoteNodeOutlastsFailover extends BuiltInRule {

    Fen67RemoteNodeOutlastsFailover() {
        super(declare("FEN-67").coverage(Coverage.WARNINGS));
    }

    /// For a version that can be a later one, FEN-66 and the predictions name the assumption.
    @Override
    public Stream<Problem> check(Facts facts) {
        if (!facts.version().isBefore(SbdFacts.BLIND_SINCE)) {
            return Stream.empty();
        }
        List<Node> remotes =
                RemoteWatchdogs.of(facts).stream().filter(node -> RemoteWatchdogs.mayResetWithoutConnection(facts, node)).toList();
        return Problem.byCause(remotes, Node::kind, nodes -> problem(facts, nodes));
    }

    private static Problem problem(Facts facts, List<Node> nodes) {
        String names = Ranges.ifMany(nodes.stream().map(Node::name).toList());
        return Problem
                .of("SBD can reset %s when the cluster node that holds the connection fails.".formatted(names),
                        nodes.stream().map(Node::element).toList())
                .because("With Pacemaker %s, sbd on a remote node watches the cluster through that connection.".formatted(facts.version()));
    }
}
