package org.quorate.simulate.sweep;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Part;
import org.quorate.analysis.faults.GuestPreference;
import org.quorate.model.Primitive;
import org.quorate.simulate.DisabledResources;
import org.quorate.simulate.schedule.SchedulingProblem;
import org.quorate.simulate.sweep.ServiceEffect.State;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.Predictions;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.impact.ActiveMembers;
import org.quorate.simulate.whatif.impact.ServiceImpact;
import org.quorate.simulate.whatif.impact.ServiceResult;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.reach.Unavailable;
import org.quorate.simulate.whatif.state.Warning;
import org.quorate.simulate.whatif.timeline.Downtime;

/// Reads the [ServiceEffect]s from an outcome.
public final class EffectReader {

    private static final Set<Turn> RESTARTING = Set.of(Turn.MOVED, Turn.RESTARTED, Turn.STARTED);

    private final WhatIf whatIf;
    private final Facts facts;
    private final SchedulingProblem problem;
    private final Set<String> disabled;
    private final Map<String, Integer> usualInstances = new HashMap<>();
    private final Map<String, GuestPreference> guestPreferences = new HashMap<>();

    public EffectReader(WhatIf whatIf) {
        this.whatIf = whatIf;
        facts = whatIf.facts();
        problem = whatIf.running().running().problem();
        List<Services.Unit> units = Services.of(facts).units();
        disabled = units.stream().flatMap(this::disabled).map(Primitive::name).collect(Collectors.toSet());
        Map<String, Long> running = counts(whatIf.running().placement().keySet().stream());
        units.stream().filter(Services.Unit::isService).forEach(unit -> usualInstances.put(unit.name(), instances(unit, running)));
        for (Services.Unit unit : units) {
            GuestPreference.of(facts, unit.resource()).ifPresent(found -> guestPreferences.put(unit.name(), found));
        }
    }

    /// Returns the number of instances of a service that run before any failure.
    public int usualInstances(String service) {
        return usualInstances.getOrDefault(service, 0);
    }

    /// Whether the administrator has stopped a primitive.
    public boolean isDisabled(String primitive) {
        return disabled.contains(primitive);
    }

    private Map<String, Long> counts(Stream<String> instances) {
        return instances.collect(Collectors.groupingBy(new ActiveMembers(problem)::memberOf, Collectors.counting()));
    }

    private int instances(Services.Unit unit, Map<String, Long> counts) {
        return (int) unit.members().stream().filter(member -> !disabled.contains(member))
                .mapToLong(member -> counts.getOrDefault(member, 0L)).min().orElse(0);
    }

    /// A group's members after a disabled one do not run either.
    private Stream<Primitive> disabled(Services.Unit unit) {
        return facts.resources().primitives(unit.resource()).dropWhile(each -> !DisabledResources.of(facts).contains(each));
    }

    /// An instance of a cloned group serves once its last member runs.
    private List<Downtime> restarts(Services.Unit unit, List<Fate> serving, Outcome outcome) {
        String last = unit.members().stream().filter(member -> !disabled.contains(member)).toList().getLast();
        ActiveMembers members = new ActiveMembers(problem);
        return serving.stream().filter(fate -> RESTARTING.contains(fate.turn()) && members.memberOf(fate.instance()).equals(last))
                .map(fate -> outcome.downtime(fate).orElseGet(outcome::untilStable)).sorted(Comparator.comparingLong(Downtime::typical))
                .toList();
    }

