package org.quorate.diff;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.RuntimeValues;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Lazy;
import org.quorate.analysis.Observed;
import org.quorate.export.ExportOptions;
import org.quorate.export.ExportResult;
import org.quorate.export.change.ObjectChange;
import org.quorate.export.pcs.ManualStep;
import org.quorate.export.pcs.OperatorSetting;
import org.quorate.export.pcs.OperatorSettings;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;
import org.quorate.model.edit.Removal;
import org.quorate.rules.Checker;
import org.quorate.rules.SurvivalCaveat;
import org.quorate.simulate.StartState;
import org.quorate.simulate.Status;
import org.quorate.simulate.comparison.FailureHarms;
import org.quorate.simulate.comparison.ResultComparison;
import org.quorate.simulate.safety.ErasedFacts;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Two designs of one cluster. It finds their differences at once, and checks and simulates them on demand. Safe for several threads.
public final class Comparison {

    /// so many differences are taken back one by one
    private static final int MOST = 20;
    /// or more of them, as long as their number times that of the objects is no larger
    private static final int MOST_WORK = 5000;
    /// the same limit for the search for several differences that cause a consequence together
    private static final int MOST_WORK_ON_SETS = 20_000;
    /// Each trial for a goal costs about a sweep.
    private static final int MOST_GOAL_SEARCHES = 12;

    private final Design before;
    private final Design after;
    private final ScriptedChange scripted;
    private final Optional<Observed> status;
    private final Checker checker;
    private final List<ObjectChange> changes;
    private final List<ObjectChange> paperwork;
    private final int elsewhere;
    /// empty: not even the paperwork differs
    private final Optional<Sides> sides;
    private final Lazy<Judged> judgement = new Lazy<>(this::judge);
    /// A script needs no failures, so they are simulated on demand.
    private final Lazy<Impact> impact = new Lazy<>(this::simulate);
    /// The later design with the facts that only the earlier one states.
    private final Lazy<Restored> restored = new Lazy<>(() -> restored(Alignment::before, Alignment::after));

    private record Sides(Alignment aligned, Facts earlier, Facts later) {
    }

    /// Both designs as the rules and the scheduler see them.
    private record Judged(Alignment aligned, Verdicts old, Verdicts now, GoalComparison goals, List<ResourceMove> moves,
            List<Hazard> hazards) {
    }

    /// @param pairs that do something else together than before
    /// @param revealsProblems whether the earlier design has some of the regressions too, once it has the facts of the later one
    private record Impact(List<FailureHarms.Pair> pairs, WorseResults results, List<Consequence> consequences, boolean revealsProblems) {
    }

    /// One of the designs with the facts that only the other one states.
    ///
    /// @param omits whether there are any
    private record Restored(Design design, Facts facts, boolean omits) {
    }

    private Comparison(Design earlier, Design later, Optional<Observed> status, Checker checker, List<OperatorSetting> kept,
            KnownFacts known) {
        scripted = new ScriptedChange(earlier, later, kept, checker::described);
        before = scripted.before();
        after = scripted.after();
        this.checker = checker.forCluster();
        // the earlier design decides, so that both sides begin in the same state
        this.status = startingStatus(checker.described(before), status);
        changes = scripted.changes();
        paperwork = MetadataChanges.between(before, after);
        elsewhere = elsewhere(before, after);
        // Goals, typical times and accepted risks can change a result although the cluster is the same.
        sides = all().isEmpty() ? Optional.empty() : Optional.of(align(known));
    }

    private Sides align(KnownFacts known) {
        Alignment aligned = Alignment.of(before, scripted.deployed(), all());
        Facts earlier = facts(aligned.before(), known);
        return new Sides(aligned, earlier, facts(aligned.after(), new KnownFacts(List.of(earlier)).and(known)));
    }

    static Optional<Observed> startingStatus(Design before, Optional<Observed> status) {
        return status.filter(_ -> StartState.of(Facts.of(before.topology(), Status.ifHealthy(status))).isImported())
                .or(() -> Status.ifHealthy(status));
    }

