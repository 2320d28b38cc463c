package org.quorate.rules.fencing.levels;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.analysis.fencing.availability.Verdict;
import org.quorate.analysis.fencing.availability.Verdict.Cause;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Endpoint;
import org.quorate.analysis.paths.Flows;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.MissingData;
import org.quorate.rules.Problem;

final class Fen26PathApartFromLinks extends BuiltInRule {

    Fen26PathApartFromLinks() {
        super(declare("FEN-26").missingData(MissingData.LINK_NETWORKS).coverage(Coverage.WARNINGS).traits(Trait.FENCING_METHOD));
    }

    @Override
    public Optional<String> missing(Facts facts) {
        boolean links = facts.topology().cluster().corosync().links().stream().anyMatch(link -> link.network().isPresent());
        return links || facts.fencing().devices().isEmpty() ? Optional.empty()
                : Optional.of("The design does not specify the network of each corosync link.");
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return FencingMatrix.of(facts).byDevice().filter(row -> row.dependsOn(Cause.CLUSTER_NETWORK)).map(row -> problem(facts, row));
    }

    /// Levels or devices that contact the same hardware count once.
    private static long distinctWays(Facts facts, FencingMatrix.ByDevice row) {
        return row.possible().stream()
                .map(way -> way.devices().stream().map(device -> hardware(facts, device, row.node())).collect(Collectors.toSet()))
                .distinct().count();
    }

    private static List<String> hardware(Facts facts, String name, Node node) {
        return facts.fencing().device(name).flatMap(device -> Flows.of(facts).fencing(node, device, node))
                .map(flow -> flow.destinations().stream().map(Endpoint::name).toList()).orElse(List.of(name));
    }

    /// an error when there is but one link and one way
    private static Problem problem(Facts facts, FencingMatrix.ByDevice row) {
        String users = row.node().isClusterNode() ? "All corosync links and fence devices" : "The remote connection and all fence devices";
        Problem problem = Problem.of("%s of %s depend on the same network path.".formatted(users, row.node().name()), row.node().element())
                .because("The failure that isolates the node also prevents fencing, so its resources are not recovered.");
        Problem explained = row.possible().stream().flatMap(way -> way.verdict().reasons().stream())
                .filter(reason -> reason.cause() == Cause.CLUSTER_NETWORK)
                .map(Verdict.Reason::text).distinct().map(text -> "Fencing works only if " + text + ".")
                .reduce(problem, Problem::because, (first, _) -> first);
        boolean only = facts.topology().cluster().corosync().links().size() == 1 && distinctWays(facts, row) == 1;
        return only ? explained.as(Severity.ERROR) : explained;
    }
}
