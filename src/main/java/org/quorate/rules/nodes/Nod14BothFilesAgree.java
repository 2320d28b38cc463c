package org.quorate.rules.nodes;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.finding.Severity;
import org.quorate.model.ClusterNode;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.rules.Remedy;
import org.quorate.simulate.schedule.StartupFencing;
import org.quorate.text.Names;

final class Nod14BothFilesAgree extends BuiltInRule {

    Nod14BothFilesAgree() {
        super(declare("NOD-14"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return Stream.concat(facts.strays().stream().map(node -> problem(facts, node)),
                facts.unseen().stream().map(Nod14BothFilesAgree::unseen));
    }

    private static Problem unseen(ClusterNode node) {
        return Problem.of("Node %s is in corosync.conf but not in the CIB.".formatted(node.name()), node.id())
                .withCase("only-in-corosync")
                .because("Its vote is still expected, so quorum is calculated as if a node had failed.")
                .because("If the node has left the cluster, remove it from corosync.conf on all nodes. If it is new, start it.")
                .meant(Remedy.remove(node));
    }

    private static Problem problem(Facts facts, ClusterNode node) {
        boolean blocksStart = StartupFencing.failsFor(facts, node);
        String impact = blocksStart ? " At a cold start, Pacemaker must fence the node. No device can, so services do not start." : "";
        Problem problem = Problem.of("Node %s is in the CIB but not in corosync.conf.%s".formatted(node.name(), impact), node.id())
                .withCase("only-in-cib")
                .because("The node cannot join. If it has left the cluster, run crm_node --remove %s.".formatted(node.name()))
                .because("If the node was renamed, update the CIB. If it is new, add its addresses.");
        if (blocksStart) {
            return problem.as(Severity.ERROR);
        }
        Optional<FenceDevice> device = facts.fencing().devices().stream()
                .filter(each -> each.enabled() && each.reach(node.name()) == FenceDevice.Reach.YES).findFirst();
        List<String> open = facts.nodes().clusterNodes().stream().filter(member -> !facts.fencing().isCovered(member))
                .map(member -> member.name()).toList();
        return device.isEmpty() || open.isEmpty() ? problem
                : problem.as(Severity.ERROR)
                        .because("%s targets this node, but no fence device targets %s."
                                .formatted(device.get().name(), Names.listed(open, 3)));
    }
}
