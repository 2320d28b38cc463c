package org.quorate.compose.table;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.compose.table.Table.Cell;
import org.quorate.compose.table.Table.Column;
import org.quorate.compose.table.Table.State;
import org.quorate.model.Bundle;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Machine;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.playback.Snapshot;
import org.quorate.simulate.whatif.playback.Snapshot.Progress;
import org.quorate.simulate.whatif.playback.Snapshot.Run;
import org.quorate.simulate.whatif.playback.Snapshot.Target;
import org.quorate.simulate.whatif.timeline.Downtime;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// The columns that what-if adds to a table. Before and After are the nodes of a resource or VM, and the resources of a node.
public final class StepCells {

    public static final List<Column> COLUMNS =
            List.of(Column.result("step-state", "State", 140), Column.result("step-before", "Before", 110),
                    Column.result("step-after", "After", 110), Column.result("step-outage", "Outage", 84));

    private static final Cell NONE = Cell.readOnly("–", State.PLAIN);
    private static final List<Cell> NOTHING = List.of(NONE, NONE, NONE, NONE);
    private static final List<State> WORST_FIRST = List.of(State.ERROR, State.WARNING, State.GOOD, State.PLAIN);

    private final Optional<Snapshot> step;
    private final Map<String, List<Run>> byResource = new HashMap<>();
    private final Map<String, List<Run>> fromNode = new HashMap<>();
    private final Map<String, List<Run>> onNode = new HashMap<>();
    private final Map<String, Target> targets = new HashMap<>();
    private final Map<ElementId, Primitive> vmResources = new HashMap<>();
    private final Map<ElementId, Node> nodes = new HashMap<>();
    private final Map<ElementId, List<Cell>> known = new HashMap<>();
    private final Set<Part> dead;

    /// @param step empty: nothing has failed yet
    public StepCells(Optional<Snapshot> step) {
        this.step = step;
        dead = step.stream().flatMap(now -> now.outcome().dead().stream()).map(death -> death.part()).collect(Collectors.toSet());
        step.ifPresent(now -> {
            for (Run run : now.runs()) {
                add(byResource, Optional.of(run.fate().resource()), run);
                add(fromNode, run.fate().from(), run);
                add(onNode, run.place(), run);
            }
            now.targets().forEach(target -> targets.put(target.fencing().node(), target));
            now.facts().topology().all(Primitive.class).filter(each -> !now.facts().isRemoteConnection(each))
                    .forEach(each -> each.machine().ifPresent(vm -> vmResources.put(vm, each)));
            now.facts().nodes().of(Node.Kind.CLUSTER).forEach(node -> nodes.put(node.element(), node));
        });
    }

    private static void add(Map<String, List<Run>> runs, Optional<String> key, Run run) {
        key.ifPresent(name -> runs.computeIfAbsent(name, _ -> new ArrayList<>()).add(run));
    }

    /// One cell for each of the [#COLUMNS].
    public List<Cell> of(ElementId object) {
        return known.computeIfAbsent(object,
                _ -> step.flatMap(now -> now.facts().topology().find(object).map(element -> cells(now, element))).orElse(NOTHING));
    }

    private List<Cell> cells(Snapshot now, Element element) {
        Element shown = vmResources.containsKey(element.id()) ? vmResources.get(element.id()) : element;
        if (shown instanceof Resource resource) {
            return ofResource(now, resource);
        }
        Optional<Node> node = Optional.ofNullable(nodes.get(element.id())).or(() -> now.facts().nodes().on(element.id()));
        if (node.isPresent()) {
            List<Run> before = fromNode.getOrDefault(node.get().name(), List.of());
            return List.of(nodeState(now, node.get()), count(before), count(onNode.getOrDefault(node.get().name(), List.of())),
                    outage(now, before));
        }
        return element instanceof Machine ? List.of(dead.contains(Part.of(element.id())) ? Cell.readOnly("Down", State.ERROR)
                : Cell.readOnly("Running", State.GOOD), NONE, NONE, NONE) : NOTHING;
    }

