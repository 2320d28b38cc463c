package org.quorate.rules;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.finding.Trait;
import org.quorate.model.Design;

/// One design rule. A pure function of the facts: no state, the same problems in the same order for the same design.
///
/// Users' jars implement [#id] and [#check(Facts)]; see docs/custom-rules.md.
public interface Rule {

    /// The permanent id, `QUO-03`; the rule's page is found by it.
    String id();

    /// What is wrong, in document order.
    Stream<Problem> check(Facts facts);

    /// The same for a rule that judges more than the topology.
    ///
    /// @param known all rules that there are
    default Stream<Problem> check(Facts facts, Design design, Rules known) {
        return check(facts);
    }

    /// What the rule says to people.
    default RulePage page() {
        return RulePage.load(getClass(), id());
    }

    /// Returns the rule's constants.
    default RuleDeclaration declaration() {
        return new RuleDeclaration(id());
    }

    /// Why the rule cannot judge this design: the fact that nobody has stated, as a sentence. A rule that says so here
    /// finds nothing.
    default Optional<String> missing(Facts facts) {
        return Optional.empty();
    }

    /// Override this only if [RuleDeclaration#missingData] depends on the design.
    default MissingData missingData(Facts facts) {
        return declaration().missingData;
    }

    /// Override this only if [RuleDeclaration#coverage] depends on the design.
    default Coverage coverage(Facts facts) {
        return declaration().coverage;
    }

    /// Override this only if [RuleDeclaration#traits] depend on the problem.
    default Set<Trait> traits(Problem problem) {
        return declaration().traits;
    }
}
