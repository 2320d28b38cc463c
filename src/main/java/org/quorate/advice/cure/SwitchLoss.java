package org.quorate.advice.cure;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.paths.Attachment;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.Links;
import org.quorate.analysis.paths.NetworkPath;
import org.quorate.compose.cabling.SpareRings;
import org.quorate.compose.cabling.SwitchPair;
import org.quorate.compose.consequences.NewLinks;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Machine;
import org.quorate.model.Network;
import org.quorate.model.Switch;
import org.quorate.simulate.whatif.reach.CutFlow;
import org.quorate.text.Names;

/// The networks that need another path after a switch has failed.
///
/// @param shared the networks with cut traffic besides Corosync's. Only a bond protects that traffic
/// @param rings  the other networks of the cut Corosync links, in the order of the links; empty if the cluster stays together
record SwitchLoss(Switch failed, List<ElementId> shared, List<ElementId> rings, Trouble trouble) {

    private static final int MOST_SWITCHES = 3;
    private static final int NAMED = 3;

    static Stream<SwitchLoss> in(Trouble trouble) {
        return trouble.cutting(Switch.class).limit(MOST_SWITCHES).map(failed -> of(failed, trouble)).filter(loss -> !loss.all().isEmpty());
    }

    private static SwitchLoss of(Switch failed, Trouble trouble) {
        List<CutFlow> cuts = trouble.cuts().filter(cut -> cut.state().cutBy().contains(Part.of(failed.id()))).toList();
        // While the cluster stays together, a cut Corosync link has another link beside it.
        boolean isSplit = trouble.outcomes().stream().anyMatch(outcome -> outcome.partitions().size() > 1)
                && cuts.stream().anyMatch(cut -> cut.route().flow().purpose() == Flow.Purpose.MEMBERSHIP);
        Set<ElementId> shared = new LinkedHashSet<>();
        Set<ElementId> rings = new LinkedHashSet<>();
        for (CutFlow cut : cuts) {
            Stream<NetworkPath> paths = cut.route().paths().stream();
            switch (cut.route().flow().purpose()) {
                case MEMBERSHIP -> rings.addAll(networks(paths.filter(_ -> isSplit), failed));
                // Without the split, nothing is fenced. And no bond helps a BMC or PDU whose only cable leads to the switch.
                case FENCING -> shared.addAll(networks(paths.filter(path -> !isSplit && !endsAt(path, failed)), failed));
                default -> shared.addAll(networks(paths, failed));
            }
        }
        rings.removeAll(shared);
        return new SwitchLoss(failed, List.copyOf(shared), List.copyOf(rings), trouble);
    }

    private static boolean endsAt(NetworkPath path, Switch device) {
        return path.to().endpoint().host().isEmpty() && path.to().attachment().flatMap(Attachment::through).equals(Optional.of(device
                .id()));
    }

    private static List<ElementId> networks(Stream<NetworkPath> paths, Switch device) {
        return paths.flatMap(path -> Stream.of(path.from(), path.to())).flatMap(end -> end.network().stream()).filter(device::carries)
                .toList();
    }

    /// Returns all networks in the order of the design.
    List<ElementId> all() {
        return trouble.topology().all(Network.class).map(Network::id).filter(id -> shared.contains(id) || rings.contains(id)).toList();
    }

    /// Returns the last of several Corosync links, if it carries nothing else. Its cables can move, and it then needs no bond.
    Optional<ElementId> spareRing() {
        Links links = Links.of(trouble.facts());
        return rings.isEmpty() || links.network(0).equals(Optional.of(rings.getLast())) || links.count() < 2 ? Optional.empty()
                : Optional.of(rings.getLast());
    }

    /// Returns the networks that need bonds, unless the cluster gets another Corosync link.
    List<ElementId> bonded() {
        return all().stream().filter(id -> spareRing().isEmpty() || shared.contains(id)).toList();
    }

    /// Bonds some networks across the failed switch and another one, and moves the spare ring to that one.
    Design sharedWith(ElementId second, List<ElementId> bonded, Design design) {
        SwitchPair pair = new SwitchPair(failed.id(), second);
        Design moved = spareRing().map(ring -> pair.moved(design, List.of(ring), Machine.class::isInstance)).orElse(design);
        return withStatedLinks(pair.bonded(moved, bonded, id -> id.equals(second) || trouble.outage().works(id)));
    }

    /// Names the networks of the cut links, as the cabling dialog does. The rules see the bond of a link only through its network.
    Design withStatedLinks(Design design) {
        Links links = Links.of(trouble.facts());
        Set<ElementId> unnamed = new LinkedHashSet<>();
        trouble.cuts().filter(cut -> cut.route().flow().purpose() == Flow.Purpose.MEMBERSHIP)
                .forEach(cut -> unnamed.addAll(networks(cut.route().paths().stream(), failed)));
        IntStream.range(0, links.count()).forEach(link -> links.network(link).ifPresent(unnamed::remove));
        Design stated = design;
        for (Network ring : trouble.topology().all(Network.class).filter(each -> unnamed.contains(each.id())).toList()) {
            int number = SpareRings.linkFor(ring, trouble.facts()).orElse(links.count());
            if (number < links.count()) {
                stated = NewLinks.linked(stated, number, ring);
            }
        }
        return stated;
    }

    String names(List<ElementId> networks) {
        return Names.listed(networks.stream().map(trouble::name).toList(), NAMED);
    }
}