    /// Compares two designs by the rules of a checker. The earlier design may be that of a running cluster.
    ///
    /// @param status how it stands, if its CIB says so
    public static Comparison of(Design before, Design after, Optional<Observed> status, Checker checker) {
        return of(before, after, status, checker, KnownFacts.NONE);
    }

    /// The same for a caller that may have the facts of either design.
    public static Comparison of(Design before, Design after, Optional<Observed> status, Checker checker, KnownFacts known) {
        return new Comparison(before, after, status, checker, List.of(), known);
    }

    /// Compares a cluster's files with a design. The settings of the cluster's operators are listed as differences, but the script keeps
    /// them, and so does every prediction.
    public static Comparison keepingSettings(Design cluster, Design after, Optional<Observed> status, Checker checker) {
        return keepingSettings(cluster, after, status, checker, KnownFacts.NONE);
    }

    /// The same for a caller that may have the facts of either design.
    public static Comparison keepingSettings(Design cluster, Design after, Optional<Observed> status, Checker checker, KnownFacts known) {
        return new Comparison(cluster, after, status, checker,
                OperatorSettings.missingIn(after, cluster).stream().filter(OperatorSetting::canBeKept).toList(), known);
    }

    /// Returns the settings of operators that are among the [#changes], but that the script does not change.
    public List<OperatorSetting> keptSettings() {
        return scripted.kept();
    }

    /// Whether anything but kept settings differs.
    public boolean needsScript() {
        return !appliedChanges().isEmpty();
    }

    /// Returns the [#changes] as the script makes them: without the kept settings, and without objects that differ in nothing else.
    public List<ObjectChange> appliedChanges() {
        return scripted.applied();
    }

    /// How the cluster of the earlier design stands, if its CIB says so.
    public Optional<Observed> status() {
        return Status.ifHealthy(status);
    }

    /// Returns the facts of both designs, which a later comparison can use again.
    public KnownFacts facts() {
        return sides.map(both -> new KnownFacts(List.of(both.earlier(), both.later()))).orElse(KnownFacts.NONE);
    }

    /// Returns empty if not even the paperwork differs.
    private Optional<Judged> examined() {
        return sides.map(_ -> judgement.get());
    }

    /// Also returns empty if only the paperwork differs.
    private Optional<Judged> judged() {
        return changes.isEmpty() ? Optional.empty() : examined();
    }

    private Judged judge() {
        Sides both = sides.orElseThrow();
        Alignment aligned = both.aligned();
        Facts earlier = both.earlier();
        Facts later = both.later();
        Verdicts old = Verdicts.of(aligned.before(), earlier, checker, Scope.everything(List.of()));
        Verdicts now = Verdicts.of(aligned.after(), later, checker, Scope.everything(List.of()));
        return new Judged(aligned, old, now, new GoalComparison(old.check(), now.check()),
                changes.isEmpty() ? List.of() : List.copyOf(new ResourceMoves(earlier, later).all()),
                changes.isEmpty() ? List.of() : Hazards.of(before, OperatorSettings.keep(scripted.kept(), after), changes, earlier, later));
    }

    /// A design with some differences taken back can be one of the two sides.
    private Facts facts(Design design) {
        return facts(design, facts());
    }

    private Facts facts(Design design, KnownFacts known) {
        return known.of(checker.described(design).topology(), status);
    }

    private Impact simulate() {
        Judged both = examined().orElseThrow();
        List<FailureHarms.Pair> pairs = List.of();
        List<Consequence> all = new ArrayList<>();
        if (!changes.isEmpty()) {
            pairs = Outcomes.of(both.old(), both.now())
                    .telling(changes.stream().flatMap(change -> change.element().stream()).collect(Collectors.toSet()));
            all.addAll(Verdicts.between(both.old(), both.now(), Scope.everything(pairs)));
        }
        all.addAll(both.goals().verdicts());
        WorseResults results = both.goals().results(all);
        all.addAll(results.consequences());
        List<Consequence> unfounded = unfoundedGains(all, pairs);
        List<Consequence> revealed = revealedRegressions(all, pairs);
        all.replaceAll(each -> unfounded.contains(each) ? each.unchecked() : each);
        all.replaceAll(each -> revealed.contains(each) && both.now().finding(each).isEmpty()
                ? each.withBefore("unknown, because the old design omits data") : each);
        return new Impact(pairs, results, all.stream().sorted(Comparator.comparingInt(Consequence::rank)).toList(), !revealed.isEmpty());
    }

