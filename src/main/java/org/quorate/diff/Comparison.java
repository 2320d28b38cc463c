package org.quorate.diff;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.quorate.agents.RuntimeValues;
import org.quorate.analysis.Facts;
import org.quorate.analysis.effective.Observed;
import org.quorate.analysis.work.Lazy;
import org.quorate.export.ExportOptions;
import org.quorate.export.ExportResult;
import org.quorate.export.change.ObjectChange;
import org.quorate.export.change.UnknownImpact;
import org.quorate.export.pcs.OperatorSetting;
import org.quorate.export.pcs.OperatorSettings;
import org.quorate.export.pcs.StepList;
import org.quorate.finding.Severity;
import org.quorate.model.Design;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Checker;
import org.quorate.rules.SurvivalCaveat;
import org.quorate.simulate.StartState;
import org.quorate.simulate.Status;
import org.quorate.simulate.comparison.ResultComparison;
import org.quorate.simulate.goal.AlikeConditions;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Two designs of one cluster. It finds their differences at once, and checks and simulates them on demand. Safe for several threads.
public final class Comparison {

    private final Design before;
    private final Design after;
    private final ScriptedChange scripted;
    private final Optional<Observed> status;
    private final List<ObjectChange> changes;
    private final List<ObjectChange> paperwork;
    private final int elsewhere;

    /// empty: not even the paperwork differs
    private final Optional<ComparedDesigns> designs;
    private final Lazy<ApparentConsequences> apparent = new Lazy<>(() -> new ApparentConsequences(sides(), paperwork()));
    private final Lazy<List<ResourceMove>> moves = new Lazy<>(this::findMoves);
    private final Lazy<Optional<String>> postponed = new Lazy<>(() -> judged().flatMap(this::findPostponed));
    private final Lazy<StepList> steps;
    private final Lazy<UnknownImpact> unknownImpact =
            new Lazy<>(() -> UnknownImpact.of(changes(), before().topology(), after().topology()));
    private final Lazy<List<Hazard>> hazards = new Lazy<>(this::findHazards);

    /// A script needs no failures, so they are simulated on demand.
    private final Lazy<ChangeImpact> impact = new Lazy<>(() -> ChangeImpact.simulate(sides(), changes(), apparent.get()));

    private Comparison(Design earlier, Design later, Optional<Observed> status, Checker checker, List<OperatorSetting> kept,
            KnownFacts known) {
        scripted = new ScriptedChange(earlier, later, kept, status, checker::described);
        steps = new Lazy<>(scripted::steps);
        before = scripted.before();
        after = scripted.after();
        // the earlier design decides, so that both sides begin in the same state
        this.status = startingStatus(checker.described(before), status);
        changes = scripted.changes();
        paperwork = MetadataChanges.between(before, after);
        elsewhere = elsewhere(before, after);
        // Goals, typical times and accepted risks can change a result although the cluster is the same.
        designs = all().isEmpty() ? Optional.empty() : Optional.of(
                new ComparedDesigns(Alignment.of(scripted.prepared(), scripted.deployed(), all()), all(), this.status,
                        checker.forCluster(), known));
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
        return designs.map(ComparedDesigns::known).orElse(KnownFacts.NONE);
    }

    private ComparedDesigns sides() {
        return designs.orElseThrow();
    }

    /// Returns empty if at most the paperwork differs.
    private Optional<ComparedDesigns> judged() {
        return designs.filter(_ -> !changes.isEmpty());
    }

    private List<ResourceMove> findMoves() {
        return judged().map(both -> movesBetween(both.earlier(), both.later())).orElse(List.of());
    }

    /// Pacemaker applies a change to an unmanaged resource once that is managed again.
    private Optional<String> findPostponed(ComparedDesigns both) {
        Topology later = OperatorSettings.allManaged(both.later().asWritten());
        if (later.equals(both.later().asWritten())) {
            return Optional.empty();
        }
        Topology earlier = OperatorSettings.allManaged(both.earlier().asWritten());
        List<ResourceMove> whenManaged = movesBetween(Facts.of(earlier, both.earlier().observed()), Facts.of(later, both.later()
                .observed()));
        return Interruptions.postponed(moves(), whenManaged, before.topology());
    }

    /// Whether a service that should run has no node after the change.
    public boolean losesServices() {
        return judged().flatMap(both -> Interruptions.lostServices(moves(), both.later())).isPresent();
    }

    List<ResourceMove> movesBetween(Facts earlier, Facts later) {
        return List.copyOf(new ResourceMoves(earlier, later, scripted.diskUpdates()).all());
    }

    private List<Hazard> findHazards() {
        return judged().map(both -> Hazards.of(before, OperatorSettings.keep(scripted.kept(), after), both.earlier(), both
                .later()))
                .orElse(List.of());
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
        return moves.get();
    }

    /// How many resources that interrupts. Fence devices do not count: they fence wherever they run.
    public long interrupted() {
        return Interruptions.among(moves(), before.topology()).stream().map(ResourceMove::resource).distinct().count();
    }

    /// Whether it is proved that the change interrupts no service. Pacemaker's plan alone does not show that.
    public boolean interruptsNothing() {
        return interrupted() == 0 && unknownImpact().isEmpty() && !addsErrors() && hazards().isEmpty() && cautions().isEmpty()
                && steps().outOfService().isEmpty() && steps().cautions().isEmpty();
    }

