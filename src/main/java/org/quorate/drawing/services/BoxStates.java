package org.quorate.drawing.services;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.drawing.services.BoxState.Condition;
import org.quorate.drawing.services.Chip.Tone;
import org.quorate.drawing.services.Instance.Phase;
import org.quorate.layout.services.Vertex;
import org.quorate.model.Bundle;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.simulate.DisabledResources;
import org.quorate.simulate.explain.RootCause;
import org.quorate.simulate.explain.RootCauses;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.whatif.timeline.Downtime;
import org.quorate.text.Count;

/// Summarises the instances of each box as chips.
final class BoxStates {

    private static final String NEEDS_DISABLED = "Needs disabled";

    private final Facts facts;
    private final Map<String, Instance> instances;
    private final Map<String, List<Instance>> byPrimitive = new HashMap<>();
    private final RootCauses causes;
    private final Set<String> unmanaged;
    private final Set<String> clusterNodes;

    BoxStates(Facts facts, Map<String, Instance> instances, RootCauses causes, List<String> unmanaged) {
        this.facts = facts;
        this.instances = instances;
        this.causes = causes;
        this.unmanaged = Set.copyOf(unmanaged);
        clusterNodes = facts.nodes().clusterNodes().stream().map(Node::name).collect(Collectors.toSet());
        instances.forEach((name, instance) -> byPrimitive.computeIfAbsent(Assignment.resource(name), _ -> new ArrayList<>()).add(instance));
    }

    BoxState of(Vertex box) {
        Resource first = box.resources().getFirst();
        List<Instance> all = box.resources().stream().flatMap(resource -> instances(resource).stream()).toList();
        List<String> primitives = facts.resources().primitives(first).map(Primitive::name).toList();
        Set<String> stopped = primitives.stream().filter(name -> ofPrimitive(name).stream().allMatch(each -> each.phase() == Phase.STOPPED))
                .collect(Collectors.toSet());
        if (all.isEmpty()) {
            return new BoxState(Condition.RUNNING, List.of(Chip.of("Unknown", Tone.STOPPED)), "", Set.of(), Set.of());
        }
        if (all.stream().allMatch(each -> each.phase() == Phase.STOPPED)) {
            return stopped(box, primitives, stopped);
        }
        Set<String> off = disabled(stopped);
        List<Chip> chips = new ArrayList<>(box.isFold() ? ofFold(all) : ofResource(all));
        if (!box.isFold() && stopped.size() > off.size()) {
            chips.add(Chip.of((stopped.size() - off.size()) + " stopped", Tone.PARTLY_STOPPED));
        }
        if (!box.isFold() && !off.isEmpty()) {
            chips.add(Chip.of(off.size() + " disabled", Tone.STOPPED));
        }
        String outage = Stream
                .concat(all.stream(),
                        box.resources().stream().flatMap(facts.resources()::primitives).flatMap(each -> ofPrimitive(each.name()).stream()))
                .flatMap(each -> each.outage().stream()).reduce(Downtime::max).map(Downtime::brief).orElse("");
        return new BoxState(Condition.RUNNING, chips, outage, box.isFold() ? Set.of() : stopped, off);
    }

    private Set<String> disabled(Set<String> primitives) {
        return primitives.stream().filter(DisabledResources.of(facts)::contains).collect(Collectors.toSet());
    }

    private BoxState stopped(Vertex box, List<String> primitives, Set<String> stopped) {
        Resource resource = box.resources().getFirst();
        if (unmanaged.contains(resource.name()) || primitives.stream().anyMatch(unmanaged::contains)) {
            return new BoxState(Condition.RUNNING, List.of(Chip.of("Unmanaged", Tone.STOPPED)), "", Set.of(), Set.of());
        }
        Set<String> off = disabled(stopped);
        Optional<RootCause> own =
                causes.behind(resource.name()).filter(cause -> facts.resources().outermost(cause.resource()).id().equals(resource.id()));
        if (DisabledResources.of(facts).contains(resource) && own.filter(cause -> !cause.dependents().isEmpty()).isEmpty()) {
            return new BoxState(Condition.DISABLED, List.of(Chip.of("Disabled", Tone.STOPPED)), "", stopped, off);
        }
        if (own.isPresent()) {
            String text = own.get().disabled().isPresent() ? "Disabled" : "Stopped";
            return new BoxState(Condition.ROOT_CAUSE, List.of(Chip.of(text, Tone.ROOT_CAUSE)), "", stopped, off);
        }
        Chip chip = DisabledResources.of(facts).neededBy(resource.name())
                .map(needed -> new Chip(box.isFold() ? NEEDS_DISABLED : NEEDS_DISABLED + " " + needed, NEEDS_DISABLED, Tone.STOPPED,
                        Optional.empty()))
                .orElse(Chip.of("Stopped", Tone.STOPPED));
        return new BoxState(Condition.DIMMED, List.of(chip), "", stopped, off);
    }

    private List<Instance> ofPrimitive(String name) {
        return byPrimitive.getOrDefault(name, List.of());
    }

