package org.quorate.rules.network;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.address.IpAddress;
import org.quorate.analysis.Facts;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.analysis.addresses.ResolvedName;
import org.quorate.analysis.interfaces.ForeignAddress;
import org.quorate.analysis.interfaces.NodeMachines;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.votes.Votes;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.model.ClusterNode;
import org.quorate.model.Machine;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;

final class Net21NodesMeet extends BuiltInRule {

    static final String RESOLUTION = "resolution";

    Net21NodesMeet() {
        super(declare("NET-21").goalImpact(GoalImpact.ANY).caseImpact(GoalImpact.NEVER_WORKS, "no-cluster")
                .traits(Trait.ADDRESSES, Trait.CABLES));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<ClusterNode> nodes = facts.topology().all(ClusterNode.class).toList();
        Stream<Problem> listed = nodes.stream().filter(_ -> nodes.size() > 1).flatMap(node -> node.addresses().stream()
                .filter(Net21NodesMeet::isLoopback).limit(1)
                .map(address -> Problem.of("%s uses the loopback address %s for corosync.".formatted(node.name(), address),
                        node.id()).withCase(loopbackCase(facts)).atValue(address)
                        .because("The other nodes cannot reach this address, so the node never joins the cluster.")));
        Stream<Problem> bound = facts.topology().cluster().corosync().links().stream()
                .filter(_ -> nodes.stream().allMatch(node -> node.addresses().isEmpty()))
                .flatMap(link -> Stream.ofNullable(link.options().get("bindnetaddr"))).filter(Net21NodesMeet::isLoopback)
                .map(address -> Problem.of("bindnetaddr is the loopback address %s.".formatted(address))
                        .withCase("loopback").at("bindnetaddr", address)
                        .because("The nodes cannot reach each other, so each node forms its own cluster."));
        return Stream.of(listed, bound, ResolvedLinks.in(facts), nodes.stream().flatMap(node -> foreign(facts, node)),
                nodes.stream().skip(1).flatMap(node -> crossed(nodes.getFirst(), node).stream())).flatMap(each -> each);
    }

    /// Corosync finds its node by the host name, so two nodes with swapped addresses do not exchange their hosts.
    ///
    /// Source: observed with Corosync 3.1
    private static Optional<String> owner(Facts facts, Node node, String address) {
        return ForeignAddress.owner(facts, node, address).or(() -> NodeMachines.of(facts).otherThanStated(node).map(Machine::name));
    }

    private static Stream<Problem> foreign(Facts facts, ClusterNode node) {
        return node.addresses().stream().flatMap(address -> facts.nodes().find(node.name())
                .flatMap(each -> owner(facts, each, address))
                .map(owner -> Problem.of("The corosync address %s of %s belongs to %s.".formatted(address, node.name(), owner), node.id())
                        .withCase("foreign").atValue(address).because(
                                "Corosync receives nothing at that address, so the node never joins the cluster."))
                .stream());
    }

    /// No resource runs if every node is alone, and a node alone never has quorum.
    static String loopbackCase(Facts facts) {
        Votes votes = facts.votes();
        boolean needsOthers = votes.device() == 0
                && (votes.waitForAll() || votes.nodes().values().stream().allMatch(own -> own < votes.quorum()))
                && facts.topology().cluster().property("no-quorum-policy").filter("ignore"::equalsIgnoreCase).isEmpty();
        return needsOthers && facts.topology().all(ClusterNode.class).allMatch(node -> isAlone(facts, node)) ? "no-cluster" : "loopback";
    }

    private static boolean isAlone(Facts facts, ClusterNode node) {
        for (String address : node.addresses()) {
            ResolvedName resolved = ResolvedName.of(facts, address);
            if (!isLoopback(address) && resolved.nodes().entrySet().stream()
                    .noneMatch(each -> Addresses.isLoopback(each.getKey()) && each.getValue().contains(node.name()))) {
                return false;
            }
        }
        return !node.addresses().isEmpty();
    }

    private static boolean isLoopback(String address) {
        return address.equals("localhost") || Addresses.isLoopback(address);
    }

    /// The size of the networks is not known, so that this is a guess.
    private static Optional<Problem> crossed(ClusterNode first, ClusterNode node) {
        List<String> ones = first.addresses();
        List<String> others = node.addresses();
        return ones.size() < 2 || others.size() < 2 || areNear(ones.get(0), others.get(0)) || !areNear(ones.get(0), others.get(1))
                || !areNear(ones.get(1), others.get(0)) ? Optional.empty()
                        : Optional.of(Problem
                                .of("%s has %s on its first link and %s on its second, but %s lists these networks in the opposite order."
                                        .formatted(node.name(), others.get(0), others.get(1), first.name()), node.id())
                                .withCase("crossed").atValue(others.get(0))
                                .as(Severity.WARNING)
                                .because("Each link then connects two different networks, and stays down unless they are routed."));
    }

    private static boolean areNear(String one, String other) {
        return IpAddress.parse(other).flatMap(address -> Addresses.parsed(one).map(address.usualSubnet()::contains)).orElse(false);
    }
}
