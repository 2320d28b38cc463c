package org.quorate.simulate.goal.search;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.operations.SlowOperations;
import org.quorate.analysis.unknown.Gap;
import org.quorate.analysis.work.Lazy;
import org.quorate.analysis.work.LongWork;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.model.Scenario;
import org.quorate.model.Settings;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.model.TicketConstraint;
import org.quorate.simulate.goal.Assumption;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalColumn;
import org.quorate.simulate.goal.GoalFailure;
import org.quorate.simulate.goal.GoalGap;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalService;
import org.quorate.simulate.goal.Requirements;
import org.quorate.simulate.goal.ScenarioVerdict;
import org.quorate.simulate.goal.ServiceEffects;
import org.quorate.simulate.sweep.SweepAssumptions;
import org.quorate.simulate.sweep.TwoWriters;
import org.quorate.simulate.whatif.ColdStartCaveats;
import org.quorate.simulate.whatif.PredictionCaveats;
import org.quorate.simulate.whatif.Predictions;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.fencing.FencingPlan;
import org.quorate.simulate.whatif.impact.ServiceEffect;
import org.quorate.simulate.whatif.impact.ServiceEffect.State;
import org.quorate.simulate.whatif.reach.PathCaveats;
import org.quorate.simulate.whatif.state.ClusterCondition;

/// Creates the [GoalMatrix] of a design. It keeps its simulations, which do not depend on goals or waivers. Safe for several threads.
public final class GoalSearch {

    private static final Comparator<FencingOutcome> BY_DIFFICULTY =
            Comparator.comparing((FencingOutcome each) -> !each.possible()).thenComparingInt(each -> each.level().orElse(0));

    private record Subject(FailureKind kind, boolean duringMaintenance) {
    }

    private record WaivedScenario(Scenario scenario, List<Settings.Waiver> waivers) {
    }

    private final Facts facts;
    private final Lazy<WhatIf> whatIf;
    private final Lazy<ServiceEffects> effects;
    private final Lazy<SearchContext> context;
    private final Lazy<Map<String, ServiceEffect>> atRest = new Lazy<>(this::withoutFailure);
    private final MissingHardware missing;
    private final SearchLimits limits;
    private final Map<Subject, Lazy<KindSearch>> searches = new ConcurrentHashMap<>();
    private final Map<FailureKind, Lazy<WorstCases>> worstCases = new ConcurrentHashMap<>();
    private final Map<Set<FailureKind>, List<Assumption>> assumptions = new ConcurrentHashMap<>();
    private final Map<GoalFailure, List<FencingOutcome>> fencedByTimeouts = new ConcurrentHashMap<>();
    private final Map<WaivedScenario, ScenarioVerdict> scenarios = new ConcurrentHashMap<>();

    private GoalSearch(Facts facts, SearchLimits limits) {
        this.facts = facts;
        this.limits = limits;
        missing = new MissingHardware(facts);
        whatIf = new Lazy<>(() -> WhatIf.of(facts));
        effects = new Lazy<>(() -> new ServiceEffects(whatIf.get()));
        context = new Lazy<>(() -> facts.keep(SearchContext.class, () -> new SearchContext(whatIf.get(), effects.get())));
    }

    public static GoalSearch of(Facts facts) {
        return of(facts, SearchLimits.DEFAULT);
    }

    /// Goals concern the design, so the search ignores an imported cluster status.
    public static GoalSearch of(Facts facts, SearchLimits limits) {
        Facts fresh = facts.withoutStatus();
        return fresh.keep(GoalSearch.class, limits, () -> new GoalSearch(fresh, limits));
    }

    public WhatIf whatIf() {
        return whatIf.get();
    }

    SearchContext context() {
        return context.get();
    }

    /// Returns only the kinds that a goal or an intention needs.
    public GoalMatrix required(Design design, LocalDate today) {
        return matrix(design, today, new Requirements(facts, design).kinds());
    }

    /// Returns the same verdicts sooner, in a matrix that need not be [explained][GoalMatrix#isExplained].
    public GoalMatrix verdicts(Design design, LocalDate today) {
        return matrix(design, today, new Requirements(facts, design).kinds(), Depth.VERDICTS);
    }

    /// Returns the required cells without their conditions, which cause no miss and take most of the time. Only the misses count.
    public GoalMatrix misses(Design design, LocalDate today) {
        List<Settings.Waiver> waivers = design.settings().waivers().stream().filter(each -> !each.hasEnded(today)).toList();
        Requirements requirements = new Requirements(facts, design);
        List<GoalColumn> columns = requirements.kinds().stream().distinct().sorted().map(kind -> column(kind, Depth.MISSES)).toList();
        return new GoalMatrix(columns, cells(columns, requirements, waivers, Depth.MISSES), List.of(), List.of());
    }

