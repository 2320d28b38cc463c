package org.quorate.compose.cabling;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.quorate.address.IpAddress;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.paths.Links;
import org.quorate.compose.Draft;
import org.quorate.compose.Offer;
import org.quorate.compose.Verdict;
import org.quorate.model.ClusterNode;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.Machine;
import org.quorate.model.Network;
import org.quorate.model.Pdu;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.PowerFeed;
import org.quorate.model.PowerSupply;
import org.quorate.model.SharedStorage;
import org.quorate.model.Switch;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Edit;
import org.quorate.text.Count;

/// Links between physical things: power, network, storage. They may be drawn from either end.
public final class Wiring {

    private final Draft draft;
    private final Collection<ElementId> selection;

    /// @param selection if it contains the object that is connected, the others of its kind are connected too
    public Wiring(Draft draft, Collection<ElementId> selection) {
        this.draft = draft;
        this.selection = selection;
    }

    /// Empty when no cable leads from one to the other.
    public Optional<Verdict> of(Element a, Element b) {
        return directed(a, b).or(() -> directed(b, a));
    }

    private Optional<Verdict> directed(Element from, Element to) {
        return switch (to) {
            case Pdu pdu when from instanceof Equipment consumer -> Optional.of(powerForAll(consumer, pdu));
            case PowerFeed feed when from instanceof Pdu pdu -> Optional.of(toFeed(pdu, feed));
            case PowerFeed feed when from instanceof Equipment consumer -> Optional.of(powerForAll(consumer, feed));
            case Network network when from instanceof Switch device -> Optional.of(carry(device, network));
            case Network network when PortEdits.hasPorts(from) -> Optional.of(toNetwork(from, network));
            case Switch upper when from instanceof Switch lower -> Optional.of(Uplinks.added(lower, upper));
            case Switch device when PortEdits.hasPorts(from) -> Optional.of(throughSwitch(from, device));
            case SharedStorage storage when from instanceof VirtualMachine vm -> Optional.of(disks(vm, storage));
            default -> Optional.empty();
        };
    }

    private static Verdict toFeed(Pdu pdu, PowerFeed feed) {
        Pdu connected = pdu.withFeed(Optional.of(feed.id()));
        if (connected.equals(pdu)) {
            return Verdict.refused(pdu.name() + " is already connected to " + feed.name());
        }
        String effect = pdu.name() + " is connected to " + feed.name();
        return Verdict.of(Offer.changing("Connect " + pdu.name() + " to " + feed.name(), effect, connected));
    }

    /// the first supply that nothing is known of, or another one; a machine has two as a rule
    private static Verdict power(Equipment consumer, Element source) {
        List<PowerSupply> supplies = new ArrayList<>(consumer.supplies());
        PowerSupply plugged = new PowerSupply(Optional.of(source.id()), Optional.empty());
        int open = supplies.indexOf(supplies.stream().filter(supply -> supply.source().isEmpty()).findFirst().orElse(plugged));
        int number = open >= 0 && supplies.get(open).source().isEmpty() ? open : supplies.size();
        if (number < supplies.size()) {
            supplies.set(number, plugged);
        } else {
            supplies.add(plugged);
        }
        return Verdict.of(Offer.changing("Connect " + consumer.name() + " to " + source.name(),
                "power supply " + (number + 1) + " of " + consumer.name() + " is connected to " + source.name(), consumer.withSupplies(supplies)));
    }

    private Verdict powerForAll(Equipment consumer, Element source) {
        List<Element> consumers = CableChanges.cards(draft, consumer, selection);
        return Verdict.all("Connect " + consumers.size() + " objects to " + source.name(),
                consumers.stream().map(each -> power((Equipment) each, source)).toList());
    }

    /// The first switch of a network takes over its cables.
    public Verdict carry(Switch device, Network network) {
        if (device.networks().contains(network.id())) {
            return Verdict.refused(device.name() + " already carries " + network.name());
        }
        List<Element> changed = new ArrayList<>(List.of(CableChanges.carrying(device, network)));
        if (CableChanges.hasNoSwitch(draft, network)) {
            changed.addAll(CableChanges.takenOver(draft, network, device.id()));
        }
        String effect = device.name() + " carries " + network.name() + (changed.size() > 1 ? " and takes over its cables" : "");
        return Verdict.of(Offer.adding("Add " + network.name() + " to " + device.name(), effect, changed));
    }

