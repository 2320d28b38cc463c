package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.effective.Observed;
import org.quorate.analysis.resources.Resources;
import org.quorate.analysis.values.Durations;
import org.quorate.export.pcs.SettingOwner.Kind;
import org.quorate.export.pcs.command.PcsKind;
import org.quorate.export.pcs.command.ShellQuoting;
import org.quorate.model.CibBoolean;
import org.quorate.model.CibRule;
import org.quorate.model.ClusterNode;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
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
import org.quorate.model.edit.Renaming;

/// Finds the settings of operators that an earlier configuration has and a later one does not specify, for headers, predictions and
/// imports. The settings of a removed object cannot be kept, and those of a renamed one pass to its new name.
/// Only the runner writes them back, in `operators.py`, because it sees the cluster as it is.
public final class OperatorSettings {

    static final String TARGET_ROLE = "target-role";
    private static final String IS_MANAGED = "is-managed";
    static final String ENABLED = "enabled";
    /// Ends the id of the `target-role` that an interrupted script leaves on a resource that it was removing.
    private static final String REMOVAL_SUFFIX = "-stopped-for-removal";

    private final Topology earlier;
    private final Facts later;
    private final Renames renames;
    private final List<OperatorSetting> found = new ArrayList<>();
    private final List<Unmanaged> unmanaged = new ArrayList<>();

    /// A setting that keeps Pacemaker from stopping resources.
    ///
    /// @param key       that of its [OperatorSetting]
    /// @param command   ends the setting
    /// @param isRemoved whether the later configuration lacks its owner
    record Unmanaged(SettingOwner owner, String name, String key, String command, boolean isRemoved) {
    }

    private OperatorSettings(Topology earlier, Topology later) {
        this.earlier = earlier;
        this.later = Facts.of(later);
        renames = Renames.between(Facts.of(earlier), this.later);
    }

    public static List<OperatorSetting> missingIn(Design later, Design earlier) {
        return List.copyOf(read(later.topology(), earlier.topology()).found);
    }

    /// Returns the maintenance and unmanaged states of the earlier design, whether or not the later one has them.
    static List<Unmanaged> unmanaged(Topology later, Topology earlier) {
        return List.copyOf(read(later, earlier).unmanaged);
    }

    /// Returns the configuration once all maintenance has ended and everything is managed.
    public static Topology allManaged(Topology topology) {
        Topology managed = topology;
        for (Unmanaged setting : unmanaged(topology, topology)) {
            managed = with(managed, setting.owner(), setting.name(), Optional.empty());
        }
        return managed;
    }

    /// Returns those of the settings that a numbered step of the change ends, so that resources can leave a node.
    public static List<OperatorSetting> endedBySteps(List<OperatorSetting> settings, Design before, Design after,
            Optional<Observed> status) {
        Set<String> keys = settings.isEmpty() ? Set.of() : new ManagingSteps(before, after, status).endedKeys();
        return settings.stream().filter(setting -> keys.contains(setting.key())).toList();
    }

    private static OperatorSettings read(Topology later, Topology earlier) {
        OperatorSettings settings = new OperatorSettings(earlier, later);
        settings.addValues(SettingOwner.CLUSTER, Optional.of(SettingOwner.CLUSTER), Set.of());
        for (Element element : earlier.elements()) {
            switch (element) {
                case ClusterNode _, RemoteNodeEntry _ -> settings.addNode(element.name());
                case Resource resource -> settings.addResource(resource.name());
                case LocationConstraint constraint when constraint.isLeftByCommand() -> settings.addConstraint(constraint);
                default -> {
                }
            }
        }
        return settings;
    }

    /// Returns the later design as the runner leaves it, with settings that [#missingIn] has found.
    public static Design keep(List<OperatorSetting> settings, Design later) {
        return edited(later, settings, OperatorSetting::keeping);
    }

    /// Returns the earlier design without those settings.
    public static Design hide(List<OperatorSetting> settings, Design earlier) {
        return edited(earlier, settings, OperatorSetting::hiding);
    }

    private static Design edited(Design design, List<OperatorSetting> settings, Function<OperatorSetting, UnaryOperator<Topology>> edit) {
        Topology topology = design.topology();
        for (OperatorSetting setting : settings) {
            topology = edit.apply(setting).apply(topology);
        }
        return settings.isEmpty() ? design : design.withTopology(topology);
    }

