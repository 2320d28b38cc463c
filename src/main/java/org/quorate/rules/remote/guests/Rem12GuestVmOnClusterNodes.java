package org.quorate.rules.remote.guests;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Remote;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.Score;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.ResourceRemedy;

final class Rem12GuestVmOnClusterNodes extends BuiltInRule {

    Rem12GuestVmOnClusterNodes() {
        super(declare("REM-12").goalImpact(GoalImpact.SIMULATED));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.nodes().clusterNodes().isEmpty() ? Stream.empty() : facts.remotes().stream().map(Remote::resource)
                .filter(vm -> vm.guestNode().isPresent())
                .flatMap(vm -> facts.locations().allowedClusterNodes(vm).isEmpty() ? Stream.of(nowhere(vm)) : elsewhere(facts, vm));
    }

    private static Problem nowhere(Primitive vm) {
        return Problem.of("No cluster node may run VM resource " + vm.name() + " of guest node " + vm.guestNode().orElseThrow() + ".",
                vm.id())
                .because("The VM of a guest node runs only on cluster nodes, so it stays stopped.");
    }

    private static Stream<Problem> elsewhere(Facts facts, Primitive vm) {
        return facts.locations().of(vm).stream().flatMap(constraint -> drawn(facts, constraint).stream()
                .map(node -> Problem.of(constraint.name() + " places the VM of guest node " + vm.guestNode().orElseThrow() + " on "
                        + node.kind().term() + " " + node.name() + ".",
                        vm.id(), constraint.id())
                .because("Pacemaker runs the VM of a guest node only on cluster nodes.")
                .fix(ResourceRemedy.drop(List.of(constraint)))));
    }

    private static Optional<Node> drawn(Facts facts, LocationConstraint constraint) {
        return constraint.place() instanceof LocationConstraint.OnNode(String name, Score score) && score.orZero() > 0
                ? facts.nodes().find(name).filter(node -> !node.isClusterNode()) : Optional.empty();
    }
}
