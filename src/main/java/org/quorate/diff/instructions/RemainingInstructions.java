package org.quorate.diff.instructions;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.diff.instructions.Delta.Changed;
import org.quorate.export.change.ObjectChange;
import org.quorate.export.change.ObjectChange.Kind;
import org.quorate.export.change.ObjectKey;
import org.quorate.export.change.ObjectKey.Type;
import org.quorate.export.change.ValueChange;
import org.quorate.export.change.ValueKey;
import org.quorate.model.Clone;
import org.quorate.model.ColocationConstraint;
import org.quorate.model.Constraint;
import org.quorate.model.Corosync;
import org.quorate.model.LocationConstraint;
import org.quorate.model.OrderConstraint;
import org.quorate.model.Primitive;
import org.quorate.model.Replica;
import org.quorate.model.Resource;
import org.quorate.model.Sbd;
import org.quorate.model.Score;
import org.quorate.model.Term;
import org.quorate.model.Topology;
import org.quorate.text.Count;
import org.quorate.text.Groups;
import org.quorate.text.Names;
import org.quorate.text.Ranges;

/// Describes the objects that no other instruction has covered: resources, constraints and settings.
///
/// @param changes all that differ
record RemainingInstructions(Delta delta, List<ObjectChange> changes) {

    /// More values, or longer ones, are only named.
    private static final int MOST_VALUES = 3;
    private static final int LONGEST_VALUE = 40;

    List<Instruction> ofConfiguration() {
        List<Instruction> sentences = new ArrayList<>(ofNewResources());
        sentences.addAll(ofNewConstraints());
        sentences.addAll(ofReplicas());
        List<ObjectChange> settings = new ArrayList<>();
        List<ObjectChange> others = new ArrayList<>();
        for (ObjectChange change : open().filter(this::isOfConfiguration).toList()) {
            boolean hasSettings = change.kind() == Kind.CHANGED || change.key().name().isEmpty();
            (hasSettings && change.key().type() != Type.CONSTRAINT ? settings : others).add(change);
        }
        Groups.of(others, change -> List.of(change.kind(), change.key().type())).forEach(alike -> sentences.add(about(general(alike),
                alike)));
        sentences.addAll(ofSettings(settings));
        sentences.addAll(ofCorosync());
        return sentences;
    }

    /// Names every object that differs, for a difference that has no better description.
    List<Instruction> ofAnyObject() {
        List<Instruction> sentences = new ArrayList<>();
        for (ObjectChange change : changes) {
            boolean isCorosync = change.key().type() == Type.COROSYNC && !change.values().isEmpty();
            sentences.addAll(isCorosync ? inCorosyncConf(change.values()) : List.of(general(change)));
        }
        return sentences.isEmpty() ? List.of(Instruction.ofCluster("Update the design")) : sentences;
    }

    private Stream<ObjectChange> open() {
        return changes.stream().filter(change -> change.element().filter(delta::isCovered).isEmpty());
    }

    /// The settings of SBD belong to the fencing that introduces it.
    private boolean isOfConfiguration(ObjectChange change) {
        return switch (change.key().type()) {
            case HARDWARE, QUORUM_DEVICE_HARDWARE, COROSYNC, LINK_NETWORKS, REPLICAS -> false;
            case SBD -> change.kind() == Kind.CHANGED && sbdDisks(delta.before()).equals(sbdDisks(delta.after()));
            case PROPERTIES -> !isOnlyWatchdogTimeout(change);
            default -> true;
        };
    }

    private boolean isOnlyWatchdogTimeout(ObjectChange change) {
        boolean startsWatchdogFencing = delta.later().fencing().isByWatchdog() && !delta.earlier().fencing().isByWatchdog();
        return startsWatchdogFencing && change.values().stream().allMatch(value -> value.key().option().endsWith("-watchdog-timeout"));
    }

    private static List<String> sbdDisks(Topology topology) {
        return topology.cluster().sbd().map(Sbd::disks).orElse(List.of());
    }

    private static Instruction general(ObjectChange change) {
        return about(verb(change) + " the " + change.title(), List.of(change));
    }

    private static Instruction about(String text, List<ObjectChange> changes) {
        return Instruction.about(text, changes.stream().flatMap(change -> change.element().stream()).toList());
    }

