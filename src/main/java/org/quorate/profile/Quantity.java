package org.quorate.profile;

import java.math.BigDecimal;
import java.util.Optional;
import org.quorate.analysis.values.Durations;

/// A number, a share such as `1/3`, or a length of time such as `90s`.
///
/// @param over what the number is divided by
record Quantity(String text, BigDecimal number, BigDecimal over) implements Comparable<Quantity> {

    private static final BigDecimal SECOND = BigDecimal.valueOf(1000);

    static Optional<Quantity> parse(String text) {
        if (text.matches("\\d{1,12}/[1-9]\\d{0,11}")) {
            String[] parts = text.split("/");
            return Optional.of(new Quantity(text, new BigDecimal(parts[0]), new BigDecimal(parts[1])));
        }
        if (text.matches("-?\\d{1,12}(\\.\\d{1,12})?")) {
            return Optional.of(new Quantity(text, new BigDecimal(text), BigDecimal.ONE));
        }
        return text.matches("\\d{1,12}[a-z]+")
                ? Durations.timeout(text).map(millis -> new Quantity(text, BigDecimal.valueOf(millis), SECOND)) : Optional.empty();
    }

    @Override
    public int compareTo(Quantity other) {
        return number.multiply(other.over).compareTo(other.number.multiply(over));
    }

    @Override
    public String toString() {
        return text;
    }
}
