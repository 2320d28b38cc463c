package org.quorate.compose.table;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.address.IpAddress;

/// Continues names, numbers and IPv4 addresses.
public final class Series {

    private static final Pattern LAST_NUMBER = Pattern.compile("(.*?)(\\d{1,9})(\\D*)");

    private Series() {
    }

    /// The text with its last number increased. Leading zeros are kept, and a text without a number is repeated.
    public static String after(String text, int steps) {
        Optional<IpAddress> address = IpAddress.parseV4(text);
        if (address.isPresent()) {
            return address.get().plus(steps).toString();
        }
        Matcher parts = LAST_NUMBER.matcher(text);
        if (!parts.matches()) {
            return text;
        }
        String number = Long.toString(Long.parseLong(parts.group(2)) + steps);
        return parts.group(1) + "0".repeat(Math.max(0, parts.group(2).length() - number.length())) + number + parts.group(3);
    }
}
