package org.quorate.rules.remote.spread;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Primitive;
import org.quorate.model.VirtualMachine;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;

final class Rem13OpaqueVmOnRemotes extends BuiltInRule {

    Rem13OpaqueVmOnRemotes() {
        super(declare("REM-13"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.topology().all(Primitive.class).filter(vm -> vm.guestNode().isEmpty() && !facts.isRemoteConnection(vm)
                        && facts.topology().find(vm.machine(), VirtualMachine.class).isPresent())
                .flatMap(vm -> facts.locations().preferred(vm).stream()
                        .filter(node -> node.kind() == Node.Kind.GUEST && facts.locations().allows(vm, node))
                        .map(node -> Problem.of("VM resource " + vm.name() + " prefers guest node " + node.name()
                                + ", which is itself a VM.",
                                vm.id(), node.element())
                        .because("The VM starts there only if nested virtualisation is enabled.")));
    }
}
