package org.quorate.simulate.goal.search;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.capacity.Capacity;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;

/// Lists the sizes without which it is unknown whether the VMs fit on the cluster nodes.
public final class MissingSizes {

    private final Facts facts;
    private final Capacity capacity;
    private final List<Primitive> vms;
    private final List<Node> hosts;
    private final List<Element> objects;

    private MissingSizes(Facts facts) {
        this.facts = facts;
        capacity = Capacity.of(facts);
        List<Node> nodes = facts.nodes().clusterNodes();
        vms = capacity.vms().filter(vm -> nodes.stream().anyMatch(node -> facts.locations().allows(vm, node))).toList();
        hosts = nodes.stream().filter(node -> vms.stream().anyMatch(vm -> facts.locations().allows(vm, node))).toList();
        objects = findObjects();
    }

    public static MissingSizes of(Facts facts) {
        return facts.keep(MissingSizes.class, () -> new MissingSizes(facts));
    }

    /// Where Pacemaker uses utilization, a node without any has no room, so nothing is unknown about it.
    private List<Element> findObjects() {
        List<Element> found = new ArrayList<>();
        for (Node node : hosts) {
            if (capacity.offer(node).isEmpty() && !(capacity.isHeeded() && capacity.isByUtilization())) {
                holder(node.element(), node.machine()).ifPresent(found::add);
            }
            found.addAll(capacity.unsizedOn(node));
        }
        vms.stream().filter(vm -> capacity.demand(vm).isEmpty()).map(this::holder).forEach(found::add);
        return List.copyOf(found);
    }

    /// Returns the objects that lack a size: machines, or nodes and resources where utilization counts or no machine is known.
    public List<Element> objects() {
        return objects;
    }

    /// Returns the VM resources that can run on a cluster node.
    List<Primitive> vms() {
        return vms;
    }

    /// Returns the object that states the size of a VM resource.
    Element holder(Primitive vm) {
        return holder(vm.id(), vm.machine()).orElse(vm);
    }

    private Optional<Element> holder(ElementId own, Optional<ElementId> machine) {
        return facts.topology().find(machine.filter(_ -> !capacity.isByUtilization()).orElse(own));
    }

    String measure() {
        return capacity.isByUtilization() ? "utilization" : "memory";
    }

    /// Whether the stated sizes can show that a VM does not fit.
    boolean canProveShortage() {
        return hosts.stream().noneMatch(node -> capacity.offer(node).isEmpty()) && hasSizedVm();
    }

    /// Whether the design states some sizes, but not all.
    boolean isCondition() {
        return !objects.isEmpty() && !isAssumed();
    }

    /// Whether the design has VMs, and states no size at all.
    boolean isAssumed() {
        return !objects.isEmpty() && !hasSizedVm() && hosts.stream().allMatch(node -> capacity.offer(node).isEmpty());
    }

    private boolean hasSizedVm() {
        return vms.stream().anyMatch(vm -> !capacity.demand(vm).isEmpty());
    }
}
