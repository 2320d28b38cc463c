package org.quorate.analysis.paths;

import java.util.Optional;
import org.quorate.analysis.addresses.Addresses;

/// A destination that does not answer, whatever the state of the hardware.
///
/// @param address in the form of [Addresses#plain]
/// @param node    the only node that is affected; empty: all
public record Unreachable(String address, Optional<String> node) {

    public Unreachable {
        address = Addresses.plain(address);
    }

    /// Returns `ADDRESS` or `ADDRESS@NODE`.
    public String words() {
        return address + node.map("@"::concat).orElse("");
    }

    boolean cuts(NetworkPath.End from, NetworkPath.End to) {
        return node.map(from.endpoint().name()::equals).orElse(true) && to.names().anyMatch(address::equals);
    }
}