    private Restored restored(Function<Alignment, Design> stating, Function<Alignment, Design> omitting) {
        Alignment aligned = sides.orElseThrow().aligned();
        Design design = omitting.apply(aligned);
        Topology topology = ErasedFacts.restored(stating.apply(aligned).topology(), design.topology());
        boolean omits = !topology.equals(design.topology());
        Design completed = omits ? Removal.withoutDangling(design.withTopology(topology)) : design;
        return new Restored(completed, facts(completed), omits);
    }

    /// Returns the gains that the later design loses if it gets the omitted facts back.
    private List<Consequence> unfoundedGains(List<Consequence> all, List<FailureHarms.Pair> pairs) {
        List<Consequence> gains = all.stream().filter(Consequence::isGain).toList();
        if (gains.isEmpty() || !restored.get().omits()) {
            return List.of();
        }
        List<Consequence> left = consequencesOf(restored.get().design(), restored.get().facts(), gains, pairs);
        // The text of a goal names its worst failure, which restored hardware can change.
        Function<Consequence, List<?>> claim = each -> List.of(each.key(), each.isGain(), each.isOfGoals() ? each.topic() : each.now());
        return gains.stream().filter(gain -> left.stream().map(claim).noneMatch(claim.apply(gain)::equals)).toList();
    }

    /// Returns the new findings and the worse failures that the earlier design shares if it gets the facts of the later one.
    private List<Consequence> revealedRegressions(List<Consequence> all, List<FailureHarms.Pair> pairs) {
        Verdicts now = examined().orElseThrow().now();
        List<Consequence> worse = all.stream().filter(Consequence::isRegression)
                .filter(each -> each.isOfPairs() || each.key().startsWith(Consequence.OF_SINGLE) || now.finding(each).isPresent()).toList();
        Restored earlier = restored(Alignment::after, Alignment::before);
        if (worse.isEmpty() || !earlier.omits()) {
            return List.of();
        }
        Scope scope = Scope.of(worse, pairs);
        List<String> left = Verdicts.between(Verdicts.of(earlier.design(), earlier.facts(), checker, scope), now, scope).stream()
                .map(Consequence::key).toList();
        return worse.stream().filter(each -> !left.contains(each.key())).toList();
    }

    private static int elsewhere(Design before, Design after) {
        return (int) after.diagram().spots().entrySet().stream()
                .filter(spot -> !Optional.ofNullable(before.diagram().spots().get(spot.getKey())).equals(Optional.of(spot.getValue())))
                .filter(spot -> before.topology().elements().contains(spot.getKey())).count();
    }

    public Design before() {
        return before;
    }

    public Design after() {
        return after;
    }

    /// What differs, object by object.
    public List<ObjectChange> changes() {
        return changes;
    }

    /// What the designs say differently beside the cluster and its machine room.
    public List<ObjectChange> paperwork() {
        return paperwork;
    }

    /// The changes, then the paperwork.
    public List<ObjectChange> all() {
        return Stream.concat(changes.stream(), paperwork.stream()).toList();
    }

    /// The verdict for two designs with the same cluster.
    public String sameness() {
        return (paperwork.isEmpty() ? "No configuration differences."
                : "The cluster is the same, but the designs differ in "
                        + Names.listed(paperwork.stream().map(ObjectChange::title).toList(), 4) + ".")
                + (elsewhere == 0 ? "" : " " + Count.of(elsewhere, "object was", "objects were") + " moved on the canvas.");
    }

