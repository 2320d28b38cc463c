package org.quorate.compose.cabling;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.quorate.analysis.hardware.Part;
import org.quorate.compose.Draft;
import org.quorate.compose.Offer;
import org.quorate.compose.Verdict;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Network;
import org.quorate.model.Pdu;
import org.quorate.model.PlaceTree;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.Switch;
import org.quorate.model.edit.Edit;
import org.quorate.text.Count;

/// Connects an existing port or BMC to another switch or network. Addresses stay. If the port's card is selected, the corresponding port
/// of each selected card follows.
public final class Patching {

    private final Draft draft;
    private final Part port;
    private final Optional<Port> present;
    private final List<Part> ports = new ArrayList<>();

    /// @param port a port or BMC of the design
    public Patching(Draft draft, Part port, Collection<ElementId> selection) {
        this.draft = draft;
        this.port = port;
        present = PortEdits.find(owner(port), port);
        for (Element card : CableChanges.cards(draft, owner(port), selection)) {
            corresponding(card).ifPresent(ports::add);
        }
    }

    /// The second port on a network corresponds to the second port on that network, and a BMC to a BMC.
    private Optional<Part> corresponding(Element card) {
        if (port.aspect() == Part.Aspect.CONTROLLER) {
            boolean hasBmc = card instanceof Host host && host.controller().isPresent();
            return hasBmc ? Optional.of(Part.controller(card.id())) : Optional.empty();
        }
        return onSameNetwork(card).stream().skip(onSameNetwork(owner(port)).indexOf(port)).findFirst();
    }

    private List<Part> onSameNetwork(Element card) {
        List<Port> all = Ports.of(card);
        return IntStream.range(0, all.size()).filter(i -> isOn(all.get(i).network())).mapToObj(i -> Part.port(card.id(), i + 1)).toList();
    }

    /// @param target a switch or a network
    public Verdict to(ElementId target) {
        Element element = draft.topology().find(target).orElse(null);
        if (element instanceof Switch device) {
            return toSwitch(device);
        }
        return element instanceof Network network ? toNetwork(network) : Verdict.refused("Drop the cable on a switch or its trunk");
    }

    /// Lists the switches that carry the port's network, the nearest first. A BMC without a network can go to any switch or network.
    public Verdict choices() {
        List<Switch> switches = draft.all(Switch.class).filter(device -> present.isEmpty() || device.carries(present.get().network()))
                .sorted(Comparator.comparingInt(this::distance)).toList();
        List<Offer> offers = new ArrayList<>();
        for (Network network : CableChanges.networks(draft, isManagementPort())) {
            if (present.isEmpty() || isOn(network.id())) {
                switches.stream().filter(device -> device.carries(network.id())).flatMap(device -> through(device, network).stream())
                        .forEach(offers::add);
            }
            if (present.isEmpty() && CableChanges.hasNoSwitch(draft, network)) {
                offers.addAll(toNetwork(network).choices());
            }
        }
        return offers.isEmpty() ? Verdict.refused("No switch is available for this port. Add a switch first") : new Verdict.Offers(offers);
    }

    private int distance(Switch device) {
        Optional<ElementId> own = PlaceTree.place(owner(port));
        if (own.equals(device.place())) {
            return 0;
        }
        return CableChanges.commonPlace(draft, List.of(owner(port), device)).isPresent() ? 1 : 2;
    }

    private Verdict toSwitch(Switch device) {
        Optional<Network> own = draft.topology().find(present.map(Port::network), Network.class);
        if (own.isPresent() && device.carries(own.get().id())) {
            return through(device, own.get()).map(Verdict::of).orElseGet(() -> unchanged(device));
        }
        List<Network> carried =
                CableChanges.networks(draft, isManagementPort()).stream().filter(each -> device.carries(each.id())).toList();
        List<Offer> offers = new ArrayList<>();
        carried.forEach(network -> through(device, network).ifPresent(offers::add));
        own.ifPresent(network -> offers.add(belongsElsewhere(network, carried) ? 1 : 0, extending(device, network)));
        return offers.isEmpty() ? Verdict.refused("The design has no network. Add a network first") : new Verdict.Offers(offers);
    }

