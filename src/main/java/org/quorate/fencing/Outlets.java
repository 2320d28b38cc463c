package org.quorate.fencing;

import java.util.List;
import java.util.Optional;
import org.quorate.model.Host;
import org.quorate.model.Pdu;
import org.quorate.model.Topology;

/// Reads the outlets that power a host.
public final class Outlets {

    private Outlets() {
    }

    /// The known outlets of a host on one PDU.
    public static List<String> on(Pdu pdu, Host host) {
        return host.supplies().stream().filter(supply -> supply.source().equals(Optional.of(pdu.id())))
                .flatMap(supply -> supply.outlet().stream()).toList();
    }

    /// The PDUs that together can power off a host. Empty unless every power supply has a known outlet on a PDU.
    public static List<Pdu> pdusOf(Host host, Topology topology) {
        List<Pdu> pdus = host.supplies().stream().filter(supply -> supply.outlet().isPresent())
                .flatMap(supply -> topology.find(supply.source(), Pdu.class).stream()).toList();
        return pdus.size() == host.supplies().size() ? pdus.stream().distinct().toList() : List.of();
    }
}
