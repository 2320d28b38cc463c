package org.quorate.rules.remote.connections;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.FixExemption;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.ResourceRemedy;

final class Rem07ConnectionNotInGroup extends BuiltInRule {

    Rem07ConnectionNotInGroup() {
        super(declare("REM-07").goalImpact(GoalImpact.ANY).fixExemption(FixExemption.REPAIRS_NODE));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.nodes().of(Node.Kind.REMOTE).flatMap(remote -> facts.resources().groupOf(remote.name()).stream()
                .map(group -> Problem.of("The connection resource of remote node " + remote.name() + " is in group " + group.name() + ".",
                        remote.element(), group.id())
                .because("Pacemaker does not create a remote node from a group member.")
                        .fix(ResourceRemedy.leaveGroup(group, remote.name()))));
    }
}
