package org.quorate.rules;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.finding.Trait;
import org.quorate.model.FailureKind;

/// Collects the id and the constants of a [BuiltInRule] for its constructor. A method without a comment sets the value of the [Rule]
/// method of that name.
///
/// This is no annotation, because parsing one for each rule would add about 20 ms to every command.
public final class RuleDeclaration {

    final String id;
    Optional<RequiredInputs> inputs = Optional.empty();
    MissingData missingData = MissingData.OTHER;
    boolean appliesToClusters = true;
    Optional<Coverage> coverage = Optional.empty();
    boolean warnsOfFailedRecovery;
    boolean readsGoals;
    Optional<FailureKind> failureKind = Optional.empty();
    Optional<GoalImpact> goalImpact = Optional.empty();
    final Map<String, GoalImpact> caseImpacts = new HashMap<>();
    Set<Trait> traits = Set.of();
    Set<Trait> suppresses = Set.of();
    Optional<FixExemption> fixExemption = Optional.empty();

    RuleDeclaration(String id) {
        this.id = id;
    }

    /// Names the files and parts of a cluster without which the rule is skipped.
    /// The default is the CIB for FEN, REM, RES, CAP and OPS, and corosync.conf for QUO and NET.
    public RuleDeclaration inputs(RequiredInputs required) {
        inputs = Optional.of(required);
        return this;
    }

    /// Names the kind of design data that the rule can lack. The rule's method `missing` returns the sentence.
    public RuleDeclaration missingData(MissingData kind) {
        missingData = kind;
        return this;
    }

    /// Excludes the files of a cluster; see [Rule#appliesToClusters].
    public RuleDeclaration onlyForDesigns() {
        appliesToClusters = false;
        return this;
    }

    /// Declares whether predictions show the rule's impact; other findings are listed as doubts.
    /// By default, errors are doubts. So are warnings, except for QUO, DOM and CAP.
    public RuleDeclaration coverage(Coverage shown) {
        coverage = Optional.of(shown);
        return this;
    }

    /// Lets the rule's warnings affect goals, as errors that are doubts do.
    public RuleDeclaration warnsOfFailedRecovery() {
        warnsOfFailedRecovery = true;
        return this;
    }

    /// Gives the rule the design's goals and scenarios. A [RequirementRule] always gets them.
    public RuleDeclaration readsGoals() {
        readsGoals = true;
        return this;
    }

    /// Sets the value of [OutageRule#failureKind].
    public RuleDeclaration failureKind(FailureKind kind) {
        failureKind = Optional.of(kind);
        return this;
    }

    /// Required if the rule's errors are doubts, or if it warns of a failed recovery.
    public RuleDeclaration goalImpact(GoalImpact impact) {
        goalImpact = Optional.of(impact);
        return this;
    }

    /// Overrides the goal impact for some cases of the rule.
    public RuleDeclaration caseImpact(GoalImpact impact, String... caseIds) {
        for (String caseId : caseIds) {
            caseImpacts.put(caseId, impact);
        }
        return this;
    }

    /// Classifies the rule's findings for `fix`, the report and the window.
    public RuleDeclaration traits(Trait... ofEveryProblem) {
        traits = Set.of(ofEveryProblem);
        return this;
    }

    /// Names the traits of findings that disappear while this rule reports something. A fix that reveals them is still safe.
    public RuleDeclaration suppresses(Trait... suppressed) {
        suppresses = Set.of(suppressed);
        return this;
    }

    /// Lets the rule's fixes change where resources can run.
    public RuleDeclaration fixExemption(FixExemption reason) {
        fixExemption = Optional.of(reason);
        return this;
    }
}
