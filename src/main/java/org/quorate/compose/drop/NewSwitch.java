package org.quorate.compose.drop;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.paths.Links;
import org.quorate.compose.Draft;
import org.quorate.compose.Fresh;
import org.quorate.compose.Offer;
import org.quorate.compose.Verdict;
import org.quorate.compose.cabling.CableChanges;
import org.quorate.model.Corosync;
import org.quorate.model.DirectCable;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Network;
import org.quorate.model.Switch;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;

/// Adds a switch from the palette. The existing networks are offered first, then new ones.
final class NewSwitch {

    private final Draft draft;
    private final Fresh fresh;
    private final String name;
    private final ElementId id;

    NewSwitch(Draft draft) {
        this.draft = draft;
        fresh = draft.fresh();
        name = fresh.next(draft.all(Switch.class).map(Switch::name), "sw-1");
        id = fresh.id(Switch.class, name);
    }

    Verdict on(Optional<Element> onto) {
        if (onto.orElse(null) instanceof Network network) {
            return Verdict.of(onNetwork(network));
        }
        Optional<Element> place = onto.flatMap(draft::placeOf);
        if (onto.isPresent() && place.isEmpty()) {
            return Verdict.refused("A switch must be in a rack or a site");
        }
        List<Offer> offers = new ArrayList<>();
        List<ElementId> direct = DirectCable.all(draft.topology()).stream().map(DirectCable::network).toList();
        draft.all(Network.class).filter(network -> !direct.contains(network.id()) || switches(network) > 0)
                .sorted(Comparator.comparingLong(this::switches).thenComparing(Network::purpose))
                .forEach(network -> offers.add(offer(network, network.name(), place, List.of())));
        offers.add(withClusterNetwork(place));
        for (Network.Purpose purpose : List.of(Network.Purpose.MANAGEMENT, Network.Purpose.STORAGE, Network.Purpose.SERVICE)) {
            String word = purpose.name().toLowerCase(Locale.ROOT);
            Network network = newNetwork(word, purpose);
            offers.add(offer(network, "a new " + word + " network", place, List.of(network)));
        }
        return new Verdict.Offers(offers);
    }

    /// The first switch of a network takes over its cables, in the place that contains their other ends.
    private Offer onNetwork(Network network) {
        List<Element> cabled = CableChanges.hasNoSwitch(draft, network) ? CableChanges.takenOver(draft, network, id) : List.of();
        Offer offer = offer(network, network.name(), CableChanges.commonPlace(draft, cabled), cabled);
        return cabled.isEmpty() ? offer : new Offer(offer.effect() + " and takes over its cables", offer.edit(), offer.shows());
    }

    /// The network goes to the first Corosync link that has none.
    private Offer withClusterNetwork(Optional<Element> place) {
        Links links = Links.of(draft.facts());
        OptionalInt open = IntStream.range(0, Math.max(1, links.count())).filter(link -> links.network(link).isEmpty()).findFirst();
        Network network = newNetwork("ring" + open.orElse(links.count()), Network.Purpose.CLUSTER);
        Offer offer = offer(network, "the new cluster network " + network.name(), place, List.of(network));
        return open.isEmpty() ? offer : new Offer(offer.effect(), offer.edit().then(linking(open.getAsInt(), network)), offer.shows());
    }

    private Edit linking(int number, Network network) {
        List<Corosync.Link> old = draft.cluster().corosync().links();
        Corosync.Link link = new Corosync.Link(number, Optional.of(network.id()),
                old.stream().filter(each -> each.number() == number).findFirst().map(Corosync.Link::options).orElse(Map.of()));
        List<Corosync.Link> links = Stream.concat(old.stream().filter(each -> each.number() != number), Stream.of(link))
                .sorted(Comparator.comparingInt(Corosync.Link::number)).toList();
        return Edit.of("Change Corosync links", design -> Changes.corosync(design, corosync -> corosync.withLinks(links)));
    }

    private Network newNetwork(String wanted, Network.Purpose purpose) {
        String free = fresh.wanted(wanted);
        return new Network(fresh.id(Network.class, free), free, purpose, Optional.empty(), false);
    }

    /// @param others new or changed objects
    private Offer offer(Network network, String carried, Optional<Element> place, List<Element> others) {
        List<Element> elements = new ArrayList<>(others);
        elements.addFirst(new Switch(id, name, place.map(Element::id), List.of(network.id()), List.of(), List.of()));
        String where = place.map(each -> " in " + each.name()).orElse("");
        return Offer.adding("Add switch " + name, name + " becomes a switch of " + carried + where, elements);
    }

    private long switches(Network network) {
        return draft.all(Switch.class).filter(device -> device.carries(network.id())).count();
    }
}
