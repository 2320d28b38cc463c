package org.quorate.drawing.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FenceAvailability;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.paths.Outage;
import org.quorate.drawing.state.Standing.State;
import org.quorate.drawing.state.Standings.Arrival;
import org.quorate.drawing.state.Standings.Move;
import org.quorate.layout.Arrangement;
import org.quorate.layout.Box;
import org.quorate.layout.BoxId;
import org.quorate.layout.NetworkBoxes;
import org.quorate.layout.Placed;
import org.quorate.model.ElementId;
import org.quorate.model.Pdu;
import org.quorate.simulate.StartState;
import org.quorate.simulate.found.InstanceTrouble;
import org.quorate.simulate.schedule.LiveClusterState;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.membership.PartitionOutcome;
import org.quorate.simulate.whatif.outage.Death;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.playback.Snapshot;
import org.quorate.simulate.whatif.playback.Snapshot.Progress;
import org.quorate.simulate.whatif.timeline.Downtime;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Reads out of what happened how everything stands at one moment.
public final class StandingsReading {

    private final Facts facts;
    private final Arrangement arrangement;
    private final Map<BoxId, Standing> states = new LinkedHashMap<>();
    private final Map<BoxId, List<Arrival>> arrivals = new LinkedHashMap<>();
    private final List<Move> moves = new ArrayList<>();
    private final InstanceBoxes boxes;
    /// By node. A fencing that has failed stays `WAITING`.
    private final Map<String, Progress> fencings = new LinkedHashMap<>();
    /// machines that run elsewhere now, and where
    private final Map<BoxId, Placed> gone = new LinkedHashMap<>();

    private StandingsReading(Arrangement arrangement, Snapshot snapshot) {
        this.facts = snapshot.facts();
        this.arrangement = arrangement;
        boxes = new InstanceBoxes(arrangement, snapshot);
        snapshot.targets().forEach(each -> note(each.fencing().node(), each.progress(), each.fencing().possible()));
        snapshot.guestTargets().forEach(each -> note(each.fencing().node(), each.progress(), each.fencing().isPossible()));
    }

    private void note(String node, Progress fencing, boolean isPossible) {
        fencings.put(node, fencing == Progress.SETTLED && !isPossible ? Progress.WAITING : fencing);
    }

    /// How everything stands at the moment of a snapshot.
    ///
    /// @param arrangement as [InstanceBoxes#relocated] returns it; a box that is not on its node names that node
    public static Standings at(Arrangement arrangement, Snapshot snapshot) {
        StandingsReading reading = new StandingsReading(arrangement, snapshot);
        Outcome now = snapshot.outcome();
        List<Outcome> past = snapshot.past();
        reading.dead(now);
        reading.devices(now);
        reading.nodes(past, snapshot);
        Set<String> disturbed = new LinkedHashSet<>();
        past.stream().flatMap(outcome -> outcome.fates().stream()).filter(fate -> fate.turn() != Turn.KEPT && fate.turn() != Turn.IDLE)
                .forEach(fate -> disturbed.add(fate.instance()));
        if (Stream.concat(past.stream(), Stream.of(now)).anyMatch(outcome -> Event.ColdStart.isAmong(outcome.events()))) {
            now.fates().forEach(fate -> disturbed.add(fate.instance()));
        }
        // machines before what runs in them
        snapshot.runs().stream().sorted(Comparator.comparing(run -> !reading.isMachine(run.fate()))).forEach(run -> reading.instance(snapshot, run, disturbed.contains(run.fate().instance())));
        now.fates().stream().filter(fate -> fate.turn() == Turn.IDLE && disturbed.contains(fate.instance()))
                .forEach(fate -> reading.instance(snapshot, new Snapshot.Run(fate, Progress.SETTLED, Optional.empty(), List.of()), true));
        reading.fencedGuests(snapshot);
        reading.stillUnclean(snapshot);
        Set<Part> down = now.dead().stream().map(Death::part).collect(Collectors.toCollection(HashSet::new));
        reading.states.forEach((box, standing) -> box.element().filter(_ -> standing.state() == State.FENCED).map(Part::of).ifPresent(down::add));
        List<PathTrace> cuts = snapshot.cutFlows().stream()
                .flatMap(cut -> avoiding(down, PathTrace.of(cut.route(), cut.state(), cut.reason(), snapshot.facts())).stream()).toList();
        return new Standings(reading.states, reading.arrivals, reading.moves, down, cuts);
    }

    /// Prefers the alternatives of a flow that reach their cut without passing another failed part.
    private static List<PathTrace> avoiding(Set<Part> down, List<PathTrace> alternatives) {
        List<PathTrace> direct = alternatives.stream().filter(trace -> trace.stops().stream().skip(1).limit(Math.max(0, trace.stops().size() - 2))
                .noneMatch(stop -> stop.port().isEmpty() && down.contains(Part.of(stop.element())))).toList();
        return direct.isEmpty() ? alternatives : direct;
    }

