package org.quorate.rules.network;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.cabling.SiteCrossing;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.analysis.paths.Flows;
import org.quorate.finding.Severity;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.SiteLink;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;

final class Net09Latency extends BuiltInRule {

    Net09Latency() {
        super(declare("NET-09"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Map<ElementId, Node> bySite = new LinkedHashMap<>();
        facts.nodes().clusterNodes().forEach(node -> Endpoints.of(facts).of(node).site().ifPresent(site -> bySite.putIfAbsent(site, node)));
        List<Problem> problems = new ArrayList<>();
        List<ElementId> sites = List.copyOf(bySite.keySet());
        for (ElementId from : sites) {
            for (ElementId to : sites.subList(sites.indexOf(from) + 1, sites.size())) {
                Flows.of(facts).membership(bySite.get(from), bySite.get(to)).stream()
                        .flatMap(flow -> SiteCrossing.of(facts, flow)).distinct()
                        .filter(crossing -> crossing.roundTrip() > 2).forEach(crossing -> problems.add(problem(facts, crossing, from, to)));
            }
        }
        return problems.stream();
    }

    private static Problem problem(Facts facts, SiteCrossing crossing, ElementId one, ElementId other) {
        double time = crossing.roundTrip();
        List<ElementId> sites = crossing.links().getFirst().from().equals(other) ? List.of(other, one) : List.of(one, other);
        Problem problem = Problem.of(String.format(Locale.ROOT,
                "The round-trip time between the cluster nodes at %s and %s is %.1f ms; expected at most 2 ms.",
                name(facts, sites.getFirst()), name(facts, sites.getLast()), time),
                Stream.concat(crossing.links().stream().map(SiteLink::id), sites.stream()).toList())
                .because("High latency can make corosync unstable, so that healthy nodes are treated as failed.");
        return time > 300 ? problem.as(Severity.ERROR) : problem;
    }

    private static String name(Facts facts, ElementId site) {
        return facts.topology().find(site).map(Element::name).orElse(site.value());
    }
}
