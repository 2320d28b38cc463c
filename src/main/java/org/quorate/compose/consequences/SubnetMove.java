package org.quorate.compose.consequences;

import java.math.BigInteger;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.address.IpAddress;
import org.quorate.address.Subnet;
import org.quorate.analysis.interfaces.InterfaceNeed;

/// Translates addresses and netmasks from one subnet to another.
///
/// @param keepsAddresses true if the subnet only grows or shrinks around its addresses; otherwise they keep their host numbers
record SubnetMove(Subnet from, Subnet to, boolean keepsAddresses) {

    private static final String QUAD = "\\d{1,3}(?:\\.\\d{1,3}){3}";
    /// Excludes a part of a name, path or longer number. The ends of a range are addresses, and so are the host after `//` and the portal
    /// in the path of an iSCSI disk.
    private static final String V4 =
            "(?:(?<![\\w./-])|(?<=//)|(?<=/ip-)|(?<=\\.\\d{1,3}-))" + QUAD + "(?!\\w|\\.\\w|-(?!" + QUAD + "))";
    private static final String V6 = "(?<![\\w:.])(?:\\p{XDigit}{0,4}:){2,7}\\p{XDigit}{0,4}(?![\\w:.])";
    private static final Pattern MENTION = Pattern.compile("(?:\\[(?<bracketed>" + V6 + ")]|(?<plain>" + V4 + "|" + V6 + "))(?:/(?<mask>"
            + QUAD + "|\\d{1,3})(?![\\w/]))?");

    /// Returns the addresses of a subnet that a text mentions, without those that only denote a range.
    static List<IpAddress> hostsIn(String text, Subnet subnet) {
        return MENTION.matcher(text).results().flatMap(found -> address(found).stream()).filter(each -> isHost(each, subnet)).toList();
    }

    static boolean isHost(IpAddress address, Subnet subnet) {
        boolean isPointToPoint = subnet.prefix() >= address.bits() - 1;
        return subnet.contains(address) && (isPointToPoint || !address.equals(subnet.first()))
                && !subnet.broadcast().equals(Optional.of(address));
    }

    private static Optional<IpAddress> address(MatchResult found) {
        return IpAddress.parse(Objects.requireNonNullElse(found.group("bracketed"), found.group("plain")));
    }

    /// Returns the new address of a host; empty if the new subnet is too small for its number.
    Optional<IpAddress> moved(IpAddress host) {
        if (keepsAddresses) {
            return Optional.of(host);
        }
        BigInteger number = to.first().number().add(host.number().subtract(from.first().number()));
        if (number.bitLength() > to.first().bits()) {
            return Optional.empty();
        }
        return Optional.of(to.first().withNumber(number)).filter(address -> isHost(address, to));
    }

    /// Translates the chosen addresses in a text, and the old subnet itself.
    String in(String text, Predicate<IpAddress> moves) {
        return MENTION.matcher(text).replaceAll(found -> {
            Optional<String> mask = Optional.ofNullable(found.group("mask"));
            Optional<IpAddress> moved = address(found).filter(from::contains).filter(moves).flatMap(address -> moved(address, mask));
            return Matcher.quoteReplacement(
                    moved.map(address -> spelt(address, found, text) + mask.map(old -> "/" + mask(old)).orElse("")).orElse(found.group()));
        });
    }

    private Optional<IpAddress> moved(IpAddress address, Optional<String> mask) {
        if (isHost(address, from)) {
            return moved(address);
        }
        if (address.equals(from.first())) {
            // With another prefix length, it denotes another range.
            return mask.isEmpty() || prefix(mask.get()).equals(Optional.of(from.prefix())) ? Optional.of(to.first()) : Optional.empty();
        }
        return to.broadcast();
    }

    /// An IPv6 address needs brackets in a URL, and before a port or path.
    private static String spelt(IpAddress address, MatchResult found, String text) {
        boolean needsBrackets = found.group("bracketed") != null || text.startsWith(":", found.end()) || text.startsWith("//", found.start()
                - 2);
        return needsBrackets && !address.isV4() ? "[" + address + "]" : address.toString();
    }

    /// Translates the prefix length or dotted netmask of a moved address. One that was not that of the subnet stays.
    String mask(String old) {
        Optional<Integer> prefix = prefix(old);
        if (prefix.equals(Optional.of(from.prefix()))) {
            boolean isDotted = old.contains(".") && to.first().isV4();
            return isDotted ? to.first().withNumber(BigInteger.valueOf((1L << 32) - 1)).subnet(to.prefix()).first().toString()
                    : Integer.toString(to.prefix());
        }
        boolean changesFamily = from.first().bits() != to.first().bits();
        return changesFamily && prefix.equals(Optional.of(from.first().bits())) ? Integer.toString(to.first().bits()) : old;
    }

    private Optional<Integer> prefix(String mask) {
        return InterfaceNeed.subnet(Optional.of(mask), from.first().toString()).map(Subnet::prefix);
    }
}
