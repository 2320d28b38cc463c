package org.quorate.rules;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.finding.Trait;
import org.quorate.model.Design;
import org.quorate.model.Info;

/// One design rule. A pure function of the facts: no state, the same problems in the same order for the same design.
public interface Rule {

    /// The permanent id, `QUO-03`; the rule's page is found by it.
    String id();

    /// What the rule says to people.
    default RulePage page() {
        return RulePage.load(getClass(), id());
    }

    /// What is wrong, in document order.
    Stream<Problem> check(Facts facts);

    /// Part of the released rule API. For the Pacemaker version, use [Facts#version()].
    default Stream<Problem> check(Facts facts, Info info) {
        return check(facts);
    }

    /// The same for a rule that judges more than the topology.
    ///
    /// @param known all rules that there are
    default Stream<Problem> check(Facts facts, Design design, Rules known) {
        return check(facts, design.info());
    }

    /// Why the rule cannot judge this design: the fact that nobody has stated, as a sentence. A rule that says so here
    /// finds nothing.
    default Optional<String> missing(Facts facts) {
        return Optional.empty();
    }

    /// Classifies the data that [#missing] asks for.
    default MissingData missingData(Facts facts) {
        return MissingData.OTHER;
    }

    /// The files and parts of a cluster without which the rule is skipped. The default follows from the letters of the id.
    default RequiredInputs inputs() {
        return RequiredInputs.ofConcern(concern());
    }

    /// Whether predictions show the impact of its findings. The default follows from the letters of the id.
    default Coverage coverage() {
        return Coverage.ofConcern(concern());
    }

    /// The same for a rule whose coverage depends on the design.
    default Coverage coverage(Facts facts) {
        return coverage();
    }

    /// Whether its warnings mean that a service may not work after a predicted recovery. Like errors, they then make goals unknown.
    default boolean warnsOfFailedRecovery() {
        return false;
    }

    /// Classifies one of its problems.
    default Set<Trait> traits(Problem problem) {
        return Set.of();
    }

    /// The traits of findings that other rules no longer report while this rule reports the same objects, or the whole cluster. Such a
    /// finding does not count as fixed.
    default Set<Trait> suppresses() {
        return Set.of();
    }

    /// Whether it also applies to the files of a cluster, and not only to designs.
    default boolean appliesToClusters() {
        return true;
    }

    private String concern() {
        return id().split("-", 2)[0];
    }
}
