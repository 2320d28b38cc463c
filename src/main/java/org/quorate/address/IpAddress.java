package org.quorate.address;

import com.google.common.net.InetAddresses;
import java.math.BigInteger;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.Optional;
import java.util.regex.Pattern;

/// An IPv4 or IPv6 address. Different spellings of one address are equal.
public record IpAddress(InetAddress value) {

    /// Excludes names, and short forms such as `10.1`, which Java would accept.
    private static final Pattern LITERAL = Pattern.compile("\\d+(\\.\\d+){3}|.*:.*");

    /// Reads a [PaddedAddress] as decimal. Forms and tables refuse one, and a rule reports it in a design.
    ///
    /// @return empty for a name, and for an address with a prefix length
    public static Optional<IpAddress> parse(String text) {
        try {
            return LITERAL.matcher(text).matches() ? Optional.of(new IpAddress(InetAddress.ofLiteral(text))) : Optional.empty();
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    public static Optional<IpAddress> parseV4(String text) {
        return text.contains(":") ? Optional.empty() : parse(text);
    }

    /// Also true for an address with a zone, which is only valid on its own host.
    public static boolean isV6(String text) {
        return text.contains(":") && parse(text.split("[%/]", 2)[0]).isPresent();
    }

    public boolean isV4() {
        return value instanceof Inet4Address;
    }

    public boolean isLoopback() {
        return value.isLoopbackAddress();
    }

    public boolean isLinkLocal() {
        return !isV4() && value.isLinkLocalAddress();
    }

    public int bits() {
        return value.getAddress().length * Byte.SIZE;
    }

    public BigInteger number() {
        return InetAddresses.toBigInteger(value);
    }

    /// Wraps around at the end of the address space.
    public IpAddress plus(long steps) {
        return withNumber(number().add(BigInteger.valueOf(steps)).mod(BigInteger.TWO.pow(bits())));
    }

    /// The subnet that contains this address.
    public Subnet subnet(int prefix) {
        int hostBits = bits() - prefix;
        return new Subnet(withNumber(number().shiftRight(hostBits).shiftLeft(hostBits)), prefix);
    }

    /// The subnet to assume if none is specified.
    public Subnet usualSubnet() {
        return subnet(isV4() ? 24 : 64);
    }

    /// The address of the same family that has a number.
    public IpAddress withNumber(BigInteger number) {
        return new IpAddress(isV4() ? InetAddresses.fromIPv4BigInteger(number) : InetAddresses.fromIPv6BigInteger(number));
    }

    /// The canonical form of RFC 5952.
    @Override
    public String toString() {
        return InetAddresses.toAddrString(value);
    }
}
