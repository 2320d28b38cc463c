package org.quorate.model;

import java.util.Optional;

/// A connection to a network.
///
/// @param through the [Switch] it is plugged into, or the [Host] at the other end of a [DirectCable]; empty: not known
/// @param address `dhcp` for one that a server gives and may take away
public record Port(ElementId network, Optional<ElementId> through, Optional<String> address) {

    private static final String DYNAMIC = "dhcp";

    /// Whether its address may change.
    public boolean isDynamic() {
        return address.filter(DYNAMIC::equalsIgnoreCase).isPresent();
    }

    /// An address at which others can find it for good.
    public Optional<String> fixedAddress() {
        return isDynamic() ? Optional.empty() : address;
    }
}
