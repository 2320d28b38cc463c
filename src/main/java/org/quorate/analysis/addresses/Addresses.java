package org.quorate.analysis.addresses;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.address.IpAddress;
import org.quorate.address.Subnet;
import org.quorate.model.Numbers;

/// Reads texts that hold an [IpAddress] or a host name. Names are never looked up.
public final class Addresses {

    private static final Pattern WITH_PREFIX = Pattern.compile("/\\d+$");
    private static final Pattern DIGITS = Pattern.compile("[0-9.-]+");
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.-]*");

    private Addresses() {
    }

    /// One form for each address, without the length of its network: `2001:DB8::1/64` and `2001:db8:0:0:0:0:0:1` are one. A name stays.
    public static String plain(String text) {
        return parsed(text).map(IpAddress::toString).orElseGet(() -> withoutPrefix(text).toLowerCase(Locale.ROOT));
    }

    /// Whether it is an address and not a name.
    public static boolean isNumeric(String text) {
        return parsed(text).isPresent();
    }

    /// Whether it is an address by which a machine reaches only itself.
    public static boolean isLoopback(String text) {
        return parsed(text).filter(IpAddress::isLoopback).isPresent();
    }

    /// Whether an address is in a network.
    ///
    /// @param subnet `192.0.2.0/24`
    /// @return empty when either is not what it ought to be, or a name
    public static Optional<Boolean> isIn(String address, String subnet) {
        return Subnet.parse(subnet.strip()).flatMap(network -> parsed(address).map(network::contains));
    }

    /// Whether a text is an address or can be the name of a host: `10.0.0.991` and `10.0.0.11-13` are neither.
    public static boolean isPossible(String text) {
        return isHost(WITH_PREFIX.matcher(text.strip()).replaceFirst(""));
    }

    /// The same for a text that is used as it is: without blanks around it or the length of a network.
    public static boolean isHost(String address) {
        return IpAddress.parse(address).isPresent() || (NAME.matcher(address).matches() && !looksNumeric(address));
    }

    /// Whether a text has only digits, dots and dashes, so that it cannot be meant as a name.
    public static boolean looksNumeric(String text) {
        return DIGITS.matcher(text).matches();
    }

    public static Optional<IpAddress> parsed(String text) {
        return IpAddress.parse(withoutPrefix(text));
    }

    private static String withoutPrefix(String text) {
        return text.strip().split("/", 2)[0];
    }

    /// Returns the address of a bundle's next replica; empty if there is none.
    ///
    /// Source: lib/pengine/bundle.c (`next_ip`)
    public static Optional<String> afterReplica(String address) {
        String[] parts = address.split("\\.");
        if (parts.length != 4) {
            return Optional.empty();
        }
        int third = Numbers.integer(parts[2]).orElse(0);
        int fourth = Numbers.integer(parts[3]).orElse(0);
        if (fourth <= 253) {
            return Optional.of("%s.%s.%d.%d".formatted(parts[0], parts[1], third, fourth + 1));
        }
        return third > 253 ? Optional.empty() : Optional.of("%s.%s.%d.1".formatted(parts[0], parts[1], third + 1));
    }
}
