package org.quorate.rules.network;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.address.IpAddress;
import org.quorate.analysis.Facts;
import org.quorate.analysis.paths.Links;
import org.quorate.finding.Trait;
import org.quorate.model.ClusterNode;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;

final class Net03OneFamilyPerLink extends BuiltInRule {

    Net03OneFamilyPerLink() {
        super(declare("NET-03").goalImpact(GoalImpact.NEVER_WORKS).traits(Trait.ADDRESSES));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<ClusterNode> nodes = facts.topology().all(ClusterNode.class).toList();
        return IntStream.range(0, Links.of(facts).count()).boxed().flatMap(link -> {
            Optional<ClusterNode> v4 = first(nodes, link, address -> IpAddress.parseV4(address).isPresent());
            Optional<ClusterNode> v6 = first(nodes, link, IpAddress::isV6);
            return v4.stream().flatMap(four -> v6.stream().map(six -> Problem.of("Corosync link %d uses IPv4 on %s but IPv6 on %s."
                    .formatted(link, four.name(), six.name()), four.id(), six.id())
                    .because("knet requires one address family per link, so the link cannot connect these nodes.")));
        });
    }

    private static Optional<ClusterNode> first(List<ClusterNode> nodes, int link, Predicate<String> family) {
        return nodes.stream().filter(node -> link < node.addresses().size() && family.test(node.addresses().get(link))).findFirst();
    }
}
