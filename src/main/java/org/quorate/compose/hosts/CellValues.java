package org.quorate.compose.hosts;

import java.text.Normalizer;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.address.PaddedAddress;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.text.MemorySize;

/// Parses the text of cells. Each method throws an IllegalArgumentException that says what is expected, and reads an empty text as unknown.
public final class CellValues {

    private static final int LONGEST = 200;
    private static final int MOST_CPUS = 100_000;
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

    public static boolean isSameName(String one, String other) {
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
        require(!PaddedAddress.occursIn(text), PaddedAddress.REFUSAL);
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

    /// Also accepts `2.0`, as programs write the numbers of a column that has empty cells.
    public static Optional<Integer> wholeNumber(String text) {
        Matcher whole = WHOLE.matcher(text);
        return whole.matches() ? Optional.of(Integer.parseInt(whole.group(1))) : Optional.empty();
    }

    public static Optional<Integer> cpus(String text) {
        int count = wholeNumber(text).orElse(0);
        require(text.isEmpty() || count >= 1 && count <= MOST_CPUS, "Enter a whole number from 1 to " + MOST_CPUS + ".");
        return Optional.of(count).filter(_ -> !text.isEmpty());
    }

    /// In MiB. A number without a unit is in GiB.
    public static Optional<Integer> memory(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of((int) MemorySize.parse(text).mebibytes());
    }
}
