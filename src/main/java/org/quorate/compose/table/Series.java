package org.quorate.compose.table;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.model.Ipv4;

/// Continues names, numbers and IPv4 addresses.
public final class Series {

    private static final Pattern LAST_NUMBER = Pattern.compile("(.*?)(\\d{1,9})(\\D*)");

    private Series() {
    }

    /// The text with its last number increased. Leading zeros are kept, and a text without a number is repeated.
    public static String after(String text, int steps) {
        Optional<Long> address = Ipv4.parse(text).map(number -> number + steps);
        if (address.isPresent()) {
            return Stream.of(24, 16, 8, 0).map(shift -> Long.toString((address.get() >> shift) & 0xff)).collect(Collectors.joining("."));
        }
        Matcher parts = LAST_NUMBER.matcher(text);
        if (!parts.matches()) {
            return text;
        }
        String number = Long.toString(Long.parseLong(parts.group(2)) + steps);
        return parts.group(1) + "0".repeat(Math.max(0, parts.group(2).length() - number.length())) + number + parts.group(3);
    }
}
