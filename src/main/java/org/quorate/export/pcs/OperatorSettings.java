package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.quorate.analysis.Durations;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Nodes;
import org.quorate.model.CibBoolean;
import org.quorate.model.ClusterNode;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Foreign;
import org.quorate.model.LocationConstraint;
import org.quorate.model.NaturalId;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Primitive;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Resource;
import org.quorate.model.Topology;
import org.quorate.model.Value;

/// Finds the settings of operators that an earlier configuration has and a later one does not specify. The settings of an object
/// that is removed cannot be kept, and those of a renamed remote or guest node pass to its new name.
/// `completion.py` keeps the same settings in the guarded script.
public final class OperatorSettings {

    private static final String MAINTENANCE_MODE = "maintenance-mode";
    private static final String TARGET_ROLE = "target-role";
    private static final String IS_MANAGED = "is-managed";
    private static final List<String> OF_NODES = List.of("standby", "maintenance");
    private static final List<String> OF_RESOURCES = List.of(TARGET_ROLE, IS_MANAGED, "maintenance");
    /// Ends the id of the `target-role` that an interrupted guarded script leaves on a resource that it was removing.
    private static final String REMOVAL_SUFFIX = "-stopped-for-removal";

    private final Topology later;
    private final Nodes laterNodes;
    private final Map<String, String> renames;
    private final List<OperatorSetting> found = new ArrayList<>();

    private OperatorSettings(Topology later, Map<String, String> renames) {
        this.renames = renames;
        this.later = later;
        laterNodes = Facts.of(later).nodes();
    }

    public static List<OperatorSetting> missingIn(Design later, Design earlier) {
        OperatorSettings settings =
                new OperatorSettings(later.topology(), new RemoteNodeSteps(earlier.topology(), later.topology()).renames());
        settings.addMaintenanceMode(earlier.topology().cluster().properties());
        for (Element element : earlier.topology().elements()) {
            switch (element) {
                case ClusterNode node -> settings.addNode(node.name(), node.attributes());
                case RemoteNodeEntry entry ->
                        settings.addNode(settings.renames.getOrDefault(entry.name(), entry.name()), entry.attributes());
                case Resource resource -> settings.addResource(resource);
                case LocationConstraint constraint when constraint.isLeftByCommand() ->
                        settings.addConstraint(settings.renamed(constraint));
                default -> {
                }
            }
        }
        return List.copyOf(settings.found);
    }

    /// Returns the later design with settings that [#missingIn] has found.
    public static Design keep(List<OperatorSetting> settings, Design later) {
        Topology topology = later.topology();
        for (OperatorSetting setting : settings) {
            topology = setting.keeping().apply(topology);
        }
        return settings.isEmpty() ? later : later.withTopology(topology);
    }

    private void addMaintenanceMode(List<NvSet> properties) {
        addConditional("cluster", MAINTENANCE_MODE, properties, later.cluster().properties());
        missing(MAINTENANCE_MODE, properties, later.cluster().properties()).ifPresent(value -> {
            UnaryOperator<Topology> keeping = topology -> topology
                    .withCluster(topology.cluster().withProperties(with(topology.cluster().properties(), MAINTENANCE_MODE, value)));
            found.add(new OperatorSetting("cluster: " + MAINTENANCE_MODE + "=" + value, List.of("property", "unset", MAINTENANCE_MODE),
                    keeping));
        });
    }

    private void addNode(String node, List<NvSet> attributes) {
        if (laterNodes.find(node).isEmpty()) {
            addOfRemoved("node " + node, OF_NODES, attributes);
            return;
        }
        List<NvSet> specified = later.named(ClusterNode.class, node).map(ClusterNode::attributes)
                .or(() -> later.named(RemoteNodeEntry.class, node).map(RemoteNodeEntry::attributes)).orElse(List.of());
        for (String name : OF_NODES) {
            addConditional("node " + node, name, attributes, specified);
            Optional<String> value = missing(name, attributes, specified);
            if (value.isPresent()) {
                found.add(new OperatorSetting("node %s: %s=%s".formatted(node, name, value.get()), List.of("node", "un" + name, node),
                        topology -> withNodeAttribute(topology, node, name, value.get())));
            }
        }
    }

