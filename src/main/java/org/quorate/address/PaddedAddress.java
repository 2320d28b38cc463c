package org.quorate.address;

import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// An IPv4 address with leading zeros, such as `172.18.9.021`. People read its parts as decimal, and the C library reads a padded part as
/// octal; see inet_aton(3). At least one of the two readings is an address.
public record PaddedAddress(String text, Optional<IpAddress> decimal, Optional<IpAddress> octal) {

    /// The reason for which a form or table refuses such an address.
    public static final String REFUSAL = "Remove the leading zeros from the address: many programs read 021 as the octal number for 17.";

    private static final String QUAD = "\\d{1,9}(?:\\.\\d{1,9}){3}";
    private static final Pattern WHOLE = Pattern.compile(QUAD);
    private static final Pattern PADDING = Pattern.compile("(?:^|\\.)0\\d");
    /// Excludes a part of a name, path or longer number. The ends of a range are addresses, and so is the host after `//`.
    private static final Pattern WITHIN = Pattern.compile(
            "(?:(?<![\\w./-])|(?<=//)|(?<=\\.\\d{1,3}[-/]))" + QUAD + "(?!\\w|\\.\\w|-(?!" + QUAD + "))");

    public static Optional<PaddedAddress> parse(String text) {
        if (!WHOLE.matcher(text).matches() || !PADDING.matcher(text).find()) {
            return Optional.empty();
        }
        PaddedAddress address = new PaddedAddress(text, read(text, 10), read(text, 8));
        return address.decimal.isPresent() || address.octal.isPresent() ? Optional.of(address) : Optional.empty();
    }

    /// Whether a text has such an address, alone or in a subnet, list or URL.
    public static boolean occursIn(String text) {
        return WITHIN.matcher(text).results().anyMatch(found -> parse(found.group()).isPresent());
    }

    /// Replaces each such address in a text.
    public static String replaceAll(String text, Function<PaddedAddress, String> replacement) {
        return WITHIN.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(parse(found.group()).map(replacement).orElse(found.group())));
    }

    private static Optional<IpAddress> read(String text, int radixOfPadded) {
        StringJoiner plain = new StringJoiner(".");
        for (String part : List.of(text.split("\\."))) {
            try {
                plain.add(Integer.toString(Integer.parseInt(part, part.startsWith("0") ? radixOfPadded : 10)));
            } catch (NumberFormatException notOctal) {
                return Optional.empty();
            }
        }
        return IpAddress.parse(plain.toString());
    }
}
