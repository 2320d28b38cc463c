package org.quorate.model.edit;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.compose.cabling.PortEdits;
import org.quorate.model.Design;
import org.quorate.model.DirectCable;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Port;

/// Adds and removes direct cables in the designs of tests.
public final class DirectCables {

    private DirectCables() {
    }

    public static Edit connect(Host one, Host other, ElementId network) {
        return Edit.of("", design -> plugged(plugged(design, one.id(), other.id(), network), other.id(), one.id(), network));
    }

    /// Unplugs one end, and lets the product remove the other.
    public static Edit disconnect(DirectCable cable) {
        List<Port> ports = new ArrayList<>(cable.first().host().ports());
        ports.set(cable.first().number() - 1, new Port(cable.network(), Optional.empty(), cable.first().port().address()));
        return Edit.of("", design -> DirectCabling.withoutLooseEnds(Edit.put("", cable.first().host().withPorts(ports)).apply(design)));
    }

    private static Design plugged(Design design, ElementId host, ElementId peer, ElementId network) {
        return Edit.put("", PortEdits.plugged(design.topology().find(host).orElseThrow(), network, Optional.of(peer))).apply(design);
    }
}
