package org.quorate.rules.remote.names;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.FixExemption;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.remote.FreeName;

final class Rem03GuestNotANode extends BuiltInRule {

    Rem03GuestNotANode() {
        super(declare("REM-03").goalImpact(GoalImpact.ANY).fixExemption(FixExemption.REPAIRS_NODE));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.nodes().of(Node.Kind.GUEST).flatMap(guest -> facts.nodes().clusterNodes().stream()
                .filter(node -> node.name().equalsIgnoreCase(guest.name()))
                .map(node -> Problem.of("Guest node " + guest.name() + " has the same name as cluster node " + node.name() + ".",
                        guest.element(), node.element())
                .because("Pacemaker does not create the guest node, so its resources run elsewhere.")
                .at("remote-node"))
                .map(problem -> FreeName.rename(facts, problem, guest, guest.name() + "-guest")));
    }
}