    /// Returns the effect on each service that is affected, by its name.
    public Map<String, ServiceEffect> of(Outcome outcome, List<ServiceResult> results) {
        Set<String> unavailable = outcome.unavailable().stream().map(Unavailable::instance).collect(Collectors.toSet());
        List<Fate> serving =
                outcome.fates().stream().filter(fate -> fate.to().isPresent() && !unavailable.contains(fate.instance())).toList();
        Map<String, Long> counts = counts(serving.stream().map(Fate::instance));
        Set<String> twice = TwoWriters.after(facts, outcome);
        DataRisks risks = new DataRisks(facts, outcome);
        List<Doubt> doubts = outcome.warnings().stream().filter(each -> each.danger() == Warning.Danger.CHANCE)
                .map(each -> new Doubt(each.text(), concerned(each, outcome))).toList();
        Map<String, ServiceEffect> effects = new HashMap<>();
        for (ServiceResult result : results) {
            int usual = usualInstances(result.name());
            Optional<String> doubt = doubts.stream().filter(each -> each.concerns().test(result.unit())).findFirst().map(Doubt::text)
                    .or(() -> strayStart(result.unit(), serving));
            State state = twice.contains(result.name()) ? State.TWO_WRITERS : state(result);
            ServiceEffect effect = new ServiceEffect(state, result.downtime().filter(_ -> state == State.SERVES),
                    instances(result.unit(), counts), usual > 1 ? restarts(result.unit(), serving, outcome) : List.of(),
                    mayLoseData(result.unit(), outcome), doubt);
            if (usual > 0 && !effect.equals(ServiceEffect.of(State.SERVES, usual))) {
                effects.put(result.name(), effect.with(risks.of(result.unit())));
            }
        }
        return effects;
    }

    /// Pacemaker starts a service outside the guest nodes that it prefers, but the design does not show that it can run there.
    private Optional<String> strayStart(Services.Unit unit, List<Fate> serving) {
        GuestPreference preference = guestPreferences.get(unit.name());
        if (preference == null) {
            return Optional.empty();
        }
        return serving.stream().filter(fate -> fate.turn() == Turn.MOVED && unit.members().contains(fate.resource()))
                .filter(fate -> fate.from().filter(preference::isStray).isEmpty()).flatMap(fate -> fate.to().stream())
                .filter(preference::isStray).findFirst()
                .map(node -> "%s starts on %s, which may lack its software and data (REM-21).".formatted(unit.name(), node));
    }

    private record Doubt(String text, Predicate<Services.Unit> concerns) {
    }

    /// An address that stays up leads clients to the services that ran on its node.
    private Predicate<Services.Unit> concerned(Warning doubt, Outcome outcome) {
        return switch (doubt) {
            case Warning.AddressKept kept -> unit -> outcome.fates().stream()
                    .anyMatch(fate -> fate.from().filter(kept.nodes()::contains).isPresent() && unit.members().contains(fate.resource()));
            case Warning.RemoteMayReset reset -> affectedByLoss(reset.remotes(), outcome);
            default -> _ -> true;
        };
    }

    /// Simulates the loss of nodes after an outcome, which also finds the services in their guest nodes and those that depend on them.
    private Predicate<Services.Unit> affectedByLoss(List<String> nodes, Outcome outcome) {
        List<Event> losses = nodes.stream().flatMap(name -> facts.nodes().find(name).stream())
                .<Event>map(node -> new Event.Fail(Part.of(node.machine().orElse(node.element())))).toList();
        Set<String> affected = ServiceImpact.of(whatIf, Predictions.of(whatIf).next(outcome.after(), losses)).results().stream()
                .filter(result -> result.state() != ServiceResult.State.UNAFFECTED && result.state() != ServiceResult.State.IDLE)
                .map(ServiceResult::name).collect(Collectors.toSet());
        return unit -> affected.contains(unit.name());
    }

    private static State state(ServiceResult result) {
        return switch (result.state()) {
            case STOPPED -> State.STOPS;
            case BLOCKED -> State.BLOCKED;
            case UNPROMOTED -> State.UNPROMOTED;
            case HANGING -> State.HANGS;
            case UNAVAILABLE -> switch (result.cause().map(Unavailable::kind).orElse(Unavailable.Kind.UNREACHABLE)) {
                case STORAGE, DEPENDENCY -> State.HANGS;
                case UNREACHABLE -> State.UNREACHABLE;
                case FAULT -> State.BROKEN;
            };
            case INTERRUPTED, STARTED, MIGRATED, CONTINUED, UNAFFECTED, IDLE -> State.SERVES;
        };
    }

    private static boolean mayLoseData(Services.Unit unit, Outcome outcome) {
        return outcome.warnings().stream().anyMatch(warning -> warning.danger() == Warning.Danger.DATA_LOSS
                && warning instanceof Warning.Replicas replicas && unit.members().contains(replicas.resource()));
    }
}
