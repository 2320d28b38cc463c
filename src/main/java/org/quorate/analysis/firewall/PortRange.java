package org.quorate.analysis.firewall;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Known ports of one protocol, in firewalld's notation: `623/udp` or `5405-5412/udp`.
public record PortRange(int first, int last, String protocol) {

    private static final Pattern FORM = Pattern.compile("(\\d{1,5})(?:-(\\d{1,5}))?/(tcp|udp|sctp|dccp)");

    /// Empty: the port or protocol is not known, or the protocol has no ports.
    public static Optional<PortRange> parse(String text) {
        return Optional.of(FORM.matcher(text.strip().toLowerCase(Locale.ROOT))).filter(Matcher::matches).map(found -> new PortRange(
                Integer.parseInt(found.group(1)), Integer.parseInt(found.group(found.group(2) == null ? 1 : 2)), found.group(3)));
    }

    public boolean isCoveredBy(List<PortRange> ranges) {
        return IntStream.rangeClosed(first, last).allMatch(
                port -> ranges.stream().anyMatch(range -> range.protocol.equals(protocol) && range.first <= port && port <= range.last));
    }
}
