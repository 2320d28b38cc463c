package org.quorate.rules.remote.names;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.address.IpAddress;
import org.quorate.analysis.Facts;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.analysis.addresses.ResolvedName;
import org.quorate.analysis.interfaces.ForeignAddress;
import org.quorate.analysis.interfaces.PortAddresses;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Remote;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.model.Machine;
import org.quorate.model.Network;
import org.quorate.model.Port;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.ResourceRemedy;
import org.quorate.text.Names;

final class Rem25PortAndAddress extends BuiltInRule {

    Rem25PortAndAddress() {
        super(declare("REM-25").goalImpact(GoalImpact.ANY));
    }

    @Override
    public Set<Trait> traits(Problem problem) {
        boolean canAssign = problem.caseId().filter(Set.of("no-address", "other-address")::contains).isPresent();
        return canAssign ? Set.of(Trait.NEEDS_ADDRESSES, Trait.ADDRESSES) : Set.of(Trait.ADDRESSES);
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        String usual = usualPort(facts.remotes());
        return facts.remotes().stream().flatMap(remote -> Stream.concat(address(facts, remote), port(remote, usual)));
    }

    private static String usualPort(List<Remote> remotes) {
        Map<String, Long> counts = remotes.stream().collect(Collectors.groupingBy(Remote::port, LinkedHashMap::new, Collectors.counting()));
        return counts.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey).orElse(Remote.DEFAULT_PORT);
    }

    private static Stream<Problem> address(Facts facts, Remote remote) {
        Node node = remote.node();
        ResolvedName resolved = ResolvedName.of(facts, remote.writtenAddress().orElse(node.name()));
        Optional<Problem> misresolved = misresolved(facts, remote, resolved);
        if (misresolved.isPresent() || (resolved.resolvingNodes() > 0 && resolved.resolvingNodes() == facts.nodes().clusterNodes().size())) {
            return misresolved.stream();
        }
        if (remote.writtenAddress().isPresent()) {
            return other(facts, remote, remote.writtenAddress().get());
        }
        Problem problem = Problem.of(capital(node) + " has no address, so its name must resolve on every cluster node.", node.element())
                .withCase("no-address");
        return Stream.of(drawnAddress(facts, node).map(address -> problem.fix(set(remote, remote.addressOption(), address)))
                .orElse(problem.as(Severity.INFO)));
    }

    /// Finds a cluster node that resolves the name of the node to the wrong address, or that lacks the entry which others have.
    private static Optional<Problem> misresolved(Facts facts, Remote remote, ResolvedName resolved) {
        List<Port> ports = ports(facts, remote.node()).toList();
        List<String> answers = new ArrayList<>();
        List<String> wrong = new ArrayList<>();
        for (String address : resolved.nodes().keySet()) {
            answers.add("%s on %s".formatted(address, Names.listed(resolved.resolving(address), 3)));
            boolean isForeign = !PortAddresses.canHave(facts.topology(), ports, address);
            if (isForeign || Addresses.isLoopback(address)) {
                wrong.add(answers.getLast());
            }
        }
        if (!wrong.isEmpty()) {
            return Optional.of(unreachable(remote, resolved, "resolves to %s. That is not the node's address".formatted(wrong.getFirst()))
                    .because("The cluster connects to the wrong host, or to none."));
        }
        if (resolved.nodes().keySet().stream().map(IpAddress::isV6).distinct().count() < answers.size()) {
            return Optional.of(unreachable(remote, resolved, "resolves to " + String.join(", but to ", answers))
                    .because("Some cluster nodes connect to the wrong host, or to none."));
        }
        return answers.isEmpty() || resolved.silent().isEmpty() ? Optional.empty()
                : Optional.of(unreachable(remote, resolved,
                        "resolves to %s, but is not in /etc/hosts on %s".formatted(answers.getFirst(), Names.listed(resolved.silent(), 3)))
                        .because("Unless DNS has the name, the connection fails when it moves there."));
    }

    private static Problem unreachable(Remote remote, ResolvedName resolved, String fault) {
        return Problem.of("%s is reached at the name %s, which %s.".formatted(capital(remote.node()), resolved.name(), fault),
                remote.node().element()).withCase("resolution").atValue(resolved.name());
    }

    /// The machine has other addresses than the one at which the cluster looks for it.
    private static Stream<Problem> other(Facts facts, Remote remote, String written) {
        List<String> drawn = drawnAddresses(facts, remote.node());
        List<Port> ports = ports(facts, remote.node()).toList();
        if (PortAddresses.canHave(facts.topology(), ports, written)) {
            return Stream.empty();
        }
        List<String> networks = ports.stream().flatMap(port -> facts.topology().find(port.network(), Network.class).stream())
                .map(Network::name).distinct().toList();
        String actual = drawn.isEmpty() ? "ports only in " + Names.listed(networks) : Names.listed(drawn);
        Problem problem = Problem.of("%s is configured with address %s, but its host has %s."
                .formatted(capital(remote.node()), written, actual), remote.node().element())
                .because("The cluster connects to the wrong host, or to none.")
                .withCase("other-address").at(remote.addressOption());
        Optional<String> owner = ForeignAddress.owner(facts, remote.node(), written);
        if (owner.isPresent()) {
            problem = problem.because("That address belongs to %s.".formatted(owner.get())).as(Severity.ERROR);
        }
        for (String address : drawn) {
            problem = problem.choice(set(remote, remote.addressOption(), Addresses.plain(address)));
        }
        return Stream.of(problem);
    }

    private static Optional<String> drawnAddress(Facts facts, Node node) {
        return drawnAddresses(facts, node).stream().findFirst();
    }

    private static List<String> drawnAddresses(Facts facts, Node node) {
        return ports(facts, node).flatMap(port -> port.fixedAddress().stream()).toList();
    }

    private static Stream<Port> ports(Facts facts, Node node) {
        return facts.topology().find(node.machine(), Machine.class).stream().flatMap(machine -> machine.ports().stream());
    }

    private static Stream<Problem> port(Remote remote, String usual) {
        return remote.port().equals(usual) ? Stream.empty()
                : Stream.of(Problem.of(capital(remote.node()) + " uses port " + remote.port()
                + ", but the other nodes use " + usual + ".", remote.node().element())
                        .because("The connection fails unless PCMK_remote_port on that node specifies the same port.")
                        .withCase("other-port").at(remote.portOption()).fix(set(remote, remote.portOption(), usual)));
    }

    private static Edit set(Remote remote, String option, String value) {
        return switch (remote.node().kind()) {
            case GUEST -> Remedy.setMeta(remote.resource(), option, value);
            case REMOTE, CLUSTER -> ResourceRemedy.setParameter(remote.resource(), option, value);
        };
    }

    private static String capital(Node node) {
        return (node.kind() == Node.Kind.GUEST ? "Guest node " : "Remote node ") + node.name();
    }
}