    /// Minutes and seconds: `1:05`.
    public static String clock(long millis) {
        long seconds = Downtime.toSeconds(millis);
        return seconds / 60 + (seconds % 60 < 10 ? ":0" : ":") + seconds % 60;
    }

    private void put(ElementId element, Standing standing) {
        arrangement.show(element).ifPresent(placed -> put(placed, element, standing));
    }

    /// what lies in a closed box gives it no state of its own
    private void put(Placed placed, ElementId element, Standing standing) {
        boolean own = placed.id().element().filter(element::equals).isPresent() || !placed.isClosed();
        if (own) {
            states.put(placed.id(), standing);
        }
    }

    private void dead(Outcome now) {
        for (Death death : now.dead()) {
            boolean whole = death.part().aspect() == Part.Aspect.WHOLE;
            boolean told = arrangement.show(death.part().element()).filter(placed -> states.containsKey(placed.id())).isPresent();
            if (whole && !told) {
                Standing standing = death.cause().map(cause -> lost(death.part(), cause, now)).orElse(new Standing(State.DEAD, "failed"));
                put(death.part().element(), standing);
                arrangement.find(NetworkBoxes.inList(death.part().element())).ifPresent(listed -> states.put(listed.id(), standing));
            } else if (!whole && death.cause().isEmpty() && !isDown(death.part().element(), now)) {
                arrangement.show(death.part().element()).filter(placed -> !states.containsKey(placed.id()))
                        .ifPresent(placed -> states.put(placed.id(), new Standing(State.DEGRADED, death.part().aspect() == Part.Aspect.CABLE ? "cable cut"
                                : death.part().suffix().replace("/", "") + " failed")));
            }
        }
    }

    private static boolean isDown(ElementId element, Outcome now) {
        return now.dead().stream().anyMatch(death -> death.part().equals(Part.of(element)));
    }

    private Standing lost(Part part, Part cause, Outcome now) {
        if (cause.aspect() == Part.Aspect.SUPPLY && cause.element().equals(part.element())) {
            List<Part> sources = now.dead().stream()
                    .filter(death -> death.part().aspect() == Part.Aspect.SUPPLY && death.part().element().equals(part.element()))
                    .flatMap(death -> death.cause().stream()).distinct().toList();
            return new Standing(State.DEAD, sources.size() == 1 ? "no power from " + name(sources.getFirst()) : "no power", "no power");
        }
        return facts.topology().find(part.element(), Pdu.class).isPresent() ? new Standing(State.DEAD, "no power")
                : new Standing(State.DEAD, "down with " + name(cause), "down");
    }

    private void devices(Outcome now) {
        Outage outage = now.after().outage(facts);
        FenceAvailability.of(facts).broken(outage).forEach(device -> arrangement.show(device.primitive().id())
                .filter(placed -> placed.kind() == Box.Kind.FENCE_DEVICE)
                .ifPresent(placed -> states.putIfAbsent(placed.id(), new Standing(State.DEAD, "cannot work"))));
    }

    private String name(Part part) {
        return part.nameIn(facts.topology());
    }

    private void nodes(List<Outcome> past, Snapshot snapshot) {
        Outcome now = snapshot.outcome();
        now.after().standby().forEach(name -> node(name, new Standing(State.RESTING, "standby")));
        now.after().maintenance().forEach(name -> node(name, new Standing(State.RESTING, "maintenance")));
        Set<String> away = past.isEmpty() ? StartState.of(facts).imported().map(LiveClusterState::off).orElse(Set.of())
                : past.getLast().after().down();
        away.stream().filter(now.after().down()::contains).forEach(name -> node(name, new Standing(State.FENCED, "down")));
        for (Outcome outcome : past) {
            outcome.fenced().stream().filter(each -> now.after().down().contains(each.node()) || now.after().stuck().contains(each.node()))
                    .forEach(each -> node(each.node(), fenced(each, "")));
        }
        now.after().down().stream().filter(name -> !away.contains(name) && now.fenced().stream().noneMatch(each -> each.node().equals(name)))
                .filter(name -> snapshot.isAlive(name) || !Event.ColdStart.isAmong(now.events()))
                .forEach(name -> node(name, new Standing(State.RESTING, "shut down")));
        if (!snapshot.isPlanned() && now.events().stream().anyMatch(Event.Split.class::isInstance)) {
            cut(now.partitions());
        }
        if (snapshot.isCounted()) {
            now.partitions().stream().filter(partition -> !partition.acts()).forEach(partition -> partition.nodes().forEach(name ->
                    node(name, new Standing(State.UNQUORATE, "no quorum: %s, needs %d".formatted(Count.of(partition.votes(), "vote"), partition.quorum()), "no quorum"))));
        }
        snapshot.targets().forEach(target -> {
            switch (target.progress()) {
                case UNTOUCHED, UNNOTICED -> { }
                case WAITING, STARTING -> node(target.fencing().node(), isCutOff(now, target.fencing().node())
                        ? new Standing(State.CUT_OFF, "unreachable, not fenced yet", "unreachable") : new Standing(State.DEAD, "fencing pending"));
                case SETTLED -> node(target.fencing().node(), fenced(target.fencing(), " at " + clock(snapshot.since() + target.at())));
            }
        });
    }