    private Verdict toNetwork(Element from, Network network) {
        return ports(from, network, Optional.empty()).map(Verdict::of)
                .orElseGet(() -> Verdict.refused(from.name() + " already has a port on " + network.name()));
    }

    private Verdict throughSwitch(Element from, Switch device) {
        List<Network> carried = CableChanges.networks(draft, from instanceof Pdu).stream().filter(each -> device.carries(each.id())).toList();
        if (carried.isEmpty()) {
            return Verdict.refused(device.name() + " carries no network yet");
        }
        List<Offer> offers = carried.stream().flatMap(network -> ports(from, network, Optional.of(device)).stream()).toList();
        return offers.isEmpty() ? Verdict.refused(from.name() + " is already connected to " + device.name()) : new Verdict.Offers(offers);
    }

    /// Connects the cards that lack this connection. If all have it, each gets another port. Empty if nothing changes.
    private Optional<Offer> ports(Element from, Network network, Optional<Switch> device) {
        Optional<ElementId> through = device.map(Switch::id);
        List<Element> cards = CableChanges.cards(draft, from, selection);
        Predicate<Port> isWanted = port -> port.network().equals(network.id()) && (through.isEmpty() || port.through().equals(through));
        List<Element> lacking = cards.stream().filter(card -> Ports.of(card).stream().noneMatch(isWanted)).toList();
        List<Element> changed = new ArrayList<>();
        for (Element card : lacking.isEmpty() ? cards : lacking) {
            Element plugged = withLinkAddress(card, PortEdits.plugged(card, network.id(), through), network);
            if (!plugged.equals(card)) {
                changed.add(plugged);
            }
        }
        if (changed.isEmpty()) {
            return Optional.empty();
        }
        String verb = lacking.isEmpty() ? Count.form(changed.size(), " gets", " get") + " another connection to "
                : Count.form(changed.size(), " is", " are") + " connected to ";
        String end = network.name() + device.map(each -> " through " + each.name()).orElse("");
        String label = "Connect " + (changed.size() == 1 ? changed.getFirst().name() : changed.size() + " objects") + " to " + network.name();
        return Optional.of(new Offer(CableChanges.names(changed) + verb + end, Edit.put(label, changed), cards.stream().map(Element::id).toList()));
    }

    /// Gives the first port of a cluster node on a Corosync network the address of that link. Other addresses are not guessed.
    private Element withLinkAddress(Element before, Element plugged, Network network) {
        if (!(before instanceof Machine machine) || machine.ports().stream().anyMatch(port -> port.network().equals(network.id()))) {
            return plugged;
        }
        List<String> addresses = draft.nodeOn(machine).flatMap(node -> draft.find(node.element(), ClusterNode.class))
                .map(ClusterNode::addresses).orElse(List.of());
        Optional<String> address = IntStream.range(0, addresses.size())
                .filter(link -> Links.of(draft.facts()).network(link).equals(Optional.of(network.id()))).mapToObj(addresses::get)
                .filter(each -> IpAddress.parseV4(each).isPresent() || each.contains(":")).findFirst();
        Part added = Part.port(machine.id(), machine.ports().size() + 1);
        return PortEdits.with(plugged, added, PortEdits.find(plugged, added).map(port -> new Port(port.network(), port.through(), address)));
    }

    private static Verdict disks(VirtualMachine vm, SharedStorage storage) {
        if (vm.storage().contains(storage.id())) {
            return Verdict.refused("The disks of " + vm.name() + " are already on " + storage.name());
        }
        List<ElementId> all = new ArrayList<>(vm.storage());
        all.add(storage.id());
        return Verdict.of(Offer.changing("Store " + vm.name() + " on " + storage.name(), "The disks of " + vm.name() + " are on " + storage.name(),
                vm.withStorage(List.copyOf(all))));
    }
}