    private Cell nodeState(Snapshot now, Node node) {
        Target target = targets.get(node.name());
        if (target != null && target.progress() != Progress.UNNOTICED) {
            return Cell.readOnly(
                    target.progress() != Progress.SETTLED ? "Being fenced" : target.fencing().possible() ? "Fenced" : "Not fenced",
                    State.ERROR);
        }
        if (Stream.concat(Stream.of(node.element()), node.machine().stream()).map(Part::of).anyMatch(dead::contains)
                || (now.isSettled() && now.outcome().after().down().contains(node.name()))) {
            return Cell.readOnly("Down", State.ERROR);
        }
        boolean lacksQuorum = now.isCounted()
                && now.outcome().partitions().stream()
                        .anyMatch(partition -> !partition.quorate() && partition.nodes().contains(node.name()));
        if (lacksQuorum) {
            return Cell.readOnly("No quorum", State.ERROR);
        }
        boolean connected = node.isClusterNode() || now.facts().topology().find(node.element()).map(Element::name).map(byResource::get)
                .filter(runs -> runs.stream().anyMatch(run -> run.place().isPresent())).isPresent();
        return connected ? Cell.readOnly("Online", State.GOOD) : Cell.readOnly("Not connected", State.WARNING);
    }

    private List<Cell> ofResource(Snapshot now, Resource resource) {
        List<Run> runs = instanceNames(now.facts(), resource).flatMap(name -> byResource.getOrDefault(name, List.of()).stream()).toList();
        Cell state = runs.stream().map(run -> state(now, run)).min(Comparator.comparingInt(cell -> WORST_FIRST.indexOf(cell.state())))
                .orElse(Cell.readOnly("Stopped", State.PLAIN));
        return List.of(state, names(runs.stream().flatMap(run -> run.fate().from().stream())),
                names(runs.stream().flatMap(run -> run.place().stream())), outage(now, runs));
    }

    /// A bundle is represented by its containers.
    private static Stream<String> instanceNames(Facts facts, Resource resource) {
        return resource instanceof Bundle bundle
                ? Stream.iterate(0, replica -> replica < bundle.replicas(), replica -> replica + 1)
                        .map(replica -> bundle.name() + "-" + bundle.container().engine() + "-" + replica)
                : facts.resources().primitives(resource).map(Primitive::name);
    }

    private static Cell state(Snapshot now, Run run) {
        if (now.unavailable(run).isPresent()) {
            return Cell.readOnly("Unavailable", State.ERROR);
        }
        return switch (run.progress()) {
            case UNTOUCHED ->
                    Cell.readOnly(run.place().isPresent() ? "Running" : "Stopped", run.place().isPresent() ? State.GOOD : State.PLAIN);
            case UNNOTICED, WAITING -> Cell.readOnly("Down", State.ERROR);
            case STARTING -> Cell.readOnly("Starting", State.WARNING);
            case SETTLED -> switch (run.fate().turn()) {
                case KEPT -> Cell.readOnly("Running", State.GOOD);
                case PROMOTED -> Cell.readOnly("Promoted", State.WARNING);
                case DEMOTED -> Cell.readOnly("Demoted", State.WARNING);
                case MOVED, MIGRATED -> Cell.readOnly("Moved", State.WARNING);
                case RESTARTED -> Cell.readOnly("Restarted", State.WARNING);
                case STARTED -> Cell.readOnly("Started", State.WARNING);
                case ENDED -> Cell.readOnly("Instance lost", State.WARNING);
                case BLOCKED -> Cell.readOnly("Blocked", State.ERROR);
                case LOST, IDLE -> Cell.readOnly("Stopped", State.ERROR);
            };
        };
    }

    private static Cell names(Stream<String> nodes) {
        List<String> names = nodes.distinct().toList();
        return names.isEmpty() ? NONE : Cell.readOnly(names.size() > 2 ? Count.of(names.size(), "node") : Names.listed(names), State.PLAIN);
    }

    private static Cell count(List<Run> runs) {
        return runs.isEmpty() ? NONE : Cell.readOnly(Count.of(runs.size(), "resource"), State.PLAIN);
    }

    /// The longest outage among the instances.
    private static Cell outage(Snapshot now, List<Run> runs) {
        if (runs.stream().anyMatch(run -> run.fate().turn() == Turn.LOST || run.fate().turn() == Turn.BLOCKED
                || now.unavailable(run).isPresent())) {
            return now.isObserved() && !now.isSettled() ? NONE : Cell.readOnly("Indefinite", State.PLAIN);
        }
        return runs.stream().flatMap(run -> now.outcome().downtime(run.fate()).stream())
                .reduce(Downtime::max).map(time -> Cell.readOnly(time.brief(), State.PLAIN)).orElse(NONE);
    }
}
