package org.quorate.compose.hosts;

import java.math.BigDecimal;
import java.text.Normalizer;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.analysis.Addresses;

/// Parses the text of cells. Each method throws an IllegalArgumentException that says what is expected, and reads an empty text as unknown.
public final class CellValues {

    private static final int GIB = 1024;
    private static final int LONGEST = 200;
    private static final int MOST_CPUS = 100_000;
    /// From this number on, a size without a unit is more likely in MiB than in GiB.
    private static final int DOUBTFUL_GIB = 16_384;
    private static final Pattern SIZE = Pattern.compile("(?i)(\\d{1,12}(?:[.,]\\d{1,12})?)\\h*(?:([mgt])(?:i?b?|o))?");
    private static final Pattern GROUPED_OR_DECIMAL = Pattern.compile("[1-9]\\d{0,2}[.,]\\d{3}");
    private static final Pattern WHOLE = Pattern.compile("(\\d{1,9})(?:[.,]0{1,2})?");
    private static final Pattern OUTLET = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");
    private static final Pattern SPACES = Pattern.compile("\\h+");
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}]");

    private CellValues() {
    }

    /// Gives names that look the same one key: letter case, the kind and number of spaces, and the encoding of accents do not count.
    public static String nameKey(String name) {
        return SPACES.matcher(Normalizer.normalize(name, Normalizer.Form.NFC)).replaceAll(" ").toLowerCase(Locale.ROOT);
    }

    static boolean isSameName(String one, String other) {
        return nameKey(one).equals(nameKey(other));
    }

    static void require(boolean holds, String expected) {
        if (!holds) {
            throw new IllegalArgumentException(expected);
        }
    }

    static Optional<String> text(String text) {
        require(text.length() <= LONGEST && !CONTROL.matcher(text).find(), "Enter one line of at most " + LONGEST + " characters.");
        return Optional.of(text).filter(each -> !each.isEmpty());
    }

    static Optional<String> address(String text) {
        require(text.isEmpty() || Addresses.isHost(text), "Enter an IP address or a host name.");
        return text(text);
    }

    static Optional<String> watchdog(String text) {
        require(text.matches("|/\\S+|softdog"), "Enter a device path, such as /dev/watchdog.");
        return text(text);
    }

    static Optional<String> outlet(String text) {
        Matcher whole = WHOLE.matcher(text);
        require(text.isEmpty() || whole.matches() || OUTLET.matcher(text).matches(), "Enter one outlet, such as 3 or A3.");
        return text(whole.matches() ? whole.group(1) : text);
    }

    public static Optional<Integer> cpus(String text) {
        Matcher whole = WHOLE.matcher(text);
        int count = whole.matches() ? Integer.parseInt(whole.group(1)) : 0;
        require(text.isEmpty() || count >= 1 && count <= MOST_CPUS, "Enter a whole number from 1 to " + MOST_CPUS + ".");
        return Optional.of(count).filter(_ -> !text.isEmpty());
    }

    /// In MiB. A number without a unit is in GiB.
    public static Optional<Integer> memory(String text) {
        if (text.isEmpty()) {
            return Optional.empty();
        }
        Matcher size = SIZE.matcher(text);
        require(size.matches(), "Enter a size, such as 64, 64 GiB or 512 MiB.");
        require(!GROUPED_OR_DECIMAL.matcher(size.group(1)).matches(),
                "The separator can mark thousands or decimals. Enter a whole number without separators.");
        double number = Double.parseDouble(size.group(1).replace(',', '.'));
        String unit = Objects.requireNonNullElse(size.group(2), "").toUpperCase(Locale.ROOT);
        require(!unit.isEmpty() || number < DOUBTFUL_GIB, "The number is too large for GiB. Add its unit, such as MiB.");
        long mebibytes = Math.round(number * (unit.equals("M") ? 1 : unit.equals("T") ? GIB * GIB : GIB));
        require(mebibytes >= 1 && mebibytes <= Integer.MAX_VALUE, "Enter a size from 1 MiB to 2047 TiB.");
        return Optional.of((int) mebibytes);
    }

    /// In GiB if two decimals suffice, otherwise with the unit MiB.
    public static String gibibytes(int mebibytes) {
        return mebibytes % (GIB / 4) != 0 || mebibytes / GIB >= DOUBTFUL_GIB ? mebibytes + " MiB"
                : BigDecimal.valueOf(mebibytes).divide(BigDecimal.valueOf(GIB)).toPlainString();
    }
}