    /// What Pacemaker does when everything runs as the status or else the earlier design says, and the later one is pushed.
    public List<ResourceMove> moves() {
        return judged().map(Judged::moves).orElse(List.of());
    }

    /// How many resources that interrupts. Fence devices do not count: they fence wherever they run.
    public long interrupted() {
        return Interruptions.among(moves(), before.topology()).stream().map(ResourceMove::resource).distinct().count();
    }

    /// Says which services the change script interrupts; empty if it interrupts none.
    public List<String> interruptions() {
        return Interruptions.sentences(moves(), before.topology(), hazards());
    }

    /// What is true of one of them only, the worst first, gains last.
    public List<Consequence> consequences() {
        return sides.isEmpty() ? List.of() : impact.get().consequences();
    }

    /// Returns why an improvement is no promise. It may need a search, so a window asks in the background.
    public Optional<SurvivalCaveat> caveat(Consequence consequence) {
        return examined().flatMap(both -> both.goals().caveat(consequence));
    }

    /// Returns the services that were not simulated at every place, because the search was cut short.
    public List<String> cutShort() {
        return examined().map(each -> each.goals().cutShort()).orElse(List.of());
    }

    /// Whether the later design lacks facts that the earlier one states, so that it can hide problems.
    public boolean omitsFacts() {
        return !isSame() && restored.get().omits();
    }

    /// Says why the consequences can mislead: a search was cut short, or one of the designs omits facts.
    public Optional<String> incompleteness() {
        List<String> sentences = new ArrayList<>();
        if (!cutShort().isEmpty()) {
            sentences.add("The search was cut short for %s. Other cases may be worse.".formatted(Names.listed(cutShort(), 3)));
        }
        if (omitsFacts()) {
            sentences.add("The new design omits data that the old one specifies, so problems can be hidden.");
        }
        if (!isSame() && impact.get().revealsProblems()) {
            sentences.add("The old design omits data that the new one specifies, so some problems may not be new.");
        }
        return sentences.isEmpty() ? Optional.empty() : Optional.of(String.join(" ", sentences));
    }

    /// Returns the verdict on the goals of the later design in one sentence, with the earlier verdict if that differs.
    public Optional<String> goalVerdict() {
        return examined().map(Judged::goals).flatMap(GoalComparison::headline);
    }

    /// Groups the consequences that differ only in their objects, in the order of the first of each group.
    public List<SimilarConsequences> grouped(List<Consequence> consequences) {
        return judged().map(both -> SimilarConsequences.of(consequences, both.old(), both.now()))
                .orElseGet(() -> SimilarConsequences.ofResults(consequences, after.topology().elements()).toList());
    }

    /// Whether a consequence names what a node that cannot be fenced blocks, going by a fresh start of the earlier design.
    public boolean guessesWhatIsBlocked() {
        return consequences().stream().anyMatch(Consequence::wasUnfenced)
                && startState().filter(StartState::isImported).isEmpty();
    }

    /// That of the earlier design; empty if it has no status, or nothing was simulated.
    public Optional<StartState> startState() {
        return judged().filter(_ -> status.isPresent()).map(both -> StartState.of(both.old().facts()));
    }

    /// Every single failure, tried on both.
    public List<Survival> survival() {
        return judged().map(both -> Survival.of(Outcomes.of(both.old(), both.now()),
                new ResultComparison(both.old().facts(), restored.get().facts()).after(), consequences()))
                .orElse(List.of());
    }

    /// Returns what each design survives, and the equipment in which they differ; empty if nothing differs.
    public Optional<VariantSummary> summary() {
        return examined().map(both -> both.goals().variants());
    }

    /// Steps on the way that no script takes unasked.
    public List<Hazard> hazards() {
        return judged().map(Judged::hazards).orElse(List.of());
    }

    /// What is wrong with the later design, a sentence each; nothing is asked when nothing differs.
    public List<String> errors() {
        return judged().stream().flatMap(both -> both.goals().errors().stream())
                .toList();
    }

