package org.quorate.simulate.found;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.nodes.Node;
import org.quorate.simulate.found.FoundEntry.Kind;
import org.quorate.simulate.schedule.FailedOperation;
import org.quorate.simulate.schedule.FenceTarget;
import org.quorate.simulate.schedule.Reason;
import org.quorate.simulate.whatif.fencing.PendingFencing;
import org.quorate.text.Groups;
import org.quorate.text.Names;
import org.quorate.text.UtcTime;

/// Puts a [FoundState] into words. Subjects with the same detail share an entry. A current failure and a pending stop are always listed;
/// otherwise a resource appears only under its worst kind.
final class FoundEntries {

    private static final int NAMED = 3;
    private static final int KINDS_IN_HEADLINE = 3;
    private static final int NAMED_IN_HEADLINE = 2;
    /// More failures are listed without their results and times, so that similar ones share an entry.
    private static final int MOST_WITH_RESULT = 10;

    private record Key(Kind kind, String detail) {}

    private final FoundState found;
    private final Map<Key, Set<String>> subjects = new LinkedHashMap<>();
    private final Set<String> mentioned = new HashSet<>();

    private FoundEntries(FoundState found) {
        this.found = found;
    }

    static List<FoundEntry> of(FoundState found) {
        FoundEntries all = new FoundEntries(found);
        all.addNodes();
        all.addResources();
        List<FoundEntry> entries = new ArrayList<>();
        all.subjects.forEach((key, names) -> entries.add(new FoundEntry(key.kind(), List.copyOf(names), key.detail())));
        entries.sort(Comparator.comparing(FoundEntry::kind));
        return List.copyOf(entries);
    }

    /// Names the worst kinds. A failure leaves no room for what can be intended.
    static String headline(List<FoundEntry> entries) {
        if (entries.isEmpty()) {
            return "All nodes are online, and nothing has failed.";
        }
        boolean hasFailure = entries.getFirst().kind().isFailure();
        List<String> sentences = new ArrayList<>();
        List<String> unclean = entries.stream().filter(entry -> entry.kind() == Kind.UNFENCEABLE || entry.kind() == Kind.FENCING)
                .flatMap(entry -> entry.subjects().stream()).toList();
        for (List<FoundEntry> alike : Groups.of(entries, FoundEntry::kind)) {
            Kind kind = alike.getFirst().kind();
            List<String> names = alike.stream().flatMap(entry -> entry.subjects().stream()).distinct()
                    .filter(name -> kind != Kind.CONNECTION_FAILED || !unclean.contains(name)).toList();
            if (sentences.size() < KINDS_IN_HEADLINE && kind.isFailure() == hasFailure && (kind == Kind.NO_QUORUM || !names.isEmpty())) {
                sentences.add(kind.sentence(Names.listed(names, NAMED_IN_HEADLINE), names.size()));
            }
        }
        return String.join(" ", sentences);
    }

    private void addNodes() {
        if (!found.hasQuorum()) {
            subjects.put(new Key(Kind.NO_QUORUM, ""), Set.of());
        }
        for (PendingFencing fencing : found.fencing()) {
            add(fencing.canSucceed() ? Kind.FENCING : Kind.UNFENCEABLE, detail(fencing), fencing.node());
        }
        Map<NodeCondition, Kind> kinds = Map.of(NodeCondition.OFFLINE, Kind.OFFLINE, NodeCondition.PENDING, Kind.PENDING,
                NodeCondition.STANDBY, Kind.STANDBY, NodeCondition.MAINTENANCE, Kind.MAINTENANCE);
        found.nodes().forEach((node, condition) -> {
            if (kinds.containsKey(condition)) {
                String detail = found.isUncleanWithoutFencing(node) ? "crm_mon says UNCLEAN, but Pacemaker plans no fencing." : "";
                add(kinds.get(condition), detail, node);
            }
        });
    }

