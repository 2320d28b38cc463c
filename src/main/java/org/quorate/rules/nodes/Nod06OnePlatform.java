package org.quorate.rules.nodes;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.ClusterNode;
import org.quorate.rules.Problem;
import org.quorate.rules.Rule;
import org.quorate.text.Count;
import org.quorate.text.Names;

final class Nod06OnePlatform implements Rule {

    @Override
    public String id() {
        return "NOD-06";
    }

    /// Nodes whose platform nobody states are left out.
    @Override
    public Stream<Problem> check(Facts facts) {
        Map<String, List<ClusterNode>> platforms = new LinkedHashMap<>();
        facts.topology().all(ClusterNode.class).forEach(node -> node.platform().map(String::strip)
                .ifPresent(platform -> platforms.computeIfAbsent(platform, _ -> new ArrayList<>()).add(node)));
        if (platforms.size() < 2) {
            return Stream.empty();
        }
        Problem problem = Problem.of("The cluster nodes run %s.".formatted(Count.of(platforms.size(), "different platform")),
                platforms.values().stream().flatMap(List::stream).map(ClusterNode::id).toList())
                .because("A service that starts on one node can fail on another.");
        return Stream.of(platforms.entrySet().stream().map(each -> "%s: %s.".formatted(
                Names.listed(each.getValue().stream().map(ClusterNode::name).toList(), 4), each.getKey()))
                .reduce(problem, Problem::because, (first, _) -> first));
    }
}
