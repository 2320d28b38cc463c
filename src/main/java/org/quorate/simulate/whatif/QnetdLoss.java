package org.quorate.simulate.whatif;

import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.effect.FenceEffect;
import org.quorate.analysis.fencing.effect.FenceEffects;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.analysis.paths.Members;
import org.quorate.analysis.paths.Outage;
import org.quorate.model.QuorumDevice;
import org.quorate.simulate.quorum.NodeLosses;
import org.quorate.simulate.quorum.Partitioning;
import org.quorate.simulate.quorum.Partitioning.Partition;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.membership.HostedQnetd;
import org.quorate.simulate.whatif.membership.PartitionOutcome;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.state.ClusterCondition;
import org.quorate.simulate.whatif.state.Warning;

/// The loss of a quorum device that a planned recovery causes, because it fences the qnetd host, or stops its VM or address.
///
/// @param fenced the fencing that takes the qnetd host with it; empty: a resource stops
record QnetdLoss(QuorumDevice device, Optional<FencingOutcome> fenced) {

    private static final Set<Turn> UNINTERRUPTED = Set.of(Turn.KEPT, Turn.PROMOTED, Turn.DEMOTED, Turn.MIGRATED);

    /// Returns nothing if the qnetd host runs again afterwards, and the cluster has quorum without it in the meantime.
    static Optional<QnetdLoss> in(Facts facts, ClusterCondition before, Outcome planned) {
        Optional<QuorumDevice> device = HostedQnetd.of(facts).device();
        Optional<PartitionOutcome> acting = planned.partitions().stream().filter(each -> each.acts() && each.quorate()).findFirst();
        if (device.isEmpty() || acting.isEmpty()) {
            return Optional.empty();
        }
        ClusterCondition after = planned.after();
        List<String> remaining = acting.get().nodes().stream().filter(after.up()::contains).toList();
        Outage outage = after.outage(facts);
        if (planned.isDown(Part.of(device.get().id())) || !isReached(facts, remaining, outage, before.placement())) {
            return Optional.empty();
        }
        boolean isNeeded = !before.votes().next(Partitioning.of(Partition.of(remaining, false))).isQuorate();
        for (FencingOutcome fencing : planned.fenced()) {
            Set<Part> failed = new LinkedHashSet<>(after.failed());
            poweredOff(facts, fencing).ifPresent(failed::add);
            if (isNeeded && !isReached(facts, remaining, FaultTree.of(facts).outage(failed, after.unreachable()), before.placement())) {
                return Optional.of(new QnetdLoss(device.get(), Optional.of(fencing)));
            }
        }
        Map<String, String> serving = new HashMap<>(after.placement());
        serving.keySet().removeAll(after.silent());
        if (isNeeded) {
            planned.fates().stream().filter(fate -> !UNINTERRUPTED.contains(fate.turn())).map(Fate::instance).forEach(serving::remove);
        }
        return isReached(facts, remaining, outage, serving) ? Optional.empty() : Optional.of(new QnetdLoss(device.get(), Optional.empty()));
    }

    private static boolean isReached(Facts facts, List<String> nodes, Outage outage, Map<String, String> placement) {
        Members members = Members.of(facts);
        BitSet reaching = members.toQnetd(members.numbers(nodes), outage, Optional.of(placement));
        return !reaching.isEmpty();
    }

    /// A guest node is fenced by a stop of its resource, and storage fencing leaves a node running.
    private static Optional<Part> poweredOff(Facts facts, FencingOutcome fencing) {
        return facts.nodes().find(fencing.node()).filter(node -> fencing.possible() && node.kind() != Node.Kind.GUEST)
                .filter(node -> FenceEffects.of(facts).on(node, fencing.devices()) instanceof FenceEffect.Stops)
                .map(node -> NodeLosses.part(facts, node));
    }

    /// Returns the state from which the prediction is repeated.
    ClusterCondition start(ClusterCondition before) {
        return fenced.map(fencing -> before.withFenced(fencing.node())).orElse(before);
    }

    /// Returns the failure with which the prediction is repeated.
    Event failure(Facts facts) {
        return new Event.Fail(fenced.flatMap(fencing -> poweredOff(facts, fencing)).orElse(Part.of(device.id())));
    }

    /// A fenced node stays down. A stopped qnetd host needs no repair, because the placement tells when it runs again.
    ClusterCondition lasting(ClusterCondition after) {
        return fenced.isPresent() ? after : after.withoutFailureOf(Part.of(device.id()));
    }

    Warning warning() {
        return new Warning.QnetdStopped(device.name(), fenced.map(FencingOutcome::node));
    }
}