    /// A guest keeps the sign of its fencing until its VM starts again.
    private void fencedGuests(Snapshot snapshot) {
        for (Snapshot.GuestTarget guest : snapshot.guestTargets()) {
            if (guest.progress() == Progress.SETTLED && guest.fencing().isPossible()) {
                machine(guest.fencing().node()).filter(box -> box.kind() == Box.Kind.VM).ifPresent(box -> states.computeIfPresent(box.id(),
                        (_, standing) -> standing.state() == State.DEAD ? new Standing(State.FENCED, "fenced") : standing));
            }
        }
    }

    private void stillUnclean(Snapshot snapshot) {
        List<String> nodes = snapshot.stillUnclean();
        nodes.forEach(name -> node(name, FoundStandings.UNFENCEABLE));
        InstanceTrouble.blockedOn(nodes, facts).keySet()
                .forEach(instance -> boxes.of(instance).ifPresent(box -> states.put(box, new Standing(State.BLOCKED, "blocked"))));
    }

    private void cut(List<PartitionOutcome> partitions) {
        for (PartitionOutcome own : partitions) {
            List<String> others = partitions.stream().filter(other -> !other.equals(own)).flatMap(other -> other.nodes().stream()).toList();
            if (!others.isEmpty()) {
                own.nodes().forEach(name -> node(name, new Standing(State.CUT_OFF, "cannot reach " + Names.first(others, 2), "unreachable")));
            }
        }
    }

    /// Whether a node lives in one of several partitions.
    private static boolean isCutOff(Outcome now, String node) {
        return now.partitions().size() > 1 && now.partitions().stream().anyMatch(partition -> partition.nodes().contains(node));
    }

    /// Whether a node is drawn as alive beyond a cut, and what ran on it may still do so.
    private boolean livesOn(String node) {
        return machine(node).map(placed -> states.get(placed.id())).filter(standing -> standing.state() == State.CUT_OFF).isPresent();
    }

    private static Standing fenced(FencingOutcome fencing, String when) {
        return fencing.possible() ? new Standing(State.FENCED, "fenced by %s%s".formatted(String.join(", ", fencing.devices()), when), "fenced" + when, "fenced")
                : new Standing(State.UNFENCEABLE, "cannot be fenced");
    }

    private void node(String name, Standing standing) {
        facts.nodes().find(name).ifPresent(node -> put(node.machine().orElse(node.element()), standing));
    }

