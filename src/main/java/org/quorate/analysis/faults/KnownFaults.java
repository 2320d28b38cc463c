package org.quorate.analysis.faults;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Node;
import org.quorate.analysis.Prerequisite;
import org.quorate.analysis.StorageUse;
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
    private final List<Need> uncolocated = new ArrayList<>();
    private final List<Need> unordered = new ArrayList<>();

    private KnownFaults(Facts facts, Set<String> ignored) {
        this.facts = facts;
        this.ignored = ignored;
        facts.resources().topLevel().forEach(this::addHiddenVolumes);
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
        return startFailures.isEmpty() && uncolocated.isEmpty() && unordered.isEmpty();
    }

    /// Returns a clause that tells why a primitive cannot start on one of its eligible nodes.
    public Optional<String> startFailure(String primitive, String node) {
        return Optional.ofNullable(startFailures.getOrDefault(primitive, Map.of()).get(node));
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
