package org.quorate.rules;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.finding.Finding;
import org.quorate.finding.Trait;
import org.quorate.model.FailureKind;

/// Holds the id and the constants of a [Rule]. The defaults follow from the letters of the id.
///
/// This is no annotation, because parsing one for each rule would add about 20 ms to every command.
public final class RuleDeclaration {

    final String id;
    RequiredInputs inputs;
    MissingData missingData = MissingData.OTHER;
    boolean appliesToClusters = true;
    Coverage coverage;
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
        String concern = id.split("-", 2)[0];
        inputs = RequiredInputs.ofConcern(concern);
        coverage = Coverage.ofConcern(concern);
    }

    /// Names the files and parts of a cluster without which the rule is skipped.
    /// The default is the CIB for FEN, REM, RES, CAP and OPS, and corosync.conf for QUO and NET.
    public RuleDeclaration inputs(RequiredInputs required) {
        inputs = required;
        return this;
    }

    /// Names the kind of design data that the rule can lack. The rule's method `missing` returns the sentence.
    public RuleDeclaration missingData(MissingData kind) {
        missingData = kind;
        return this;
    }

    /// Omits the rule when the files of a cluster are checked.
    public RuleDeclaration onlyForDesigns() {
        appliesToClusters = false;
        return this;
    }

    /// Declares whether predictions show the rule's impact; other findings are listed as doubts.
    /// By default, errors are doubts. So are warnings, except for QUO, DOM and CAP.
    public RuleDeclaration coverage(Coverage shown) {
        coverage = shown;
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

    /// Names the kind of failure that causes all findings of an [OutageRule]. By default, the hardware among their subjects has failed.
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

    /// Names the traits of findings that disappear while this rule reports the same objects, or the whole cluster. Such a finding does not
    /// count as fixed, and a fix that reveals it is still safe.
    public RuleDeclaration suppresses(Trait... suppressed) {
        suppresses = Set.of(suppressed);
        return this;
    }

    /// Lets the rule's fixes change where resources can run.
    public RuleDeclaration fixExemption(FixExemption reason) {
        fixExemption = Optional.of(reason);
        return this;
    }

    /// Returns the impact that is declared for the finding's case, or else for all cases.
    public GoalImpact impactOf(Finding finding) {
        return finding.caseId().map(caseImpacts::get).or(() -> goalImpact)
                .orElse(id.startsWith("FEN-") ? GoalImpact.FENCING : GoalImpact.ANY);
    }
}
