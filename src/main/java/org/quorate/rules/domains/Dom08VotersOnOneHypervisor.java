package org.quorate.rules.domains;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.domains.FailureDomain;
import org.quorate.analysis.domains.FailureDomains;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Outage;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.simulate.quorum.PartitionVotes;
import org.quorate.simulate.quorum.QuorumOutlook;
import org.quorate.simulate.quorum.VoteState;
import org.quorate.text.Ranges;

final class Dom08VotersOnOneHypervisor extends BuiltInRule {

    Dom08VotersOnOneHypervisor() {
        super(declare("DOM-08").inputs(RequiredInputs.ANY_FILE.andCorosync()).coverage(Coverage.QUORUM));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        QuorumOutlook outlook = QuorumOutlook.of(facts);
        return FailureDomains.of(facts).of(FailureDomain.Kind.HOST).flatMap(host -> problem(facts, outlook, host));
    }

    private static Stream<Problem> problem(Facts facts, QuorumOutlook outlook, FailureDomain host) {
        Outage outage = FailureDomains.of(facts).outage(host);
        List<Node> lost = facts.nodes().clusterNodes().stream().filter(node -> !outage.works(node)).toList();
        if (lost.size() < 2) {
            return Stream.empty();
        }
        VoteState after = outlook.after(outage);
        int left = after.partitions().stream().mapToInt(PartitionVotes::votes).max().orElse(0);
        return after.isQuorate() ? Stream.empty()
                : Stream.of(Problem.of("Cluster nodes %s run on the same hypervisor, %s."
                        .formatted(Ranges.ifMany(lost.stream().map(Node::name).toList()), host.name()),
                        Stream.concat(Stream.of(host.element()), lost.stream().map(Node::element)).toList())
                        .because("If that hypervisor fails, the cluster loses quorum with %d of %d votes (%d required)."
                                .formatted(left, facts.votes().expected(), facts.votes().quorum())));
    }
}
