package org.quorate.simulate.found;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.work.Lazy;
import org.quorate.cib.XmlElement;
import org.quorate.model.Topology;
import org.quorate.simulate.Placement;
import org.quorate.simulate.StartState;
import org.quorate.simulate.Status;
import org.quorate.simulate.quorum.state.QuorumState;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.FailedOperation;
import org.quorate.simulate.schedule.LiveClusterState;
import org.quorate.simulate.schedule.Placed;
import org.quorate.simulate.schedule.Reason;
import org.quorate.simulate.schedule.ReportedStatus;
import org.quorate.simulate.whatif.fencing.PendingFencing;
import org.quorate.simulate.whatif.fencing.PendingRecovery;

/// The cluster as it was found: what the status of its CIB reports before any pending action. Immutable.
public final class FoundState {

    /// A resource that is stopped for one of these reasons is meant to be, or has another entry.
    private static final Set<Reason> INTENDED = Set.of(Reason.TARGET_ROLE, Reason.UNMANAGED, Reason.INSTANCES);

    private final Facts facts;
    private final PendingRecovery recovery;
    private final ReportedStatus status;
    private final LiveClusterState recovered;
    private final Assignment present;
    private final Placement placement;
    private final Map<String, NodeCondition> nodes = new LinkedHashMap<>();
    private final Lazy<List<BlockedResource>> blocked = new Lazy<>(this::findBlocked);
    private final Lazy<RecoveryOutlook> outlook = new Lazy<>(this::findOutlook);
    private final Survivors survivors;
    private final List<FoundEntry> entries;

    private FoundState(Facts facts, StartState start, PendingRecovery recovery) {
        this.facts = facts;
        this.recovery = recovery;
        status = recovery.status();
        recovered = start.imported().or(start::replaced).orElseThrow();
        present = status.present();
        placement = start.found().orElseThrow();
        for (String node : status.problem().nodeNames()) {
            if (!status.isOfBundle(node) || fencing(node).isPresent()) {
                nodes.put(node, NodeCondition.of(status.state().node(node), fencing(node).isPresent()));
            }
        }
        survivors = new Survivors(this, status, recovered.start().assignment());
        entries = FoundEntries.of(this);
    }

    /// Empty without a status. It is also present if predictions use a fresh start because the status is not healthy.
    public static Optional<FoundState> of(Facts facts) {
        StartState start = StartState.of(facts);
        return start.recovery().map(recovery -> facts.keep(FoundState.class, () -> new FoundState(facts, start, recovery)));
    }

    /// The same, but empty unless the views show the state as found.
    public static Optional<FoundState> shown(Facts facts) {
        return StartState.of(facts).isImported() ? of(facts) : Optional.empty();
    }

    /// The same for a status that the facts of the design do not include. Each call computes it again.
    public static Optional<FoundState> of(Topology topology, Optional<XmlElement> cib) {
        return cib.isEmpty() ? Optional.empty() : of(Facts.of(topology, Status.of(cib)));
    }

    /// What the CIB says in `have-quorum`. Without it, the votes decide.
    public boolean hasQuorum() {
        return recovered.reportedQuorum().orElseGet(() -> QuorumState.asFound(facts, recovered).isQuorate());
    }

    /// Cluster, remote and guest nodes. The node inside a bundle's container is listed only if it is unclean.
    public Map<String, NodeCondition> nodes() {
        return Collections.unmodifiableMap(nodes);
    }

    public Optional<NodeCondition> condition(String node) {
        return Optional.ofNullable(nodes.get(node));
    }

    /// The nodes that wait for fencing.
    public List<PendingFencing> fencing() {
        return recovery.fencing();
    }

    public Optional<PendingFencing> fencing(String node) {
        return fencing().stream().filter(each -> each.node().equals(node)).findFirst();
    }

    /// All failures that are not cleaned up, including those that are already recovered.
    public List<FailedOperation> failures() {
        return status.failures();
    }

    /// Has an element for each node of a blocked resource.
    public List<BlockedResource> blocked() {
        return blocked.get();
    }

    private List<BlockedResource> findBlocked() {
        List<String> failed = status.blocked();
        List<BlockedResource> all = new ArrayList<>();
        recovered.start().assignment().places().forEach((instance, placed) -> {
            if (placed.reason().equals(Optional.of(Reason.UNFENCED)) && isWorkload(instance)) {
                all.add(new BlockedResource(resource(instance), placed.node().orElseThrow(), BlockedResource.Cause.FENCING));
            }
        });
        present.nodes().forEach((instance, node) -> {
            if (failed.contains(resource(instance)) && status.state().isBlocked(instance)) {
                all.add(new BlockedResource(resource(instance), node, BlockedResource.Cause.FAILURE));
            }
        });
        return all.stream().distinct().toList();
    }

