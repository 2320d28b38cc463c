package org.quorate.compose.cabling;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Port;
import org.quorate.model.Ports;

/// Turns single ports into bonds.
public final class Bonds {

    private Bonds() {
    }

    /// Gives a second port to devices that have one port on a network.
    ///
    /// @param switches the switch of each device's new port; empty: not stated
    public static Design added(Design design, ElementId network, Map<ElementId, Optional<ElementId>> switches) {
        CablingDraft draft = new CablingDraft(design);
        switches.forEach((id, through) -> design.topology().find(id).filter(device -> Ports.on(device, network).size() == 1)
                .ifPresent(device -> draft.put(withPort(device, new Port(network, through, Optional.empty())))));
        draft.markBonded(network);
        return draft.result();
    }

    /// Appends a port, because scenarios and accepted risks refer to a port by its number.
    static Element withPort(Element device, Port port) {
        return Ports.with(device, Stream.concat(Ports.of(device).stream(), Stream.of(port)).toList());
    }
}
