package org.quorate.simulate.goal;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Node;
import org.quorate.analysis.Part;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.FailureKind;
import org.quorate.model.Primitive;
import org.quorate.model.Settings;
import org.quorate.simulate.sweep.ServiceEffect;
import org.quorate.simulate.sweep.ServiceEffect.State;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.event.Prose;
import org.quorate.simulate.whatif.impact.ServiceImpact;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.timeline.Downtime;
import org.quorate.text.Count;
import org.quorate.text.Names;
import org.quorate.text.Ranges;

/// Compares one simulated step with the requirements that the matrix applies to the same failure.
public final class StepGoals {

    private final WhatIf whatIf;
    private final Requirements requirements;
    private final List<Settings.Waiver> waivers;

    /// One requirement of a service that the step affects.
    public record Result(GoalService service, FailureKind kind, Requirement requirement, ServiceEffect effect, GoalVerdict verdict) {

        /// An intention gets a line only if it is not met. Its time limit has a line of its own.
        private boolean isShown() {
            boolean isAtRisk = requirement.mustSurvive() && (effect.isDown() || effect.doubt().isPresent());
            return requirement.isGoal() || verdict == GoalVerdict.ACCEPTED || isAtRisk;
        }

        private Line ending() {
            return new Line(verdict, requirement.text(kind) + switch (verdict) {
                case MET -> ": met for this failure.";
                case UNKNOWN -> ": unknown.";
                case NOT_MET -> ": not met.";
                case ACCEPTED -> ": this risk is accepted.";
            });
        }
    }

    /// A sentence with a requirement and its verdict.
    public record Line(GoalVerdict verdict, String text) {

        public boolean isMet() {
            return verdict == GoalVerdict.MET;
        }
    }

    /// @param today decides which waivers have expired
    public StepGoals(WhatIf whatIf, Design design, LocalDate today) {
        this(whatIf, design, design.settings().waivers().stream().filter(each -> !each.hasEnded(today)).toList());
    }

    /// @param waivers those that have not expired
    public StepGoals(WhatIf whatIf, Design design, List<Settings.Waiver> waivers) {
        this.whatIf = whatIf;
        requirements = new Requirements(whatIf.facts(), design);
        this.waivers = waivers;
    }

    /// Returns the lines for the failover time and live migration, then those for services with the same verdict, the worst first.
    ///
    /// @param past the earlier steps; goals apply only after moves, and during the [Maintenance] of a node if they say so
    public List<Line> of(ServiceImpact impact, List<Outcome> past, Outcome outcome) {
        List<Line> lines = new ArrayList<>();
        requirements.anyFailover().flatMap(limit -> failover(limit, impact)).ifPresent(lines::add);
        liveMigration(outcome).ifPresent(lines::add);
        Map<Line, List<String>> servicesByEnding = new LinkedHashMap<>();
        for (Result result : results(past, outcome).stream().filter(Result::isShown).sorted(Comparator.comparing(Result::verdict))
                .toList()) {
            servicesByEnding.computeIfAbsent(result.ending(), _ -> new ArrayList<>()).add(result.service.name());
        }
        servicesByEnding.forEach((ending, names) -> lines.add(new Line(ending.verdict, Ranges.sorted(names) + " must " + ending.text)));
        return lines;
    }