    private String detail(PendingFencing fencing) {
        boolean isShared = fencing.lacksDevice() && found.fencing().stream().filter(PendingFencing::lacksDevice).count() > 1;
        Optional<String> obstacle = isShared ? Optional.of("no fence device targets the node") : fencing.obstacle();
        String outlook = obstacle.map(" Fencing fails because %s."::formatted)
                .orElse(fencing.isCertain() ? "" : " The configuration does not show whether a fence device targets the node.");
        boolean isByStop = fencing.target().kind() == Node.Kind.GUEST && fencing.target().cause() != FenceTarget.Cause.HOST
                && fencing.canSucceed();
        String method = isByStop ? " Pacemaker fences the node by stopping its VM or container." : "";
        return "Cause: %s.%s%s%s".formatted(fencing.target().why(), method, outlook, sequel(fencing));
    }

    private String sequel(PendingFencing fencing) {
        if (found.survivors().staysDown(fencing)) {
            return " The node stays down after the fencing.";
        } else if (fencing.canSucceed() || fencing.stoppedPrerequisites().isEmpty()) {
            return "";
        }
        List<String> waiting = fencing.stoppedPrerequisites().stream().filter(found.recovery().waiting()::contains).toList();
        return waiting.isEmpty() ? "" : " This is a deadlock: the start of %s waits for this fencing.".formatted(listed(waiting));
    }

    private void addResources() {
        addBlocked();
        found.multiplyActive().forEach((name, nodes) -> addResource(Kind.MULTIPLY_ACTIVE, "Nodes: %s.".formatted(listed(nodes)), name));
        addCurrentFailures();
        addVmsOfUncleanGuests();
        addOnUncleanNodes();
        if (subjects.keySet().stream().anyMatch(key -> key.kind().isFailure())) {
            found.survivors().stopping().forEach(this::addStopping);
        }
        found.withoutPrimary().forEach(name -> add(Kind.UNPROMOTED, whyUnpromoted(name), name));
        found.stopped().forEach(name -> addStopped(name, found.banningProbes(name)));
        found.missingInstances().forEach(this::addMissing);
        found.unmanaged().forEach(name -> addResource(Kind.UNMANAGED, "", name));
        for (List<FailedOperation> ofResource : Groups.of(found.failures(), FailedOperation::resource)) {
            addResource(Kind.FAILED_EARLIER, detail(ofResource), ofResource.getFirst().resource());
        }
    }

    private void addStopped(String subject, List<FailedOperation> probes) {
        add(Kind.STOPPED, probes.isEmpty() ? "" : detail(probes), subject);
    }

    private void addMissing(String resource, List<String> nodes) {
        List<FailedOperation> probes = found.banningProbes(resource).stream().filter(probe -> nodes.contains(probe.node())).toList();
        if (!probes.isEmpty() || !mentioned.contains(resource)) {
            nodes.forEach(node -> addStopped(resource + " on " + node,
                    probes.stream().filter(probe -> probe.node().equals(node)).toList()));
        }
    }

    private String whyUnpromoted(String resource) {
        if (!found.recovery().unpromoted().contains(resource)) {
            return "";
        }
        return found.survivors().canBePromoted(resource) ? "Pacemaker plans no promotion."
                : "Each promotion score is negative or missing. Pacemaker promotes no instance until a score changes.";
    }

    private void addBlocked() {
        for (List<BlockedResource> instances : Groups.of(found.blocked(), BlockedResource::resource)) {
            String name = instances.getFirst().resource();
            List<String> nodes = instances.stream().map(BlockedResource::node).toList();
            boolean awaitsFencing = instances.getFirst().cause() == BlockedResource.Cause.FENCING;
            if (awaitsFencing && found.survivors().keepsWorking(name)) {
                addInstances(Kind.BLOCKED, "Recovery waits for fencing. Other instances still run.", name, nodes);
            } else {
                addResource(Kind.BLOCKED, awaitsFencing ? "Last active on %s. Recovery waits for fencing.".formatted(hosts(nodes))
                        : "Recovery on %s needs a repair and a cleanup.".formatted(hosts(nodes)), name);
            }
        }
    }