    /// The scheduler's plan does not show what an error does, such as keeping Pacemaker from starting.
    public boolean addsErrors() {
        return consequences().stream().anyMatch(each -> each.isRegression() && each.severity().equals(Optional.of(Severity.ERROR)));
    }

    public UnknownImpact unknownImpact() {
        return unknownImpact.get();
    }

    /// Says which services the change script interrupts; empty if it interrupts none.
    public List<String> interruptions() {
        return Stream.concat(cautions().stream(), Interruptions.sentences(moves(), before.topology(), hazards()).stream()).toList();
    }

    /// Names the nodes that wait for fencing, the services that stay stopped or are interrupted later, and the settings of operators that
    /// the design brings back.
    public List<String> cautions() {
        List<String> sentences = new ArrayList<>();
        judged().ifPresent(both -> {
            sentences.addAll(Interruptions.pendingFencing(both.earlier(), both.later()));
            Interruptions.lostServices(moves(), both.later()).ifPresent(sentences::add);
            postponed.get().ifPresent(sentences::add);
        });
        if (status.isPresent()) {
            OperatorSettings.missingIn(before, after).stream().filter(OperatorSetting::canBeKept).forEach(setting -> sentences.add(
                    "The design has a setting of operators that the cluster lacks, and the script applies it: %s."
                            .formatted(setting.description())));
        }
        return sentences;
    }

    /// What is true of one of them only, the worst first, gains last.
    public List<Consequence> consequences() {
        return designs.isEmpty() ? List.of() : impact.get().consequences();
    }

    /// Returns why an improvement is no promise. It may need a search, so a window asks in the background.
    public Optional<SurvivalCaveat> caveat(Consequence consequence) {
        return designs.flatMap(both -> both.goals().caveat(consequence));
    }

    /// Returns the services that were not simulated at every place, because the search was cut short.
    public List<String> cutShort() {
        return designs.map(each -> each.goals().cutShort()).orElse(List.of());
    }

    /// Whether the later design lacks facts that the earlier one states, so that it can hide problems.
    public boolean omitsFacts() {
        return !isSame() && apparent.get().omitsFacts();
    }

    /// Says why the consequences can mislead: the impact of a setting is unknown, a search was cut short, or a design omits facts.
    public Optional<String> incompleteness() {
        List<String> sentences = new ArrayList<>(unknownImpact().sentence().stream().toList());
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
        return designs.map(ComparedDesigns::goals).flatMap(GoalComparison::headline);
    }

    /// Returns the conditions of a [#goalVerdict] that holds only under conditions.
    public List<AlikeConditions> goalConditions() {
        return designs.map(both -> both.goals().conditions()).orElse(List.of());
    }

    /// Returns a sentence for each assumption on which the met goals rely.
    public List<String> goalPremises() {
        return designs.map(both -> both.goals().premises()).orElse(List.of());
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

    /// That of the earlier design; empty if it is judged without a status, or nothing was simulated.
    public Optional<StartState> startState() {
        return judged().filter(_ -> status.isPresent()).map(both -> both.old().facts()).filter(facts -> facts.observed().isPresent()).map(
                StartState::of);
    }

    /// Every single failure, tried on both.
    public List<Survival> survival() {
        return judged().map(both -> Survival.of(Outcomes.of(both.old(), both.now()),
                new ResultComparison(both.old().facts(), apparent.get().completedFacts()).after(), consequences()))
                .orElse(List.of());
    }

    /// Returns what each design survives, and the equipment in which they differ; empty if nothing differs.
    public Optional<VariantSummary> summary() {
        return designs.map(both -> both.goals().variants());
    }

    /// Steps on the way that no script takes unasked.
    public List<Hazard> hazards() {
        return hazards.get();
    }

    /// What is wrong with the later design, a sentence each; nothing is asked when nothing differs.
    public List<String> errors() {
        return judged().stream().flatMap(both -> both.goals().errors().stream())
                .toList();
    }

    /// Returns options with the errors and the verdict, for the header of the script.
    public ExportOptions scriptOptions() {
        return ExportOptions.DEFAULT.withFindings(errors()).withGoals(designs.map(each -> each.goals().summary()).orElse(List.of()))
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

    /// Returns the numbered steps of the change; none if its script does everything.
    public List<String> manualSteps() {
        return steps().texts();
    }

    public StepList steps() {
        return steps.get();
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
        return ReasonSearch.triesEach(changes, after);
    }

    /// Each consequence with the differences that cause it, at least one.
    ///
    /// @param unwanted whether nobody waits for them any more; the rest is left out then
    public Map<Consequence, List<ObjectChange>> causes(BooleanSupplier unwanted) {
        return search().map(search -> search.causes(unwanted)).orElse(Map.of());
    }

    /// The [#causes], and what the other differences prevent. That takes a whole check of the design for each of these.
    public Reasons reasons(BooleanSupplier unwanted) {
        return search().map(search -> search.reasons(unwanted)).orElseGet(() -> new Reasons(Map.of(), Map.of()));
    }

    private Optional<ReasonSearch> search() {
        return designs.map(both -> new ReasonSearch(this, both, impact.get(), apparent.get()));
    }
}
