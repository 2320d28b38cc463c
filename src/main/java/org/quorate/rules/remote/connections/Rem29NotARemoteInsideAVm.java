package org.quorate.rules.remote.connections;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;

final class Rem29NotARemoteInsideAVm extends BuiltInRule {

    Rem29NotARemoteInsideAVm() {
        super(declare("REM-29"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Map<Optional<ElementId>, List<Primitive>> byMachine = facts.topology().all(Primitive.class)
                .filter(vm -> !facts.isRemoteConnection(vm)).collect(Collectors.groupingBy(Primitive::machine));
        return facts.topology().all(Primitive.class)
                .filter(primitive -> facts.isRemoteConnection(primitive) && primitive.machine().isPresent())
                .flatMap(connection -> byMachine.getOrDefault(connection.machine(), List.of()).stream()
                        .map(vm -> problem(connection, vm)));
    }

    private static Problem problem(Primitive connection, Primitive vm) {
        Problem problem = Problem.of("Remote node " + connection.name() + " runs inside VM resource " + vm.name()
                + ", which the cluster manages.", connection.id(), vm.id())
                .because("If the VM fails, recovery of the remote node competes with the restart of the VM.");
        return vm.guestNode().isPresent() ? problem : problem
                .fix("Make " + connection.name() + " the guest node of " + vm.name(), guest(connection, vm));
    }

    private static Edit guest(Primitive connection, Primitive vm) {
        Edit named = Remedy.setMeta(vm, "remote-node", connection.name());
        Edit addressed = connection.parameter("server").map(server -> named.then(Remedy.setMeta(vm, "remote-addr", server))).orElse(named);
        return Edit.of("Remove " + connection.name(), design -> design.withTopology(design.topology()
                .withElements(design.topology().elements().without(List.of(connection.id()))))).then(addressed);
    }
}