    /// Returns options with the errors and the verdict, for the header of the script.
    public ExportOptions scriptOptions() {
        return ExportOptions.DEFAULT.withFindings(errors()).withGoals(examined().map(each -> each.goals().summary()).orElse(List.of()))
                .withInterruptions(interruptions());
    }

    /// The script that leads from the earlier design to the later one. What is left out of it is work for hands.
    public ExportResult script() {
        return script(scriptOptions());
    }

    /// @param options those of [#scriptOptions], with a target or a runner
    /// @throws IllegalArgumentException if pcs has no such target
    public ExportResult script(ExportOptions options) {
        return script(before, after, options);
    }

    /// The same for variants of the two designs, such as those with hidden passwords.
    public ExportResult script(Design earlier, Design later, ExportOptions options) {
        return scripted.script(earlier, later, options);
    }

    /// Returns the work that the script leaves to the administrator, in order.
    public List<String> manualSteps() {
        return scripted.manualSteps().stream().map(ManualStep::timedText).toList();
    }

    /// How many objects stand elsewhere on the canvas, which means nothing.
    public int elsewhere() {
        return elsewhere;
    }

    /// Whether the cluster and its machine room are.
    public boolean isSame() {
        return changes.isEmpty();
    }

    /// The later design with one difference taken back.
    public Edit takingBack(ObjectChange change) {
        return takingBack(List.of(change));
    }

    /// The same with several at once.
    public Edit takingBack(List<ObjectChange> some) {
        Edit restoration = Restoration.of(some, before);
        return Edit.of(restoration.label(), design -> {
            Design restored = restoration.apply(design);
            return restored.withTopology(RuntimeValues.withUnchangedState(restored.topology(), design.topology()));
        });
    }

    /// Whether there are so few differences, or the designs are so small, that [#reasons] tries each of them.
    public boolean triesEach() {
        return changes.size() <= Math.max(MOST, MOST_WORK / Math.max(1, after.topology().elements().size()));
    }

    /// Each consequence with the differences that cause it, at least one.
    ///
    /// @param unwanted whether nobody waits for them any more; the rest is left out then
    public Map<Consequence, List<ObjectChange>> causes(BooleanSupplier unwanted) {
        int trials = Math.clamp(MOST_WORK_ON_SETS / Math.max(1, after.topology().elements().size()), MOST / 2, MOST * 10);
        Map<Consequence, List<ObjectChange>> found = new HashMap<>(new Causes(all(), this::remaining, trials, unwanted)
                .of(consequences().stream().filter(each -> !each.isOfGoals()).toList(), suspects()));
        found.putAll(new Causes(all(), this::remaining, MOST_GOAL_SEARCHES, unwanted)
                .of(consequences().stream().filter(Consequence::isOfGoals).toList(),
                        all().size() <= MOST_GOAL_SEARCHES ? all() : List.of()));
        Map<Consequence, List<ObjectChange>> ordered = new LinkedHashMap<>();
        consequences().forEach(each -> ordered.put(each, found.get(each)));
        return ordered;
    }

    /// The differences that are taken back one by one: all, or some of those that consequences speak of.
    private List<ObjectChange> suspects() {
        return triesEach() ? changes : changes.stream().filter(change -> consequences().stream()
                .anyMatch(known -> change.element().filter(known.subjects()::contains).isPresent())).limit(MOST).toList();
    }

    private List<Consequence> remaining(List<ObjectChange> undone, List<Consequence> asked) {
        Design design = examined().orElseThrow().aligned().without(undone);
        Facts facts = facts(design);
        Set<String> keys =
                consequencesOf(design, facts, asked, impact.get().pairs()).stream().map(Consequence::key).collect(Collectors.toSet());
        return asked.stream().filter(each -> each.isOfResults() ? impact.get().results().remains(each, WhatIf.of(facts.withoutStatus()))
                : keys.contains(each.key())).toList();
    }

