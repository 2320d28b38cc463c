package org.quorate.rules.nodes;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.FenceDevice;
import org.quorate.finding.Severity;
import org.quorate.model.ClusterNode;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.rules.Rule;
import org.quorate.text.Names;

final class Nod14BothFilesAgree implements Rule {

    @Override
    public String id() {
        return "NOD-14";
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return Stream.concat(facts.strays().stream().map(node -> problem(facts, node)),
                facts.unseen().stream().map(Nod14BothFilesAgree::unseen));
    }

    private static Problem unseen(ClusterNode node) {
        return Problem.of("%s is in corosync.conf, and the CIB has no such node.".formatted(node.name()), node.id())
                .withCase("only-in-corosync")
                .because("Its vote is expected all the same: while it is away, quorum is counted as if a node had failed.")
                .because("If it has left, remove it from corosync.conf on all nodes. If it is to join, start it.")
                .meant(Remedy.remove(node));
    }

    private static Problem problem(Facts facts, ClusterNode node) {
        Problem problem = Problem.of("%s is in the CIB, and corosync.conf has no such node.".formatted(node.name()), node.id())
                .withCase("only-in-cib")
                .because("It is no member. If it has left, remove it with crm_node --remove %s.".formatted(node.name()))
                .because("If it has another name now, write that in the CIB. If it is to join, give it its addresses.");
        Optional<FenceDevice> device = facts.fencing().devices().stream()
                .filter(each -> each.enabled() && each.reach(node.name()) == FenceDevice.Reach.YES).findFirst();
        List<String> open = facts.nodes().clusterNodes().stream().filter(member -> !facts.fencing().isCovered(member))
                .map(member -> member.name()).toList();
        return device.isEmpty() || open.isEmpty() ? problem
                : problem.as(Severity.ERROR)
                        .because("%s fences it, and nothing fences %s.".formatted(device.get().name(), Names.listed(open, 3)));
    }
}
