package org.quorate.rules.network;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.paths.Links;
import org.quorate.finding.Trait;
import org.quorate.model.ClusterNode;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Problem;
import org.quorate.text.Count;

final class Net02SameLinksEverywhere extends BuiltInRule {

    Net02SameLinksEverywhere() {
        super(declare("NET-02").goalImpact(GoalImpact.ANY).traits(Trait.ADDRESSES));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        List<ClusterNode> nodes = facts.topology().all(ClusterNode.class).toList();
        Optional<ClusterNode> most = nodes.stream().max(Comparator.comparingInt(Links::countOf));
        return most.stream().flatMap(full -> nodes.stream().filter(node -> Links.countOf(node) < Links.countOf(full))
                .map(node -> Problem.of("%s has %s, but %s has %d."
                        .formatted(node.name(), count(Links.countOf(node)), full.name(), Links.countOf(full)),
                        node.id(), full.id())
                        .because("Corosync does not start unless every node has an address on every link.")));
    }

    private static String count(int addresses) {
        return addresses == 0 ? "no corosync address" : Count.of(addresses, "corosync address", "corosync addresses");
    }
}