    /// Compares the earlier design with a variant of the later one, far enough to tell whether it has some consequences too.
    private List<Consequence> consequencesOf(Design design, Facts facts, List<Consequence> asked, List<FailureHarms.Pair> pairs) {
        Judged both = examined().orElseThrow();
        List<Consequence> left = new ArrayList<>();
        if (asked.stream().anyMatch(each -> !each.isOfGoals() && !each.isOfResults())) {
            Scope scope = Scope.of(asked, pairs);
            left.addAll(Verdicts.between(both.old(), Verdicts.of(design, facts, checker, scope), scope));
        }
        if (asked.stream().anyMatch(Consequence::isOfGoals)) {
            left.addAll(both.goals().verdicts(design, facts));
        }
        return left;
    }

    /// The [#causes], and what the other differences prevent. That takes a whole check of the design for each of these.
    public Reasons reasons(BooleanSupplier unwanted) {
        Map<Consequence, List<ObjectChange>> because = causes(unwanted);
        Map<ObjectChange, Consequence> kept = new LinkedHashMap<>();
        for (ObjectChange change : new Reasons(because, Map.of()).without(suspects())) {
            if (!unwanted.getAsBoolean() && !omitsFacts(change)) {
                worse(verdictsWithout(change)).ifPresent(worse -> kept.put(change, worse));
            }
        }
        List<ObjectChange> acting = new ArrayList<>();
        List<ObjectChange> simulated = new ArrayList<>();
        for (ObjectChange change : new Reasons(because, kept).without(suspects())) {
            if (unwanted.getAsBoolean()) {
                break;
            }
            Judged both = judged().orElseThrow();
            if (causesMoves(change, both)) {
                acting.add(change);
            } else if (!omitsFacts(change) && SimulatedChanges.includes(change, both.old().facts(), both.now().facts())) {
                simulated.add(change);
            }
        }
        return new Reasons(because, kept, acting, simulated);
    }

    /// Such a difference is not known to prevent a problem, or to be harmless.
    private boolean omitsFacts(ObjectChange change) {
        Topology later = sides.orElseThrow().aligned().after().topology();
        return change.element().filter(id -> !later.find(id).equals(restored.get().design().topology().find(id))).isPresent();
    }

    private Verdicts verdictsWithout(ObjectChange change) {
        Judged both = judged().orElseThrow();
        Design without = both.aligned().without(List.of(change));
        return without.equals(both.aligned().before()) ? both.old()
                : Verdicts.of(without, facts(without), checker, Scope.everything(List.of()));
    }

    /// Whether Pacemaker acts differently without a difference, or that difference alone interrupts a resource.
    private boolean causesMoves(ObjectChange change, Judged both) {
        if (both.moves().isEmpty() || change.part() != ObjectChange.Part.CIB) {
            return false;
        }
        if (!Set.copyOf(movesWithout(List.of(change), both)).equals(Set.copyOf(both.moves()))) {
            return true;
        }
        List<ResourceMove> interruptions = Interruptions.among(both.moves(), before.topology());
        List<ObjectChange> others = changes.stream().filter(other -> !other.equals(change)).toList();
        return !interruptions.isEmpty() && movesWithout(others, both).stream().anyMatch(interruptions::contains);
    }

    private List<ResourceMove> movesWithout(List<ObjectChange> undone, Judged both) {
        return new ResourceMoves(both.old().facts(), facts(both.aligned().without(undone))).all();
    }

    /// What objects of both designs would suffer from without a difference. That half of a new or removed thing is amiss says nothing.
    private Optional<Consequence> worse(Verdicts without) {
        return Verdicts.between(judged().orElseThrow().now(), without, Scope.everything(List.of())).stream()
                .filter(consequence -> consequence.severity().filter(severity -> severity != Severity.INFO).isPresent())
                .filter(consequence -> Stream.of(before, after)
                        .allMatch(design -> consequence.subjects().stream().allMatch(design.topology().elements()::contains)))
                .findFirst();
    }
}
