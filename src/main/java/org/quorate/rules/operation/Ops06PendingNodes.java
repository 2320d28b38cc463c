package org.quorate.rules.operation;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.values.Durations;
import org.quorate.finding.Trait;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;

final class Ops06PendingNodes extends BuiltInRule {

    private static final String PROPERTY = "node-pending-timeout";

    private static final String SINCE = "2.1.7";
    /// Pacemaker 2.1.7, the first that knows the property, begins with 3.19
    private static final String FEATURE_SETS = "3\\.(19|[2-9]\\d)\\b.*";

    Ops06PendingNodes() {
        super(declare("OPS-06").traits(Trait.GENERAL_ADVICE));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        boolean known = facts.version().mayBe(SINCE)
                && facts.topology().cluster().cibAttributes().getOrDefault("crm_feature_set", "").matches(FEATURE_SETS)
                || facts.version().isAtLeast(SINCE);
        boolean limited = facts.topology().cluster().property(PROPERTY).flatMap(Durations::millis).filter(millis -> millis > 0).isPresent();
        return !known || limited || facts.nodes().clusterNodes().size() < 2 || !facts.fencing().isEnabled() ? Stream.empty()
                : Stream.of(
                        Problem.of("node-pending-timeout sets no limit, so a node that hangs while joining is never fenced.").at(PROPERTY)
                                .because("The cluster waits for the node indefinitely, and does not manage its resources meanwhile.")
                                .choice(Remedy.setProperty(PROPERTY, "2h")));
    }
}
