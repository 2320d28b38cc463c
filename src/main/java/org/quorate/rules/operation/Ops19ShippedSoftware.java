package org.quorate.rules.operation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.agents.PackageNames;
import org.quorate.agents.Packages;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Links;
import org.quorate.finding.Severity;
import org.quorate.model.Bundle;
import org.quorate.model.ClusterNode;
import org.quorate.model.Corosync2Conversion;
import org.quorate.model.Distribution;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Compares the design with the data of the distributions that its cluster nodes specify.
final class Ops19ShippedSoftware extends BuiltInRule {

    private static final String UNCONFIRMED = "This is unconfirmed. Check the packages of your release.";
    private static final String AGENT = "agent";
    private static final String CLASS = "class";
    private static final String PROGRAM = "program";
    private static final Edit USE_UDPU =
            Edit.of("Use udpu", design -> design.withTopology(Corosync2Conversion.fromKnet(design.topology())));

    /// @param component the resource's agent, its class, or a program that the agent calls
    /// @param kind      which of these it is, as a case of the page
    private record Use(Primitive resource, String component, String kind) {
    }

    Ops19ShippedSoftware() {
        super(declare("OPS-19").inputs(RequiredInputs.ANY_FILE.only()));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Map<Distribution, List<Node>> nodes = new LinkedHashMap<>();
        for (ClusterNode node : facts.topology().all(ClusterNode.class).toList()) {
            node.platform().flatMap(Distribution::find).map(found -> nodes.computeIfAbsent(found, _ -> new ArrayList<>()))
                    .ifPresent(own -> facts.nodes().find(node.name()).ifPresent(own::add));
        }
        Stream<Problem> transport = nodes.keySet().stream().flatMap(distribution -> transport(facts, distribution)).limit(1);
        return Stream.concat(transport, components(facts, nodes));
    }

    private static Stream<Problem> transport(Facts facts, Distribution distribution) {
        // a design for Pacemaker 3 plans an upgrade of the distribution
        if (!distribution.hasCorosync2() || !facts.origins().corosync() || !Links.of(facts).isKnet() || facts.version().isAtLeast("3")) {
            return Stream.empty();
        }
        Problem problem = Problem.of("%s has Corosync %s, which does not support the knet transport."
                .formatted(distribution.title(), distribution.corosync())).withCase("transport").at("transport");
        if (Links.of(facts).count() <= Corosync2Conversion.MOST_RINGS) {
            problem = problem.choice(USE_UDPU);
        }
        boolean isConfirmed = !distribution.unconfirmed().contains(Distribution.Detail.COROSYNC);
        return Stream.of(rated(facts, problem, isConfirmed, Severity.ERROR));
    }

    private static Stream<Problem> components(Facts facts, Map<Distribution, List<Node>> nodes) {
        List<Problem> problems = new ArrayList<>();
        Set<Use> reported = new HashSet<>();
        nodes.forEach((distribution, own) -> {
            Map<String, Boolean> isLacking = new HashMap<>();
            List<Use> uses = facts.topology().all(Primitive.class).flatMap(Ops19ShippedSoftware::uses)
                    .filter(use -> isLacking.computeIfAbsent(use.component(), component -> lacks(facts, distribution, component)))
                    .filter(use -> !reported.contains(use) && mayRunOn(facts, use.resource(), own)).toList();
            reported.addAll(uses);
            Problem.byCause(uses, Use::component, alike -> problem(facts, distribution, alike)).forEach(problems::add);
        });
        return problems.stream();
    }

    private static Stream<Use> uses(Primitive resource) {
        Use agent = new Use(resource, resource.agent().toString(), AGENT);
        Use agentClass = new Use(resource, Packages.ofClass(resource.agent()), CLASS);
        Stream<Use> programs = Packages.programs(resource).stream().map(program -> new Use(resource, program, PROGRAM));
        return Stream.concat(Stream.of(agent, agentClass), programs);
    }

    private static boolean lacks(Facts facts, Distribution distribution, String component) {
        return Packages.of(distribution, component).availability() == PackageNames.Availability.NOT_SHIPPED
                || Packages.isDeprecated(distribution, component)
                || facts.nodes().clusterNodes().size() < Packages.leastNodes(distribution, component);
    }

    /// The resource of a bundle uses the software of its container.
    private static boolean mayRunOn(Facts facts, Primitive resource, List<Node> nodes) {
        Resource outermost = facts.resources().outermost(resource);
        return !(outermost instanceof Bundle) && nodes.stream().anyMatch(node -> facts.locations().allows(outermost, node));
    }

    private static Problem problem(Facts facts, Distribution distribution, List<Use> uses) {
        Use first = uses.getFirst();
        String component = first.component();
        List<Primitive> resources = uses.stream().map(Use::resource).toList();
        String message = "%s %s %s, which %s %s.".formatted(Names.listed(resources.stream().map(Primitive::name).toList(), 3),
                Count.form(resources.size(), "needs", "need"), component, distribution.title(), lack(distribution, first));
        String value = first.kind().equals(CLASS) ? first.resource().agent().toString() : component;
        Problem problem = Problem.of(message, resources.stream().map(Primitive::id).toList()).atValue(value);
        Problem advised = Packages.advice(distribution, component).map(problem::because).orElse(problem);
        if (Packages.isDeprecated(distribution, component)) {
            return advised.withCase("deprecated").as(Severity.INFO);
        }
        return rated(facts, advised.withCase(first.kind()), Packages.of(distribution, component).confirmed(),
                first.kind().equals(PROGRAM) ? Severity.ERROR : Severity.WARNING);
    }

    private static String lack(Distribution distribution, Use use) {
        if (Packages.isDeprecated(distribution, use.component())) {
            return "has deprecated";
        }
        int leastNodes = Packages.leastNodes(distribution, use.component());
        if (leastNodes > 0) {
            return "does not ship for clusters of fewer than %d nodes".formatted(leastNodes);
        }
        return use.kind().equals(CLASS) ? "does not support" : "does not ship";
    }

    private static Problem rated(Facts facts, Problem problem, boolean isConfirmed, Severity ifConfirmed) {
        Problem rated = isConfirmed ? problem.as(ifConfirmed) : problem.because(UNCONFIRMED).as(Severity.WARNING);
        if (facts.software().isDeployed()) {
            return rated.because("The imported cluster may have this software from another source.").as(Severity.INFO);
        }
        return rated;
    }
}
