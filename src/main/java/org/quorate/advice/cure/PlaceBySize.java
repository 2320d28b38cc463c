package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.capacity.Capacity;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.ClusterNode;
import org.quorate.model.Components;
import org.quorate.model.Element;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.Value;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Remedy;
import org.quorate.rules.capacity.AutomaticUtilization;

/// Makes Pacemaker respect the memory of hosts and VMs. Otherwise it can start a VM on a full host, however much room the others have.
final class PlaceBySize implements Cure {

    /// The memory that a host keeps for itself, in MiB.
    private static final int RESERVE = 4 * 1024;

    /// A shortage then stops a VM instead of overloading its host, and more capacity cures that.
    @Override
    public boolean enablesOthers() {
        return true;
    }

    /// Whether more capacity would help only by chance, because Pacemaker chooses among several nodes without regard to it.
    static boolean mustComeFirst(Trouble trouble) {
        return isPossible(Capacity.of(trouble.facts())) && trouble.usable().filter(Node::isClusterNode).count() > 1;
    }

    private static boolean isPossible(Capacity capacity) {
        return !capacity.isByUtilization() && capacity.isKnown() && capacity.unsized().isEmpty();
    }

    @Override
    public List<Candidate> against(Trouble trouble) {
        Capacity capacity = Capacity.of(trouble.facts());
        if (!isPossible(capacity)) {
            return List.of();
        }
        List<Element> sized = new ArrayList<>();
        for (Node node : trouble.facts().nodes().clusterNodes()) {
            int offered = capacity.offer(node).getOrDefault(Capacity.MEMORY, 0) - RESERVE;
            trouble.topology().find(node.element(), ClusterNode.class)
                    .ifPresent(each -> sized.add(each.withUtilization(withMemory(each.utilization(), offered))));
        }
        for (Primitive vm : capacity.vms().toList()) {
            int needed = capacity.demand(vm).getOrDefault(Capacity.MEMORY, 0);
            trouble.topology().find(vm.id(), Primitive.class)
                    .ifPresent(each -> sized.add(Components.with(each, "utilization", withMemory(each.utilization(), needed))));
        }
        Edit edit = Edit.put("Set placement-strategy=balanced, with the memory of each VM and host (less 4 GiB) as utilization", sized)
                .then(Remedy.setProperty("placement-strategy", "balanced"));
        // The attributes that the agent adds would make every node ineligible.
        Edit complete = AutomaticUtilization.disabling(AutomaticUtilization.writers(trouble.facts()))
                .map(off -> Edit.of(edit.label() + ", and disable the automatic utilization of VirtualDomain", edit.then(off)::apply))
                .orElse(edit);
        return List.of(new Candidate(complete, Optional.empty(), Candidate.Effort.CONFIGURATION));
    }

    private static List<NvSet> withMemory(List<NvSet> utilization, int mebibytes) {
        return NvSet.with(utilization, Capacity.MEMORY, Optional.of(Value.of(Integer.toString(Math.max(0, mebibytes)))));
    }
}
