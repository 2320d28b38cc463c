package org.quorate.model.edit;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.model.Design;
import org.quorate.model.DirectCable;
import org.quorate.model.Host;
import org.quorate.model.Port;

/// Keeps the two ends of each [DirectCable] in agreement.
public final class DirectCabling {

    private DirectCabling() {
    }

    /// Removes the rest of each cable of which an edit has removed, moved or copied only one end. Its port keeps its address.
    public static Design withoutLooseEnds(Design design) {
        Design result = design;
        for (DirectCable.End end : DirectCable.looseEnds(design.topology())) {
            Host host = result.topology().find(end.host().id(), Host.class).orElseThrow();
            List<Port> ports = new ArrayList<>(host.ports());
            ports.set(end.number() - 1, new Port(end.port().network(), Optional.empty(), end.port().address()));
            result = Edit.put("", host.withPorts(ports)).apply(result);
        }
        return result;
    }
}
