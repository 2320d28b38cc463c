package org.quorate.compose.cabling;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.quorate.address.Subnet;
import org.quorate.analysis.Facts;
import org.quorate.compose.Draft;
import org.quorate.compose.Fresh;
import org.quorate.compose.Offer;
import org.quorate.compose.Verdict;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Network;
import org.quorate.model.edit.Edit;

/// Offers a cable between two hosts for a Corosync link or for replication. Each offer is one row of the cabling dialog.
public final class DirectCableOffers {

    private static final int USUAL_STORAGE_SUBNET = 3;

    private final Draft draft;
    private final Host from;
    private final Host to;
    private final List<ElementId> ends;
    private final CablingSetup setup;

    private DirectCableOffers(Draft draft, Host from, Host to) {
        this.draft = draft;
        this.from = from;
        this.to = to;
        ends = List.of(from.id(), to.id());
        setup = new CablingSetup(draft.design(), draft.facts(), ends);
    }

    public static Verdict between(Draft draft, Host from, Host to) {
        DirectCableOffers cable = new DirectCableOffers(draft, from, to);
        List<Offer> offers = cable.rows().stream().map(cable::offer).toList();
        return offers.isEmpty() ? Verdict.refused("A direct cable cannot connect a node to a host outside the cluster. Use a switch")
                : new Verdict.Offers(offers);
    }

    /// Networks that wait for their cables come before new ones.
    private List<CableRow> rows() {
        List<CableRow> free = setup.proposal().stream().filter(this::isFree).toList();
        List<CableRow> rows = new ArrayList<>(free.stream().filter(row -> row.link().isPresent() && !setup.isNew(row)).toList());
        Optional<CableRow> ring = free.stream().filter(row -> row.link().isPresent() && setup.isNew(row)).findFirst()
                .or(() -> NewRing.of(draft.design(), draft.facts()).map(next -> row(next.network(), OptionalInt.of(next.link()))));
        ring.filter(row -> isFree(row) && rows.stream().noneMatch(other -> other.link().equals(row.link()))).ifPresent(rows::add);
        free.stream().filter(row -> row.purpose() == Network.Purpose.STORAGE && !setup.isNew(row)).findFirst()
                .or(() -> Optional.of(replication()).filter(this::isFree)).ifPresent(rows::add);
        return rows;
    }

    private boolean isFree(CableRow row) {
        return row.pattern() != CablePattern.DIRECT && setup.patterns(row).contains(CablePattern.DIRECT);
    }

    private CableRow replication() {
        Fresh fresh = draft.fresh();
        String name = fresh.wanted("replication");
        Optional<String> subnet = new SubnetChoice(draft.topology()).unused(USUAL_STORAGE_SUBNET, ends.size()).map(Subnet::toString);
        return row(new Network(fresh.id(Network.class, name), name, Network.Purpose.STORAGE, subnet, false), OptionalInt.empty());
    }

    private static CableRow row(Network network, OptionalInt link) {
        return new CableRow(network, link, true, CablePattern.ONE_SWITCH, false);
    }

    private Offer offer(CableRow row) {
        String use = row.link().isPresent() ? "Corosync link " + row.link().getAsInt() : "replication";
        List<CableRow> rows = List.of(row.withWanted(true).withPattern(CablePattern.DIRECT));
        Edit edit = Edit.of("Cable %s to %s".formatted(from.name(), to.name()),
                design -> new CablingSetup(design, Facts.of(design.topology()), ends).result(rows).design());
        return new Offer("A direct cable for %s (network %s)".formatted(use, row.network().name()), edit, List.of(from.id()));
    }
}
