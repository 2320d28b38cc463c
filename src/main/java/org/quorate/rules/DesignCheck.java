package org.quorate.rules;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.work.Lazy;
import org.quorate.compose.consequences.RefusedEdit;
import org.quorate.finding.Finding;
import org.quorate.model.ClusterPart;
import org.quorate.model.Design;
import org.quorate.model.FailureKind;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;
import org.quorate.model.edit.AssumeNothingElse;
import org.quorate.model.edit.Edit;
import org.quorate.model.edit.EditPath;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.Requirements;
import org.quorate.simulate.safety.CheckedDesign;
import org.quorate.simulate.safety.Price;

/// Checks one design for the commands, the window, the report and the guard of changes. Rules and goals are computed on demand, each
/// once, so a caller can ask in stages. Safe for several threads.
public final class DesignCheck implements CheckedDesign {

    private final Checker checker;
    private final Design design;
    private final Facts facts;
    private final Lazy<CheckResult> ofRules;
    private final OptionalInt triedFixes;
    private final Map<GoalScope, Lazy<GoalMatrix>> matrices = new ConcurrentHashMap<>();
    private final Map<FailureKind, Lazy<GoalMatrix>> survivals = new ConcurrentHashMap<>();

    private DesignCheck(Checker checker, Design design, Facts facts, Supplier<CheckResult> ofRules) {
        this(checker, design, facts, ofRules, OptionalInt.empty());
    }

    private DesignCheck(Checker checker, Design design, Facts facts, Supplier<CheckResult> ofRules, OptionalInt triedFixes) {
        this.triedFixes = triedFixes;
        this.checker = checker;
        this.design = design;
        this.facts = facts;
        this.ofRules = new Lazy<>(ofRules);
    }

    public static DesignCheck of(Checker checker, Design design) {
        return of(checker, design, Facts.of(checker.described(design).topology()));
    }

    /// @param known the facts of the design, with or without the checker's agents
    public static DesignCheck of(Checker checker, Design design, Facts known) {
        Topology described = checker.described(design).topology();
        boolean knowsAgents = described.ownAgents().isEmpty() || described.ownAgents().equals(known.topology().ownAgents());
        Facts facts = knowsAgents ? known : Facts.of(described, known.observed());
        return new DesignCheck(checker, design, facts, () -> checker.check(design, facts));
    }

    /// Returns a check whose rules run on all processors.
    public DesignCheck inParallel() {
        return new DesignCheck(checker, design, facts, () -> checker.checkInParallel(design, facts));
    }

    /// Returns a check that reports these findings of the rules, which a front end has selected or annotated. Verdicts do not change.
    public DesignCheck reporting(CheckResult shown) {
        return new DesignCheck(checker, design, facts, () -> shown, triedFixes);
    }

    /// Whether the design has automatic fixes, and is small enough to try them. Otherwise their number is an upper bound.
    public boolean canTryFixes() {
        return FixForecast.applies(design, ofRules());
    }

    /// Returns a check in which each unsafe automatic fix is a choice, if the fixes [can be tried][#canTryFixes].
    ///
    /// @param found the facts with the cluster status, if there is one
    public DesignCheck withFixesTried(Facts found) {
        if (!canTryFixes()) {
            return this;
        }
        CheckResult marked = FixForecast.marked(checker, design, found, ofRules());
        return new DesignCheck(checker, design, facts, () -> marked, OptionalInt.of(FixForecast.appliedFixes(checker, design, found)));
    }

    /// Returns the number of fixes that `fix` applies; empty unless they [were tried][#withFixesTried].
    public OptionalInt triedFixes() {
        return triedFixes;
    }

    /// Returns a check that reports the further findings if a partial input is the whole cluster. Empty if nothing is missing, or if the
    /// input has no resources and so cannot be the whole.
    public Optional<DesignCheck> ifNothingElse() {
        Design whole = AssumeNothingElse.none(design);
        if (whole == design || whole.topology().cluster().unknown().contains(ClusterPart.PARAMETERS)
                || whole.topology().all(Primitive.class).findAny().isEmpty()
                || ofRules().unjudged().stream().noneMatch(CheckResult.Unjudged::ofFile)) {
            return Optional.empty();
        }
        return Optional.of(furtherIn(whole));
    }

