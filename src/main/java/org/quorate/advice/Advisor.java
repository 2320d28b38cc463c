package org.quorate.advice;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.work.Lazy;
import org.quorate.finding.Finding;
import org.quorate.finding.SimilarFindings;
import org.quorate.finding.Trait;
import org.quorate.model.Design;
import org.quorate.model.PhysicalElement;
import org.quorate.rules.Checker;
import org.quorate.rules.DesignCheck;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.safety.CheckedDesign;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;

/// Gives all of Quorate's advice about failures. A search takes seconds; `LongWork` follows and cancels it.
///
/// A design has one plan for its goals. A question about a failure that misses a goal gets that plan, so that all views agree.
public final class Advisor {

    /// Above this number of objects, only the commands that ask for advice search for it.
    private static final int MOST_OBJECTS_UNASKED = 750;

    /// The plan for the goals is kept with the facts, so that returning to a view or undoing an edit costs nothing.
    private static final class KeptPlan {
        private volatile Optional<Plan> plan = Optional.empty();
    }

    private final Checker checker;
    private final Design design;
    private final Facts facts;
    /// The design after a fresh start. Its findings and simulations are those that the facts keep.
    private final Lazy<CheckedDesign> fresh;

    /// @param facts of the design, with a cluster status if scenarios start from one
    public Advisor(Checker checker, Design design, Facts facts) {
        this.checker = checker;
        this.design = design;
        this.facts = facts;
        fresh = new Lazy<>(() -> DesignCheck.of(checker, design, facts.withoutStatus()));
    }

    /// Whether the design is small enough for `sweep` and the report to include advice.
    public boolean isQuick() {
        return design.topology().elements().size() <= MOST_OBJECTS_UNASKED;
    }

    /// Returns what to buy, cable and set, so that all goals are met and no error remains.
    public Plan forGoals() {
        return forGoals(_ -> {});
    }

    /// @param progress gets the incomplete plan after each proposal
    public Plan forGoals(Consumer<Plan> progress) {
        Plan plan = keptPlan().orElseGet(() -> planForGoals(List.of(), progress));
        kept().plan = Optional.of(plan);
        return plan;
    }

    /// Returns the plan for the goals if it needs no search.
    public Optional<Plan> keptPlan() {
        return kept().plan;
    }

    private KeptPlan kept() {
        return facts.keep(KeptPlan.class, List.of(design.info(), design.settings(), design.scenarios(), design.goals()), KeptPlan::new);
    }

    /// Returns the plan without the weaknesses that the user has skipped.
    public Plan forGoalsExcept(List<Weakness> skipped) {
        return skipped.isEmpty() ? forGoals() : planForGoals(skipped, _ -> {});
    }

    private Plan planForGoals(List<Weakness> skipped, Consumer<Plan> progress) {
        List<Advice> repairs = Repairs.of(checker, fresh.get(), skipped);
        Plan repairsFirst = planAfter(repairs, skipped, progress);
        boolean curesMiss = repairs.stream().anyMatch(step -> !step.weakness().symptoms().isEmpty());
        if (repairs.isEmpty() || curesMiss || !isFree(repairsFirst)) {
            return repairsFirst;
        }
        // Scripts rely on the order in which fix --ask asks, so fixes come first only if that can make a difference.
        Plan goalsFirst = planAfter(List.of(), skipped, _ -> {});
        return isFree(goalsFirst) ? goalsFirst : repairsFirst;
    }

    /// Whether a plan cures everything without a purchase or a new fencing method.
    private static boolean isFree(Plan plan) {
        return plan.advice().size() == plan.proposals().size()
                && plan.advice().stream().allMatch(step -> step.price().purchases().isEmpty() && !Repairs.addsFencing(step));
    }

    private Plan planAfter(List<Advice> repairs, List<Weakness> skipped, Consumer<Plan> progress) {
        Aim aim = new GoalAim();
        CheckedDesign start = fresh.get();
        Planner.Search search = (weakness, current) -> Repairs.unlessWorkaround(cure(aim, weakness, start, current), current);
        Planner planner = new Planner(aim, repairs.isEmpty() ? start : repairs.getLast().after(), skipped, search);
        Plan found = joined(repairs, planner.plan(part -> progress.accept(joined(repairs, part))));
        return withoutDoubtfulPurchases(ClosingSteps.addedTo(found, checker, skipped));
    }

    /// If no change is sure to meet a time limit, the services should at least survive.
    private Proposal cure(Aim aim, Weakness weakness, CheckedDesign start, CheckedDesign current) {
        AdviceSearch search = new AdviceSearch(aim, weakness, start, current, checker.rules());
        Proposal found = search.run();
        if (isCertain(found) || !search.hasSlowRecovery()) {
            return found;
        }
        return SurvivalAim.partOf(weakness).map(part -> new AdviceSearch(new SurvivalAim(aim), part, start, current, checker.rules()).run())
                .filter(Advisor::isCertain).orElse(found);
    }

    private static boolean isCertain(Proposal proposal) {
        return proposal instanceof Advice advice && advice.promise().isCertain();
    }

    /// Ends a complete plan before a purchase whose verdict no later step makes known. The later steps were proved with that purchase.
    static Plan withoutDoubtfulPurchases(Plan plan) {
        for (Advice step : plan.advice()) {
            if (!plan.isComplete() || isCertain(step) || step.price().purchases().isEmpty()) {
                continue;
            }
            Optional<GoalCell> doubt = plan.advice().getLast().after().goals().cells().stream()
                    .filter(cell -> cell.is(GoalVerdict.UNKNOWN) && !cell.isPromised() && step.promise().leavesUnknown(cell)).findFirst();
            if (doubt.isPresent()) {
                List<String> reasons = new ArrayList<>(List.of("Rejected change: %s. Reason: The verdict is then unknown."
                        .formatted(String.join(". ", step.instructions().headlines()))));
                doubt.get().gap().ifPresent(gap -> reasons.add(gap.text()));
                List<Proposal> kept = new ArrayList<>(plan.proposals().subList(0, plan.proposals().indexOf(step)));
                kept.add(new NoAdvice(step.weakness(), reasons));
                return new Plan(kept, step == plan.proposals().getLast());
            }
        }
        return plan;
    }

