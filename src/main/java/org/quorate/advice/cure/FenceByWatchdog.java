package org.quorate.advice.cure;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.advice.cure.Candidate.Effort;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.ElementId;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.fencing.FencingBuilder;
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
                .map(some -> candidate(some, trouble)).toList();
    }

    /// Whether diskless SBD can be added for some nodes, and is as safe for them as a disk. That needs cluster nodes on their own hosts.
    static boolean suffices(Facts facts, List<Node> nodes) {
        return !FencingBuilder.needingWatchdog(facts, nodes).isEmpty() && nodes.stream().filter(node -> node.kind() != Node.Kind.GUEST)
                .allMatch(node -> node.isClusterNode() && !isVirtual(facts, node));
    }

    private static boolean isVirtual(Facts facts, Node node) {
        return facts.topology().find(node.machine(), VirtualMachine.class).isPresent();
    }

    /// The watchdog is the last level, behind the BMCs.
    static Edit edit(String label, List<Node> nodes, Trouble trouble) {
        List<Node> watched = Stream.concat(trouble.facts().nodes().clusterNodes().stream(), nodes.stream()).distinct().toList();
        Edit bmcs = AddFenceDevice.forUncovered(watched, trouble);
        return Edit.of(label, design -> new FencingBuilder(bmcs.apply(design)).addWatchdog(nodes).build());
    }

    private static Candidate candidate(List<Node> nodes, Trouble trouble) {
        Facts facts = trouble.facts();
        Optional<ElementId> shown = nodes.getFirst().machine().or(() -> Optional.of(nodes.getFirst().element()));
        // For nodes in VMs, a disk on an existing array comes first.
        Effort effort = nodes.stream().anyMatch(node -> isVirtual(facts, node)) ? Effort.MACHINE : Effort.EQUIPMENT;
        return new Candidate(edit(label(nodes, trouble), nodes, trouble), shown, effort).asTotal();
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
