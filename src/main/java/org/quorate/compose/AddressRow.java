package org.quorate.compose;

import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// IPv4 addresses that count up from a first one, without those that something has.
final class AddressRow {

    private static final Pattern IPV4 = Pattern.compile("((?:\\d{1,3}\\.){3})(\\d{1,3})");
    private static final int LAST_HOST = 254;

    private final String first;
    private final Set<String> used;
    private int number = -1;

    /// @param used gets what is given out
    AddressRow(String first, Set<String> used) {
        this.first = first;
        this.used = used;
    }

    /// @throws IllegalArgumentException when the first one is none, or the network is full
    String next() {
        Matcher parts = parts(first);
        number = Math.max(number, Integer.parseInt(parts.group(2)));
        while (number <= LAST_HOST && !used.add(parts.group(1) + number)) {
            number++;
        }
        if (number > LAST_HOST) {
            throw new IllegalArgumentException("There are not enough free addresses starting at " + first + ".");
        }
        return parts.group(1) + number;
    }

    /// @throws IllegalArgumentException when it is no address
    static void check(String address) {
        var _ = parts(address);
    }

    private static Matcher parts(String address) {
        Matcher parts = IPV4.matcher(address);
        if (!parts.matches() || Stream.of(address.split("\\.")).anyMatch(part -> Integer.parseInt(part) > 255)) {
            throw new IllegalArgumentException(
                    (address.isEmpty() ? "" : address + " is not an IPv4 address. ") + "Enter an address such as 10.0.0.11.");
        }
        return parts;
    }
}