    /// Returns the verdicts and trials of [#matrix] sooner. Its assumptions, gaps and doubts about quorum are incomplete.
    public GoalMatrix outline(Design design, LocalDate today, Collection<FailureKind> kinds) {
        return matrix(design, today, kinds, Depth.OUTLINE);
    }

    /// Returns some kinds, and those that a goal or an intention needs.
    public GoalMatrix including(Design design, LocalDate today, List<FailureKind> kinds) {
        return matrix(design, today, Stream.concat(kinds.stream(), new Requirements(facts, design).kinds().stream()).toList());
    }

    /// @param design has the topology of the facts
    /// @param today  decides which waivers have expired
    public GoalMatrix matrix(Design design, LocalDate today, Collection<FailureKind> kinds) {
        return matrix(design, today, kinds, Depth.EXPLANATIONS);
    }

    private GoalMatrix matrix(Design design, LocalDate today, Collection<FailureKind> kinds, Depth depth) {
        List<Settings.Waiver> waivers = design.settings().waivers().stream().filter(each -> !each.hasEnded(today)).toList();
        Requirements requirements = new Requirements(facts, design);
        List<GoalColumn> columns = kinds.stream().distinct().sorted().map(kind -> column(kind, depth)).toList();
        List<GoalCell> cells = cells(columns, requirements, waivers, depth);
        List<ScenarioVerdict> saved = LongWork.mapInParallel("simulating scenarios", design.scenarios(),
                each -> scenarios.computeIfAbsent(new WaivedScenario(each, waivers), _ -> ScenarioVerdict.of(whatIf(), each, waivers)));
        boolean needsNotes = !columns.isEmpty() && depth != Depth.OUTLINE;
        List<Assumption> notes = needsNotes ? assumptions.computeIfAbsent(Set.copyOf(kinds), _ -> assumptions(columns)) : List.of();
        return new GoalMatrix(columns, cells, saved, Stream.concat(Conditions.of(cells).stream(), notes.stream()).toList());
    }

    private KindSearch search(FailureKind kind, boolean duringMaintenance) {
        return searches.computeIfAbsent(new Subject(kind, duringMaintenance),
                _ -> new Lazy<>(() -> new KindSearch(KindFailures.of(context.get(), kind, duringMaintenance), limits, true))).get();
    }

    private Lazy<WorstCases> worstCases(FailureKind kind) {
        return new Lazy<>(() -> {
            List<PossibleDependency> possible = context.get().possibleDependencies();
            return new WorstCases(context.get(), kind,
                    kind == FailureKind.COLD_START ? PossibleDependencies.atColdStart(facts, possible) : possible);
        });
    }

    private GoalColumn column(FailureKind kind, Depth depth) {
        List<GoalFailure> failures = search(kind, false).failures();
        List<GoalFailure> withoutQuorum = failures.stream().filter(each -> !plan(each).isQuorate()).toList();
        List<GoalFailure> inDoubt = withoutQuorum.isEmpty() && depth != Depth.OUTLINE
                ? worstCases.computeIfAbsent(kind, this::worstCases).get().withoutQuorum(Set.copyOf(failures)) : List.of();
        List<GoalFailure> withoutNodes = withoutQuorum.stream().filter(each -> plan(each).membership().up().isEmpty()).toList();
        return new GoalColumn(kind, failures, withoutQuorum, withoutNodes, inDoubt,
                failures.stream().flatMap(each -> fencing(each).stream()).max(BY_DIFFICULTY));
    }

    /// Returns how nodes are fenced after a failure in the start state; none if quorum is lost.
    public List<FencingOutcome> fencing(GoalFailure failure) {
        FencingPlan plan = plan(failure);
        if (plan.isQuorate() && plan.duties().isEmpty() && failure.events().getFirst() instanceof Event.Crash
                && SlowOperations.of(facts).anyTimesOut()) {
            // A stop that times out gets its node fenced, which only the whole prediction shows.
            return fencedByTimeouts.computeIfAbsent(failure,
                    _ -> Predictions.of(whatIf()).next(whatIf().running(), failure.events()).fenced());
        }
        return plan.isQuorate() ? plan.duties().stream().map(whatIf().fencingStage()::result).toList() : List.of();
    }

    private FencingPlan plan(GoalFailure failure) {
        return context.get().runner().plan(failure);
    }

    private List<GoalCell> cells(List<GoalColumn> columns, Requirements requirements, List<Settings.Waiver> waivers, Depth depth) {
        List<List<GoalCell>> byColumn = columns.stream().map(column -> cells(column, requirements, waivers, depth)).toList();
        return IntStream.range(0, byColumn.isEmpty() ? 0 : byColumn.getFirst().size()).boxed()
                .flatMap(service -> byColumn.stream().map(column -> column.get(service))).toList();
    }