    /// The entry of a resource that is blocked by its failure already tells of that failure.
    private void addCurrentFailures() {
        List<BlockedResource> blocked = found.blocked();
        List<FailedOperation> failures = found.failures().stream().filter(FailedOperation::isCurrent)
                .filter(each -> !blocked.contains(new BlockedResource(each.resource(), each.node(), BlockedResource.Cause.FAILURE)))
                .toList();
        for (List<FailedOperation> ofResource : Groups.of(failures, FailedOperation::resource)) {
            String name = ofResource.getFirst().resource();
            mentioned.add(name);
            add(found.isConnection(name) ? Kind.CONNECTION_FAILED : Kind.FAILED, detail(ofResource), name);
        }
    }

    /// Pacemaker fences a guest node by treating its VM as failed.
    private void addVmsOfUncleanGuests() {
        for (PendingFencing fencing : found.fencing()) {
            found.vmOnCleanHost(fencing.node()).ifPresent(vm -> addResource(Kind.FAILED, "Its guest node must be fenced.", vm));
        }
    }

    private boolean isAlive(String node) {
        return found.fencing(node).filter(fencing -> fencing.target().cause().isAlive()).isPresent();
    }

    private void addOnUncleanNodes() {
        Map<String, List<String>> waiting = new LinkedHashMap<>(found.onUncleanNodes());
        waiting.keySet().removeAll(mentioned);
        List<String> unclean = waiting.entrySet().stream().filter(each -> !found.survivors().keepsWorking(each.getKey()))
                .flatMap(each -> each.getValue().stream()).toList();
        String place = unclean.stream().allMatch(this::isAlive) ? "Still active on %s until the fencing." : "Last active on %s.";
        waiting.forEach((name, nodes) -> {
            if (!found.survivors().keepsWorking(name)) {
                addResource(Kind.ON_UNCLEAN_NODE, place.formatted(hosts(unclean)), name);
            } else if (found.survivors().lacksPromoted(name)) {
                addInstances(Kind.ON_UNCLEAN_NODE, "No other instance is promoted.", name, nodes);
            } else {
                addInstances(Kind.LOST_INSTANCE, "Other instances still run.", name, nodes);
            }
        });
    }

    /// An instance that has failed by itself does not work any more, and has its entry.
    private void addStopping(String name, List<String> nodes) {
        List<String> failedOn = found.failures().stream().filter(each -> each.isCurrent() && each.resource().equals(name))
                .map(FailedOperation::node).toList();
        boolean lacksQuorum = found.survivors().stopForQuorum();
        if (lacksQuorum || !failedOn.containsAll(nodes)) {
            String cause = lacksQuorum ? " Cause: %s.".formatted(Reason.QUORUM.text())
                    : found.survivors().stopsOnRetry(name) ? " Pacemaker plans the stop only after the fencing has failed." : "";
            add(Kind.STOPPING, "Still active on %s.%s".formatted(hosts(nodes), cause), name);
        }
    }

    private String detail(List<FailedOperation> failures) {
        List<String> operations = failures.stream().map(FailedOperation::operation).distinct().toList();
        String where = "The %s failed on %s".formatted(listed(operations), hosts(failures.stream().map(FailedOperation::node).toList()));
        if (found.failures().size() > MOST_WITH_RESULT) {
            return where + ".";
        }
        FailedOperation last = Collections.max(failures, Comparator.comparing(each -> each.time().orElse(Instant.EPOCH)));
        String when = last.time().map(time -> " at " + UtcTime.of(time)).orElse("");
        String particulars = last.result().isEmpty() ? when : when + ": " + last.result();
        return where + (failures.size() > 1 && !particulars.isEmpty() ? ", most recently" : "") + particulars + ".";
    }

    private void addInstances(Kind kind, String detail, String resource, List<String> nodes) {
        mentioned.add(resource);
        nodes.forEach(node -> add(kind, detail, resource + " on " + found.host(node)));
    }

    private String hosts(List<String> nodes) {
        return listed(nodes.stream().map(found::host).distinct().toList());
    }

    private void addResource(Kind kind, String detail, String resource) {
        if (mentioned.add(resource)) {
            add(kind, detail, resource);
        }
    }

    private void add(Kind kind, String detail, String subject) {
        subjects.computeIfAbsent(new Key(kind, detail), _ -> new LinkedHashSet<>()).add(subject);
    }

    private static String listed(List<String> names) {
        return Names.listed(names, NAMED);
    }
}