    /// Identifies a ban or move to the runner.
    static String key(LocationConstraint constraint) {
        return "constraint " + constraint.name();
    }

    private void addNode(String name) {
        addValues(new SettingOwner(Kind.NODE, name),
                later.nodes().find(renames.node(name)).map(node -> new SettingOwner(Kind.NODE, node.name())), Set.of());
    }

    private void addResource(String name) {
        SettingOwner owner = new SettingOwner(Kind.RESOURCE, name);
        List<String> heirs = heirs(name);
        if (heirs.isEmpty()) {
            addValues(owner, Optional.empty(), Set.of());
        }
        for (String heir : heirs) {
            SettingOwner member = new SettingOwner(Kind.RESOURCE, heir);
            Set<String> ownValues = heir.equals(name) ? Set.of()
                    : member.settings().stream().filter(setting -> NvSet.names(member.sets(earlier), setting)).collect(Collectors.toSet());
            addValues(owner, Optional.of(new SettingOwner(Kind.RESOURCE, renames.resource(heir))), ownValues);
        }
    }

    /// Returns the resource if it remains, or else its remaining members. They take over the settings of a dissolved group or clone.
    private List<String> heirs(String name) {
        if (later.resources().exists(renames.resource(name))) {
            return List.of(name);
        }
        List<String> members = earlier.named(Resource.class, name).map(Resources::children).orElse(List.of());
        return members.stream().flatMap(member -> heirs(member).stream()).toList();
    }

    /// @param successor empty: the object is removed
    /// @param overruled the settings for which the successor had a value of its own
    private void addValues(SettingOwner owner, Optional<SettingOwner> successor, Set<String> overruled) {
        List<NvSet> sets = owner.sets(earlier);
        for (String name : owner.settings()) {
            NvSet.text(sets, name).filter(value -> preventsStop(name, value)).ifPresent(value -> unmanaged.add(new Unmanaged(owner, name,
                    owner.key(name), ShellQuoting.words(ending(owner, name, value, isFenceDevice(owner))), successor.isEmpty())));
            boolean isSpecified = successor.filter(each -> NvSet.names(each.sets(later.topology()), name)).isPresent();
            if (isSpecified || overruled.contains(name) || isLeftByScript(sets, name)) {
                continue;
            }
            NvSet.text(sets, name).ifPresent(value -> found.add(successor.map(each -> plain(owner, each, name, value))
                    .orElseGet(() -> ofRemoved(owner, name, value))));
            for (NvSet set : sets) {
                Optional<String> value = set.rule().flatMap(_ -> set.pair(name)).flatMap(Nv::text);
                value.ifPresent(text -> found.add(successor.map(each -> conditional(owner, each, set, name, text))
                        .orElseGet(() -> ofRemoved(owner, name, text))));
            }
        }
    }

    private static boolean isLeftByScript(List<NvSet> sets, String name) {
        return sets.stream().flatMap(set -> set.pair(name).stream()).anyMatch(pair -> pair.id().orElse("").endsWith(REMOVAL_SUFFIX));
    }

    private static OperatorSetting ofRemoved(SettingOwner owner, String name, String value) {
        return OperatorSetting.lost(owner.key(name), describe(owner, name, value) + " (its object is removed)");
    }

    private static boolean preventsStop(String name, String value) {
        return isUnmanaging(name, value) || name.startsWith("maintenance") && CibBoolean.isTrue(value);
    }

    private static String describe(SettingOwner owner, String name, String value) {
        return "%s: %s=%s".formatted(owner.label(), name, value);
    }

