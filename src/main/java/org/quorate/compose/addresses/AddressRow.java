package org.quorate.compose.addresses;

import java.util.Set;
import org.quorate.address.IpAddress;
import org.quorate.address.PaddedAddress;
import org.quorate.compose.Addresses;

/// IPv4 addresses that count up from a first one, without those that something has.
public final class AddressRow {

    private final String first;
    private final Set<String> used;

    /// @param used gets what is given out
    public AddressRow(String first, Set<String> used) {
        this.first = first;
        this.used = used;
    }

    /// @throws IllegalArgumentException when the first one is none, or the network is full
    public String next() {
        String next = Addresses.from(check(first)).filter(address -> !used.contains(address)).findFirst()
                .orElseThrow(() -> new IllegalArgumentException("There are not enough free addresses starting at " + first + "."));
        used.add(next);
        return next;
    }

    /// @throws IllegalArgumentException when it is no address
    public static IpAddress check(String address) {
        if (PaddedAddress.occursIn(address)) {
            throw new IllegalArgumentException(PaddedAddress.REFUSAL);
        }
        return IpAddress.parseV4(address).orElseThrow(() -> new IllegalArgumentException(
                (address.isEmpty() ? "" : address + " is not an IPv4 address. ") + "Enter an address such as 10.0.0.11."));
    }
}
