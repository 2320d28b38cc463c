package org.quorate.simulate.prevention;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Node;
import org.quorate.simulate.fencing.FencingBuilder;
import org.quorate.simulate.fencing.SbdSetup;
import org.quorate.simulate.prevention.Candidate.Effort;
import org.quorate.text.Names;

/// Nodes that cannot be fenced get a watchdog, which needs neither power nor network from elsewhere.
///
/// Source: sbd(8); Pacemaker Explained, `stonith-watchdog-timeout`, and `fence_watchdog`, which alone covers remote nodes. Of two nodes
/// without a quorum device both would be reset, and of two halves all
final class FenceByWatchdog implements Countermeasure {

    @Override
    public String kind() {
        return "watchdog fencing";
    }

    @Override
    public List<Candidate> against(Trouble trouble) {
        Facts facts = trouble.facts();
        List<Node> nodes = trouble.unfenced().stream().filter(node -> !facts.fencing().isByWatchdog(node) && FencingBuilder.hasRoom(facts, node))
                .filter(node -> node.isClusterNode() || facts.fenceAvailability().canFence(node)).toList();
        if (nodes.isEmpty() || facts.sbd().hasDisks() || !facts.fencing().isEnabled() || !SbdSetup.isSafeWithoutDisks(facts)) {
            return List.of();
        }
        Candidate candidate = Candidate.of(label(nodes, facts), nodes.getFirst().machine().or(() -> Optional.of(nodes.getFirst().element())), Effort.EQUIPMENT,
                design -> new FencingBuilder(design).addWatchdog(nodes).build());
        return List.of(candidate);
    }

    private static String label(List<Node> nodes, Facts facts) {
        String names = Names.listed(nodes.stream().map(Node::name).toList(), 3);
        if (!facts.fencing().isByWatchdog()) {
            Stream<String> remote = nodes.stream().filter(node -> !node.isClusterNode()).map(Node::name);
            return "Enable watchdog fencing for %s (diskless SBD, stonith-watchdog-timeout)"
                    .formatted(Names.listed(Stream.concat(Stream.of("all cluster nodes"), remote).toList(), 3));
        }
        return "Enable watchdog fencing for %s (fence_watchdog)".formatted(names);
    }
}
