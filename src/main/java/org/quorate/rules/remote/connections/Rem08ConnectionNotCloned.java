package org.quorate.rules.remote.connections;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Clone;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.FixExemption;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.ResourceRemedy;

final class Rem08ConnectionNotCloned extends BuiltInRule {

    Rem08ConnectionNotCloned() {
        super(declare("REM-08").goalImpact(GoalImpact.ANY).fixExemption(FixExemption.REPAIRS_NODE));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.nodes().of(Node.Kind.REMOTE)
                .flatMap(remote -> facts.resources().parent(remote.name()).filter(Clone.class::isInstance).map(Clone.class::cast).stream()
                .map(clone -> Problem.of("The connection resource of remote node " + remote.name() + " is in clone " + clone.name() + ".",
                        remote.element(), clone.id())
                .because("Pacemaker does not create a remote node from a cloned resource.")
                        .fix(ResourceRemedy.unclone(clone))));
    }
}
