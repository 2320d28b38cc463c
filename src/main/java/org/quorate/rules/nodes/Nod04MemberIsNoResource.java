package org.quorate.rules.nodes;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.capacity.Capacity;
import org.quorate.analysis.nodes.Node;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;

final class Nod04MemberIsNoResource extends BuiltInRule {

    Nod04MemberIsNoResource() {
        super(declare("NOD-04").goalImpact(GoalImpact.ANY));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return Capacity.of(facts).vms().flatMap(vm -> vm.machine().flatMap(facts.nodes()::on).filter(Node::isClusterNode).stream()
                .map(node -> Problem.of("Cluster node %s runs in the VM that resource %s manages."
                        .formatted(node.name(), vm.name()), vm.id(), node.element())
                .because("Stopping or moving the VM removes a quorum vote that the cluster may need to recover the VM.")
                        .fix(Remedy.remove(vm))));
    }
}