    private void instance(Snapshot snapshot, Snapshot.Run run, boolean disturbed) {
        Fate fate = run.fate();
        boolean starts = run.progress() == Progress.STARTING;
        Optional<String> at = run.node();
        Optional<String> first = boxes.start(fate);
        boolean stopped = run.progress() == Progress.SETTLED && at.isEmpty() && fate.turn() != Turn.ENDED;
        boolean isUnavailable = snapshot.unavailable(run).isPresent();
        if ((stopped || isUnavailable) && box(fate).isEmpty()) {
            boxes.of(fate).flatMap(arrangement::visible).filter(around -> around.kind() == Box.Kind.VM)
                    .filter(vm -> Stream.ofNullable(states.get(vm.id())).allMatch(state -> state.state() == State.RECOVERED))
                    .ifPresent(vm -> states.put(vm.id(), stopped ? new Standing(State.LOST, fate.instance() + " stopped")
                            : new Standing(State.UNAVAILABLE, fate.instance() + " unavailable", "down")));
        }
        boolean awaitsStart = snapshot.awaitsStart(run);
        if ((awaitsStart || starts) && box(fate).isEmpty()) {
            Standing pending = starts ? new Standing(State.STARTING, fate.instance() + " starting", "starting")
                    : new Standing(State.WAITING, fate.instance() + " waiting", "waiting");
            boxes.of(fate).flatMap(arrangement::visible).filter(around -> around.kind() == Box.Kind.VM)
                    .ifPresent(vm -> states.computeIfPresent(vm.id(), (_, own) -> own.state() == State.RECOVERED ? pending : own));
        }
        box(fate).ifPresent(box -> {
            if (stopped) {
                states.put(box.id(), fate.turn() == Turn.BLOCKED ? new Standing(State.BLOCKED, "blocked") : new Standing(State.LOST, "stopped"));
            } else if (isUnavailable) {
                states.put(box.id(), new Standing(State.UNAVAILABLE, "unavailable", "down"));
            } else if (at.isPresent() && !at.equals(boxes.origin(fate)) && !boxes.isOn(box.id(), at.get())) {
                arrive(fate.instance(), box, first, at.get(), starts);
            } else if (at.isPresent() && machine(at.get()).filter(machine -> gone.containsKey(machine.id())).isPresent()) {
                states.put(box.id(), new Standing(State.MOVED, "with " + at.get()));
                // once it runs, its VM's name stands for it
                stands(at.get()).filter(_ -> starts).ifPresent(placed -> arrivals(placed).add(new Arrival(fate.instance(), State.STARTING)));
            } else if (at.isPresent() && !at.equals(first)) {
                states.put(box.id(), starts ? new Standing(State.STARTING, "starting")
                        : new Standing(State.RECOVERED, first.map(node -> box.compact() ? "moved" : "from " + node).orElse("started")));
                first.flatMap(this::machine).ifPresent(left -> moves.add(new Move(fate.instance(), left.id(), box.id(), true)));
            } else if (awaitsStart) {
                states.put(box.id(), new Standing(State.WAITING, "waiting to start", "waiting"));
            } else if (at.isEmpty() && fate.from().filter(this::livesOn).isPresent()) {
                states.putIfAbsent(box.id(), new Standing(State.CUT_OFF, "may still run"));
            } else if (at.isEmpty() && box.kind() != Box.Kind.VM && fate.from().filter(fencings::containsKey).isPresent()) {
                fate.from().map(fencings::get).ifPresent(fencing -> states.putIfAbsent(box.id(), onLostNode(fencing)));
            } else if (at.isEmpty()) {
                fate.from().ifPresent(node -> states.putIfAbsent(box.id(), snapshot.isGone(node) ? new Standing(State.DEAD, "down with " + node, "down") : new Standing(State.DEAD, "failed")));
            } else if (starts || run.progress() == Progress.SETTLED && (fate.turn() != Turn.KEPT || disturbed)) {
                states.put(box.id(), starts ? new Standing(State.STARTING, fate.turn() == Turn.PROMOTED ? "promoting" : "starting") : new Standing(State.RECOVERED, word(fate.turn())));
            }
        });
    }

    /// Says what the cluster knows of a resource while it fences the resource's node.
    private static Standing onLostNode(Progress fencing) {
        return switch (fencing) {
            case UNTOUCHED, UNNOTICED -> new Standing(State.DEAD, "loss not detected", "undetected");
            case WAITING, STARTING -> new Standing(State.DEAD, "may still run");
            case SETTLED -> new Standing(State.DEAD, "stopped by fencing", "stopped");
        };
    }

    private static String word(Turn turn) {
        return switch (turn) {
            case PROMOTED -> "promoted";
            case DEMOTED -> "demoted";
            default -> "restarted";
        };
    }

    private void arrive(String instance, Placed box, Optional<String> first, String at, boolean under) {
        State state = under ? State.STARTING : State.RECOVERED;
        if (first.isEmpty()) {
            states.put(box.id(), new Standing(state, (under ? "starting on " : "runs on ") + at));
        } else {
            states.put(box.id(), new Standing(under ? State.STARTING : State.MOVED, (under ? "starting on " : "on ") + at));
        }
        stands(at).filter(placed -> placed.kind() == Box.Kind.HOST || placed.kind() == Box.Kind.VM).filter(placed -> !placed.id().equals(box.id())).ifPresent(placed -> {
            String name = box.id().element().filter(_ -> box.kind() == Box.Kind.VM).flatMap(facts.topology()::find).map(org.quorate.model.Element::name).orElse(instance);
            arrivals(placed).add(new Arrival(name, state));
            moves.add(new Move(instance, box.id(), placed.id()));
            if (box.kind() == Box.Kind.VM) {
                gone.put(box.id(), placed);
            }
        });
    }

    private List<Arrival> arrivals(Placed machine) {
        return arrivals.computeIfAbsent(machine.id(), _ -> new ArrayList<>());
    }

    private Optional<Placed> machine(String node) {
        return boxes.machine(node);
    }

    /// The box in which a node is now: its own, or that of the host to which it has gone.
    private Optional<Placed> stands(String node) {
        return machine(node).map(own -> gone.getOrDefault(own.id(), own));
    }

    private boolean isMachine(Fate fate) {
        return box(fate).filter(placed -> placed.kind() == Box.Kind.VM).isPresent();
    }

    private Optional<Placed> box(Fate fate) {
        return boxes.of(fate).flatMap(arrangement::find);
    }
}
