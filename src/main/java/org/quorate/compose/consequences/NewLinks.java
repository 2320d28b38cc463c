package org.quorate.compose.consequences;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.quorate.analysis.Facts;
import org.quorate.compose.DesignOrigin;
import org.quorate.compose.addresses.Numbering;
import org.quorate.compose.cabling.SpareRings;
import org.quorate.model.Corosync;
import org.quorate.model.Design;
import org.quorate.model.Network;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;

/// Makes a Corosync link of each cluster network that an edit has connected to all cluster nodes.
public final class NewLinks {

    private NewLinks() {
    }

    /// An imported cluster gets no link unasked, and a link that the user has removed does not return.
    static Edit added(Design before, Design after) {
        Edit edit = Edit.of("", design -> design);
        if (DesignOrigin.isImported(after.topology())) {
            return edit;
        }
        for (Network ring : SpareRings.in(after.topology())) {
            if (!SpareRings.reachesAllNodes(before.topology(), ring.id())) {
                edit = edit.then(added(ring, edit.apply(after)));
            }
        }
        return edit;
    }

    private static Edit added(Network ring, Design design) {
        OptionalInt number = SpareRings.linkFor(ring, Facts.of(design.topology()));
        if (number.isEmpty()) {
            return Edit.of("", same -> same);
        }
        Design addressed = linked(design, number.getAsInt(), ring);
        return Edit.of("", _ -> addressed).assuming(List.of(new Assumed("Corosync link " + number.getAsInt(), ring.name())));
    }

    /// Makes a network a Corosync link, and gives the cluster nodes their addresses on it.
    public static Design linked(Design design, int number, Network ring) {
        Design linked = Changes.corosync(design, corosync -> withLink(corosync, number, ring));
        return new Numbering(linked, Facts.of(linked.topology())).furtherLink(number).apply(linked);
    }

    private static Corosync withLink(Corosync corosync, int number, Network ring) {
        Map<Integer, Corosync.Link> links = new TreeMap<>();
        corosync.links().forEach(link -> links.put(link.number(), link));
        Map<String, String> options = Optional.ofNullable(links.get(number)).map(Corosync.Link::options).orElse(Map.of());
        links.put(number, new Corosync.Link(number, Optional.of(ring.id()), options));
        return corosync.withLinks(List.copyOf(links.values()));
    }
}
