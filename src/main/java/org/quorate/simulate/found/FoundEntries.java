package org.quorate.simulate.found;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.simulate.found.FoundEntry.Kind;
import org.quorate.simulate.schedule.FailedOperation;
import org.quorate.simulate.whatif.fencing.PendingFencing;
import org.quorate.text.Groups;
import org.quorate.text.Names;

/// Puts a [FoundState] into words. A resource appears only under its worst kind, and subjects with the same detail share an entry.
final class FoundEntries {

    private static final int NAMED = 3;
    private static final int KINDS_IN_HEADLINE = 3;
    private static final int NAMED_IN_HEADLINE = 2;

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
        return headline(entries, KINDS_IN_HEADLINE);
    }

    static String headline(List<FoundEntry> entries, int mostKinds) {
        if (entries.isEmpty()) {
            return "All nodes are online, and nothing has failed.";
        }
        boolean hasFailure = entries.getFirst().kind().isFailure();
        List<String> sentences = new ArrayList<>();
        for (List<FoundEntry> alike : Groups.of(entries, FoundEntry::kind)) {
            Kind kind = alike.getFirst().kind();
            if (sentences.size() < mostKinds && kind.isFailure() == hasFailure) {
                List<String> names = alike.stream().flatMap(entry -> entry.subjects().stream()).distinct().toList();
                sentences.add(kind.sentence(names, NAMED_IN_HEADLINE));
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
                add(kinds.get(condition), "", node);
            }
        });
    }

    private String detail(PendingFencing fencing) {
        boolean isShared = fencing.lacksDevice() && found.fencing().stream().filter(PendingFencing::lacksDevice).count() > 1;
        Optional<String> obstacle = isShared ? Optional.of("no fence device targets the node") : fencing.obstacle();
        String outlook = obstacle.map(" Fencing fails because %s."::formatted)
                .orElse(fencing.isCertain() ? "" : " The configuration does not show whether a fence device targets the node.");
        return "Cause: %s.%s".formatted(fencing.target().why(), outlook);
    }

    private void addResources() {
        for (List<BlockedResource> instances : Groups.of(found.blocked(), BlockedResource::resource)) {
            List<String> nodes = instances.stream().map(BlockedResource::node).distinct().toList();
            String detail = instances.getFirst().cause() == BlockedResource.Cause.FENCING
                    ? "Last active on %s. Recovery waits for fencing.".formatted(listed(nodes))
                    : "Recovery on %s needs a repair and a cleanup.".formatted(listed(nodes));
            addResource(Kind.BLOCKED, detail, instances.getFirst().resource());
        }
        found.multiplyActive().forEach((name, nodes) -> addResource(Kind.MULTIPLY_ACTIVE, "Nodes: %s.".formatted(listed(nodes)), name));
        addFailures(Kind.FAILED, found.failures().stream().filter(FailedOperation::isCurrent).toList());
        Map<String, List<String>> waiting = new LinkedHashMap<>(found.onUncleanNodes());
        waiting.keySet().removeAll(mentioned);
        String unclean = listed(waiting.values().stream().flatMap(List::stream).distinct().toList());
        waiting.keySet().forEach(name -> addResource(Kind.ON_UNCLEAN_NODE, "Last active on %s.".formatted(unclean), name));
        found.stopped().forEach(name -> add(Kind.STOPPED, "", name));
        found.unmanaged().forEach(name -> addResource(Kind.UNMANAGED, "", name));
        addFailures(Kind.FAILED_EARLIER, found.failures());
    }

    private void addFailures(Kind kind, List<FailedOperation> failures) {
        for (List<FailedOperation> ofResource : Groups.of(failures, FailedOperation::resource)) {
            List<String> operations = ofResource.stream().map(FailedOperation::operation).distinct().toList();
            List<String> nodes = ofResource.stream().map(FailedOperation::node).distinct().toList();
            addResource(kind, "The %s failed on %s.".formatted(listed(operations), listed(nodes)), ofResource.getFirst().resource());
        }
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
