package org.quorate.rules.network;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.paths.Links;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.model.ClusterNode;
import org.quorate.model.ElementId;
import org.quorate.model.Machine;
import org.quorate.model.Port;
import org.quorate.model.Topology;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.text.Count;
import org.quorate.text.Names;

final class Net13StaticAddresses extends BuiltInRule {

    Net13StaticAddresses() {
        super(declare("NET-13"));
    }

    @Override
    public Set<Trait> traits(Problem problem) {
        return problem.caseId().filter("no-address"::equals).isPresent() ? Set.of(Trait.NEEDS_ADDRESSES, Trait.ADDRESSES)
                : Set.of(Trait.ADDRESSES);
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return Stream.concat(leased(facts), lacking(facts.topology()));
    }

    /// An imported corosync.conf is written as it came.
    private static Stream<Problem> lacking(Topology topology) {
        List<ClusterNode> bare =
                topology.all(ClusterNode.class).filter(node -> node.addresses().stream().allMatch(String::isBlank)).toList();
        return bare.isEmpty() || topology.cluster().corosync().imported() ? Stream.empty() : Stream.of(Problem.alike(bare,
                some -> Problem
                        .of("%s %s no corosync address.".formatted(Names.listed(some.stream().map(ClusterNode::name).toList(), 3),
                                Count.form(some.size(), "has", "have")), some.stream().map(ClusterNode::id).toList()).withCase("no-address")
                        .because("Without addresses, the export has no corosync.conf and its script does not set up a cluster.")
                        .as(Severity.INFO)));
    }

    private static Stream<Problem> leased(Facts facts) {
        Set<ElementId> carrying = IntStream.range(0, Links.of(facts).count()).mapToObj(Links.of(facts)::network).flatMap(Optional::stream)
                .collect(Collectors.toSet());
        List<Machine> dynamic = facts.nodes().clusterNodes().stream().flatMap(node -> Links.of(facts).plugged(node.machine()).stream())
                .distinct()
                .filter(machine -> machine.ports().stream().filter(Port::isDynamic).map(Port::network).anyMatch(carrying::contains))
                .toList();
        return dynamic.isEmpty() ? Stream.empty() : Stream.of(Problem.of("%s %s DHCP for the corosync address."
                .formatted(Names.listed(dynamic.stream().map(Machine::name).toList(), 3), Count.form(dynamic.size(), "uses", "use")),
                dynamic.stream().map(Machine::id).toList()).withCase("dhcp").atValue("dhcp")
                .because("If the lease expires or the address changes, the node becomes unreachable."));
    }
}
