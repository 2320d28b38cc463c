package org.quorate.analysis;

import java.math.BigInteger;
import java.net.InetAddress;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// IP addresses as texts. Names are never looked up.
public final class Addresses {

    private static final Pattern PREFIX = Pattern.compile("\\d{1,3}");
    private static final Pattern WITH_PREFIX = Pattern.compile("/\\d+$");
    private static final Pattern DIGITS = Pattern.compile("[0-9.]+");
    private static final Pattern QUAD = Pattern.compile("[0-9]+([.][0-9]+){3}");
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.-]*");

    private Addresses() {
    }

    /// One form for each address, without the length of its network: `2001:DB8::1/64` and `2001:db8:0:0:0:0:0:1` are one. A name stays.
    public static String plain(String text) {
        String address = text.strip().split("/", 2)[0].toLowerCase(Locale.ROOT);
        return parsed(address).map(InetAddress::getHostAddress).orElse(address);
    }

    /// Whether it is an address and not a name.
    public static boolean isNumeric(String text) {
        return parsed(plain(text)).isPresent();
    }

    /// Whether it is an address by which a machine reaches only itself.
    public static boolean isLoopback(String text) {
        return parsed(plain(text)).filter(InetAddress::isLoopbackAddress).isPresent();
    }

    /// Whether an address is in a network.
    ///
    /// @param subnet `192.0.2.0/24`
    /// @return empty when either is not what it ought to be, or a name
    public static Optional<Boolean> isIn(String address, String subnet) {
        String[] parts = subnet.strip().split("/", 2);
        Optional<byte[]> network = parsed(parts[0]).map(InetAddress::getAddress);
        Optional<byte[]> own = parsed(plain(address)).map(InetAddress::getAddress);
        if (parts.length < 2 || !PREFIX.matcher(parts[1]).matches() || network.isEmpty() || own.isEmpty()) {
            return Optional.empty();
        }
        int rest = network.get().length * 8 - Integer.parseInt(parts[1]);
        return rest < 0 ? Optional.empty() : Optional.of(network.get().length == own.get().length
                && new BigInteger(1, network.get()).shiftRight(rest).equals(new BigInteger(1, own.get()).shiftRight(rest)));
    }

    /// Whether a text is an address or can be the name of a host: `10.0.0.991` is neither.
    public static boolean isPossible(String text) {
        return isHost(WITH_PREFIX.matcher(text.strip()).replaceFirst(""));
    }

    /// The same for a text that is used as it is: without blanks around it or the length of a network.
    public static boolean isHost(String address) {
        return DIGITS.matcher(address).matches() ? QUAD.matcher(address).matches() && parsed(address).isPresent()
                : parsed(address).isPresent() || NAME.matcher(address).matches();
    }

    private static Optional<InetAddress> parsed(String text) {
        // most names show at once, and an exception is dear
        if (!text.contains(":") && (text.isEmpty() || !Character.isDigit(text.charAt(0)))) {
            return Optional.empty();
        }
        try {
            return Optional.of(InetAddress.ofLiteral(text));
        } catch (IllegalArgumentException name) {
            return Optional.empty();
        }
    }
}