    /// @param alike changes of one kind to objects of one type
    private static String general(List<ObjectChange> alike) {
        ObjectChange first = alike.getFirst();
        String noun = first.key().type().key().title();
        if (alike.size() == 1 || noun.isEmpty()) {
            return verb(first) + " the " + Names.listed(alike.stream().map(ObjectChange::title).toList(), MOST_VALUES);
        }
        return "%s the %ss %s".formatted(verb(first), noun, Ranges.of(alike.stream().map(change -> change.key().qualifiedName()).toList()));
    }

    private static String verb(ObjectChange change) {
        return switch (change.kind()) {
            case ADDED -> "Add";
            case CHANGED -> "Change";
            case REMOVED -> "Remove";
        };
    }

    private List<Instruction> ofReplicas() {
        List<Instruction> sentences = new ArrayList<>();
        for (Changed<Clone> clone : delta.changed(Clone.class)) {
            List<String> oldNodes = clone.old().replicas().stream().map(Replica::node).toList();
            List<Replica> differing = Delta.without(clone.now().replicas(), clone.old().replicas());
            for (List<Replica> alike : Groups.of(differing, replica -> List.of(oldNodes.contains(replica.node()), replica.mode()))) {
                String nodes = Ranges.sorted(alike.stream().map(Replica::node).toList());
                String mode = alike.getFirst().mode().map(each -> " (%s)".formatted(each.name().toLowerCase(Locale.ROOT))).orElse("");
                String pattern = oldNodes.contains(alike.getFirst().node()) ? "Replicate %s to %s%s" : "Add a replica of %s on %s%s";
                sentences.add(Instruction.changing(pattern.formatted(clone.now().name(), nodes, mode), List.of(clone.now())));
            }
        }
        return sentences;
    }

    private List<Instruction> ofNewResources() {
        List<Resource> added = delta.added(Resource.class).stream().filter(each -> !delta.isCovered(each.id())).toList();
        delta.cover(added);
        List<Primitive> primitives = added.stream().filter(Primitive.class::isInstance).map(Primitive.class::cast).toList();
        List<Instruction> sentences = new ArrayList<>();
        for (List<Primitive> alike : Groups.of(primitives, Primitive::agent)) {
            String noun = Count.form(alike.size(), "resource", "resources");
            sentences.add(Instruction.adding("Add the %s %s %s".formatted(alike.getFirst().agent().type(), noun, Delta.names(alike)),
                    alike));
        }
        if (primitives.isEmpty()) {
            added.forEach(each -> sentences.add(Instruction.adding("Add the %s %s".formatted(Term.of(each).one(), each.name()), List.of(
                    each))));
        }
        List<String> dependents = coverConstraintsOf(added);
        if (!dependents.isEmpty()) {
            sentences.add(sentences.removeLast().followedBy(", with constraints for " + Ranges.sorted(dependents)));
        }
        return sentences;
    }

    /// Returns the other resources that these constraints name.
    private List<String> coverConstraintsOf(List<Resource> added) {
        List<String> names = added.stream().map(Resource::name).toList();
        List<Constraint> constraints =
                delta.added(Constraint.class).stream().filter(each -> !Collections.disjoint(each.resources(), names)).toList();
        delta.cover(constraints);
        return constraints.stream().flatMap(each -> each.resources().stream()).filter(name -> !names.contains(name)).toList();
    }

    private List<Instruction> ofNewConstraints() {
        Set<String> newResources = delta.added(Resource.class).stream().map(Resource::name).collect(Collectors.toSet());
        Map<String, List<Constraint>> constraintsByPattern = new LinkedHashMap<>();
        for (Constraint constraint : delta.added(Constraint.class)) {
            List<String> resources = constraint.resources();
            if (delta.isCovered(constraint.id()) || (!resources.isEmpty() && newResources.containsAll(resources))) {
                delta.cover(constraint.id());
                continue;
            }
            pattern(constraint).ifPresent(pattern -> {
                constraintsByPattern.computeIfAbsent(pattern, _ -> new ArrayList<>()).add(constraint);
                delta.cover(constraint.id());
            });
        }
        List<Instruction> sentences = new ArrayList<>();
        constraintsByPattern.forEach((pattern, alike) -> {
            String dependents = Ranges.sorted(alike.stream().map(RemainingInstructions::dependent).toList());
            sentences.add(Instruction.changing(pattern.replace("{}", dependents), alike));
        });
        return sentences;
    }

    private static String dependent(Constraint constraint) {
        return constraint instanceof OrderConstraint order ? order.then() : constraint.resources().getFirst();
    }

