package org.quorate.simulate.headroom;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.capacity.Capacity;
import org.quorate.model.AgentName;
import org.quorate.model.Clone;
import org.quorate.model.Cluster;
import org.quorate.model.ClusterNode;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Components;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Foreign;
import org.quorate.model.LocationConstraint;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Score;
import org.quorate.model.Topology;
import org.quorate.model.Value;
import org.quorate.model.VirtualMachine;

/// Creates trial designs with additional guest nodes, in which Pacemaker enforces capacity.
final class ExtraGuests {

    private final Facts facts;
    private final Hosting hosting;
    private final Topology enforced;
    private final String prefix;

    ExtraGuests(Facts facts, Hosting hosting) {
        this.facts = facts;
        this.hosting = hosting;
        enforced = enforced();
        // Constraints whose pattern matches every guest also match the new ones.
        String common = hosting.vms().stream().map(Primitive::name).reduce(ExtraGuests::commonPrefix).orElse("vm-");
        prefix = IntStream.iterate(1, number -> number + 1).mapToObj(number -> common + "extra" + number + "-")
                .filter(start -> enforced.elements().stream().noneMatch(each -> each.name().contains(start))).findFirst().orElseThrow();
    }

    private static String commonPrefix(String one, String other) {
        int end = Arrays.mismatch(one.toCharArray(), other.toCharArray());
        return end < 0 ? one : one.substring(0, end);
    }

    private Topology enforced() {
        Topology topology = facts.topology();
        List<Element> changed = new ArrayList<>();
        if (!Capacity.of(facts).isByUtilization()) {
            topology.all(ClusterNode.class).forEach(node -> changed.add(node.withUtilization(sets(hosting.offer(node.name())))));
            hosting.vms().forEach(vm -> changed.add(needing(vm, Capacity.of(facts).demand(vm))));
        }
        Cluster cluster = topology.cluster();
        return topology.withElements(topology.elements().with(changed)).withCluster(Capacity.of(facts).isHeeded() ? cluster
                : cluster.withProperties(NvSet.with(cluster.properties(), "placement-strategy", Optional.of(Value.of("balanced")))));
    }

    /// The names of the new VM resources.
    List<String> names(int count) {
        return IntStream.rangeClosed(1, count).mapToObj(number -> prefix + number).toList();
    }

    Topology with(int count) {
        Optional<Primitive> typical = GuestSize.typical(facts);
        List<ElementId> storage = facts.topology().find(typical.flatMap(Primitive::machine), VirtualMachine.class)
                .map(VirtualMachine::storage).orElse(List.of());
        List<ColocationConstraint> shared = sharedColocations();
        List<Element> added = new ArrayList<>();
        for (String name : names(count)) {
            VirtualMachine vm = VirtualMachine.named(id(added), "node-" + name).withStorage(storage);
            added.add(vm);
            Map<String, String> meta = new LinkedHashMap<>(Map.of("remote-node", vm.name()));
            typical.flatMap(each -> each.meta("resource-stickiness")).ifPresent(score -> meta.put("resource-stickiness", score));
            added.add(needing(Primitive.of(id(added), name, AgentName.ocf("quorate", "guest")), hosting.guest())
                    .withMachine(Optional.of(vm.id())).withMetaAttributes(sets(meta)));
            shared.forEach(each -> added.add(Components.with(Components.with(each.withResource(name), "id", id(added)), "name",
                    name + "-" + each.name())));
        }
        if (count > 0) {
            facts.nodes().clusterNodes().forEach(node -> added.add(new LocationConstraint(id(added), prefix + "on-" + added.size(),
                    new LocationConstraint.Pattern("^" + prefix), Optional.empty(),
                    new LocationConstraint.OnNode(node.name(), hosting.takesNewGuests(node.name()) ? new Score("0") : Score.MINUS_INFINITY),
                    Optional.empty(), Foreign.NONE)));
        }
        return enforced.withElements(enforced.elements().with(added));
    }

    /// One mandatory colocation for each clone that every guest needs, such as a cluster file system.
    private List<ColocationConstraint> sharedColocations() {
        Set<String> vms = hosting.vms().stream().map(vm -> facts.resources().outermost(vm).name()).collect(Collectors.toSet());
        return facts.topology().all(ColocationConstraint.class)
                .filter(each -> each.weight() >= Score.LIMIT && vms.contains(each.resource()))
                .filter(each -> facts.resources().find(each.with()).orElse(null) instanceof Clone)
                .collect(Collectors.groupingBy(ColocationConstraint::with, TreeMap::new, Collectors.toList())).values().stream()
                .filter(all -> all.stream().map(ColocationConstraint::resource).distinct().count() == vms.size()).map(List::getFirst)
                .toList();
    }

    private static ElementId id(List<Element> added) {
        return ElementId.of("headroom.trial." + added.size());
    }

    private static Primitive needing(Primitive resource, Map<String, Integer> demand) {
        return Components.with(resource, "utilization", sets(demand));
    }

    private static List<NvSet> sets(Map<String, ?> values) {
        List<NvSet> sets = List.of();
        for (Map.Entry<String, ?> each : values.entrySet()) {
            sets = NvSet.with(sets, each.getKey(), Optional.of(Value.of(each.getValue().toString())));
        }
        return sets;
    }
}
