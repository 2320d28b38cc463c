package org.quorate.compose.cabling;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.hardware.PortSwitches;
import org.quorate.compose.Fresh;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Network;
import org.quorate.model.Pdu;
import org.quorate.model.PhysicalElement;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.SharedStorage;
import org.quorate.model.Switch;
import org.quorate.model.SwitchPairs;
import org.quorate.model.edit.Edit;

/// Shares the cables of one switch with a second one, as in [CablePattern#TWO_SWITCHES]. Unlike the cabling dialog, it connects no device
/// to a network that the device is not on.
public record SwitchPair(ElementId first, ElementId second) {

    /// Returns a copy of a switch for some of its networks. It has the next name of the row, the same uplinks, and no power yet.
    public static Switch copy(Design design, Switch original, List<ElementId> networks, Optional<ElementId> place) {
        Fresh fresh = new Fresh(design, Design.EMPTY);
        String name = fresh.next(original.name());
        return new Switch(fresh.id(Switch.class, name), name, place, networks, List.of(), SwitchPairs.uplinks(design.topology(), original));
    }

    /// Adds a switch. The design first states the cables that followed from there being only one switch for them.
    public static Design withSwitch(Design design, Switch added) {
        return Edit.put("", added).apply(withStatedCables(design));
    }

    private static Design withStatedCables(Design design) {
        return design.withTopology(PortSwitches.inferredIn(design.topology()));
    }

    /// Whether the second switch carries a network, or may do so because both switches are for Corosync or clients.
    public boolean canShare(Design design, ElementId network) {
        CablingDraft draft = new CablingDraft(design);
        Switch other = draft.get(second, Switch.class);
        Network shared = draft.get(network, Network.class);
        boolean isForData = shared.purpose() != Network.Purpose.MANAGEMENT && !CabledDevices.isFibreChannel(design.topology(), shared);
        return other.carries(network) || (isForData && draft.isForData(other) && draft.isForData(draft.get(first, Switch.class)));
    }

    /// Connects each device that depends on the first switch to the second one too. Of two cables to the first switch, one is moved.
    ///
    /// @param works whether a switch is independent of the first one
    public Design bonded(Design design, List<ElementId> networks, Predicate<ElementId> works) {
        return changed(design, draft -> {
            for (ElementId network : networks) {
                draft.carry(second, network);
                for (PhysicalElement device : draft.all(PhysicalElement.class)) {
                    // A PDU has only one port.
                    if (!(device instanceof Pdu) && dependsOnFirst(Ports.on(device, network), works)) {
                        draft.put(withSecondCable(device, network));
                    }
                }
                draft.markBonded(network);
            }
            addUplinksFromBelow(draft, networks);
            PairLinks.add(draft, network -> CabledDevices.isFibreChannel(draft.original(), network));
        });
    }

    private boolean dependsOnFirst(List<Port> ports, Predicate<ElementId> works) {
        return ports.stream().anyMatch(this::isOnFirst) && ports.stream().noneMatch(port -> port.through().map(works::test).orElse(true));
    }

    /// A port with another address is no part of the bond, so it stays where it is.
    private Element withSecondCable(Element device, ElementId network) {
        List<Port> own = Ports.on(device, network);
        Port last = own.getLast();
        boolean isSpare = own.size() > 1 && isOnFirst(last)
                && (last.address().isEmpty() || last.address().equals(own.getFirst().address()) || device instanceof SharedStorage);
        return isSpare ? PortEdits.with(device, Part.port(device.id(), Ports.of(device).lastIndexOf(last) + 1), Optional.of(onSecond(last)))
                : PortEdits.plugged(device, network, Optional.of(second));
    }

    private void addUplinksFromBelow(CablingDraft draft, List<ElementId> networks) {
        for (Switch below : draft.all(Switch.class)) {
            List<ElementId> uplinks = SwitchPairs.uplinks(draft.original(), below);
            if (uplinks.contains(first) && !uplinks.contains(second) && !below.id().equals(second)
                    && networks.stream().anyMatch(below::carries)) {
                draft.put(Uplinks.with(below, second));
            }
        }
    }

    /// Moves the cables of some devices from the first switch to the second one, including those of their BMCs.
    public Design moved(Design design, List<ElementId> networks, Predicate<Element> isMoved) {
        return changed(design, draft -> {
            networks.forEach(network -> draft.carry(second, network));
            for (Element device : draft.all(Element.class).stream().filter(isMoved).toList()) {
                Element moved = Ports.changeAll(device, port -> isOnFirst(port) && networks.contains(port.network()) ? onSecond(port)
                        : port);
                if (!moved.equals(device)) {
                    draft.put(moved);
                }
            }
            addUplinksFromBelow(draft, networks);
        });
    }

    /// Moves the PDUs that can fence to the second switch, if the BMCs are on the first one. Either switch then leaves a fencing method.
    public Design withSeparatePdus(Design design) {
        return changed(design, draft -> {
            List<Host> hosts = draft.all(Host.class);
            if (hosts.stream().noneMatch(host -> host.bmcPort().filter(this::isOnFirst).isPresent())) {
                return;
            }
            for (Pdu pdu : draft.all(Pdu.class)) {
                Port port = pdu.port().filter(this::isOnFirst).orElse(null);
                boolean canFence = port != null && pdu.address().or(port::address).isPresent();
                if (port != null && canFence && hosts.stream().noneMatch(host -> usesOnlyFirst(host, port.network()))) {
                    draft.carry(second, port.network());
                    draft.put(pdu.withPort(Optional.of(onSecond(port))));
                }
            }
        });
    }

    private boolean usesOnlyFirst(Host host, ElementId network) {
        return CablingDraft.switchesOn(host, network).equals(List.of(first));
    }

    /// A design that lacks one of the switches stays as it is.
    private Design changed(Design design, Consumer<CablingDraft> change) {
        if (design.topology().find(first).isEmpty() || design.topology().find(second).isEmpty()) {
            return design;
        }
        CablingDraft draft = new CablingDraft(withStatedCables(design));
        change.accept(draft);
        return draft.result();
    }

    private boolean isOnFirst(Port port) {
        return port.through().equals(Optional.of(first));
    }

    private Port onSecond(Port port) {
        return new Port(port.network(), Optional.of(second), port.address());
    }
}
