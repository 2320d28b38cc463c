package org.quorate.rules.quorum;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.finding.Severity;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.FixExemption;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.RequiredInputs;

final class Quo22QuorumIsNotIgnored extends BuiltInRule {

    Quo22QuorumIsNotIgnored() {
        super(declare("QUO-22").inputs(RequiredInputs.CIB.only().andNodeList()).goalImpact(GoalImpact.SIMULATED)
                .fixExemption(FixExemption.PROTECTS_DATA));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        String better = facts.resources().clusterStorage().findAny().isPresent() ? "freeze" : "stop";
        return facts.topology().cluster().property("no-quorum-policy").filter("ignore"::equalsIgnoreCase).stream()
                .map(_ -> reasoned(Problem.of("no-quorum-policy is set to ignore.").at("no-quorum-policy"), facts)
                        .fix(Remedy.setProperty("no-quorum-policy", better)));
    }

    private static Problem reasoned(Problem problem, Facts facts) {
        boolean pair = facts.nodes().clusterNodes().size() == 2 && facts.topology().quorumDevice().isEmpty();
        if (!facts.fencing().isEnabled()) {
            return problem.because(pair ? "A node that starts alone does not wait for its peer, so both nodes can run the same resources."
                    : "A partition without quorum keeps running resources, so they can run in both partitions at once.");
        }
        return pair ? problem.because("A node that starts alone fences its peer instead of waiting for it.")
                .because("A two-node cluster no longer needs this setting, because corosync's two_node option keeps quorum.")
                .as(Severity.WARNING)
                : problem.because("A partition without quorum keeps running resources and can fence the majority.");
    }
}
