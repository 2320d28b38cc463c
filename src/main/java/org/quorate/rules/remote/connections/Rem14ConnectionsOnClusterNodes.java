package org.quorate.rules.remote.connections;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Remote;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Score;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.ResourceRemedy;

final class Rem14ConnectionsOnClusterNodes extends BuiltInRule {

    Rem14ConnectionsOnClusterNodes() {
        super(declare("REM-14").goalImpact(GoalImpact.SIMULATED));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.remotes().stream().map(Remote::resource).filter(facts::isRemoteConnection)
                .flatMap(connection -> facts.locations().of(connection).stream()
                .flatMap(constraint -> wrongNode(facts, constraint).stream()
                        .map(node -> Problem.of(constraint.name() + " places connection resource " + connection.name() + " on "
                                + node.kind().term() + " " + node.name() + ".",
                                connection.id(), constraint.id())
                        .because("Pacemaker runs connection resources only on cluster nodes.")
                        .fix(ResourceRemedy.drop(List.of(constraint))))));
    }

    private static Optional<Node> wrongNode(Facts facts, LocationConstraint constraint) {
        return constraint.place() instanceof LocationConstraint.OnNode(String name, Score score) && score.orZero() > 0
                ? facts.nodes().find(name).filter(node -> !node.isClusterNode()) : Optional.empty();
    }
}
