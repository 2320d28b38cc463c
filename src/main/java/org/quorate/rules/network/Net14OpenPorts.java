package org.quorate.rules.network;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Addresses;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Preparation;
import org.quorate.analysis.Remote;
import org.quorate.model.Machine;
import org.quorate.model.Network;
import org.quorate.model.Numbers;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.Rule;
import org.quorate.text.Names;

/// Source: firewalld's service high-availability
final class Net14OpenPorts implements Rule {

    private static final String SERVICE = "high-availability";

    @Override
    public String id() {
        return "NET-14";
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return facts.topology().all(Network.class).filter(network -> !network.openPorts().isEmpty()).flatMap(network -> {
            Map<String, String> closed = needed(facts, network);
            closed.keySet().removeIf(port -> network.openPorts().stream().anyMatch(open -> lets(open.strip(), port)));
            return closed.isEmpty() ? Stream.empty() : Stream.of(problem(network, closed));
        });
    }

    private static Problem problem(Network network, Map<String, String> closed) {
        List<String> ports = closed.entrySet().stream().map(each -> "%s (%s)".formatted(each.getKey(), each.getValue())).toList();
        List<String> open = Stream.concat(network.openPorts().stream(), closed.keySet().stream()).toList();
        return Problem.of("The firewall on network %s blocks %s.".formatted(network.name(), Names.listed(ports)), network.id())
                .because("Nodes that cannot communicate on these ports are treated as failed.")
                .choice(Remedy.change("Open %s on %s".formatted(Names.listed(List.copyOf(closed.keySet())), network.name()), network.id(),
                        Network.class,
                        each -> each.withOpenPorts(open)));
    }

    /// What the cluster asks of a network: ports, and what each is for.
    private static Map<String, String> needed(Facts facts, Network network) {
        Map<String, String> needed = new LinkedHashMap<>();
        IntStream.range(0, facts.links().count()).filter(link -> facts.links().network(link).equals(Optional.of(network.id())))
                .forEach(link -> {
                    needed.put(facts.links().port(link) + "/udp", "corosync link " + link);
                    if (link == 0
                            && facts.resources().clusterStorage()
                                    .anyMatch(primitive -> facts.agent(primitive).is(AgentTrait.LOCK_MANAGER))) {
                        needed.put(Preparation.LOCK_MANAGER, "the lock manager");
                    }
                });
        facts.remotes().stream().filter(remote -> isOn(facts, remote, network))
                .forEach(remote -> needed.putIfAbsent(remote.port() + "/tcp", "remote and guest nodes"));
        return needed;
    }

    private static boolean isOn(Facts facts, Remote remote, Network network) {
        Optional<String> address = remote.writtenAddress();
        return address.isPresent() && network.subnet().flatMap(subnet -> Addresses.isIn(address.get(), subnet)).orElse(false)
                || facts.topology().find(remote.node().machine(), Machine.class).stream().flatMap(machine -> machine.ports().stream())
                        .anyMatch(port -> port.network().equals(network.id()) && address.isPresent() && port.address().equals(address));
    }

    /// @param open a port, a range of ports or a service of firewalld
    private static boolean lets(String open, String port) {
        String[] wanted = port.split("/");
        String[] parts = open.split("/");
        if (parts.length < 2) {
            return open.equals(SERVICE);
        }
        String[] range = parts[0].split("-");
        int number = Integer.parseInt(wanted[0]);
        return parts[1].equalsIgnoreCase(wanted[1]) && Numbers.integer(range[0]).filter(first -> first <= number).isPresent()
                && Numbers.integer(range[range.length - 1]).filter(last -> number <= last).isPresent();
    }
}