    /// Returns the results for goals and intentions alike.
    public List<Result> results(List<Outcome> past, Outcome outcome) {
        List<Event> earlier = past.stream().flatMap(step -> step.events().stream()).filter(each -> !(each instanceof Event.Move)).toList();
        boolean isMaintenance = earlier.size() == 1 && Maintenance.of(whatIf.facts()).beginsWith(earlier.getFirst());
        if (!earlier.isEmpty() && !isMaintenance) {
            return List.of();
        }
        GoalFailures failures = new GoalFailures(whatIf);
        GoalFailure failure = failures.failure(outcome.events().stream().map(this::ofMachine).toList());
        List<FailureKind> kinds = requirements.kinds().stream().filter(each -> failures.includes(each, failure)).toList();
        if (kinds.isEmpty()) {
            return List.of();
        }
        ServiceEffects reader = new ServiceEffects(whatIf);
        Map<String, ServiceEffect> effects = reader.of(outcome);
        Overloads overloads = Overloads.of(whatIf.facts());
        List<Event> events = Stream.concat(earlier.stream(), failure.events().stream()).toList();
        List<Result> results = new ArrayList<>();
        for (FailureKind kind : kinds) {
            for (GoalService service : reader.services()) {
                ServiceEffect predicted = effects.get(service.name());
                if (predicted == null) {
                    continue;
                }
                for (Requirement requirement : requirements.of(service, kind)) {
                    ServiceEffect effect = requirement.mustSurvive() ? overloads.effect(service, events, predicted) : predicted;
                    GoalVerdict verdict = requirement.verdict(effect);
                    boolean isAccepted =
                            verdict == GoalVerdict.NOT_MET && waivers.stream().anyMatch(each -> failure.isAccepted(service, each));
                    if (!isMaintenance || requirement.duringMaintenance()) {
                        results.add(new Result(service, kind, requirement, effect, isAccepted ? GoalVerdict.ACCEPTED : verdict));
                    }
                }
            }
        }
        return results;
    }

    /// The failure of a cluster node counts as that of its machine.
    private Event ofMachine(Event event) {
        if (event instanceof Event.Fail(Part part) && part.aspect() == Part.Aspect.WHOLE) {
            Optional<ElementId> machine = whatIf.facts().nodes().clusterNodes().stream()
                    .filter(node -> node.element().equals(part.element())).findFirst().flatMap(Node::machine);
            return new Event.Fail(machine.map(Part::of).orElse(part));
        }
        return event;
    }

    /// Judges the slowest recovery. The limit is never shown as met while a service stays down.
    private Optional<Line> failover(Requirement limit, ServiceImpact impact) {
        if (impact.longest().isEmpty()) {
            return Optional.empty();
        }
        Downtime time = impact.longest().get();
        GoalVerdict verdict = limit.verdict(new ServiceEffect(State.SERVES, impact.longest(), 1, List.of(), false, Optional.empty()));
        boolean mayExceed = time.worstSeconds() > limit.within().orElseThrow();
        String result = switch (verdict) {
            case NOT_MET, ACCEPTED -> "is not met: failover takes about %d s.".formatted(time.seconds());
            case UNKNOWN -> "cannot be checked. Specify the database's typical start and promote times.";
            case MET -> "is met (about %d s)%s.".formatted(time.seconds(),
                    mayExceed ? ", but not in the worst case (%d s)".formatted(time.worstSeconds()) : "");
        };
        Line line = new Line(verdict, "Failover %s %s".formatted(limit.limit().orElseThrow(), result));
        return Optional.of(line).filter(_ -> !line.isMet() || impact.down().isEmpty());
    }

    /// Only a planned move can be live, so the matrix has no such requirement.
    private Optional<Line> liveMigration(Outcome outcome) {
        boolean isPlanned = outcome.events().stream().allMatch(event -> event instanceof Event.Standby || event instanceof Event.Shutdown);
        if (!isPlanned || !whatIf.facts().topology().intentions().liveMigration()) {
            return Optional.empty();
        }
        List<String> restarted = outcome.fates(Turn.MOVED).map(Fate::resource).filter(this::isVm).toList();
        String text = "Live migration of VMs is not met: %s %s on another node."
                .formatted(Names.listed(restarted, Prose.MOST), Count.form(restarted.size(), "restarts", "restart"));
        return restarted.isEmpty() ? Optional.empty() : Optional.of(new Line(GoalVerdict.NOT_MET, text));
    }

    private boolean isVm(String name) {
        return whatIf.facts().resources().find(name).orElse(null) instanceof Primitive vm && vm.machine().isPresent()
                && !vm.isRemoteConnection();
    }
}