    private List<GoalCell> cells(GoalColumn column, Requirements requirements, List<Settings.Waiver> waivers, Depth depth) {
        FailureKind kind = column.kind();
        ColumnConditions conditions = new ColumnConditions(context.get(), kind, worstCases.computeIfAbsent(kind, this::worstCases), limits,
                waivers, depth);
        ColumnVerdicts verdicts = new ColumnVerdicts(kind, duringMaintenance -> search(kind, duringMaintenance),
                depth == Depth.MISSES ? Optional.empty() : Optional.of(conditions), waivers);
        Optional<GoalGap> common = missing.of(kind);
        List<GoalCell> cells = new ArrayList<>();
        for (GoalService service : effects.get().services()) {
            Optional<GoalGap> awaited = awaited(service);
            Optional<GoalGap> gap = awaited.or(() -> common).or(() -> partlyDisabled(service));
            ServiceEffect usual = ServiceEffect.of(service.instances() > 0 ? State.SERVES : State.STOPS, service.instances());
            boolean isExempt = effects.get().isDisabled(service) && !requirements.isNamed(service.name());
            cells.add(verdicts.cell(service, Optional.of(atRest.get().getOrDefault(service.name(), usual)).filter(_ -> awaited.isEmpty()),
                    isExempt ? List.of() : requirements.of(service, kind), gap));
        }
        return cells;
    }

    /// A service that does not run in the start state may wait for a ticket, or for an attribute that the design does not specify.
    private Optional<GoalGap> awaited(GoalService service) {
        boolean mayWait = service.instances() == 0 && !effects.get().isDisabled(service)
                && (facts.topology().all(TicketConstraint.class).findAny().isPresent() || !facts.toldAttributes().unknown().isEmpty());
        return Optional.of(new GoalGap("not started",
                "%s does not start, and may be waiting for a ticket or a node attribute. Check it with simulate."
                        .formatted(service.name())))
                .filter(_ -> mayWait);
    }

    private Optional<GoalGap> partlyDisabled(GoalService service) {
        return effects.get().disabledMember(service).map(member -> new GoalGap("member disabled",
                "Only a part of %s runs, because %s is disabled. Enable %2$s, or remove it from the group."
                        .formatted(service.name(), member)));
    }

    /// Returns the services that are placed, but do not work.
    private Map<String, ServiceEffect> withoutFailure() {
        Map<String, ServiceEffect> faulty = new HashMap<>(effects.get().of(Predictions.of(whatIf()).next(whatIf().running(), List.of())));
        faulty.values().removeIf(effect -> !effect.isDown());
        TwoWriters.in(facts, whatIf().running()).forEach(name -> faulty.put(name, ServiceEffect.of(State.TWO_WRITERS, 1)));
        if (whatIf().refusal().isPresent()) {
            effects.get().services().forEach(service -> faulty.put(service.name(), ServiceEffect.of(State.STOPS, 0)));
        }
        return faulty;
    }

    private List<Assumption> assumptions(List<GoalColumn> columns) {
        SweepAssumptions outside = SweepAssumptions.of(facts);
        Stream<String> sentences =
                Stream.of(Gap.of(facts).stream().map(gap -> gap.text() + "."), outside.quorum().stream(), outside.fencing().stream(),
                        outside.storage().stream(), cabling(columns),
                        PredictionCaveats.ofLateVote(facts).map(gap -> gap.text() + ".").stream(),
                        columns.stream().flatMap(GoalSearch::restarts))
                        .flatMap(each -> each).distinct();
        return Stream.concat(new Premises(facts).all(), sentences.map(Assumption::note)).toList();
    }

    private static Stream<String> restarts(GoalColumn column) {
        return switch (column.kind()) {
            case RETURN -> Stream.of("Assuming that a host that returns starts its VMs and cluster services at boot.");
            case COLD_START -> Stream.of(ColdStartCaveats.BOOT, ColdStartCaveats.BMC).map(gap -> gap.text() + ".");
            default -> Stream.empty();
        };
    }

    /// Names the missing cabling on which the failures of switches and site links depend.
    private Stream<String> cabling(List<GoalColumn> columns) {
        List<ClusterCondition> conditions = columns.stream().flatMap(column -> column.failures().stream())
                .filter(failure -> failure.parts().stream()
                        .filter(part -> part.aspect() == Part.Aspect.WHOLE || part.aspect() == Part.Aspect.CABLE)
                        .flatMap(part -> facts.topology().find(part.element()).stream())
                        .anyMatch(each -> each instanceof Switch || each instanceof SiteLink))
                .map(failure -> whatIf().plan(whatIf().running(), failure.events()).failures().condition()).toList();
        return Stream.concat(PathCaveats.ofCabling(facts, conditions).stream(),
                conditions.stream().flatMap(each -> PathCaveats.ofClients(facts, each))).map(gap -> gap.text() + ".");
    }
}