    /// A group is represented by a member that is unavailable, by one that is affected and recovers, or else by its first member.
    private List<Instance> instances(Resource resource) {
        if (resource instanceof Bundle bundle) {
            return IntStream.range(0, bundle.replicas()).mapToObj(replica -> replica(bundle, replica)).flatMap(Optional::stream).toList();
        }
        List<List<Instance>> members = facts.resources().primitives(resource).map(member -> ofPrimitive(member.name())).toList();
        return members.stream().filter(member -> member.stream().anyMatch(each -> each.phase() == Phase.UNAVAILABLE)).findFirst()
                .or(() -> members.reversed().stream()
                        .filter(member -> member.stream().anyMatch(each -> !each.isUndisturbed() && each.phase() != Phase.STOPPED))
                        .findFirst())
                .or(() -> members.stream().filter(member -> member.stream().anyMatch(each -> each.node().isPresent())).findFirst())
                .or(() -> members.stream().findFirst()).orElse(List.of());
    }

    private Optional<Instance> replica(Bundle bundle, int number) {
        Optional<Instance> service = bundle.child().map(child -> instances.get(child + ":" + number));
        return Optional.ofNullable(instances.get(bundle.name() + "-" + bundle.container().engine() + "-" + number))
                .map(container -> service.map(container::containing).orElse(container));
    }

    private List<Chip> ofResource(List<Instance> all) {
        List<Instance> shown = all.stream().filter(each -> each.node().isPresent() || !each.isUndisturbed())
                .sorted(Comparator.comparing((Instance each) -> !each.promoted()).thenComparing(Instance::isUndisturbed)
                        .thenComparing(each -> each.node().orElse(""),
                                Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder())))
                .toList();
        List<Instance> plain = shown.stream().filter(each -> each.isUndisturbed() && !each.promoted()).toList();
        Set<String> nodes = plain.stream().flatMap(each -> each.node().stream()).collect(Collectors.toSet());
        if (nodes.size() <= 2) {
            return shown.stream().map(BoxStates::chip).distinct().toList();
        }
        String summary = (plain.size() == shown.size() && nodes.equals(clusterNodes) ? "all " : "") + Count.of(nodes.size(), "node");
        return Stream.concat(shown.stream().filter(each -> !each.isUndisturbed() || each.promoted()).map(BoxStates::chip),
                Stream.of(Chip.of(summary, Tone.RUNNING))).toList();
    }

    private static Chip chip(Instance instance) {
        String node = instance.node().orElse("");
        String before = instance.before().orElse(node);
        Tone changed = instance.promoted() ? Tone.PROMOTED : Tone.CHANGED;
        return switch (instance.phase()) {
            case RUNNING -> new Chip(node, node, instance.promoted() ? Tone.PROMOTED : Tone.RUNNING, instance.node());
            case MOVED -> new Chip(before + " → " + node, "→ " + node, changed, instance.node());
            case RESTARTED -> new Chip("restarted on " + node, node, changed, instance.node());
            case STARTING -> new Chip("starting on " + node, "starting", changed, instance.node());
            case DOWN -> new Chip("down on " + before, "down", Tone.FAILED, Optional.empty());
            case UNAVAILABLE -> new Chip("unavailable on " + node, "unavailable", Tone.FAILED, instance.node());
            case BLOCKED -> new Chip("blocked on " + before, "blocked", Tone.FAILED, Optional.empty());
            case FAILED -> new Chip("failed on " + before, "failed", Tone.FAILED, instance.node());
            case UNCLEAN -> new Chip("unclean on " + before, "unclean", Tone.FAILED, instance.node());
            case STOPPED -> new Chip(before + " down", "1 down", Tone.FAILED, Optional.empty());
        };
    }

    private List<Chip> ofFold(List<Instance> all) {
        Map<Phase, Long> phases =
                all.stream().collect(Collectors.groupingBy(Instance::phase, () -> new EnumMap<>(Phase.class), Collectors.counting()));
        if (!phases.keySet().equals(Set.of(Phase.RUNNING))) {
            return phases.entrySet().stream().map(each -> Chip.of(each.getValue() + " " + each.getKey().word(), switch (each.getKey()) {
                case RUNNING -> Tone.RUNNING;
                case MOVED, RESTARTED, STARTING -> Tone.CHANGED;
                case DOWN, BLOCKED, STOPPED, UNAVAILABLE, FAILED, UNCLEAN -> Tone.FAILED;
            })).toList();
        }
        Map<String, Long> nodes =
                all.stream().flatMap(each -> each.node().stream()).collect(Collectors.groupingBy(node -> node, Collectors.counting()));
        if (nodes.size() == 1) {
            return List.of(new Chip("all on " + all.getFirst().node().orElse(""), all.getFirst().node().orElse(""), Tone.RUNNING,
                    all.getFirst().node()));
        }
        String kind = nodes.keySet().stream()
                .allMatch(name -> facts.nodes().find(name).filter(node -> node.kind() == Node.Kind.GUEST).isPresent())
                        ? "guest" : "node";
        return List.of(Chip.of(Set.copyOf(nodes.values()).size() == 1 ? all.size() / nodes.size() + " per " + kind
                : all.size() + " on " + Count.of(nodes.size(), kind), Tone.RUNNING));
    }
}
