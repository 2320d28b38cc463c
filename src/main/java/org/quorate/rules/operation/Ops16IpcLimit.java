package org.quorate.rules.operation;

import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.finding.Severity;
import org.quorate.model.Numbers;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.RequiredInputs;

final class Ops16IpcLimit extends BuiltInRule {

    static final String PROPERTY = "cluster-ipc-limit";
    private static final String OBSOLETE_SINCE = "3.0.2";
    private static final int DEFAULT = 500;

    Ops16IpcLimit() {
        super(declare("OPS-16").inputs(RequiredInputs.CIB.andNodes()));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Optional<String> written = facts.topology().cluster().property(PROPERTY);
        if (facts.version().isAtLeast(OBSOLETE_SINCE)) {
            return written.stream().map(_ -> Problem.of("%s is deprecated since Pacemaker %s.".formatted(PROPERTY, OBSOLETE_SINCE))
                    .withCase("deprecated").at(PROPERTY).as(Severity.INFO).fix(Remedy.removeProperty(PROPERTY)));
        }
        int limit = written.flatMap(Numbers::integer).orElse(DEFAULT);
        long entries = historyEntries(facts);
        if (entries <= Math.max(limit, 2 * DEFAULT)) {
            return Stream.empty();
        }
        long advised = Math.ceilDiv(entries, DEFAULT) * DEFAULT;
        Problem problem = Problem.of("%s is %d; expected at least %d (resources × the nodes that probe them, rounded up)."
                .formatted(PROPERTY, limit, advised)).at(PROPERTY)
                .because("A cleanup of all resources can disconnect the controller, and its node is then fenced.");
        Edit raise = Remedy.setProperty(PROPERTY, Long.toString(advised));
        return Stream.of(facts.version().isBefore(OBSOLETE_SINCE) ? problem.withCase("low").fix(raise)
                : problem.withCase("unknown-version").as(Severity.INFO).choice(raise)
                        .because("The exact Pacemaker version is unknown; %s and later are not affected.".formatted(OBSOLETE_SINCE)));
    }

    /// Estimates without the scheduler. Cluster nodes also probe fence devices and the connections of guest nodes.
    private static long historyEntries(Facts facts) {
        long further = facts.topology().fenceDevices().count() + facts.nodes().of(Node.Kind.GUEST).count();
        return facts.probes().count() + further * facts.nodes().clusterNodes().size();
    }
}