    private OperatorSetting plain(SettingOwner owner, SettingOwner successor, String name, String value) {
        Optional<Primitive> primitive = owner.kind() == Kind.RESOURCE ? earlier.named(Primitive.class, owner.name()) : Optional.empty();
        if (isDisabling(name, value) && !owner.equals(successor) && primitive.filter(earlier::isRemoteConnection).isPresent()) {
            return OperatorSetting.lost(owner.key(name),
                    describe(owner, name, value) + " (Pacemaker would fence a renamed remote node that begins disabled)");
        }
        Set<String> paused = isUnmanaging(name, value) ? primitive.map(OperatorSettings::pausedIntervals).orElse(Set.of()) : Set.of();
        Optional<Primitive> designed = later.topology().named(Primitive.class, successor.name());
        Set<String> byOperator = new HashSet<>(paused);
        if (!paused.isEmpty() && paused.equals(primitive.map(each -> intervals(each, _ -> true)).orElse(Set.of()))) {
            designed.ifPresent(each -> byOperator.addAll(intervals(each, _ -> true)));
        }
        designed.ifPresent(each -> byOperator.removeAll(pausedIntervals(each)));
        // Only `pcs resource manage` resumes monitors. A pcs that has paused those of a fence device also accepts that command.
        List<String> ending = ending(successor, name, value, isFenceDevice(owner) && paused.isEmpty());
        return new OperatorSetting(owner.key(name), describe(successor, name, value), ending,
                topology -> withMonitors(with(topology, successor, name, Optional.of(value)), successor, byOperator, true),
                topology -> withMonitors(with(topology, owner, name, Optional.empty()), owner, byOperator, false));
    }

    /// pcs cannot address a value in a set with a rule, and would write other values into that set. So the set is not hidden: the script
    /// replaces it, and the runner adds it again.
    private static OperatorSetting conditional(SettingOwner owner, SettingOwner successor, NvSet set, String name, String value) {
        NvSet alone = set.withPairs(set.pair(name).stream().toList());
        UnaryOperator<Topology> keeping = topology -> {
            List<NvSet> sets = new ArrayList<>(successor.sets(topology));
            sets.add(alone);
            return successor.withSets(topology, sets);
        };
        String xpath = "%s/*[rule]/nvpair[@name='%s']".formatted(successor.xpath(), name);
        return new OperatorSetting(owner.key(name), describe(successor, name, value) + ", in a set with a rule",
                List.of("cibadmin", "--delete-all", "--force", "--xpath", xpath), keeping, topology -> topology);
    }

    private boolean isFenceDevice(SettingOwner owner) {
        return owner.kind() == Kind.RESOURCE
                && earlier.named(Primitive.class, owner.name()).filter(PcsKind::isStonith).isPresent();
    }

    private static List<String> ending(SettingOwner owner, String name, String value, boolean isFenceDevice) {
        if (owner.kind() == Kind.CLUSTER) {
            return List.of("pcs", "property", "unset", name);
        }
        if (owner.kind() == Kind.NODE) {
            return List.of("pcs", "node", "un" + name, owner.name());
        }
        if (isDisabling(name, value)) {
            return List.of("pcs", isFenceDevice ? "stonith" : "resource", "enable", owner.name());
        }
        if (isFenceDevice) {
            // pcs 0.12 refuses a fence device in `pcs resource`, and pcs 0.10 has no `pcs stonith meta`.
            return List.of("crm_resource", "--resource", owner.name(), "--meta", "--delete-parameter", name);
        }
        return isUnmanaging(name, value) ? List.of("pcs", "resource", "manage", owner.name(), "--monitor")
                : List.of("pcs", "resource", "meta", owner.name(), name + "=");
    }

    private static boolean isDisabling(String name, String value) {
        return name.equals(TARGET_ROLE) && value.equalsIgnoreCase("Stopped");
    }

    private static boolean isUnmanaging(String name, String value) {
        return name.equals(IS_MANAGED) && CibBoolean.isFalse(value);
    }

    private static Topology with(Topology topology, SettingOwner owner, String name, Optional<String> value) {
        return owner.withSets(topology, NvSet.with(owner.sets(topology), name, value.map(Value::of)));
    }

    /// `pcs resource unmanage --monitor` also disables the monitors. If it has disabled all, new ones are disabled too.
    private static Set<String> pausedIntervals(Primitive resource) {
        return intervals(resource, monitor -> CibBoolean.isFalse(monitor.options().getOrDefault(ENABLED, "true")));
    }

    private static Set<String> intervals(Primitive resource, Predicate<Operation> monitors) {
        return resource.operations().stream().filter(operation -> operation.name().equals("monitor") && monitors.test(operation))
                .map(OperatorSettings::interval).collect(Collectors.toSet());
    }