    /// Returns the sentence for a constraint, with `{}` in place of its dependent resource.
    private static Optional<String> pattern(Constraint constraint) {
        return switch (constraint) {
            case OrderConstraint order when order.thenAction().or(order::firstAction).orElse("start").equals("start") ->
                    Optional.of("Start {} after " + order.firstAction().filter("promote"::equals).map(_ -> "the promotion of ").orElse("")
                            + order.first());
            case ColocationConstraint colocation when colocation.score().isPresent() ->
                    Optional.of(isNegative(colocation.score().orElseThrow()) ? "Keep {} apart from " + colocation.with()
                            : "Colocate {} with " + colocation.with() + colocation.withRole().map(" (%s)"::formatted).orElse(""));
            case LocationConstraint location when location.resources().size() == 1 -> Optional.of(switch (location.place()) {
                case LocationConstraint.OnNode(String node, Score score) ->
                        (isNegative(score) ? "Keep {} off %s (location score %s)" : "Allow {} on %s (location score %s)").formatted(node,
                                score.text());
                case LocationConstraint.ByRules _ -> "Add a location rule for {}";
            });
            default -> Optional.empty();
        };
    }

    private static boolean isNegative(Score score) {
        return score.text().startsWith("-");
    }

    /// Objects with the same new values share a sentence. So do many objects with different values for the same options.
    private static List<Instruction> ofSettings(List<ObjectChange> settings) {
        List<Instruction> sentences = new ArrayList<>();
        for (List<ObjectChange> sameOptions : Groups.of(settings, change -> List.of(change.key().type(), optionNames(values(change))))) {
            List<List<ObjectChange>> sameValues =
                    Groups.of(sameOptions, change -> values(change).stream().map(ValueChange::after).toList());
            if (sameValues.size() > 2) {
                String text = "Change %s %s".formatted(optionNames(values(sameOptions.getFirst())), place("of", sameOptions));
                sentences.add(about(text, sameOptions));
                continue;
            }
            for (List<ObjectChange> alike : sameValues) {
                ofValues(values(alike.getFirst()), place("on", alike), place("from", alike)).forEach(text -> sentences.add(about(text,
                        alike)));
            }
        }
        return sentences;
    }

    private static List<ValueChange> values(ObjectChange change) {
        return ChangedIntervals.paired(change.values());
    }

    private static String place(String preposition, List<ObjectChange> alike) {
        ObjectKey key = alike.getFirst().key();
        if (key.name().isEmpty()) {
            return (preposition.equals("on") ? "in" : preposition) + " the " + (key.type() == Type.SBD ? "SBD settings" : key.title());
        }
        List<String> names = alike.stream().map(ObjectChange::key)
                .map(each -> each.qualifier().equals("node") ? each.name() : each.qualifiedName()).toList();
        return preposition + " " + Ranges.sorted(names);
    }

    /// @param target such as `on web`
    /// @param origin such as `from web`
    private static List<String> ofValues(List<ValueChange> values, String target, String origin) {
        List<ValueChange> set = values.stream().filter(value -> value.after().isPresent()).toList();
        List<ValueChange> removed = values.stream().filter(value -> value.after().isEmpty()).toList();
        List<String> sentences = new ArrayList<>();
        if (!set.isEmpty()) {
            sentences.add("Set %s %s".formatted(Names.listed(set.stream().map(RemainingInstructions::assignment).toList()), target));
        }
        if (!removed.isEmpty()) {
            sentences.add("Remove %s %s".formatted(optionNames(removed), origin));
        }
        return sentences;
    }

    private static String assignment(ValueChange value) {
        return optionName(value) + value.after().filter(text -> text.length() <= LONGEST_VALUE).map("="::concat).orElse("");
    }

    private static String optionNames(List<ValueChange> values) {
        return Names.listed(values.stream().map(RemainingInstructions::optionName).toList(), MOST_VALUES);
    }

    private static String optionName(ValueChange value) {
        return value.key().scope().equals("meta ") ? value.key().option() : value.name();
    }

    /// Nodes, links and the quorum device have instructions of their own.
    private List<Instruction> ofCorosync() {
        return inCorosyncConf(ValueChange.between(options(delta.before()), options(delta.after())));
    }

    private static List<Instruction> inCorosyncConf(List<ValueChange> values) {
        return ofValues(values, "in corosync.conf", "from corosync.conf").stream().map(Instruction::ofCluster).toList();
    }

    private static Map<ValueKey, String> options(Topology topology) {
        Corosync corosync = topology.cluster().corosync();
        Map<String, String> options = new LinkedHashMap<>(corosync.totem());
        options.putAll(corosync.quorum());
        return ValueKey.byKey(options);
    }
}
