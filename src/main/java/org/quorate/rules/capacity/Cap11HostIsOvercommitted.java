package org.quorate.rules.capacity;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.capacity.Capacity;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.VirtualMachine;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.MissingData;
import org.quorate.rules.Problem;
import org.quorate.simulate.Placement;
import org.quorate.text.MemorySize;
import org.quorate.text.Names;

/// Adds up the virtual machines of known size on each host, where the scheduler places them.
final class Cap11HostIsOvercommitted extends BuiltInRule {

    Cap11HostIsOvercommitted() {
        super(declare("CAP-11").missingData(MissingData.CAPACITY).coverage(Coverage.NONE));
    }

    /// A virtual machine without a size does not count as empty.
    @Override
    public Optional<String> missing(Facts facts) {
        List<String> unsized = carried(facts).entrySet().stream().filter(each -> each.getKey().memory().isPresent())
                .flatMap(each -> each.getValue().stream()).filter(vm -> vm.memory().isEmpty()).map(Element::name).sorted().toList();
        return unsized.isEmpty() || check(facts).findAny().isPresent() ? Optional.empty()
                : Capacity.of(facts).unsizedText().or(() -> Optional.of("The memory of %s is unknown.".formatted(Names.listed(unsized,
                        3))));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Map<Host, List<VirtualMachine>> carried = carried(facts);
        return facts.topology().all(Host.class).flatMap(host -> problem(host, carried.getOrDefault(host, List.of())).stream());
    }

    private static Map<Host, List<VirtualMachine>> carried(Facts facts) {
        Map<Host, List<VirtualMachine>> carried = new HashMap<>();
        if (facts.topology().all(Host.class).allMatch(host -> host.memory().isEmpty())) {
            return carried;
        }
        BiConsumer<Optional<ElementId>, VirtualMachine> add = (id, vm) -> facts.topology().find(id, Host.class)
                .ifPresent(host -> carried.computeIfAbsent(host, _ -> new ArrayList<>()).add(vm));
        Set<ElementId> managed = new HashSet<>();
        Capacity.of(facts).vms().forEach(resource -> facts.topology().find(resource.machine(), VirtualMachine.class)
                .filter(vm -> managed.add(vm.id())).ifPresent(vm -> add
                        .accept(Placement.estimate(facts).node(resource.name()).flatMap(facts.nodes()::find).flatMap(Node::machine),
                                vm)));
        facts.topology().all(VirtualMachine.class).filter(vm -> !managed.contains(vm.id())).forEach(vm -> add.accept(vm.host(), vm));
        return carried;
    }

    private static Optional<Problem> problem(Host host, List<VirtualMachine> machines) {
        long needed = machines.stream().flatMap(vm -> vm.memory().stream()).mapToLong(Integer::longValue).sum();
        String atLeast = machines.stream().anyMatch(vm -> vm.memory().isEmpty()) ? "at least " : "";
        return host.memory().filter(memory -> memory > 0 && needed > memory).map(memory -> {
            boolean isWhole = new MemorySize(memory).isExactInGib() && new MemorySize(needed).isExactInGib();
            LongFunction<String> size = mib -> isWhole ? new MemorySize(mib).gibibytes() + " GiB" : mib + " MiB";
            return Problem.of("%s has %s of memory, but its virtual machines need %s%s in normal operation."
                    .formatted(host.name(), size.apply(memory), atLeast, size.apply(needed)), host.id()).at("memory")
                    .because("The host runs %s. A virtual machine on a full host fails to start, swaps or is killed."
                            .formatted(Names.listed(machines.stream().map(Element::name).toList(), 4)));
        });
    }
}