    /// Such a setting is named but not kept. Pacemaker would fence a renamed remote node that begins disabled.
    private void addOfRemoved(String object, List<String> names, List<NvSet> sets) {
        for (String name : names) {
            missing(name, sets, List.of()).ifPresent(value -> addEnded("%s: %s=%s".formatted(object, name, value)));
        }
    }

    private void addEnded(String description) {
        found.add(new OperatorSetting(description + " (its object is removed or renamed)", List.of(), topology -> topology));
    }

    private static Topology withNodeAttribute(Topology topology, String node, String name, String value) {
        Optional<ClusterNode> member = topology.named(ClusterNode.class, node);
        if (member.isPresent()) {
            return put(topology, member.get().withAttributes(with(member.get().attributes(), name, value)));
        }
        ElementId free = NaturalId.free(topology.elements(), RemoteNodeEntry.class, node);
        RemoteNodeEntry entry =
                topology.named(RemoteNodeEntry.class, node).orElse(new RemoteNodeEntry(free, node, List.of(), List.of(), Foreign.NONE));
        return put(topology, entry.withAttributes(with(entry.attributes(), name, value)));
    }

    private void addResource(Resource earlier) {
        Optional<? extends Resource> same = later.named(earlier.getClass(), earlier.name());
        if (same.isEmpty()) {
            addOfRemoved("resource " + earlier.name(), OF_RESOURCES, earlier.metaAttributes());
            return;
        }
        for (String name : OF_RESOURCES) {
            addConditional("resource " + earlier.name(), name, earlier.metaAttributes(), same.get().metaAttributes());
            Optional<String> value = missing(name, earlier.metaAttributes(), same.get().metaAttributes());
            if (value.isPresent()) {
                found.add(new OperatorSetting("resource %s: %s=%s".formatted(earlier.name(), name, value.get()),
                        ending(earlier, name, value.get()), topology -> withMeta(topology, earlier, name, value.get())));
            }
        }
    }

    private static List<String> ending(Resource resource, String name, String value) {
        if (name.equals(TARGET_ROLE) && value.equalsIgnoreCase("Stopped")) {
            boolean isFenceDevice = resource instanceof Primitive primitive && primitive.isFenceDevice();
            return List.of(isFenceDevice ? "stonith" : "resource", "enable", resource.name());
        }
        if (isUnmanaged(name, value)) {
            return List.of("resource", "manage", resource.name(), "--monitor");
        }
        return List.of("resource", "meta", resource.name(), name + "=");
    }

    private static boolean isUnmanaged(String name, String value) {
        return name.equals(IS_MANAGED) && CibBoolean.isFalse(value);
    }

    private static Topology withMeta(Topology topology, Resource earlier, String name, String value) {
        Resource resource = topology.named(earlier.getClass(), earlier.name()).orElseThrow();
        Resource changed = resource.withMetaAttributes(with(resource.metaAttributes(), name, value));
        if (isUnmanaged(name, value) && changed instanceof Primitive primitive && earlier instanceof Primitive unmanaged) {
            changed = withPausedMonitors(primitive, unmanaged);
        }
        return put(topology, changed);
    }

    /// `pcs resource unmanage --monitor` also disables the monitors.
    private static Primitive withPausedMonitors(Primitive resource, Primitive earlier) {
        List<String> paused = new ArrayList<>();
        for (Operation operation : earlier.operations()) {
            if (operation.name().equals("monitor") && CibBoolean.isFalse(operation.options().getOrDefault("enabled", "true"))) {
                paused.add(interval(operation));
            }
        }
        List<Operation> operations = new ArrayList<>();
        for (Operation operation : resource.operations()) {
            boolean isPaused = operation.name().equals("monitor") && paused.contains(interval(operation));
            operations.add(isPaused && !operation.options().containsKey("enabled") ? operation.withOption("enabled", "false") : operation);
        }
        return resource.withOperationSet(resource.operationSet().withList(operations));
    }

