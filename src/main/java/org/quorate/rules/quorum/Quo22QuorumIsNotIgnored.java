package org.quorate.rules.quorum;

import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.finding.Severity;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.RequiredInputs;
import org.quorate.rules.Rule;

final class Quo22QuorumIsNotIgnored implements Rule {

    @Override
    public String id() {
        return "QUO-22";
    }

    @Override
    public RequiredInputs inputs() {
        return RequiredInputs.CIB.only().andNodeList();
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        String better = facts.resources().clusterStorage().findAny().isPresent() ? "freeze" : "stop";
        return facts.topology().cluster().property("no-quorum-policy").filter("ignore"::equalsIgnoreCase).stream()
                .map(_ -> reasoned(Problem.of("no-quorum-policy is ignore.").at("no-quorum-policy"), facts)
                        .fix(Remedy.setProperty("no-quorum-policy", better)));
    }

    private static Problem reasoned(Problem problem, Facts facts) {
        boolean pair = facts.nodes().clusterNodes().size() == 2;
        if (!facts.fencing().isEnabled()) {
            return problem.because(pair ? "A node that starts alone does not wait for its peer: the same services may run on both."
                    : "A minority goes on as the majority does: the same services run on both sides.");
        }
        return pair ? problem.because("A node that starts alone does not wait for its peer, and fences it.")
                .because("Two nodes need it no more: corosync's two_node keeps the quorum.").as(Severity.WARNING)
                : problem.because("A minority goes on and may fence the majority.");
    }
}
