package org.quorate.analysis.faults;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.analysis.agents.Prerequisite;
import org.quorate.analysis.interfaces.NodeInterfaces;
import org.quorate.analysis.interfaces.Presence;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.StorageUse;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;

/// Lists the faults of a design that Pacemaker does not know, and that make a resource fail on some nodes or in some recoveries.
public final class KnownFaults {

    /// A primitive needs an object on its own node, but no constraint ensures that.
    ///
    /// @param what      the object, such as a path
    /// @param providers any one of them is enough
    public record Need(String user, String what, List<String> providers) {
    }

    private final Facts facts;
    private final Set<String> ignored;
    /// The reasons by primitive and node.
    private final Map<String, Map<String, String>> startFailures = new HashMap<>();
    /// The primitives and nodes of those start failures that stop the primitive on all nodes.
    private final Set<List<String>> fatal = new HashSet<>();
    /// The reasons by connectivity test and node.
    private final Map<String, Map<String, String>> failedTests = new HashMap<>();
    private final List<Need> uncolocated = new ArrayList<>();
    private final List<Need> unordered = new ArrayList<>();

    private KnownFaults(Facts facts, Set<String> ignored) {
        this.facts = facts;
        this.ignored = ignored;
        facts.resources().topLevel().forEach(this::addHiddenVolumes);
        if (NodeInterfaces.of(facts).hasCompleteLists()) {
            NodeInterfaces.of(facts).users().stream().filter(user -> !isIgnored(user)).forEach(this::addMissingInterfaces);
        }
        UnmetPrerequisites unmet = new UnmetPrerequisites(facts);
        for (List<Prerequisite> same : unmet.uncolocated().toList()) {
            if (same.stream().anyMatch(unmet::shareNodes)) {
                add(uncolocated, same.getFirst().user(), same.getFirst().what(), same.stream().map(Prerequisite::bringer).toList());
            }
        }
        unmet.unordered().forEach(need -> add(unordered, need.user(), need.what(), List.of(need.bringer())));
        unmet.unorderedServers().forEach(each -> add(unordered, each.server(), "its files", each.mounts()));
    }

    public static KnownFaults of(Facts facts) {
        return facts.keep(KnownFaults.class, () -> new KnownFaults(facts, Set.of()));
    }

    /// Returns other facts of the same design, in which some top-level resources have no faults. Predictions from both show what
    /// these faults cause.
    public static Facts ignoring(Facts facts, Set<String> resources) {
        return facts.keep(Facts.class, resources, () -> {
            Facts lenient = Facts.withoutFixes(facts.asWritten(), Optional.empty());
            lenient.keep(KnownFaults.class, () -> new KnownFaults(lenient, resources));
            return lenient;
        });
    }

    private void addHiddenVolumes(Resource resource) {
        StorageUse storage = StorageUse.of(facts);
        for (Primitive user : facts.resources().primitives(resource).toList()) {
            StorageUse.Volume volume = storage.restrictedVolume(user).orElse(null);
            if (volume == null) {
                continue;
            }
            for (Node node : storage.withoutAccess(user, facts.colocations().places(resource, facts.locations()))) {
                addStartFailure(user, node,
                        "%s has no access to volume %s of %s".formatted(node.name(), volume.lun().name(), volume.storage().name()));
            }
        }
    }

    /// An agent that sets node attributes starts without its interface, and reports that the test fails.
    private void addMissingInterfaces(Primitive user) {
        NodeInterfaces interfaces = NodeInterfaces.of(facts);
        for (Map.Entry<Node, Presence> each : interfaces.lacking(user).entrySet()) {
            if (each.getValue().answer() != Presence.Answer.NO) {
                continue;
            }
            String node = each.getKey().name();
            String reason = "%s has no %s".formatted(node, each.getValue().need());
            if (!facts.agent(user).attributes().isEmpty()) {
                failedTests.computeIfAbsent(user.name(), _ -> new HashMap<>()).put(node, reason);
            } else {
                addStartFailure(user, each.getKey(), reason);
            }
            if (interfaces.isFatal(user, each.getValue())) {
                fatal.add(List.of(user.name(), node));
            }
        }
    }

    private void addStartFailure(Primitive primitive, Node node, String reason) {
        if (!isIgnored(primitive)) {
            startFailures.computeIfAbsent(primitive.name(), _ -> new HashMap<>()).putIfAbsent(node.name(), reason);
        }
    }

    private void add(List<Need> needs, Primitive user, String what, List<Primitive> providers) {
        if (!isIgnored(user)) {
            needs.add(new Need(user.name(), what, providers.stream().map(Primitive::name).toList()));
        }
    }

    private boolean isIgnored(Primitive primitive) {
        return ignored.contains(facts.resources().outermost(primitive).name());
    }

    public boolean isEmpty() {
        return startFailures.isEmpty() && failedTests.isEmpty() && uncolocated.isEmpty() && unordered.isEmpty();
    }

    /// Returns a clause that tells why a primitive cannot start on one of its eligible nodes.
    public Optional<String> startFailure(String primitive, String node) {
        return Optional.ofNullable(startFailures.getOrDefault(primitive, Map.of()).get(node));
    }

    /// Whether a start on a node stops a primitive on all nodes.
    public boolean isFatal(String primitive, String node) {
        return !fatal.isEmpty() && fatal.contains(List.of(primitive, node));
    }

    /// Returns a clause that tells why a connectivity test always fails on a node.
    public Optional<String> testFailure(String primitive, String node) {
        return Optional.ofNullable(failedTests.getOrDefault(primitive, Map.of()).get(node));
    }

    /// Whether the start or the test of a primitive fails on some node.
    public boolean failsSomewhere(String primitive) {
        return startFailures.containsKey(primitive) || failedTests.containsKey(primitive);
    }

    /// Returns the needs of primitives that do not work on a node without a provider.
    public List<Need> uncolocated() {
        return List.copyOf(uncolocated);
    }

    /// Returns the needs of primitives that do not work if they start together with all their providers.
    public List<Need> unordered() {
        return List.copyOf(unordered);
    }
}
