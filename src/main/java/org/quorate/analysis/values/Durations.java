package org.quorate.analysis.values;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Lengths of time as Pacemaker reads them: `10s`, `2mins`, `500ms`, a bare number being seconds. Of a unit only the
/// beginning counts, and of a fraction nothing does: `1.5min` is one minute.
///
/// Source: Pacemaker 2.1.5 lib/common/strings.c (`crm_get_msec`), lib/common/utils.c (`crm_parse_interval_spec`),
/// lib/common/iso8601.c (`crm_time_parse_duration`); 3.0 reads the same
public final class Durations {

    private static final Pattern FORM = Pattern.compile("\\s*([+-]?\\d+)[\\d.]*\\s*(.*)", Pattern.DOTALL);
    private static final Pattern PERIOD = Pattern.compile("P(?=\\S)((?:T?[+-]?\\d{1,9}[YMWDHS])*)(?:[\\s/].*)?", Pattern.DOTALL);
    private static final Pattern PART = Pattern.compile("(T?)([+-]?\\d+)([YMWDHS])");
    private static final long DAY = 86_400_000;
    private static final int MOST_DIGITS = 12;

    private Durations() {
    }

    /// An interval, or the time that an option of the cluster takes, which may also be written as `PT2M`.
    ///
    /// @return milliseconds; empty when the text is no length of time
    public static Optional<Long> millis(String text) {
        return text.startsWith("P") ? period(text) : timeout(text);
    }

    /// The timeout of an operation, for which Pacemaker does not take `PT2M`.
    ///
    /// @return milliseconds; empty when the text is no length of time
    public static Optional<Long> timeout(String text) {
        if (isWholeSeconds(text)) {
            return Optional.of(Long.parseLong(text, 0, text.length() - 1, 10) * 1000);
        }
        Matcher form = FORM.matcher(text);
        if (!form.matches() || form.group(1).length() > MOST_DIGITS) {
            return Optional.empty();
        }
        long number = Long.parseLong(form.group(1));
        String unit = form.group(2).toLowerCase(Locale.ROOT);
        if (unit.startsWith("ms")) {
            return Optional.of(number);
        } else if (unit.startsWith("us")) {
            return Optional.of(number / 1000);
        } else if (unit.isEmpty() || unit.startsWith("s")) {
            return Optional.of(number * 1000);
        } else if (unit.startsWith("m")) {
            return Optional.of(number * 60_000);
        }
        return unit.startsWith("h") ? Optional.of(number * 3_600_000) : Optional.empty();
    }

    /// `90s`. Nearly every time is written so, and a check reads thousands.
    public static boolean isWholeSeconds(String text) {
        int digits = 0;
        while (digits < text.length() && text.charAt(digits) >= '0' && text.charAt(digits) <= '9') {
            digits++;
        }
        return digits > 0 && digits <= MOST_DIGITS && text.length() == digits + 1 && text.charAt(digits) == 's';
    }

    private static Optional<Long> period(String text) {
        Matcher period = PERIOD.matcher(text);
        if (!period.matches() || period.group(1).isEmpty()) {
            return Optional.empty();
        }
        long millis = 0;
        boolean ofDay = false;
        Matcher part = PART.matcher(period.group(1));
        while (part.find()) {
            ofDay |= !part.group(1).isEmpty();
            millis += Long.parseLong(part.group(2)) * unit(part.group(3), ofDay);
        }
        return Optional.of(millis);
    }

    private static long unit(String letter, boolean ofDay) {
        return switch (letter) {
            case "Y" -> 365 * DAY;
            case "M" -> ofDay ? 60_000 : 30 * DAY;
            case "W" -> 7 * DAY;
            case "D" -> DAY;
            case "H" -> 3_600_000;
            default -> 1000;
        };
    }

    /// Whole seconds, rounded up: `71s`.
    public static String seconds(long millis) {
        return Math.ceilDiv(millis, 1000L) + "s";
    }
}
