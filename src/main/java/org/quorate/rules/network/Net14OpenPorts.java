package org.quorate.rules.network;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.firewall.FlowSheet;
import org.quorate.analysis.firewall.ListeningPorts;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.Flows;
import org.quorate.model.Network;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.text.Names;

/// Source: firewalld's service high-availability
final class Net14OpenPorts extends BuiltInRule {

    Net14OpenPorts() {
        super(declare("NET-14"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.topology().all(Network.class).filter(network -> !network.openPorts().isEmpty()).flatMap(network -> {
            Map<String, String> closed = needed(facts, network);
            closed.keySet().removeIf(Predicate.not(new Firewall(network)::blocks));
            return closed.isEmpty() ? Stream.empty() : Stream.of(problem(network, closed));
        });
    }

    private static Problem problem(Network network, Map<String, String> closed) {
        List<String> ports = closed.entrySet().stream().map(each -> "%s (%s)".formatted(each.getKey(), each.getValue())).toList();
        List<String> open = Stream.concat(network.openPorts().stream(), closed.keySet().stream()).toList();
        return Problem.of("The firewall on network %s blocks %s.".formatted(network.name(), Names.listed(ports)), network.id())
                .because("Nodes, fence devices and services that need these ports fail.")
                .choice(Remedy.change("Open %s on %s".formatted(Names.listed(List.copyOf(closed.keySet())), network.name()), network.id(),
                        Network.class,
                        each -> each.withOpenPorts(open)));
    }

    /// What the cluster asks of a network: ports, and what each is for.
    private static Map<String, String> needed(Facts facts, Network network) {
        Map<String, String> needed = new LinkedHashMap<>();
        FlowSheet sheet = new FlowSheet(facts);
        Flows.of(facts).all().filter(flow -> flow.purpose() != Flow.Purpose.ADMINISTRATION)
                .filter(flow -> sheet.networks(flow).contains(network.id())).forEach(flow -> {
                    String use = ListeningPorts.use(flow) + (flow.purpose() == Flow.Purpose.MEMBERSHIP ? " " + flow.subject() : "");
                    flow.ports().forEach(port -> needed.putIfAbsent(port, use));
                });
        return needed;
    }
}
