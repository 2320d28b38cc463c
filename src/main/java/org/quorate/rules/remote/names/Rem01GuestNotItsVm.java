package org.quorate.rules.remote.names;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.finding.Trait;
import org.quorate.model.Primitive;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.FixExemption;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.remote.FreeName;

final class Rem01GuestNotItsVm extends BuiltInRule {

    Rem01GuestNotItsVm() {
        super(declare("REM-01").goalImpact(GoalImpact.ANY).fixExemption(FixExemption.REPAIRS_NODE).traits(Trait.ENDANGERS_DATA));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.topology().all(Primitive.class).filter(vm -> vm.guestNode().filter(vm.name()::equals).isPresent())
                .map(vm -> Problem.of("Guest node " + vm.name() + " has the same name as its VM resource.", vm.id())
                .because("The VM can start on two nodes, which corrupts its disk.")
                        .at("remote-node")
                        .fix("Rename the VM resource to vm-" + vm.name(), vmRenamed(facts, vm)));
    }

    /// whatever names the guest node keeps its name; a machine that is called after the resource follows it
    private static Edit vmRenamed(Facts facts, Primitive vm) {
        String name = FreeName.of(facts, "vm-" + vm.name());
        Edit renamed = Edit.rename(vm.id(), name);
        boolean isTaken = facts.topology().all(VirtualMachine.class).anyMatch(machine -> machine.name().equals(name));
        return facts.topology().find(vm.machine(), VirtualMachine.class).filter(machine -> machine.name().equals(vm.name()) && !isTaken)
                .map(machine -> renamed.then(Edit.rename(machine.id(), name))).orElse(renamed);
    }
}
