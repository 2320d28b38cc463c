package org.quorate.simulate.whatif.fencing;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.agents.Asset;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.effect.FenceEffect;
import org.quorate.analysis.fencing.effect.FenceEffects;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.Flows;
import org.quorate.analysis.paths.Outage;
import org.quorate.analysis.paths.Routes;
import org.quorate.model.Primitive;
import org.quorate.simulate.quorum.PartitionVotes;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.whatif.fencing.FencingPlan.Duty;
import org.quorate.simulate.whatif.membership.QuorumLoss;
import org.quorate.simulate.whatif.state.ClusterCondition;
import org.quorate.simulate.whatif.state.Warning;

/// Finds the floating IP addresses that a node keeps after storage fencing, which stops no process. Only a node in the membership learns
/// of its fencing, and only `fence-reaction=panic` then resets it. A design cannot state a watchdog script such as `fence_scsi_check`.
///
/// Source: Pacemaker daemons/controld/controld_fencing.c (`handle_fence_notification`); fence_scsi(8)
record KeptAddresses(Facts facts, ClusterCondition before, Outage outage) {

    /// @param continuing the partitions that act as if they had quorum
    Optional<Warning> after(List<Duty> duties, List<PartitionVotes> continuing) {
        List<String> nodes = new ArrayList<>();
        List<String> addresses = new ArrayList<>();
        for (Duty duty : duties) {
            if (duty.isPossible() && cutsOnlyStorage(duty) && keepsRunning(duty, continuing)) {
                List<String> kept = answering(duty.target());
                if (!kept.isEmpty()) {
                    nodes.add(duty.target().name());
                    addresses.addAll(kept);
                }
            }
        }
        return nodes.isEmpty() ? Optional.empty() : Optional.of(new Warning.AddressKept(nodes, addresses));
    }

    private boolean cutsOnlyStorage(Duty duty) {
        return FenceEffects.of(facts).on(duty.target(), duty.outlook().devices()) instanceof FenceEffect.CutsStorage;
    }

    private boolean keepsRunning(Duty duty, List<PartitionVotes> continuing) {
        Node node = duty.target();
        if (!outage.works(node) || duty.cause().isReset()) {
            return false;
        }
        if (duty.isMember()) {
            return facts.topology().cluster().property("fence-reaction").filter("panic"::equalsIgnoreCase).isEmpty();
        }
        return !node.isClusterNode() || QuorumLoss.of(facts) == QuorumLoss.FREEZE
                || continuing.stream().anyMatch(partition -> partition.nodes().contains(node.name()));
    }

    /// An address that no client reaches does no harm, and neither does one that runs on several nodes by design.
    private List<String> answering(Node node) {
        List<String> addresses = new ArrayList<>();
        for (Map.Entry<String, String> placed : before.placement().entrySet()) {
            String name = Assignment.resource(placed.getKey());
            if (placed.getValue().equals(node.name()) && facts.resources().find(name).orElse(null) instanceof Primitive primitive
                    && facts.agent(primitive).claims(Asset.ADDRESS) && facts.resources().cloneOf(name).isEmpty()
                    && isReachable(primitive, node)) {
                addresses.add(name);
            }
        }
        return addresses.stream().sorted().toList();
    }

    private boolean isReachable(Primitive address, Node node) {
        return Flows.of(facts).of(address, node).stream().filter(flow -> flow.purpose() == Flow.Purpose.CLIENTS)
                .allMatch(flow -> Routes.of(facts).of(flow).isOpen(outage));
    }
}
