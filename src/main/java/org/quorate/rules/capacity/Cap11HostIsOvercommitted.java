package org.quorate.rules.capacity;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Node;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.VirtualMachine;
import org.quorate.rules.Problem;
import org.quorate.rules.Rule;
import org.quorate.simulate.Placement;
import org.quorate.text.Names;

/// Adds up the virtual machines of known size on each host, where the scheduler places them.
final class Cap11HostIsOvercommitted implements Rule {

    @Override
    public String id() {
        return "CAP-11";
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Map<ElementId, List<VirtualMachine>> carried = new HashMap<>();
        Set<ElementId> managed = new HashSet<>();
        facts.capacity().vms().forEach(resource -> facts.topology().find(resource.machine(), VirtualMachine.class)
                .filter(vm -> vm.memory().isPresent() && managed.add(vm.id()))
                .ifPresent(vm -> Placement.estimate(facts).node(resource.name()).flatMap(facts.nodes()::find).flatMap(Node::machine)
                        .ifPresent(host -> carried.computeIfAbsent(host, _ -> new ArrayList<>()).add(vm))));
        facts.topology().all(VirtualMachine.class).filter(vm -> vm.memory().isPresent() && !managed.contains(vm.id()))
                .forEach(vm -> vm.host().ifPresent(host -> carried.computeIfAbsent(host, _ -> new ArrayList<>()).add(vm)));
        return facts.topology().all(Host.class).flatMap(host -> problem(host, carried.getOrDefault(host.id(), List.of())).stream());
    }

    private static Optional<Problem> problem(Host host, List<VirtualMachine> machines) {
        long needed = machines.stream().flatMap(vm -> vm.memory().stream()).mapToLong(Integer::longValue).sum();
        return host.memory().filter(memory -> memory > 0 && needed > memory)
                .map(memory -> Problem.of("%s has %d MiB of memory, but its virtual machines need %d MiB in normal operation."
                        .formatted(host.name(), memory, needed), host.id()).at("memory")
                        .because("It runs %s.".formatted(Names.listed(machines.stream().map(Element::name).toList(), 4))));
    }
}