    /// A port keeps its network, because its address belongs there. A BMC or PDU goes to a management network.
    private boolean belongsElsewhere(Network own, List<Network> carried) {
        return isManagementPort() && own.purpose() != Network.Purpose.MANAGEMENT && !carried.isEmpty()
                && carried.getFirst().purpose() == Network.Purpose.MANAGEMENT;
    }

    private Offer extending(Switch device, Network network) {
        List<Element> changed = new ArrayList<>(changed(network, _ -> Optional.of(device.id())));
        changed.add(CableChanges.carrying(device, network));
        String effect = subject() + " to " + device.name() + ", which then also carries " + network.name();
        return new Offer(effect, Edit.put(label(device), changed), cards());
    }

    private Optional<Offer> through(Switch device, Network network) {
        List<Element> changed = changed(network, _ -> Optional.of(device.id()));
        String change = isOn(network.id()) ? "" : (present.isPresent() ? "; the network changes to " : " on ") + network.name();
        Offer offer = new Offer(subject() + " to " + device.name() + change, Edit.put(label(device), changed), cards());
        return changed.isEmpty() ? Optional.empty() : Optional.of(offer);
    }

    /// A port stays on its switch if that carries the network.
    private Verdict toNetwork(Network network) {
        List<Element> changed = changed(network,
                old -> draft.topology().find(old, Switch.class).filter(device -> device.carries(network.id())).map(Switch::id));
        return changed.isEmpty() ? unchanged(network)
                : Verdict.of(new Offer(subject() + " to " + network.name(), Edit.put(label(network), changed), cards()));
    }

    /// @param through returns the new switch of a port for its old one
    private List<Element> changed(Network network, UnaryOperator<Optional<ElementId>> through) {
        List<Element> changed = new ArrayList<>();
        for (Part each : ports) {
            Optional<Port> old = PortEdits.find(owner(each), each);
            Optional<Port> next =
                    Optional.of(new Port(network.id(), through.apply(old.flatMap(Port::through)), old.flatMap(Port::address)));
            if (!next.equals(old)) {
                changed.add(PortEdits.with(owner(each), each, next));
            }
        }
        return changed;
    }

    /// Removes a cable, and keeps the port with its network and address. A port without a cable is removed.
    public static Edit removal(Design design, Part port) {
        Element card = design.topology().find(port.element()).orElseThrow();
        Optional<Port> rest = PortEdits.find(card, port).filter(old -> old.through().isPresent())
                .map(old -> new Port(old.network(), Optional.empty(), old.address()));
        return Edit.put((rest.isPresent() ? "Disconnect " : "Remove the connection of ") + card.name() + port.suffix(),
                PortEdits.with(card, port, rest));
    }

    private Verdict unchanged(Element target) {
        return Verdict.refused(names() + Count.form(ports.size(), " is", " are") + " already connected to " + target.name());
    }

    private String subject() {
        return names() + Count.form(ports.size(), " is", " are") + " connected";
    }

    private String names() {
        String what = port.aspect() == Part.Aspect.CONTROLLER ? "BMC"
                : draft.topology().find(present.map(Port::network), Network.class).map(network -> network.name() + " port").orElse("port");
        return "The " + what + Count.form(ports.size(), "", "s") + " of " + CableChanges.names(ports.stream().map(this::owner).toList());
    }

    private String label(Element target) {
        return "Connect " + (ports.size() == 1 ? owner(port).name() + port.suffix() : ports.size() + " ports") + " to " + target.name();
    }

    private List<ElementId> cards() {
        return ports.stream().map(Part::element).toList();
    }

    private boolean isOn(ElementId network) {
        return present.map(Port::network).equals(Optional.of(network));
    }

    private boolean isManagementPort() {
        return port.aspect() == Part.Aspect.CONTROLLER || owner(port) instanceof Pdu;
    }

    private Element owner(Part part) {
        return draft.topology().find(part.element()).orElseThrow();
    }
}