    private static Topology withMonitors(Topology topology, SettingOwner owner, Set<String> intervals, boolean arePaused) {
        Primitive resource = intervals.isEmpty() ? null : topology.named(Primitive.class, owner.name()).orElse(null);
        if (resource == null) {
            return topology;
        }
        List<Operation> operations = new ArrayList<>();
        for (Operation operation : resource.operations()) {
            boolean isAffected = operation.name().equals("monitor") && intervals.contains(interval(operation));
            boolean staysAsItIs = !isAffected || (arePaused && operation.options().containsKey(ENABLED));
            operations.add(staysAsItIs ? operation : arePaused ? operation.withOption(ENABLED, "false") : resumed(operation));
        }
        return SettingOwner.put(topology, resource.withOperationSet(resource.operationSet().withList(operations)));
    }

    private static Operation resumed(Operation monitor) {
        Map<String, String> options = new LinkedHashMap<>(monitor.options());
        options.remove(ENABLED);
        return Components.with(monitor, "options", options);
    }

    /// An interval that cannot be read is compared as it is written.
    private static String interval(Operation operation) {
        return Durations.millis(operation.interval()).map(millis -> millis + "ms").orElse(operation.interval());
    }

    private void addConstraint(LocationConstraint old) {
        LocationConstraint constraint = renamed(old);
        if (later.topology().named(LocationConstraint.class, constraint.name()).isPresent()
                || later.topology().named(LocationConstraint.class, old.name()).isPresent()) {
            return;
        }
        boolean hasResource = constraint.subject() instanceof LocationConstraint.Named(String resource) && later.resources().exists(
                resource);
        boolean lacksNode = nodes(constraint).stream().anyMatch(node -> later.nodes().find(node).isEmpty());
        String kind = constraint.name().startsWith("cli-ban-") ? "ban" : "move";
        String description = "%s of %s: %s".formatted(kind, String.join(", ", constraint.resources()), constraint.name());
        if (hasResource && !lacksNode) {
            found.add(new OperatorSetting(key(old), description, List.of("pcs", "constraint", "remove", constraint.name()),
                    topology -> withConstraint(topology, constraint),
                    topology -> topology.withElements(topology.elements().without(List.of(old.id())))));
        } else {
            found.add(OperatorSetting.lost(key(old), description + " (its object is removed)"));
        }
    }

    /// A ban or move with a lifetime names its node in a rule.
    private static List<String> nodes(LocationConstraint constraint) {
        if (constraint.place() instanceof LocationConstraint.OnNode place) {
            return List.of(place.node());
        }
        return constraint.rules().stream().flatMap(rule -> rule.all(CibRule.NodeExpression.class))
                .filter(expression -> expression.attribute().equals("#uname")).flatMap(expression -> expression.value().stream()).toList();
    }

    /// `pcs resource clear` finds a ban or move by its id, which contains the names of the resource and the node.
    private LocationConstraint renamed(LocationConstraint constraint) {
        if (!(constraint.subject() instanceof LocationConstraint.Named(String resource))) {
            return constraint;
        }
        String name = constraint.name();
        for (String prefix : List.of("cli-ban-", "cli-prefer-")) {
            if (name.startsWith(prefix + resource)) {
                name = prefix + renames.resource(resource) + name.substring(prefix.length() + resource.length());
            }
        }
        LocationConstraint.Place place = constraint.place();
        for (String node : nodes(constraint)) {
            place = Renaming.placeRenamed(place, node, renames.node(node));
            if (name.endsWith("-on-" + node)) {
                name = name.substring(0, name.length() - node.length()) + renames.node(node);
            }
        }
        return new LocationConstraint(constraint.id(), name, new LocationConstraint.Named(renames.resource(resource)), constraint.role(),
                place, constraint.discovery(), constraint.foreign());
    }

    private static Topology withConstraint(Topology topology, LocationConstraint constraint) {
        ElementId id = topology.elements().contains(constraint.id())
                ? NaturalId.free(topology.elements(), LocationConstraint.class, constraint.name())
                : constraint.id();
        return SettingOwner.put(topology, Components.with(constraint, "id", id));
    }
}
