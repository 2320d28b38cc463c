package org.quorate.simulate.whatif.impact;

import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.ReplicaCaveats;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.impact.ServiceEffect.State;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.reach.ClientNeeds;
import org.quorate.simulate.whatif.reach.Unavailable;
import org.quorate.simulate.whatif.state.Baseline;
import org.quorate.simulate.whatif.state.Warning;
import org.quorate.simulate.whatif.timeline.Downtime;

/// Derives the [ServiceEffect] on each service, guest VM and supporting resource from the changes of its instances.
public final class ImpactStage {

    private static final Set<Turn> UNINTERRUPTED = Set.of(Turn.KEPT, Turn.MIGRATED, Turn.PROMOTED, Turn.DEMOTED);
    private static final Set<Turn> RESTARTING = Set.of(Turn.MOVED, Turn.RESTARTED, Turn.STARTED);

    private final Outcome outcome;
    private final ClientNeeds needs;
    private final ActiveMembers usual;
    private final ActiveMembers expected;
    private final ActiveMembers active;
    private final Map<String, List<Fate>> byMember;
    private final Set<String> hanging;
    private final ActiveMembers serving;
    private final Map<String, Unavailable> unavailable;
    private final List<Services.Unit> units;
    private final Map<String, ServiceEffect> effects = new HashMap<>();

    private ImpactStage(Baseline baseline, Outcome outcome) {
        this.outcome = outcome;
        needs = ClientNeeds.of(baseline.facts());
        usual = ActiveMembers.in(baseline.running());
        expected = ActiveMembers.in(baseline.running());
        active = new ActiveMembers(baseline.running().running().problem());
        serving = new ActiveMembers(baseline.running().running().problem());
        unavailable = outcome.unavailable().stream().collect(Collectors.toMap(Unavailable::instance, each -> each));
        for (Fate fate : outcome.fates()) {
            if (fate.from().isPresent()) {
                expected.add(fate.instance(), fate.role().before());
            }
            if (fate.to().isPresent()) {
                active.add(fate.instance(), fate.role().after());
            }
            if (fate.to().isPresent() && !unavailable.containsKey(fate.instance())) {
                serving.add(fate.instance(), fate.role().after());
            }
        }
        byMember = outcome.fates().stream().collect(Collectors.groupingBy(fate -> active.memberOf(fate.instance())));
        hanging = Set.copyOf(hanging(baseline.facts(), outcome));
        units = Services.of(baseline.facts()).units();
        units.forEach(unit -> effects.putIfAbsent(unit.name(), derive(unit)));
    }

    /// A service that an earlier event has stopped is still down.
    public static ImpactStage after(Baseline baseline, Outcome outcome) {
        return new ImpactStage(baseline, outcome);
    }

    /// Returns all in the order of the design.
    public List<Services.Unit> units() {
        return units;
    }

    public List<Services.Unit> units(Predicate<ServiceEffect> wanted) {
        return units.stream().filter(unit -> wanted.test(effect(unit))).toList();
    }

    public ServiceEffect effect(Services.Unit unit) {
        return Objects.requireNonNull(effects.get(unit.name()));
    }

    /// Returns the members that do not serve in the end.
    public List<String> downMembers(Services.Unit unit) {
        if (!effect(unit).isUnavailable()) {
            return active.missing(unit, expected);
        }
        List<String> waiting = waiting(unit);
        return waiting.isEmpty() ? serving.missing(unit, expected) : waiting;
    }

    /// Returns the cut path or the fault that makes a unit unavailable. A unit that waits for cluster storage or a replica has none.
    public Optional<Unavailable> cause(Services.Unit unit) {
        return effect(unit).isUnavailable() && waiting(unit).isEmpty() ? firstUnavailable(unit) : Optional.empty();
    }

    /// Whether all its instances continue where they are.
    public boolean isUnaffected(Services.Unit unit) {
        boolean allServe = unit.members().stream().flatMap(this::fates).map(Fate::instance).noneMatch(unavailable::containsKey);
        return hasNoOutage(unit) && allServe && turns(unit.members()).equals(Set.of(Turn.KEPT));
    }

    /// Whether it runs neither before nor after the events, and is not expected to.
    public boolean isIdle(Services.Unit unit) {
        return hasNoOutage(unit) && turns(unit.members()).isEmpty();
    }

    /// Whether it migrates live, without an outage.
    public boolean migrates(Services.Unit unit) {
        return hasNoOutage(unit) && turns(unit.members()).contains(Turn.MIGRATED);
    }

    /// Whether a member starts that did not run before.
    public boolean starts(Services.Unit unit) {
        return hasNoOutage(unit) && !migrates(unit)
                && unit.members().stream().anyMatch(member -> turns(List.of(member)).equals(Set.of(Turn.STARTED)));
    }

    private boolean hasNoOutage(Services.Unit unit) {
        return !effect(unit).isDown() && !effect(unit).isInterrupted();
    }

    private ServiceEffect derive(Services.Unit unit) {
        List<String> missing = active.missing(unit, expected);
        if (missing.isEmpty() && isUntouched(unit)) {
            return ServiceEffect.of(State.SERVES, serving.instances(unit));
        }
        State state = missing.isEmpty() ? stateOfRunning(unit) : stateOfMissing(missing);
        Optional<Downtime> downtime = state == State.SERVES ? downtime(unit) : Optional.empty();
        return new ServiceEffect(state, downtime, serving.instances(unit), restarts(unit), false, Optional.empty());
    }

