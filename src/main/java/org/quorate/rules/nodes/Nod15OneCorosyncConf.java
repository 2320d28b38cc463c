package org.quorate.rules.nodes;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.finding.Severity;
import org.quorate.model.ClusterNode;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.text.Names;

final class Nod15OneCorosyncConf extends BuiltInRule {

    /// nodes that disagree on one of these do not meet
    private static final String PARTING = "totem\\.(?:cluster_name|transport|crypto_cipher|crypto_hash|config_version|interface\\.mcast.*)";
    private static final int MOST_NAMED = 6;

    Nod15OneCorosyncConf() {
        super(declare("NOD-15"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.topology().all(ClusterNode.class).filter(node -> !node.deviations().isEmpty())
                .collect(Collectors.groupingBy(ClusterNode::deviations, LinkedHashMap::new, Collectors.toList())).values().stream()
                .map(Nod15OneCorosyncConf::problem);
    }

    private static Problem problem(List<ClusterNode> nodes) {
        List<String> options = nodes.getFirst().deviations();
        Problem problem = Problem.of("corosync.conf on %s differs from the imported copy in %s.".formatted(
                Names.listed(nodes.stream().map(ClusterNode::name).toList(), MOST_NAMED), Names.listed(options, MOST_NAMED)),
                nodes.stream().map(ClusterNode::id).toList());
        List<String> parting = options.stream().filter(option -> option.matches(PARTING)).toList();
        return parting.isEmpty()
                ? problem.because("The nodes can behave differently, often only after the next restart.")
                : problem.as(Severity.ERROR)
                        .because("A node with a different %s cannot join the cluster.".formatted(Names.listed(parting)));
    }
}
