package org.quorate.rules.network;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.domains.FailureDomain;
import org.quorate.analysis.domains.FailureDomains;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.analysis.paths.Links;
import org.quorate.analysis.paths.Outage;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.model.ElementId;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.MissingData;
import org.quorate.rules.Problem;

final class Net06LinksApart extends BuiltInRule {

    Net06LinksApart() {
        super(declare("NET-06").missingData(MissingData.LINK_NETWORKS).coverage(Coverage.WARNINGS).traits(Trait.CABLES));
    }

    @Override
    public Optional<String> missing(Facts facts) {
        boolean known = IntStream.range(0, Links.of(facts).count()).allMatch(link -> Links.of(facts).network(link).isPresent());
        return known ? Optional.empty() : Optional.of("The design does not specify the network of each corosync link.");
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<Problem> ofLinks = Links.of(facts).count() < 2 ? List.of() : links(facts).toList();
        List<ElementId> reported = ofLinks.stream().map(problem -> problem.subjects().getFirst()).toList();
        return Stream.concat(ofLinks.stream(), BondsOnOneSwitch.in(facts, reported, "bond"));
    }

    private static Stream<Problem> links(Facts facts) {
        List<Node> apart = facts.nodes().clusterNodes().stream().filter(node -> hasOnlyOtherPorts(facts, node)).toList();
        Stream<Problem> unplugged = apart.isEmpty() ? Stream.empty() : Stream.of(Problem
                .of("No port of %s is connected to a corosync network.".formatted(names(apart)), apart.stream().map(Node::element).toList())
                .withCase("no-port").as(Severity.INFO)
                .because("If the design lists all ports of the node, the node cannot join the cluster."));
        return Stream.concat(unplugged, Stream.of(FailureDomain.Kind.NETWORK, FailureDomain.Kind.SWITCH)
                .flatMap(FailureDomains.of(facts)::of)
                .flatMap(domain -> problem(facts, domain, apart)));
    }

    /// @param apart those that have no link to lose
    private static Stream<Problem> problem(Facts facts, FailureDomain domain, List<Node> apart) {
        Outage outage = FailureDomains.of(facts).outage(domain);
        List<Node> cut = cutOff(facts, outage).stream().filter(node -> !apart.contains(node)).toList();
        if (cut.isEmpty()) {
            return Stream.empty();
        }
        List<ElementId> subjects = Stream.concat(Stream.of(domain.element()), cut.stream().map(Node::element)).toList();
        List<Node> crossed = crossedWith(facts, cut, outage);
        if (crossed.isEmpty()) {
            return Stream.of(Problem.of("All corosync links of %s depend on %s.".formatted(names(cut), domain), subjects).withCase("shared")
                    .because("If %s fails, all of these links fail together and the cluster splits.".formatted(domain)));
        }
        String message = "If %s fails, no corosync link connects %s to %s.".formatted(domain, names(cut), names(crossed));
        return Stream.of(Problem.of(message, subjects).withCase("crossed")
                .because("The cabling is crossed: %s, but %s. Corosync connects only links with the same number, so the cluster splits."
                        .formatted(keeps(facts, cut.getFirst(), outage), keeps(facts, crossed.getFirst(), outage))));
    }

    /// The nodes that keep only other links than the cut nodes do; none if a cut node keeps no link.
    private static List<Node> crossedWith(Facts facts, List<Node> cut, Outage outage) {
        List<List<Integer>> kept = cut.stream().map(node -> working(facts, node, outage)).toList();
        if (kept.contains(List.<Integer>of())) {
            return List.of();
        }
        List<Node> crossed = new ArrayList<>();
        for (Node node : facts.nodes().clusterNodes()) {
            List<Integer> own = working(facts, node, outage);
            if (outage.works(node) && !own.isEmpty() && kept.stream().allMatch(links -> Collections.disjoint(links, own))) {
                crossed.add(node);
            }
        }
        return crossed;
    }

    private static List<Integer> working(Facts facts, Node node, Outage outage) {
        return IntStream.range(0, Links.of(facts).count()).filter(link -> Links.of(facts).works(node, link, outage)).boxed().toList();
    }

    private static String keeps(Facts facts, Node node, Outage outage) {
        return node.name() + " keeps only "
                + working(facts, node, outage).stream().map(link -> "link " + link).collect(Collectors.joining(" and "));
    }

    private static boolean hasOnlyOtherPorts(Facts facts, Node node) {
        return Links.of(facts).plugged(node.machine()).filter(machine -> machine.ports().stream().noneMatch(port -> IntStream
                .range(0, Links.of(facts).count()).anyMatch(link -> Links.of(facts).network(link).equals(Optional.of(port.network())))))
                .isPresent();
    }

    /// The nodes that lose their own connections or, if a switch further away splits the cluster, those that leave the largest partition.
    private static List<Node> cutOff(Facts facts, Outage outage) {
        List<Node> linkless = linkless(facts, outage);
        List<Set<Node>> after = Links.of(facts).partitions(outage, facts.votes());
        if (!linkless.isEmpty() || after.size() < 2) {
            return linkless;
        }
        Set<Node> before = Links.of(facts).partitions(FaultTree.of(facts).outage(Set.of()), facts.votes()).getFirst();
        return before.stream().filter(node -> outage.works(node) && !after.getFirst().contains(node)).toList();
    }

    private static List<Node> linkless(Facts facts, Outage outage) {
        return facts.nodes().clusterNodes().stream().filter(outage::works)
                .filter(node -> working(facts, node, outage).isEmpty()).toList();
    }

    private static String names(List<Node> nodes) {
        return nodes.stream().map(Node::name).collect(Collectors.joining(", "));
    }
}
