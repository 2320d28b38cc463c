package org.quorate.simulate.explain;

import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.nodes.Node;
import org.quorate.simulate.schedule.NodeScore;
import org.quorate.text.Names;

/// Names a few nodes and counts many: `node1, node2 and 64 guests`.
final class NodeNames {

    private static final int NAMED = 3;

    private NodeNames() {
    }

    static String of(List<NodeScore> nodes) {
        return Names.listed(nodes.stream()
                .collect(Collectors.groupingBy(NodeScore::kind, TreeMap::new, Collectors.mapping(NodeScore::node, Collectors.toList())))
                .entrySet().stream().flatMap(kind -> kind.getValue().size() > NAMED
                        ? Stream.of(counted(kind.getKey(), kind.getValue().size())) : kind.getValue().stream())
                .toList());
    }

    /// @param count at least 2
    static String counted(Node.Kind kind, int count) {
        return count + switch (kind) {
            case CLUSTER -> " cluster nodes";
            case REMOTE -> " remote nodes";
            case GUEST -> " guests";
        };
    }
}
