package org.quorate.model;

import java.util.Optional;

/// A host's management controller (BMC, iLO, iDRAC ...).
///
/// @param address by which a fence device reaches it
/// @param port    how it is connected; empty: not known
/// @param power   the [Pdu] or [PowerFeed] it has of its own; empty: it draws from the host's supplies
/// @param sharedPort the port of the host that it uses instead of its own, from 1: see [Host#bmcPort]
public record ManagementController(Optional<String> address, Optional<Port> port, Optional<ElementId> power,
                                   Optional<Integer> sharedPort) {

    /// A BMC whose address, port and power source are not known.
    public static final ManagementController UNKNOWN =
            new ManagementController(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

    public ManagementController withAddress(Optional<String> newAddress) {
        return new ManagementController(newAddress, port, power, sharedPort);
    }

    public ManagementController withPower(Optional<ElementId> newPower) {
        return new ManagementController(address, port, newPower, sharedPort);
    }

    public ManagementController withPort(Optional<Port> newPort) {
        return new ManagementController(address, newPort, power, sharedPort);
    }

    public ManagementController withSharedPort(Optional<Integer> newSharedPort) {
        return new ManagementController(address, port, power, newSharedPort);
    }
}
