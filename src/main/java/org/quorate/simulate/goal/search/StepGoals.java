package org.quorate.simulate.goal.search;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.model.Primitive;
import org.quorate.model.Settings;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalFailure;
import org.quorate.simulate.goal.GoalGap;
import org.quorate.simulate.goal.GoalService;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.Requirement;
import org.quorate.simulate.goal.Requirements;
import org.quorate.simulate.goal.ServiceEffects;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.event.Prose;
import org.quorate.simulate.whatif.impact.ServiceEffect;
import org.quorate.simulate.whatif.impact.ServiceEffect.State;
import org.quorate.simulate.whatif.impact.ServiceImpact;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.timeline.Downtime;
import org.quorate.text.Count;
import org.quorate.text.Groups;
import org.quorate.text.Names;
import org.quorate.text.Ranges;

/// Compares one simulated step with the requirements that the matrix applies to the same failure.
public final class StepGoals {

    private final WhatIf whatIf;
    private final Requirements requirements;
    private final List<Settings.Waiver> waivers;
    private final BiFunction<Result, List<Outcome>, Result> correction;

    /// One requirement of a service that the step affects.
    ///
    /// @param reason sentences that explain a verdict which does not follow from the effect alone
    public record Result(GoalService service, FailureKind kind, Requirement requirement, ServiceEffect effect, GoalVerdict verdict,
            Optional<String> reason) {

        public Result with(GoalVerdict corrected, Optional<String> why) {
            return new Result(service, kind, requirement, effect, corrected, why);
        }

        /// Applies the conditions and missing data of the cell, which concern each of its failures.
        public Result qualifiedBy(GoalCell cell) {
            boolean isUncertainElsewhere = cell.trials().stream().anyMatch(trial -> trial.effect().doubt().isPresent());
            if (cell.isConditional()
                    || (cell.is(GoalVerdict.UNKNOWN) && cell.finding().isEmpty() && !cell.isCutShort() && !isUncertainElsewhere)) {
                return with(GoalVerdict.UNKNOWN, cell.gap().map(GoalGap::text));
            }
            return cell.is(GoalVerdict.ACCEPTED) && !cell.conditions().isEmpty() ? with(GoalVerdict.ACCEPTED, Optional.empty()) : this;
        }

        /// An intention gets a line only if it is not met. Its time limit has a line of its own.
        private boolean isShown() {
            boolean isAtRisk = requirement.mustSurvive() && (effect.isDown() || effect.doubt().isPresent() || reason.isPresent());
            return requirement.isGoal() || verdict == GoalVerdict.ACCEPTED || isAtRisk;
        }

        private Line ending() {
            String total = effect.needing(requirement.instances()).downtime().filter(_ -> kind == FailureKind.RETURN)
                    .map(time -> " (%s in total)".formatted(time.brief())).orElse("");
            return new Line(verdict, requirement.text(kind) + switch (verdict) {
                case MET -> ": met for this failure%s.".formatted(total);
                case UNKNOWN -> ": unknown.";
                case NOT_MET -> ": not met%s.".formatted(total);
                case ACCEPTED -> ": this risk is accepted.";
            } + reason.map(" "::concat).orElse(""));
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
        this(whatIf, new Requirements(whatIf.facts(), design), waivers, (result, _) -> result);
    }

    private StepGoals(WhatIf whatIf, Requirements requirements, List<Settings.Waiver> waivers,
            BiFunction<Result, List<Outcome>, Result> correction) {
        this.whatIf = whatIf;
        this.requirements = requirements;
        this.waivers = waivers;
        this.correction = correction;
    }

    /// @param byFindings gets each result with all steps up to it
    public StepGoals correctedBy(BiFunction<Result, List<Outcome>, Result> byFindings) {
        return new StepGoals(whatIf, requirements, waivers, byFindings);
    }

    /// Returns the lines for the failover time and live migration, then those for services with the same verdict, the worst first.
    ///
    /// @param past the earlier steps; goals apply only after moves, and during the [Maintenance] of a node if they say so
    public List<Line> of(ServiceImpact impact, List<Outcome> past, Outcome outcome) {
        List<Line> lines = new ArrayList<>();
        requirements.anyFailover().filter(_ -> !Event.ColdStart.isAmong(outcome.events()))
                .flatMap(limit -> failover(limit, impact)).ifPresent(lines::add);
        liveMigration(outcome).ifPresent(lines::add);
        List<Result> shown = results(past, outcome).stream().filter(Result::isShown).sorted(Comparator.comparing(Result::verdict)).toList();
        Groups.of(shown, Result::ending).forEach(alike -> lines.add(line(alike)));
        shown.stream().flatMap(result -> result.effect().comeback().manualSteps().stream()).distinct()
                .forEach(step -> lines.add(new Line(GoalVerdict.MET, "Needs an administrator: " + step)));
        return lines;
    }

    private static Line line(List<Result> alike) {
        Line ending = alike.getFirst().ending();
        Optional<Downtime> limited = alike.stream().filter(result -> result.requirement().within().isPresent())
                .flatMap(result -> result.effect().needing(result.requirement().instances()).downtime().stream()).reduce(Downtime::max);
        return new Line(ending.verdict, "%s must %s%s".formatted(Ranges.sorted(alike.stream().map(each -> each.service.name()).toList()),
                ending.text, limited.map(time -> " " + time.basis()).orElse("")));
    }

    /// Returns the results for goals and intentions alike.
    public List<Result> results(List<Outcome> past, Outcome outcome) {
        List<Outcome> steps = Stream.concat(past.stream(), Stream.of(outcome)).toList();
        boolean isReturn = ServiceEffects.endsWithReturn(steps);
        int failing = steps.size() - (isReturn ? 2 : 1);
        List<Event> earlier = lastingEvents(steps.subList(0, failing));
        boolean isMaintenance = earlier.size() == 1 && Maintenance.of(whatIf.facts()).beginsWith(earlier.getFirst());
        if (!earlier.isEmpty() && !isMaintenance) {
            return List.of();
        }
        GoalFailures failures = new GoalFailures(whatIf);
        List<Event> failed = steps.get(failing).events().stream().map(this::ofMachine).toList();
        GoalFailure failure = isReturn ? failures.failure(FailureKind.RETURN, failed) : failures.failure(failed);
        if (isReturn && !failure.returns().keySet().equals(outcome.events().stream().map(this::ofMachine).collect(Collectors.toSet()))) {
            return List.of();
        }
        List<FailureKind> kinds = requirements.kinds().stream().filter(each -> failures.includes(each, failure)).toList();
        if (kinds.isEmpty()) {
            return List.of();
        }
        ServiceEffects reader = new ServiceEffects(whatIf);
        Map<String, ServiceEffect> effects = reader.after(steps);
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
                    ServiceEffect effect = !requirement.mustSurvive() ? predicted
                            : overloads.effect(service, events, predicted, outcome.after().placement());
                    GoalVerdict verdict = requirement.verdict(effect);
                    boolean isAccepted =
                            verdict == GoalVerdict.NOT_MET && waivers.stream().anyMatch(each -> failure.isAccepted(service, each));
                    if (!isMaintenance || requirement.duringMaintenance()) {
                        results.add(correction.apply(new Result(service, kind, requirement, effect,
                                isAccepted ? GoalVerdict.ACCEPTED : verdict, Optional.empty()), steps));
                    }
                }
            }
        }
        return results;
    }

    /// Returns the events that have reduced the cluster since it was last restored.
    private List<Event> lastingEvents(List<Outcome> steps) {
        List<Event> lasting = new ArrayList<>();
        for (Outcome step : steps) {
            step.events().stream().filter(StepGoals::reducesCluster).forEach(lasting::add);
            if (step.events().stream().allMatch(StepGoals::restores) && step.after().hasSameAbsences(whatIf.running())) {
                lasting.clear();
            }
        }
        return lasting;
    }

    private static boolean restores(Event event) {
        return switch (event) {
            case Event.Return _, Event.Join _ -> true;
            case Event.Standby standby -> !standby.on();
            case Event.Maintenance maintenance -> !maintenance.on();
            default -> false;
        };
    }

    /// A move does not, and neither does the return of a primary or a node that the move has stopped.
    private static boolean reducesCluster(Event event) {
        return !(event instanceof Event.Move || event instanceof Event.Return);
    }

    /// The failure, return or absence of a cluster node counts as that of its machine.
    private Event ofMachine(Event event) {
        return switch (event) {
            case Event.Fail(Part part) -> new Event.Fail(machine(part));
            case Event.Return(Part part) -> new Event.Return(machine(part));
            case Event.ColdStart start -> new Event.ColdStart(start.without().map(this::machine));
            default -> event;
        };
    }

    private Part machine(Part part) {
        return whatIf.facts().nodes().clusterNodes().stream().filter(node -> Part.of(node.element()).equals(part)).findFirst()
                .flatMap(Node::machine).map(Part::of).orElse(part);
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
                && !whatIf.facts().isRemoteConnection(vm);
    }
}
