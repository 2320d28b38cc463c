package org.quorate.text;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// An amount of memory or storage, as users type and read it.
public record MemorySize(long mebibytes) {

    private static final int GIB = 1024;
    /// From this number on, a size without a unit is more likely in MiB than in GiB.
    private static final int DOUBTFUL_GIB = 16_384;
    private static final Pattern FORM = Pattern.compile("(?i)(\\d{1,12}(?:[.,]\\d{1,12})?)\\h*(?:([mgt])(?:i?b?|o))?");
    private static final Pattern GROUPED_OR_DECIMAL = Pattern.compile("[1-9]\\d{0,2}[.,]\\d{3}");

    /// Reads a typed size. A number without a unit is in GiB.
    ///
    /// @throws IllegalArgumentException with a sentence that says what to enter
    public static MemorySize parse(String text) {
        Matcher parts = FORM.matcher(text.strip());
        require(parts.matches(), "Enter a size, such as 64, 64 GiB or 512 MiB.");
        require(!GROUPED_OR_DECIMAL.matcher(parts.group(1)).matches(),
                "The separator can mark thousands or decimals. Enter a whole number without separators.");
        MemorySize size = of(parts);
        require(parts.group(2) != null || size.mebibytes / GIB < DOUBTFUL_GIB,
                "The number is too large for GiB. Add its unit, such as MiB.");
        require(size.mebibytes >= 1 && size.mebibytes <= Integer.MAX_VALUE, "Enter a size from 1 MiB to 2047 TiB.");
        return size;
    }

    /// Reads a size only if it has a unit and is unambiguous.
    public static Optional<MemorySize> withUnit(String text) {
        Matcher parts = FORM.matcher(text.strip());
        boolean isClear = parts.matches() && parts.group(2) != null && !GROUPED_OR_DECIMAL.matcher(parts.group(1)).matches();
        return isClear ? Optional.of(of(parts)) : Optional.empty();
    }

    private static MemorySize of(Matcher parts) {
        int power = "MGT".indexOf(Objects.requireNonNullElse(parts.group(2), "G").toUpperCase(Locale.ROOT));
        return new MemorySize(Math.round(Double.parseDouble(parts.group(1).replace(',', '.')) * Math.pow(GIB, power)));
    }

    private static void require(boolean holds, String expected) {
        if (!holds) {
            throw new IllegalArgumentException(expected);
        }
    }

    public long roundedGibibytes() {
        return Math.round((double) mebibytes / GIB);
    }

    /// The number of GiB, rounded to two decimals.
    public String gibibytes() {
        return BigDecimal.valueOf(mebibytes).divide(BigDecimal.valueOf(GIB), 2, RoundingMode.HALF_UP).stripTrailingZeros().toPlainString();
    }

    /// Whether [#gibibytes] needs no rounding.
    public boolean isExactInGib() {
        return mebibytes % (GIB / 4) == 0;
    }

    /// The text for a field that is labelled GiB. It has a unit only if [#parse] needs one.
    public String inGibField() {
        return isExactInGib() && mebibytes / GIB < DOUBTFUL_GIB ? gibibytes() : mebibytes + " MiB";
    }

    @Override
    public String toString() {
        return isExactInGib() && Math.abs(mebibytes) >= GIB ? gibibytes() + " GiB" : mebibytes + " MiB";
    }
}
