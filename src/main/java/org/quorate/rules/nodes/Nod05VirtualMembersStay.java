package org.quorate.rules.nodes;

import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;

final class Nod05VirtualMembersStay extends BuiltInRule {

    Nod05VirtualMembersStay() {
        super(declare("NOD-05").coverage(Coverage.WARNINGS));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.nodes().clusterNodes().stream()
                .flatMap(node -> facts.topology().find(node.machine(), VirtualMachine.class).stream().flatMap(vm -> of(node, vm)));
    }

    private static Stream<Problem> of(Node node, VirtualMachine vm) {
        Stream<Problem> drifting = !vm.drifting() ? Stream.empty()
                : Stream.of(Problem.of("The hypervisor can migrate VM %s, which runs cluster node %s."
                        .formatted(vm.name(), node.name()), vm.id(), node.element())
                        .because("A pause during the migration can exceed the token timeout, so the node leaves the cluster.")
                        .withCase("migrating").at("drifting")
                        .fix(set(vm, "Disable automatic migration of " + vm.name(), each -> each.withDrifting(false))));
        Stream<Problem> shared = !vm.reserved().equals(Optional.of(false)) ? Stream.empty()
                : Stream.of(Problem.of("VM %s, which runs cluster node %s, has no reserved CPU and memory."
                        .formatted(vm.name(), node.name()), vm.id(), node.element())
                        .because("Under load, a pause can exceed the token timeout, so the node leaves the cluster.")
                        .withCase("unreserved").at("reserved")
                        .fix(set(vm, "Reserve CPU and memory for " + vm.name(), each -> each.withReserved(Optional.of(true)))));
        return Stream.concat(drifting, shared);
    }

    private static Edit set(VirtualMachine vm, String label, UnaryOperator<VirtualMachine> change) {
        return Remedy.change(label, vm.id(), VirtualMachine.class, change);
    }
}
