package org.quorate.compose.cabling;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.hardware.Part;
import org.quorate.compose.Draft;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Network;
import org.quorate.model.Pdu;
import org.quorate.model.PlaceTree;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.Rack;
import org.quorate.model.SharedStorage;
import org.quorate.model.Switch;
import org.quorate.text.Names;

/// Shared steps of the edits that change single cables.
public final class CableChanges {

    private static final int MOST_NAMES = 5;

    private CableChanges() {
    }

    /// Returns the selected objects of a card's kind if the card is selected, else only the card. Hosts and storage count as one kind.
    static List<Element> cards(Draft draft, Element card, Collection<ElementId> selection) {
        if (!selection.contains(card.id())) {
            return List.of(card);
        }
        return selection.stream().flatMap(id -> draft.topology().find(id).stream())
                .filter(other -> other.getClass() == card.getClass() || (isHostOrStorage(card) && isHostOrStorage(other))).toList();
    }

    private static boolean isHostOrStorage(Element element) {
        return element instanceof Host || element instanceof SharedStorage;
    }

    /// Returns all networks, with the management networks first or last.
    static List<Network> networks(Draft draft, boolean managementFirst) {
        return draft.all(Network.class)
                .sorted(Comparator.comparing(network -> (network.purpose() == Network.Purpose.MANAGEMENT) != managementFirst)).toList();
    }

    public static boolean hasNoSwitch(Draft draft, Network network) {
        return draft.all(Switch.class).noneMatch(device -> device.carries(network.id()));
    }

    static Switch carrying(Switch device, Network network) {
        return device.withNetworks(Stream.concat(device.networks().stream(), Stream.of(network.id())).toList());
    }

    /// Returns the hosts, storage and PDUs that have a port on a network without a stated switch, with these ports connected to a switch.
    public static List<Element> takenOver(Draft draft, Network network, ElementId device) {
        List<Element> changed = new ArrayList<>();
        for (Element card : draft.all(Element.class).filter(each -> isHostOrStorage(each) || each instanceof Pdu).toList()) {
            List<Part> parts = new ArrayList<>(List.of(Part.controller(card.id())));
            IntStream.rangeClosed(1, Ports.of(card).size()).forEach(number -> parts.add(Part.port(card.id(), number)));
            Element cabled = card;
            for (Part part : parts) {
                Optional<Port> open =
                        PortEdits.find(card, part).filter(port -> port.network().equals(network.id()) && port.through().isEmpty());
                if (open.isPresent()) {
                    cabled = PortEdits.with(cabled, part, Optional.of(new Port(network.id(), Optional.of(device), open.get().address())));
                }
            }
            if (!cabled.equals(card)) {
                changed.add(cabled);
            }
        }
        return changed;
    }

    /// Returns the rack that contains all of some objects, or else the site.
    public static Optional<Element> commonPlace(Draft draft, List<Element> elements) {
        List<Optional<ElementId>> places = elements.stream().map(PlaceTree::place).distinct().toList();
        if (places.size() > 1) {
            places = places.stream().map(place -> draft.topology().find(place, Rack.class).map(Rack::site).orElse(place)).distinct()
                    .toList();
        }
        return places.size() == 1 ? places.getFirst().flatMap(draft.topology()::find).flatMap(draft::placeOf) : Optional.empty();
    }

    static String names(List<Element> elements) {
        return Names.listed(elements.stream().map(Element::name).toList(), MOST_NAMES);
    }
}
