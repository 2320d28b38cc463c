package org.quorate.rules.network;

import static org.quorate.rules.network.Net16AddressesInTheirNetwork.NO_NETWORK;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Remote;
import org.quorate.finding.Severity;
import org.quorate.model.ElementId;
import org.quorate.model.Machine;
import org.quorate.model.Network;
import org.quorate.rules.Problem;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Reports for NET-16 the addresses that are in no network, in a design that describes the networks of all its cluster nodes.
final class AddressesWithoutNetwork {

    private static final int NAMED = 3;

    private record Use(String owner, ElementId subject, String address) {}

    private AddressesWithoutNetwork() {
    }

    static Stream<Problem> in(Facts facts) {
        List<Network> networks = facts.topology().all(Network.class).toList();
        List<String> subnets = networks.stream().flatMap(network -> network.subnet().stream()).toList();
        boolean areNodesConnected = facts.nodes().clusterNodes().stream().allMatch(node -> hasPorts(facts, node));
        if (subnets.isEmpty() || subnets.size() < networks.size() || !areNodesConnected) {
            return Stream.empty();
        }
        List<Use> uses = new ArrayList<>();
        for (Remote remote : facts.remotes()) {
            // REM-25 compares the address with the ports of a machine.
            if (!hasPorts(facts, remote.node())) {
                remote.writtenAddress().filter(address -> isOutside(address, subnets))
                        .ifPresent(address -> uses.add(new Use(remote.node().name(), remote.node().element(), address)));
            }
        }
        return Problem.byCause(uses, _ -> NO_NETWORK, same -> problem(same, subnets));
    }

    private static boolean hasPorts(Facts facts, Node node) {
        return facts.topology().find(node.machine(), Machine.class).filter(machine -> !machine.ports().isEmpty()).isPresent();
    }

    /// A host name, or an invalid subnet, gives no answer.
    private static boolean isOutside(String address, List<String> subnets) {
        return subnets.stream().allMatch(subnet -> Addresses.isIn(address, subnet).equals(Optional.of(false)));
    }

    private static Problem problem(List<Use> uses, List<String> subnets) {
        String addresses = Names.listed(uses.stream().map(use -> "%s (%s)".formatted(use.owner(), use.address())).toList(), NAMED);
        String message = "The %s of %s %s in no network of the design.".formatted(Count.form(uses.size(), "address", "addresses"),
                addresses, Count.form(uses.size(), "is", "are"));
        return Problem.of(message, uses.stream().map(Use::subject).toList()).withCase(NO_NETWORK)
                .atValue(uses.getFirst().address()).as(Severity.WARNING)
                .because("The design has only %s. Without a router, the cluster cannot connect to %s."
                        .formatted(Names.listed(subnets, NAMED), Count.form(uses.size(), "this node", "these nodes")));
    }
}
