package org.quorate.blueprint;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.model.Ipv4;

/// The addresses of an IPv4 subnet.
record AddressRange(long first, int prefix) {

    private static final Pattern FORM = Pattern.compile("([\\d.]+)/(3[0-2]|[12]?\\d)");

    static Optional<AddressRange> parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        int prefix = Integer.parseInt(parts.group(2));
        return Ipv4.parse(parts.group(1)).map(address -> new AddressRange(address & (-1L << (32 - prefix)), prefix));
    }

    /// Returns the host address with a number; empty if the subnet is too small.
    Optional<String> host(long number) {
        return number >= (1L << (32 - prefix)) - 1 ? Optional.empty() : Optional.of(
                Stream.of(24, 16, 8, 0).map(shift -> Long.toString(((first + number) >> shift) & 255)).collect(Collectors.joining(".")));
    }
}
