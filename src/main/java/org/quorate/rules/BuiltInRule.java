package org.quorate.rules;

import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.finding.Trait;
import org.quorate.model.FailureKind;

/// Returns the constants of one of Quorate's own rules from its [RuleDeclaration]. It is not part of the rule API.
///
/// A rule overrides one of these methods only if the value depends on the design or on the problem.
public abstract class BuiltInRule implements Rule {

    final RuleDeclaration declared;

    protected BuiltInRule(RuleDeclaration declared) {
        this.declared = declared;
    }

    protected static RuleDeclaration declare(String id) {
        return new RuleDeclaration(id);
    }

    @Override
    public final String id() {
        return declared.id;
    }

    @Override
    public final RequiredInputs inputs() {
        return declared.inputs.orElseGet(Rule.super::inputs);
    }

    @Override
    public MissingData missingData(Facts facts) {
        return declared.missingData;
    }

    @Override
    public final boolean appliesToClusters() {
        return declared.appliesToClusters;
    }

    @Override
    public final Coverage coverage() {
        return declared.coverage.orElseGet(Rule.super::coverage);
    }

    @Override
    public final boolean warnsOfFailedRecovery() {
        return declared.warnsOfFailedRecovery;
    }

    /// Implements [OutageRule#failureKind] for the rules of that type.
    public final Optional<FailureKind> failureKind() {
        return declared.failureKind;
    }

    @Override
    public Set<Trait> traits(Problem problem) {
        return declared.traits;
    }

    @Override
    public final Set<Trait> suppresses() {
        return declared.suppresses;
    }
}
