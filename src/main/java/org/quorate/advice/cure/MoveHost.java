package org.quorate.advice.cure;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.advice.cure.Candidate.Effort;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.PhysicalElement;
import org.quorate.model.PlaceTree;
import org.quorate.model.Rack;
import org.quorate.model.Site;
import org.quorate.model.edit.Edit;

/// One of the hosts that died with their rack or site moves into another one, with its power. A host that PDUs fence is not
/// moved, because its new outlets are unknown.
enum MoveHost implements Cure {
    WITHIN_SITE, TO_OTHER_SITE;

    private static final int MOST = 8;

    @Override
    public boolean isRepeatable() {
        return false;
    }

    @Override
    public List<Candidate> against(Trouble trouble) {
        return trouble.facts().nodes().all().stream().filter(node -> isMovable(node, trouble))
                .flatMap(node -> trouble.topology().find(node.machine(), Host.class).filter(host -> !trouble.works(host.place())).stream()
                        .flatMap(host -> places(host, trouble).filter(place -> suits(node, host, place, trouble)).map(place -> moving(node, host, place, trouble))))
                .limit(MOST).toList();
    }

    static boolean isMovable(Node node, Trouble trouble) {
        return node.kind() != Node.Kind.GUEST
                && trouble.facts().fencing().covering(node.name()).noneMatch(device -> device.agent() == FenceAgent.OUTLET);
    }

    /// A cluster node must not make its new place the one whose loss takes quorum.
    private boolean suits(Node node, Host host, Destination target, Trouble trouble) {
        PlaceTree tree = PlaceTree.of(trouble.topology());
        List<Node> members = trouble.facts().nodes().clusterNodes();
        long there = 1 + members.stream().filter(each -> each.machine().filter(id -> tree.isIn(id, target.place())).isPresent()).count();
        return tree.site(host).equals(target.site()) == (this == WITHIN_SITE) && (!node.isClusterNode() || 2 * there <= members.size());
    }

    private static Stream<Destination> places(Host host, Trouble trouble) {
        Optional<Rack> rack = trouble.topology().find(host.place(), Rack.class);
        Optional<ElementId> site = PlaceTree.of(trouble.topology()).site(host);
        Stream<Destination> drawn = emptiest(rack.isPresent() ? Rack.class : Site.class, trouble);
        if (!trouble.works(site)) {
            return Stream.concat(drawn, Stream.of(Destination.newSite(rack.isPresent(), trouble)));
        }
        return rack.isPresent() ? Stream.concat(drawn, Stream.of(Destination.newRack(site, trouble))) : drawn;
    }

    private static Stream<Destination> emptiest(Class<? extends PhysicalElement> kind, Trouble trouble) {
        return trouble.topology().all(kind).filter(place -> trouble.outage().works(place.id())).map(PhysicalElement.class::cast)
                .min(Comparator.comparing(place -> trouble.topology().all(Host.class).filter(each -> each.place().equals(Optional.of(place.id()))).count())).stream()
                .map(place -> Destination.existing(place.id(), trouble));
    }

    private static Candidate moving(Node node, Host host, Destination target, Trouble trouble) {
        EditSequence edits = new EditSequence(trouble);
        edits.apply(Edit.put("", target.added()));
        edits.move(host, target.place());
        return new Candidate(edits.edit("Move %s to %s".formatted(node.name(), target.phrase())), Optional.of(host.id()), Effort.MACHINE);
    }
}
