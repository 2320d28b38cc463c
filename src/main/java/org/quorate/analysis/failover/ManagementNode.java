package org.quorate.analysis.failover;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Primitive;

/// Recognises a cluster whose only cluster node manages remote nodes, between which the services fail over.
public final class ManagementNode {

    private ManagementNode() {
    }

    public static Optional<Node> of(Facts facts) {
        List<Node> members = facts.nodes().clusterNodes();
        return members.size() == 1 && facts.nodes().of(Node.Kind.REMOTE).count() > 1 ? Optional.of(members.getFirst()) : Optional.empty();
    }

    /// Whether there is such a node, and it can run only connections and fence devices. Fencing it would recover nothing.
    public static boolean runsNoService(Facts facts) {
        return of(facts).filter(node -> facts.resources().topLevel().filter(resource -> facts.locations().allows(resource, node))
                .allMatch(resource -> resource instanceof Primitive each && (facts.isFenceDevice(each) || facts.isRemoteConnection(each))))
                .isPresent();
    }
}
