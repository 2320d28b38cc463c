package org.quorate.analysis.paths;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.analysis.hardware.Part;
import org.quorate.model.ElementId;
import org.quorate.model.Port;

/// The connection of an [Endpoint] to a network.
///
/// @param through   the switch; empty: not known
/// @param ports     the ports that can fail: that of a VM, then that of its host
/// @param isOutside whether the endpoint is beyond the uplinks of the network, as gateways and clients are
public record Attachment(ElementId network, Optional<ElementId> through, Optional<String> address, List<Part> ports, boolean isOutside) {

    public Attachment {
        ports = List.copyOf(ports);
    }

    static Attachment of(Port port, List<Part> ports) {
        return new Attachment(port.network(), port.through(), port.fixedAddress(), ports, false);
    }

    static Attachment uncabled(ElementId network, boolean isOutside) {
        return new Attachment(network, Optional.empty(), Optional.empty(), List.of(), isOutside);
    }

    boolean hasAddress(String wanted) {
        return address.isPresent() && Addresses.plain(address.get()).equals(Addresses.plain(wanted));
    }

    /// Extends a virtual port by each port of its host that can carry it. Without one, the port stays as it is.
    List<Attachment> over(List<Attachment> ofHost) {
        List<Attachment> extended = new ArrayList<>();
        for (Attachment physical : ofHost) {
            boolean isOtherSwitch = through.isPresent() && physical.through.isPresent() && !through.equals(physical.through);
            if (physical.network.equals(network) && !isOtherSwitch) {
                List<Part> both = Stream.concat(ports.stream(), physical.ports.stream()).toList();
                extended.add(new Attachment(network, through.or(physical::through), address, both, false));
            }
        }
        return extended.isEmpty() ? List.of(this) : extended;
    }
}
