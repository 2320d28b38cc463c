package org.quorate.advice.cure;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Node;
import org.quorate.simulate.fencing.FencingBuilder;
import org.quorate.advice.cure.Candidate.Effort;
import org.quorate.text.Names;

/// Nodes that cannot be fenced get a watchdog, which needs neither power nor network from elsewhere.
///
/// Source: sbd(8); Pacemaker Explained, `stonith-watchdog-timeout`, and `fence_watchdog`, which alone covers remote nodes. Of two nodes
/// without a quorum device both would be reset, and of two halves all
final class FenceByWatchdog implements Cure {

    @Override
    public List<Candidate> against(Trouble trouble) {
        List<Node> nodes = FencingBuilder.needingWatchdog(trouble.facts(), trouble.unfenced());
        // A watchdog is unsafe for a remote node, so the cluster nodes are also tried alone.
        return Stream.of(nodes.stream().filter(Node::isClusterNode).toList(), nodes).distinct().filter(some -> !some.isEmpty())
                .map(some -> Candidate.of(label(some, trouble), some.getFirst().machine().or(() -> Optional.of(some.getFirst().element())),
                        Effort.EQUIPMENT, design -> new FencingBuilder(design).addWatchdog(some).build())
                        .needing("Install sbd, and test the hardware watchdog of each host.").asTotal()).toList();
    }

    /// Includes the nodes of earlier candidates.
    private static String label(List<Node> added, Trouble trouble) {
        Facts facts = trouble.unchanged().facts();
        List<Node> nodes = facts.nodes().all().stream()
                .filter(node -> added.contains(node) || (trouble.facts().fencing().isByWatchdog(node) && !facts.fencing().isByWatchdog(node)))
                .toList();
        String names = Names.listed(nodes.stream().map(Node::name).toList(), 3);
        if (!facts.fencing().isByWatchdog()) {
            Stream<String> remote = nodes.stream().filter(node -> !node.isClusterNode()).map(Node::name);
            return "Enable watchdog fencing for %s (diskless SBD, stonith-watchdog-timeout)"
                    .formatted(Names.listed(Stream.concat(Stream.of("all cluster nodes"), remote).toList(), 3));
        }
        return "Enable watchdog fencing for %s (fence_watchdog)".formatted(names);
    }
}
