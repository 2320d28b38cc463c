package org.quorate.rules.remote.spread;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Clone;
import org.quorate.model.Resource;

/// The service of each guest node: the first one that prefers it, or that can run only on guest nodes. Clones are left out.
final class GuestOwners {

    private final Map<String, String> byNode = new HashMap<>();

    GuestOwners(Facts facts) {
        for (Resource resource : facts.resources().topLevel().filter(each -> !(each instanceof Clone)).toList()) {
            List<Node> allowed = facts.locations().allowed(resource);
            boolean isConfined = allowed.stream().allMatch(GuestOwners::isGuest);
            for (Node node : isConfined ? allowed : facts.locations().preferred(resource)) {
                if (isGuest(node)) {
                    byNode.putIfAbsent(node.name(), resource.name());
                }
            }
        }
    }

    static boolean isGuest(Node node) {
        return node.kind() == Node.Kind.GUEST;
    }

    Optional<String> of(Node node) {
        return Optional.ofNullable(byNode.get(node.name()));
    }
}
