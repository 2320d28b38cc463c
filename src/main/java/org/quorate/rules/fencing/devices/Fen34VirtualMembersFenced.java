package org.quorate.rules.fencing.devices;

import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.analysis.fencing.availability.Verdict.Cause;
import org.quorate.finding.Trait;
import org.quorate.model.VirtualMachine;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;

final class Fen34VirtualMembersFenced extends BuiltInRule {

    Fen34VirtualMembersFenced() {
        super(declare("FEN-34").goalImpact(GoalImpact.FENCING).traits(Trait.INEFFECTIVE_DEVICE));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return FencingMatrix.of(facts).byDevice().filter(row -> row.node().isClusterNode())
                .flatMap(row -> facts.topology().find(row.node().machine(), VirtualMachine.class).stream()
                        .flatMap(vm -> problem(row, vm).stream()));
    }

    private static Optional<Problem> problem(FencingMatrix.ByDevice row, VirtualMachine vm) {
        if (row.dependsOn(Cause.WRONG_MACHINE)) {
            return Optional.of(Problem.of(row.node().name() + " runs in virtual machine " + vm.name()
                    + ", but its fence devices are for physical hosts.",
                    row.node().element(), vm.id()).withCase("physical-device")
                    .because("These devices cannot control a virtual machine, so fencing is likely to fail."));
        }
        return vm.drifting() && row.dependsOn(Cause.NEEDS_HYPERVISOR)
                ? Optional.of(Problem.of(row.node().name() + " runs in virtual machine " + vm.name()
                        + ", which moves between hypervisors, but its fence device contacts only one.",
                        row.node().element(), vm.id())
                        .withCase("one-hypervisor")
                        .because("After the virtual machine moves, the device cannot fence it.")
                        .fix(Remedy.change("Pin " + vm.name() + " to its hypervisor", vm.id(), VirtualMachine.class, each ->
                                each.withDrifting(false))))
                : Optional.empty();
    }
}
