package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.advice.cure.Candidate.Effort;
import org.quorate.analysis.nodes.Node;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Rack;

/// Spreads a cluster that is in one rack over three racks, and its remote nodes over the same ones.
final class SpreadOverRacks implements StandardDesign {

    private static final int RACKS = 3;
    private static final int MOST_HOSTS = 16;

    @Override
    public boolean isRepeatable() {
        return false;
    }

    @Override
    public List<Candidate> against(Trouble trouble) {
        List<Node> members = trouble.facts().nodes().clusterNodes();
        List<Host> memberHosts = movableHosts(members, trouble);
        List<Optional<ElementId>> places = memberHosts.stream().map(Host::place).distinct().toList();
        if (members.size() < RACKS || memberHosts.size() < members.size() || places.size() != 1) {
            return List.of();
        }
        Rack failed = trouble.topology().find(places.getFirst(), Rack.class).orElse(null);
        List<Host> remoteHosts = movableHosts(trouble.facts().nodes().of(Node.Kind.REMOTE).toList(), trouble).stream()
                .filter(host -> host.place().equals(places.getFirst())).toList();
        if (failed == null || trouble.outage().works(failed.id()) || !trouble.works(failed.site())
                || memberHosts.size() + remoteHosts.size() > MOST_HOSTS) {
            return List.of();
        }
        return List.of(spreading(List.of(memberHosts, remoteHosts), failed, trouble));
    }

    private static List<Host> movableHosts(List<Node> nodes, Trouble trouble) {
        return nodes.stream().filter(node -> MoveHost.isMovable(node, trouble))
                .flatMap(node -> trouble.topology().find(node.machine(), Host.class).stream()).toList();
    }

    private static Candidate spreading(List<List<Host>> hostsByKind, Rack failed, Trouble trouble) {
        EditSequence edits = new EditSequence(trouble);
        List<ElementId> racks = new ArrayList<>(List.of(failed.id()));
        trouble.topology().all(Rack.class).filter(rack -> rack.site().equals(failed.site()) && trouble.outage().works(rack.id()))
                .limit(RACKS - 1).forEach(rack -> racks.add(rack.id()));
        while (racks.size() < RACKS) {
            racks.add(edits.drop(PaletteItem.RACK, failed.site()));
        }
        for (List<Host> hosts : hostsByKind) {
            for (int i = 0; i < hosts.size(); i++) {
                if (i % RACKS != 0) {
                    edits.move(hosts.get(i), racks.get(i % RACKS));
                }
            }
        }
        return new Candidate(edits.edit("Spread the nodes over three racks"), Optional.of(failed.id()), Effort.MACHINE);
    }
}
