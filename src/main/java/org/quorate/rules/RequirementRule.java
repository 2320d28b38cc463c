package org.quorate.rules;

import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.finding.Finding;
import org.quorate.model.Design;
import org.quorate.simulate.goal.Requirements;
import org.quorate.simulate.goal.cause.GoalCause;

/// A rule that compares the design with what its goals and intentions require. It simulates nothing.
public interface RequirementRule extends Rule {

    Stream<Problem> check(Facts facts, Requirements required);

    /// The same as [#missing(Facts)], for data that a goal can provide.
    default Optional<String> missing(Facts facts, Requirements required) {
        return missing(facts);
    }

    /// Whether a finding of this rule says that this goal cannot be met. If that finding is an error, the miss is no second one.
    default boolean predicts(Facts facts, GoalCause missed) {
        return false;
    }

    /// Whether a finding of another rule only repeats the cause that a finding of this rule states.
    default boolean explains(Finding own, Finding other, Design design) {
        return false;
    }

    @Override
    default Stream<Problem> check(Facts facts, Design design, Rules known) {
        return check(facts, new Requirements(facts, design));
    }

    /// Without the design, only the intentions are known.
    @Override
    default Stream<Problem> check(Facts facts) {
        return check(facts, new Requirements(facts, Design.of(facts.topology())));
    }
}
