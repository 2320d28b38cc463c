package org.quorate.simulate.whatif.fencing;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FenceAvailability;
import org.quorate.analysis.fencing.availability.FenceFailure;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.analysis.paths.Outage;
import org.quorate.cib.XmlElement;
import org.quorate.simulate.schedule.FailedOperation;
import org.quorate.simulate.schedule.FenceTarget;
import org.quorate.simulate.schedule.LiveClusterState;
import org.quorate.simulate.schedule.Reason;
import org.quorate.simulate.schedule.ReportedStatus;
import org.quorate.simulate.whatif.fencing.FencingPlan.Cause;
import org.quorate.simulate.whatif.fencing.FencingPlan.Duty;

/// The recovery that a cluster status leaves to be done. A status does not show failed hardware, so all of it counts as working.
public final class PendingRecovery {

    private final Facts facts;
    private final ReportedStatus status;
    private final Outage healthy;
    private final FencingOrder order;
    private final List<PendingFencing> fencing;

    private PendingRecovery(Facts facts, ReportedStatus status) {
        this.facts = facts;
        this.status = status;
        healthy = FaultTree.of(facts).outage(List.of());
        order = new FencingOrder(facts);
        Map<String, Duty> duties = duties();
        fencing = status.targets().stream().map(target -> pending(target, duties)).toList();
    }

    public static PendingRecovery of(Facts facts, XmlElement cib) {
        return new PendingRecovery(facts, ReportedStatus.of(facts, cib));
    }

    public ReportedStatus status() {
        return status;
    }

    public List<PendingFencing> fencing() {
        return fencing;
    }

    /// Whether a node waits for fencing, a primary is missing, or an operation has failed and is not yet recovered.
    public boolean hasFailure() {
        return !fencing.isEmpty() || !status.withoutPrimary().isEmpty()
                || status.failures().stream().anyMatch(FailedOperation::isCurrent);
    }

    /// Completes the recovery as far as its fencing can succeed. Without fencing, Pacemaker takes a lost node for stopped.
    public LiveClusterState completed() {
        List<FenceTarget> stuck = fencing.stream().filter(each -> !each.canSucceed() && facts.fencing().isEnabled())
                .map(PendingFencing::target).filter(target -> target.kind() != Node.Kind.GUEST).toList();
        return LiveClusterState.of(status, stuck);
    }

    private Map<String, Duty> duties() {
        Map<String, String> placement = status.present().nodes();
        List<Node> online = facts.nodes().clusterNodes().stream().filter(node -> status.state().node(node.name()).online()).toList();
        FenceAvailability availability = FenceAvailability.of(facts).withPlacement(placement);
        List<Duty> duties = new ArrayList<>();
        Set<String> targets = new LinkedHashSet<>();
        for (FenceTarget target : status.targets()) {
            Node node = facts.nodes().find(target.node()).orElse(null);
            if (node == null || target.kind() == Node.Kind.GUEST) {
                continue;
            }
            targets.add(node.name());
            boolean isAlive = target.cause().isAlive();
            duties.add(isAlive ? new Duty(node, availability.outlookAmong(node, online, healthy), Cause.OPERATION)
                    : new Duty(node, availability.outlook(node, online, healthy, placement), Cause.GONE));
        }
        Map<String, Duty> byNode = new HashMap<>();
        order.inTurn(duties, targets).forEach(duty -> byNode.put(duty.target().name(), duty));
        return byNode;
    }

    private PendingFencing pending(FenceTarget target, Map<String, Duty> duties) {
        Duty duty = duties.get(target.node());
        boolean isCertain = duty == null || !duty.isPossible() || FenceAvailability.of(facts).canCertainlyFence(duty.target(), healthy);
        boolean lacksDevice = duty != null && target.isPlanned() && duty.outlook().failed().stream()
                .anyMatch(each -> each.reason() instanceof FenceFailure.Now now && now.kind() == FenceFailure.Kind.NOT_COVERED);
        List<String> prerequisites = duty == null ? List.of() : stoppedPrerequisites(duty);
        boolean isQueued = duty != null && duty.outlook().possible() && duty.behind().isPresent();
        return new PendingFencing(target, obstacle(target, duties), isCertain, lacksDevice, prerequisites, isQueued);
    }

    private static List<String> stoppedPrerequisites(Duty duty) {
        Set<String> stopped = new LinkedHashSet<>();
        for (FenceAvailability.Attempt attempt : duty.outlook().failed()) {
            if (attempt.reason() instanceof FenceFailure.Now now && now.kind() == FenceFailure.Kind.RESOURCE_STOPPED) {
                stopped.add(now.names().get(1));
            }
        }
        return List.copyOf(stopped);
    }

    /// Says why each level or device fails; empty if one of them works.
    private static Optional<String> deviceObstacles(Duty duty) {
        return duty.outlook().possible() ? Optional.empty()
                : Optional.of(duty.outlook().failed().stream().map(PendingRecovery::clause).collect(Collectors.joining("; ")));
    }

    private static String clause(FenceAvailability.Attempt attempt) {
        return attempt.reason().text() + attempt.level().map(level -> " (level %s)".formatted(level.index())).orElse("");
    }

    private Optional<String> obstacle(FenceTarget target, Map<String, Duty> duties) {
        if (target.kind() == Node.Kind.GUEST) {
            // Pacemaker fences a guest node by stopping its VM or container.
            return status.targets().stream().filter(host -> target.host().equals(Optional.of(host.node())))
                    .filter(host -> facts.fencing().isEnabled() && obstacle(host, duties).isPresent()).findFirst()
                    .map(host -> "its host %s cannot be fenced".formatted(host.node()));
        }
        Duty duty = duties.get(target.node());
        Optional<String> ofDevices = Optional.ofNullable(duty).flatMap(PendingRecovery::deviceObstacles);
        if (!facts.fencing().isEnabled()) {
            return Optional.of(FenceFailure.of(FenceFailure.Kind.FENCING_DISABLED).text());
        } else if (!target.isPlanned() && !status.state().hasQuorum()) {
            return Optional.of(Reason.QUORUM.text() + ofDevices.map(", and also because %s"::formatted).orElse(""));
        } else if (ofDevices.isPresent()) {
            return ofDevices;
        } else if (!target.isPlanned()) {
            return Optional.of("no fence device is configured");
        }
        return Optional.ofNullable(duty).flatMap(Duty::behind).map(other -> new FencingReason.Behind(other.name(), order.words()).text());
    }
}
