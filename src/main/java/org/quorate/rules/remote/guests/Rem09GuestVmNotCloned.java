package org.quorate.rules.remote.guests;

import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Remote;
import org.quorate.model.Clone;
import org.quorate.model.Primitive;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.FixExemption;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.ResourceRemedy;

final class Rem09GuestVmNotCloned extends BuiltInRule {

    Rem09GuestVmNotCloned() {
        super(declare("REM-09").goalImpact(GoalImpact.ANY).fixExemption(FixExemption.PROTECTS_DATA));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.remotes().stream().map(Remote::resource).filter(vm -> vm.guestNode().isPresent())
                .flatMap(vm -> facts.resources().cloneOf(vm.name()).stream()
                        .map(clone -> problem(facts, vm, clone)));
    }

    /// Without its clone a VM that has the name of another node would stand beside that node.
    private static Problem problem(Facts facts, Primitive vm, Clone clone) {
        String guest = vm.guestNode().orElseThrow();
        Problem problem = Problem.of("VM resource %s of guest node %s is in clone %s.".formatted(vm.name(), guest, clone.name()), vm.id(),
                clone.id())
                .because("Pacemaker does not create the guest node, and can start two copies of the VM.");
        boolean alone = facts.nodes().all().stream().filter(node -> node.name().equals(guest)).count() == 1;
        boolean needsClone = facts.primitives(AgentTrait.CONNECTIVITY).anyMatch(vm::equals);
        return alone && !needsClone ? problem.fix(ResourceRemedy.unclone(clone)) : problem;
    }
}
