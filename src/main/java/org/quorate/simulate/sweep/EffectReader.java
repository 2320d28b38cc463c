package org.quorate.simulate.sweep;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.faults.GuestPreference;
import org.quorate.analysis.hardware.Part;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.Predictions;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.impact.ActiveMembers;
import org.quorate.simulate.whatif.impact.ImpactStage;
import org.quorate.simulate.whatif.impact.ServiceEffect;
import org.quorate.simulate.whatif.impact.ServiceEffect.State;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.reach.Unavailable;
import org.quorate.simulate.whatif.state.Warning;

/// Selects the [ServiceEffect]s of the affected services, and adds the risks that Pacemaker cannot see: two writers, lost data and doubts.
public final class EffectReader {

    private final WhatIf whatIf;
    private final Facts facts;
    private final Map<String, Integer> usualInstances = new HashMap<>();
    private final Map<String, GuestPreference> guestPreferences = new HashMap<>();

    public EffectReader(WhatIf whatIf) {
        this.whatIf = whatIf;
        facts = whatIf.facts();
        List<Services.Unit> units = Services.of(facts).units();
        ActiveMembers running = ActiveMembers.in(whatIf.running());
        units.stream().filter(Services.Unit::isService).forEach(unit -> usualInstances.put(unit.name(), running.instances(unit)));
        for (Services.Unit unit : units) {
            GuestPreference.of(facts, unit.resource()).ifPresent(found -> guestPreferences.put(unit.name(), found));
        }
    }

    /// Returns the number of instances of a service that run before any failure.
    public int usualInstances(String service) {
        return usualInstances.getOrDefault(service, 0);
    }

    /// Returns the effect on each service that is affected, by its name.
    public Map<String, ServiceEffect> of(Outcome outcome, ImpactStage results) {
        Set<String> unavailable = outcome.unavailable().stream().map(Unavailable::instance).collect(Collectors.toSet());
        List<Fate> serving =
                outcome.fates().stream().filter(fate -> fate.to().isPresent() && !unavailable.contains(fate.instance())).toList();
        Set<String> twice = TwoWriters.after(facts, outcome);
        DataRisks risks = new DataRisks(facts, outcome);
        List<Doubt> doubts = outcome.warnings().stream().filter(each -> each.danger() == Warning.Danger.CHANCE)
                .map(each -> new Doubt(each.text(), concerned(each, outcome))).toList();
        Map<String, ServiceEffect> effects = new HashMap<>();
        for (Services.Unit unit : results.units()) {
            int usual = usualInstances(unit.name());
            Optional<String> doubt = doubts.stream().filter(each -> each.concerns().test(unit)).findFirst().map(Doubt::text)
                    .or(() -> strayStart(unit, serving));
            ServiceEffect predicted = results.effect(unit);
            State state = twice.contains(unit.name()) ? State.TWO_WRITERS : predicted.state();
            ServiceEffect effect = new ServiceEffect(state, predicted.downtime().filter(_ -> state == State.SERVES), predicted.instances(),
                    predicted.restarts(), mayLoseData(unit, outcome), doubt);
            if (usual > 0 && !effect.equals(ServiceEffect.of(State.SERVES, usual))) {
                effects.put(unit.name(), effect.with(risks.of(unit)));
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
        ImpactStage results = ImpactStage.after(whatIf, Predictions.of(whatIf).next(outcome.after(), losses));
        return unit -> !results.isUnaffected(unit) && !results.isIdle(unit);
    }

    private static boolean mayLoseData(Services.Unit unit, Outcome outcome) {
        return outcome.warnings().stream().anyMatch(warning -> warning.danger() == Warning.Danger.DATA_LOSS
                && warning instanceof Warning.Replicas replicas && unit.members().contains(replicas.resource()));
    }
}
