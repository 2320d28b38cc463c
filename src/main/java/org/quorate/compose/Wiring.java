package org.quorate.compose;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.compose.cabling.PortEdits;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.Network;
import org.quorate.model.Pdu;
import org.quorate.model.PowerFeed;
import org.quorate.model.PowerSupply;
import org.quorate.model.SharedStorage;
import org.quorate.model.Switch;
import org.quorate.model.VirtualMachine;

/// Links between physical things: power, network, storage. They may be drawn from either end.
final class Wiring {

    private final Draft draft;

    Wiring(Draft draft) {
        this.draft = draft;
    }

    /// Empty when no cable leads from one to the other.
    Optional<Verdict> of(Element a, Element b) {
        return directed(a, b).or(() -> directed(b, a));
    }

    private Optional<Verdict> directed(Element from, Element to) {
        return switch (to) {
            case Pdu pdu when from instanceof Equipment consumer -> Optional.of(power(consumer, pdu));
            case PowerFeed feed when from instanceof Pdu pdu -> Optional.of(Verdict.of(Offer.changing("Connect " + pdu.name() + " to " + feed.name(),
                    pdu.name() + " is connected to " + feed.name(), pdu.withFeed(Optional.of(feed.id())))));
            case PowerFeed feed when from instanceof Equipment consumer -> Optional.of(power(consumer, feed));
            case Network network when from instanceof Switch device -> Optional.of(carry(device, network));
            case Network network when PortEdits.hasPorts(from) -> Optional.of(Verdict.of(port(from, network, Optional.empty())));
            case Switch device when PortEdits.hasPorts(from) -> Optional.of(throughSwitch(from, device));
            case SharedStorage storage when from instanceof VirtualMachine vm -> Optional.of(disks(vm, storage));
            default -> Optional.empty();
        };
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

    private static Verdict carry(Switch device, Network network) {
        if (device.networks().contains(network.id())) {
            return Verdict.refused(device.name() + " already carries " + network.name());
        }
        List<ElementId> networks = new ArrayList<>(device.networks());
        networks.add(network.id());
        return Verdict.of(Offer.changing("Add " + network.name() + " to " + device.name(), device.name() + " carries " + network.name(),
                device.withNetworks(networks)));
    }

    private Verdict throughSwitch(Element from, Switch device) {
        List<Offer> offers = device.networks().stream().flatMap(id -> draft.find(id, Network.class).stream())
                .map(network -> port(from, network, Optional.of(device))).toList();
        return offers.isEmpty() ? Verdict.refused(device.name() + " carries no network yet") : new Verdict.Offers(offers);
    }

    /// plugs in the port that the element has on the network, or a new one
    private static Offer port(Element from, Network network, Optional<Switch> through) {
        Element changed = PortEdits.plugged(from, network.id(), through.map(Switch::id));
        String end = through.map(device -> network.name() + " through " + device.name()).orElse(network.name());
        return Offer.changing("Connect " + from.name() + " to " + network.name(), from.name() + " is connected to " + end, changed);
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
