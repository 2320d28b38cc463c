package org.quorate.rules.network;

import static org.quorate.rules.network.Net16AddressesInTheirNetwork.FLOATING;
import static org.quorate.rules.network.Net16AddressesInTheirNetwork.INTERFACE;
import static org.quorate.rules.network.Net16AddressesInTheirNetwork.MONITORED_INTERFACE;
import static org.quorate.rules.network.Net16AddressesInTheirNetwork.OTHER_INTERFACE;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.quorate.agents.Asset;
import org.quorate.analysis.Facts;
import org.quorate.analysis.interfaces.NodeInterfaces;
import org.quorate.analysis.interfaces.Presence;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.finding.Severity;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.rules.Problem;
import org.quorate.simulate.trial.PlacementTrials;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Reports for NET-16 the eligible nodes that lack the interface or network of a resource.
final class MissingInterfaces {

    private MissingInterfaces() {
    }

    static Stream<Problem> in(Facts facts) {
        NodeInterfaces interfaces = NodeInterfaces.of(facts);
        PlacementTrials trials = PlacementTrials.of(facts);
        List<Problem> problems = new ArrayList<>();
        for (Primitive resource : interfaces.users()) {
            Map<Presence, List<String>> lacking = new LinkedHashMap<>();
            for (Map.Entry<Node, Presence> each : interfaces.lacking(resource).entrySet()) {
                boolean isMissing = each.getValue().answer() == Presence.Answer.NO || each.getValue().isSuspect();
                if (isMissing && trials.mayRunOn(resource, each.getKey())) {
                    lacking.computeIfAbsent(each.getValue(), _ -> new ArrayList<>()).add(each.getKey().name());
                }
            }
            lacking.forEach((presence, nodes) -> problems.add(problem(facts, resource, presence, nodes)));
        }
        return problems.stream();
    }

    private static Problem problem(Facts facts, Primitive resource, Presence presence, List<String> nodes) {
        List<ElementId> subjects = new ArrayList<>(List.of(resource.id()));
        facts.agent(resource).owned(Asset.ADDRESS).flatMap(address -> Endpoints.of(facts).network(address).stream()).forEach(subjects::add);
        Problem problem = Problem.of("%s can run on %s, which %s no %s.".formatted(resource.name(), Names.listed(nodes, 3),
                Count.form(nodes.size(), "has", "have"), presence.need()), subjects).atValue(presence.need());
        if (!facts.agent(resource).attributes().isEmpty()) {
            return problem.withCase(MONITORED_INTERFACE).as(presence.isSuspect() ? Severity.WARNING : Severity.ERROR)
                    .because("The resource always reports the link as down there.");
        }
        return switch (presence.reason()) {
            case NO_INTERFACE -> problem.withCase(INTERFACE)
                    .because(NodeInterfaces.of(facts).isFatal(resource, presence)
                            ? "The start fails there with a fatal error. The resource then stays stopped on all nodes until a cleanup."
                            : "The start fails there.");
            case NO_SUBNET ->
                    problem.withCase(FLOATING).because("The agent finds no interface for the address, so the start fails there.");
            case OTHER_INTERFACE -> problem.withCase(OTHER_INTERFACE).as(Severity.WARNING)
                    .because("The subnet is on another interface there, so clients may not reach the address.");
            default -> problem.withCase(FLOATING).as(Severity.WARNING)
                    .because("Unless the design is incomplete, the resource fails to start there or clients cannot reach it.");
        };
    }
}