    /// Returns a check that reports the further findings of a design that knows more than this one.
    public DesignCheck furtherIn(Design assumed) {
        DesignCheck check = of(checker, assumed);
        return check.reporting(check.ofRules().beyond(ofRules()));
    }

    @Override
    public DesignCheck after(Design changed, Facts itsFacts) {
        return of(checker, changed, itsFacts);
    }

    @Override
    public EditPath editPath() {
        return checker.editPath();
    }

    @Override
    public Edit completed(Edit edit) {
        try {
            return editPath().completed(edit, design);
        } catch (RefusedEdit _) {
            return Edit.of(edit.label(), unchanged -> unchanged);
        }
    }

    @Override
    public Optional<Price> refusal(Edit edit) {
        try {
            editPath().completed(edit, design);
            return Optional.empty();
        } catch (RefusedEdit refused) {
            return Optional.of(new Price(Price.Kind.REFUSED, refused.reason(), Optional.empty(), Optional.empty()));
        }
    }

    public Checker checker() {
        return checker;
    }

    @Override
    public Design design() {
        return design;
    }

    @Override
    public Facts facts() {
        return facts;
    }

    /// Returns the result without the findings about goals and scenarios.
    public CheckResult ofRules() {
        return ofRules.get();
    }

    /// Returns all findings, and the verdicts within a scope.
    public Assessment assess(GoalScope scope) {
        CheckResult others = ofRules();
        GoalMatrix goals = goals(scope);
        return new Assessment(this, goals, checker.withGoals(others, design, facts, goals));
    }

    @Override
    public List<Finding> findings() {
        return ofRules().findings();
    }

    @Override
    public List<Finding> findingsOf(String rule) {
        return checker.check(design, facts, rule::equals).findings();
    }

    @Override
    public List<Finding> allFindings() {
        return Stream.concat(findings().stream(), ofRules().muted().stream().map(CheckResult.Muted::finding)).toList();
    }

    @Override
    public String titleOf(String rule) {
        return checker.rules().page(rule).map(RulePage::title).orElse(rule);
    }

    @Override
    public boolean isExempt(Finding finding) {
        return checker.rules().exemptsFixes(finding);
    }

    @Override
    public boolean masks(Finding later) {
        return new MaskedFindings(checker.rules(), facts).contains(later, allFindings());
    }

    @Override
    public GoalMatrix goals() {
        return goals(GoalScope.REQUIRED);
    }

    public GoalMatrix goals(GoalScope scope) {
        return matrices.computeIfAbsent(scope, _ -> new Lazy<>(() -> search(scope))).get();
    }

    private GoalMatrix search(GoalScope scope) {
        return switch (scope) {
            case NONE -> GoalMatrix.EMPTY;
            case VERDICTS -> verdicts().unexplained();
            case REQUIRED -> verdicts().required();
            case OUTLINE -> verdicts().outline(FailureKind.SINGLE);
            case ALL -> verdicts().including(FailureKind.SINGLE);
        };
    }

    @Override
    public GoalMatrix misses() {
        return verdicts().misses();
    }

    /// Returns the column of a kind of failure if each service had the goal to survive it, instead of its own goals for that kind. Only
    /// this shows that a service survives: a cell without a goal has a shorter search, and ignores findings.
    public GoalMatrix ifRequired(FailureKind kind) {
        return survivals.computeIfAbsent(kind, _ -> new Lazy<>(() -> {
            Design asked = design.withGoals(new Requirements(facts, design).goalsToSurvive(kind));
            return new GoalVerdicts(checker, asked, facts).column(kind);
        })).get();
    }

    /// Returns the search for other matrices than those of a [GoalScope], and for single failures.
    public GoalVerdicts verdicts() {
        return new GoalVerdicts(checker, design, facts);
    }
}
