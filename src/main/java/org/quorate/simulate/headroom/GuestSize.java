package org.quorate.simulate.headroom;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.capacity.Capacity;
import org.quorate.model.Intentions;
import org.quorate.model.Machine;
import org.quorate.model.Primitive;

/// The size of a new guest.
///
/// @param memory in MiB
public record GuestSize(int memory, int cpus) {

    /// The usual names of utilization attributes. Pacemaker gives them no meaning.
    static final List<String> MEMORY = List.of("memory", "hv_memory", "host_memory", "ram", "mem");
    static final List<String> CPU = List.of("cpu", "cpus", "vcpu", "vcpus", "cores");

    private static final GuestSize DEFAULT = new GuestSize(8 * 1024, 2);

    /// The size that the design specifies, or else the most common size of its guests.
    public static GuestSize of(Facts facts) {
        Intentions goals = facts.topology().intentions();
        Optional<Primitive> typical = typical(facts);
        Map<String, Integer> demand = typical.map(Capacity.of(facts)::demand).orElse(Map.of());
        Optional<Machine> vm = facts.topology().find(typical.flatMap(Primitive::machine), Machine.class);
        return new GuestSize(
                first(Stream.of(goals.guestMemory(), amount(demand, MEMORY), vm.flatMap(Machine::memory))).orElse(DEFAULT.memory),
                first(Stream.of(goals.guestCpus(), amount(demand, CPU), vm.flatMap(Machine::cores))).orElse(DEFAULT.cpus));
    }

    /// The first VM resource of the most common known size.
    static Optional<Primitive> typical(Facts facts) {
        return Capacity.of(facts).vms().collect(Collectors.groupingBy(Capacity.of(facts)::demand, LinkedHashMap::new, Collectors.toList()))
                .entrySet().stream().max(Comparator.comparingInt(each -> each.getKey().isEmpty() ? 0 : each.getValue().size()))
                .map(each -> each.getValue().getFirst());
    }

    private static Optional<Integer> amount(Map<String, Integer> demand, List<String> names) {
        return names.stream().map(demand::get).filter(Objects::nonNull).findFirst();
    }

    private static Optional<Integer> first(Stream<Optional<Integer>> amounts) {
        return amounts.flatMap(Optional::stream).filter(amount -> amount > 0).findFirst();
    }
}
