package org.quorate.rules.remote.spread;

import java.util.List;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Resource;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Problem;
import org.quorate.rules.ResourceRemedy;

/// The remedy for what may run on remote and guest nodes by oversight.
final class ClusterNodesOnly {

    private ClusterNodesOnly() {
    }

    /// Offers it unless a guest node has the name of a cluster node (REM-03): Pacemaker takes that one for a guest node then.
    static Problem offer(Facts facts, Problem problem, Resource resource) {
        return offer(facts, problem, resource, isMachine(facts, resource));
    }

    /// The same where somebody has said where it runs, and may have meant the rest.
    static Problem ask(Facts facts, Problem problem, Resource resource) {
        return offer(facts, problem, resource, false);
    }

    private static Problem offer(Facts facts, Problem problem, Resource resource, boolean sure) {
        List<Node> members = facts.nodes().clusterNodes();
        boolean taken = facts.nodes().of(Node.Kind.GUEST)
                .anyMatch(guest -> members.stream().anyMatch(node -> node.name().equalsIgnoreCase(guest.name())));
        Edit edit = ResourceRemedy.onlyOnClusterNodes(resource.name());
        return taken ? problem : sure ? problem.fix(edit) : problem.choice(edit);
    }

    /// A service may be meant for the guest nodes; a virtual machine is not.
    private static boolean isMachine(Facts facts, Resource resource) {
        return facts.resources().primitives(resource)
                .allMatch(each -> facts.topology().find(each.machine(), VirtualMachine.class).isPresent());
    }
}