    /// An interval that cannot be read is compared as it is written.
    private static String interval(Operation operation) {
        return Durations.millis(operation.interval()).map(millis -> millis + "ms").orElse(operation.interval());
    }

    /// No command of an operator writes a rule, and none ends such a setting. It is not kept, but the header names it.
    private void addConditional(String object, String name, List<NvSet> earlier, List<NvSet> specified) {
        if (!NvSet.names(withRule(specified), name)) {
            for (NvSet set : withRule(earlier)) {
                set.pair(name).flatMap(Nv::text).ifPresent(value -> found.add(
                        new OperatorSetting("%s: %s=%s, in a set with a rule".formatted(object, name, value), List.of(),
                                topology -> topology)));
            }
        }
    }

    private static List<NvSet> withRule(List<NvSet> sets) {
        return sets.stream().filter(set -> set.rule().isPresent()).toList();
    }

    /// `pcs resource clear` finds a ban by its id, which ends with the name of the node.
    private LocationConstraint renamed(LocationConstraint constraint) {
        if (!(constraint.place() instanceof LocationConstraint.OnNode place) || !renames.containsKey(place.node())) {
            return constraint;
        }
        String node = renames.getOrDefault(place.node(), place.node());
        String suffix = "-on-" + place.node();
        String name = constraint.name().endsWith(suffix)
                ? constraint.name().substring(0, constraint.name().length() - suffix.length()) + "-on-" + node : constraint.name();
        return new LocationConstraint(constraint.id(), name, constraint.subject(), constraint.role(),
                new LocationConstraint.OnNode(node, place.score()), constraint.discovery(), constraint.foreign());
    }

    private void addConstraint(LocationConstraint constraint) {
        boolean hasResource = constraint.subject() instanceof LocationConstraint.Named(String resource)
                && later.named(Resource.class, resource).isPresent();
        boolean lacksNode = constraint.place() instanceof LocationConstraint.OnNode place && laterNodes.find(place.node()).isEmpty();
        if (later.named(LocationConstraint.class, constraint.name()).isPresent()) {
            return;
        }
        String kind = constraint.name().startsWith("cli-ban-") ? "ban" : "move";
        String description = "%s of %s: %s".formatted(kind, String.join(", ", constraint.resources()), constraint.name());
        if (hasResource && !lacksNode) {
            found.add(new OperatorSetting(description, List.of("constraint", "remove", constraint.name()),
                    topology -> withConstraint(topology, constraint)));
        } else {
            addEnded(description);
        }
    }

    private static Topology withConstraint(Topology topology, LocationConstraint constraint) {
        ElementId id = topology.elements().contains(constraint.id())
                ? NaturalId.free(topology.elements(), LocationConstraint.class, constraint.name())
                : constraint.id();
        return put(topology, Components.with(constraint, "id", id));
    }

    /// Returns the earlier value of a name that the later sets do not have.
    private static Optional<String> missing(String name, List<NvSet> earlier, List<NvSet> later) {
        List<Nv> pairs = earlier.stream().flatMap(set -> set.pair(name).stream()).toList();
        boolean isLeftByScript = pairs.stream().anyMatch(pair -> pair.id().orElse("").endsWith(REMOVAL_SUFFIX));
        return isLeftByScript || NvSet.names(later, name) ? Optional.empty() : NvSet.text(earlier, name);
    }

    private static List<NvSet> with(List<NvSet> sets, String name, String value) {
        return NvSet.with(sets, name, Optional.of(Value.of(value)));
    }

    private static Topology put(Topology topology, Element element) {
        return topology.withElements(topology.elements().with(element));
    }
}