    /// The resources that are configured as unmanaged, or run on a node in maintenance.
    public List<String> unmanaged() {
        return status.unmanaged();
    }

    /// The resources of which one instance is active on several nodes, with these nodes.
    public Map<String, List<String>> multiplyActive() {
        Map<String, List<String>> active = new LinkedHashMap<>();
        present.places().forEach((instance, placed) -> {
            if (placed.before().size() > 1 && !status.isMigrating(instance)) {
                active.putIfAbsent(resource(instance), placed.before());
            }
        });
        return active;
    }

    /// The resources that the status has on unclean nodes, with these nodes. Fence devices and connections are omitted.
    public Map<String, List<String>> onUncleanNodes() {
        Map<String, List<String>> waiting = new LinkedHashMap<>();
        present.nodes().forEach((instance, node) -> {
            if (nodes.get(node) == NodeCondition.UNCLEAN && isWorkload(instance)) {
                List<String> known = waiting.computeIfAbsent(resource(instance), _ -> new ArrayList<>());
                if (!known.contains(node)) {
                    known.add(node);
                }
            }
        });
        return waiting;
    }

    /// The resources that run nowhere, although neither they nor their prerequisites are disabled. Fence devices and connections are
    /// omitted.
    public List<String> stopped() {
        Set<String> active = present.nodes().keySet().stream().filter(this::isWorkload).map(this::resource).collect(Collectors.toSet());
        Set<String> intended = placement.idle().stream().filter(idle -> INTENDED.contains(idle.root())).map(idle -> resource(idle
                .resource()))
                .collect(Collectors.toSet());
        return present.places().keySet().stream().filter(this::isWorkload).map(this::resource).distinct()
                .filter(resource -> !active.contains(resource) && !intended.contains(resource)).toList();
    }

    /// The clones that run, with the nodes on which an instance is stopped.
    public Map<String, List<String>> missingInstances() {
        return MissingInstances.of(facts, status);
    }

    /// See [ReportedStatus#banningProbes].
    List<FailedOperation> banningProbes(String resource) {
        return status.banningProbes().stream().filter(probe -> probe.resource().equals(resource)).toList();
    }

    /// The promotable resources that are active without a primary, although the configuration asks for one. Each is an outage.
    public List<String> withoutPrimary() {
        return status.withoutPrimary();
    }

    /// Whether the status reports no state for a node, and Pacemaker does not fence it for that.
    boolean isUncleanWithoutFencing(String node) {
        return status.state().node(node).unclean() && fencing(node).isEmpty();
    }

    /// Where the status has each instance, also on an unclean node.
    public Placement placement() {
        return placement;
    }

    /// What Pacemaker achieves from here without an administrator.
    public RecoveryOutlook recovery() {
        return outlook.get();
    }

    private RecoveryOutlook findOutlook() {
        return RecoveryOutlook.of(this, status, recovered.start().assignment());
    }

    /// What is wrong, the worst first; empty for a healthy cluster.
    public List<FoundEntry> entries() {
        return entries;
    }

    /// Whether quorum is lost, a node is unclean, or a resource is failed, blocked or without a primary.
    public boolean hasFailure() {
        return !entries.isEmpty() && entries.getFirst().kind().isFailure();
    }

    /// The worst entries in one line of up to three short sentences.
    public String headline() {
        return FoundEntries.headline(entries);
    }

    Survivors survivors() {
        return survivors;
    }

    /// Returns the host for the node inside a bundle's container, and any other node itself.
    String host(String node) {
        return host(node, present);
    }

    String host(String node, Assignment assignment) {
        return status.problem().container(node).filter(_ -> status.isOfBundle(node)).map(assignment::place).flatMap(Placed::runsOn)
                .orElse(node);
    }

    /// Returns the VM of a guest node, if it is managed and active on a node that needs no fencing.
    Optional<String> vmOnCleanHost(String guest) {
        return status.problem().container(guest).filter(vm -> !status.isOfBundle(guest) && !unmanaged().contains(vm))
                .filter(vm -> present.nodes().containsKey(vm) && fencing(present.nodes().get(vm)).isEmpty());
    }

    boolean isOnlineRemote(String name) {
        boolean isRemote = facts.nodes().find(name).filter(node -> node.kind() == Node.Kind.REMOTE).isPresent();
        return isRemote && fencing(name).isEmpty() && status.state().node(name).online();
    }

    boolean isConnection(String resource) {
        return status.problem().isConnection(resource);
    }

    String resource(String instance) {
        return status.problem().owner(instance);
    }

    boolean isWorkload(String instance) {
        return status.problem().isWorkload(instance);
    }
}