    private static Plan joined(List<Advice> first, Plan rest) {
        return new Plan(Stream.concat(first.stream(), rest.proposals().stream()).toList(), rest.isComplete());
    }

    /// @param instants the events of each step
    public Plan forScenario(List<List<Event>> instants) {
        return forScenarios(List.of(instants), EnumSet.allOf(StepSymptom.Kind.class), scenarioStart());
    }

    /// Returns the answer of [#forScenario] if it needs no search: the scenario does no harm, or the kept plan for the goals answers it.
    public Optional<Plan> knownForScenario(List<List<Event>> instants) {
        Optional<Plan> kept = keptPlan().filter(plan -> !plan.advice().isEmpty());
        boolean isHarmless = StepSymptom.in(WhatIf.of(scenarioStart().facts()), instants).isEmpty();
        if (!isHarmless && kept.isEmpty()) {
            return Optional.empty();
        }
        return missesGoal(List.of(instants)) ? kept : Optional.of(Plan.EMPTY).filter(_ -> isHarmless);
    }

    private CheckedDesign scenarioStart() {
        return facts.observed().isEmpty() ? fresh.get() : DesignCheck.of(checker, design, facts);
    }

    private boolean missesGoal(List<List<List<Event>>> scenarios) {
        return fresh.get().goals().misses().stream().filter(GoalMiss::isOpen)
                .anyMatch(miss -> scenarios.contains(List.of(miss.trial().failure().events())));
    }

    /// Answers a finding with [Trait#ADVISED], together with those of the same rule about other racks, sites or switches.
    ///
    /// @param all the findings of the design
    public Plan forFinding(Finding finding, List<Finding> all) {
        List<List<List<Event>>> scenarios = alike(finding, all).stream().flatMap(each -> failures(each).stream()).distinct()
                .map(part -> List.of(List.<Event>of(new Event.Fail(part)))).toList();
        Set<StepSymptom.Kind> kinds = switch (checker.rules().check(finding.rule()).orElseThrow().coverage(facts)) {
            case QUORUM -> Set.of(StepSymptom.Kind.NO_QUORUM);
            case FENCING -> Set.of(StepSymptom.Kind.UNFENCED);
            default -> Set.of(StepSymptom.Kind.SERVICE_DOWN, StepSymptom.Kind.RUNS_TWICE);
        };
        return forScenarios(scenarios, kinds, fresh.get());
    }

    /// Returns the findings that [#forFinding] answers together.
    public List<Finding> alike(Finding finding, List<Finding> all) {
        List<Finding> advised = Stream.concat(Stream.of(finding), all.stream().filter(each -> !each.id().equals(finding.id())))
                .filter(each -> each.has(Trait.ADVISED)).toList();
        return SimilarFindings.of(advised, design.topology().elements()).getFirst().findings();
    }

    private List<Part> failures(Finding finding) {
        return finding.subjects().stream().filter(id -> design.topology().find(id, PhysicalElement.class).isPresent()).map(Part::of)
                .toList();
    }

    private Plan forScenarios(List<List<List<Event>>> scenarios, Set<StepSymptom.Kind> kinds, CheckedDesign start) {
        boolean missesGoal = missesGoal(scenarios);
        if (missesGoal && !forGoals().advice().isEmpty()) {
            return forGoals();
        }
        // A service can recover from the failure, even if no change makes it fast enough for its goal.
        Aim aim = new ScenarioAim(scenarios, kinds);
        Plan own = plan(aim, start);
        boolean isUnanswered = own.advice().isEmpty() && (missesGoal || (!own.proposals().isEmpty() && isReachedWithGoals(aim)));
        // Hardware for this failure alone is wasted if the plan for the goals cures it too.
        boolean buysHardware = own.advice().stream().anyMatch(step -> !step.price().purchases().isEmpty());
        return isUnanswered || (buysHardware && mayBeReachedWithGoals(aim, start) && isReachedWithGoals(aim)) ? forGoals() : own;
    }

    /// The plan for the goals takes long, and is not searched for a failure that has nothing in common with what that plan treats.
    private boolean mayBeReachedWithGoals(Aim aim, CheckedDesign start) {
        List<Weakness> ofGoals = new GoalAim().weaknesses(fresh.get(), Set.of());
        if (ofGoals.isEmpty()) {
            return false;
        }
        return !ErrorAim.errorsIn(fresh.get()).isEmpty() || aim.weaknesses(start, Set.of()).stream()
                .allMatch(own -> ofGoals.stream().anyMatch(other -> own.isRelatedTo(start.facts(), other, fresh.get().facts())));
    }

    /// Whether the plan for the goals also cures failures that no goal covers, such as that of the only rack of a site.
    private boolean isReachedWithGoals(Aim aim) {
        List<Advice> advice = forGoals().advice();
        return !advice.isEmpty() && aim.weaknesses(advice.getLast().after(), Set.of()).isEmpty();
    }

    private Plan plan(Aim aim, CheckedDesign start) {
        Planner.Search search = (weakness, current) -> new AdviceSearch(aim, weakness, start, current, checker.rules()).run();
        return new Planner(aim, start, List.of(), search).plan(_ -> {});
    }
}