    /// Saves the other questions for most services of a large cluster.
    private boolean isUntouched(Services.Unit unit) {
        for (String member : unit.members()) {
            if (!active.runs(member) || hanging.contains(member) || !needs.serversOf(member).isEmpty()) {
                return false;
            }
            for (Fate fate : byMember.getOrDefault(member, List.of())) {
                if (fate.turn() != Turn.KEPT || fate.role().before() != fate.role().after() || unavailable.containsKey(fate.instance())) {
                    return false;
                }
            }
        }
        return !unit.members().isEmpty();
    }

    private State stateOfMissing(List<String> members) {
        if (members.stream().allMatch(active::runs)) {
            return State.UNPROMOTED;
        }
        return turns(members).contains(Turn.BLOCKED) && !outcome.partitions().isEmpty() ? State.BLOCKED : State.STOPS;
    }

    private State stateOfRunning(Services.Unit unit) {
        if (!waiting(unit).isEmpty()) {
            return State.HANGS;
        }
        return firstUnavailable(unit).map(cause -> switch (cause.kind()) {
            case STORAGE, DEPENDENCY -> State.HANGS;
            case UNREACHABLE -> State.UNREACHABLE;
            case FAULT -> State.BROKEN;
        }).orElse(State.SERVES);
    }

    private List<String> waiting(Services.Unit unit) {
        return unit.members().stream().filter(hanging::contains).toList();
    }

    /// A member that runs but does not serve has an unavailable instance.
    private Optional<Unavailable> firstUnavailable(Services.Unit unit) {
        return serving.missing(unit, expected).stream().flatMap(this::fates).map(Fate::instance).filter(unavailable::containsKey)
                .findFirst().map(unavailable::get);
    }

    /// An instance of a cloned group serves once its last member runs.
    private List<Downtime> restarts(Services.Unit unit) {
        if (usual.instances(unit) < 2) {
            return List.of();
        }
        return fates(unit.enabled().getLast())
                .filter(fate -> RESTARTING.contains(fate.turn()) && fate.to().isPresent() && !unavailable.containsKey(fate.instance()))
                .map(fate -> outcome.downtime(fate).orElseGet(outcome::untilStable)).sorted(Comparator.comparingLong(Downtime::typical))
                .toList();
    }

    private Set<Turn> turns(List<String> members) {
        Set<Turn> turns = EnumSet.noneOf(Turn.class);
        members.forEach(member -> byMember.getOrDefault(member, List.of()).forEach(fate -> turns.add(fate.turn())));
        turns.remove(Turn.IDLE);
        return turns;
    }

    private Stream<Fate> fates(String member) {
        return byMember.getOrDefault(member, List.of()).stream();
    }

    private Optional<Downtime> downtime(Services.Unit unit) {
        return unit.members().stream().filter(active::runs)
                .flatMap(member -> Stream.concat(Stream.of(member), needs.serversOf(member).stream()))
                .flatMap(member -> downtime(member).stream()).reduce(Downtime::max);
    }

    /// A member is down until its first instance serves again.
    private Optional<Downtime> downtime(String member) {
        boolean isColdStart = Event.ColdStart.isAmong(outcome.events());
        boolean wasPromoted = fates(member).anyMatch(fate -> isColdStart ? fate.role().after() : fate.role().before());
        List<Fate> serving = fates(member).filter(fate -> wasPromoted ? fate.role().after() : fate.to().isPresent()).toList();
        boolean continues = serving.stream().anyMatch(fate -> UNINTERRUPTED.contains(fate.turn()) && fate.role().before() == wasPromoted);
        if (continues || (!isColdStart && fates(member).allMatch(fate -> fate.from().isEmpty()))) {
            return Optional.empty();
        }
        return serving.stream().map(fate -> outcome.downtime(fate).orElseGet(outcome::untilStable))
                .min(Comparator.comparingLong(Downtime::typical));
    }

    /// Returns the primitives that count as running, but wait for cluster storage or a replica.
    static List<String> hanging(Facts facts, Outcome outcome) {
        return Stream.concat(waitingForStorage(facts, outcome).stream(), ReplicaCaveats.hanging(outcome)).distinct().toList();
    }

    /// Returns the storage that hangs, the running resources that are ordered after it, and the services in guest nodes among those.
    private static List<String> waitingForStorage(Facts facts, Outcome outcome) {
        List<String> waiting = outcome.warnings().stream().flatMap(warning -> switch (warning) {
            case Warning.StorageWaits each -> each.resources().stream();
            case Warning.LocksAwaitFencing each -> each.resources().stream();
            default -> Stream.<String>empty();
        }).toList();
        if (waiting.isEmpty()) {
            return waiting;
        }
        List<Resource> storage = waiting.stream().flatMap(name -> facts.resources().find(name).stream()).toList();
        List<Fate> kept = outcome.fates().stream().filter(fate -> fate.turn() == Turn.KEPT).toList();
        List<Primitive> users = kept.stream().flatMap(fate -> facts.resources().find(fate.resource()).stream()).distinct()
                .filter(user -> storage.stream().anyMatch(each -> facts.startOrder().isBefore(each, user)))
                .flatMap(facts.resources()::primitives).toList();
        Set<String> guests = users.stream().flatMap(user -> user.guestNode().stream()).collect(Collectors.toSet());
        return Stream.of(waiting.stream(), users.stream().map(Primitive::name),
                kept.stream().filter(fate -> fate.to().filter(guests::contains).isPresent()).map(Fate::resource))
                .flatMap(each -> each).distinct().toList();
    }
}
