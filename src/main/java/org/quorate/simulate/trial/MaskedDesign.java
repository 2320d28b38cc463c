package org.quorate.simulate.trial;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.agents.StoredValue.Part;
import org.quorate.analysis.Facts;
import org.quorate.analysis.work.Lazy;
import org.quorate.cib.WithheldValues;

/// A design with a mask in the place of each value that must not be shown. A rule that is tried on it can quote none of them.
public final class MaskedDesign {

    private static final Pattern BETWEEN_WORDS = Pattern.compile("[\\s,;]+");
    /// A rule may quote one item of a list. A shorter item says too little.
    private static final int SHORTEST_ITEM = 4;

    /// A rule may change the case of what it quotes.
    private record Quote(String text, String lowerCase, String mask) {

        Quote(String text, String mask) {
            this(text, text.toLowerCase(Locale.ROOT), mask);
        }

        String maskedIn(String sentence) {
            return sentence.replaceAll("(?iu)(?<![\\p{L}\\d])" + Pattern.quote(text) + "(?![\\p{L}\\d])", mask);
        }
    }

    /// The longest first.
    private final List<Quote> quotes = new ArrayList<>();
    private final Lazy<Facts> masked;

    private MaskedDesign(Facts facts) {
        for (Part part : WithheldValues.parts(facts.asWritten())) {
            quotes.add(new Quote(part.text(), WithheldValues.mask(part)));
            BETWEEN_WORDS.splitAsStream(part.text()).filter(item -> item.length() >= SHORTEST_ITEM && !item.equals(part.text()))
                    .forEach(item -> quotes.add(new Quote(item, WithheldValues.mask(part))));
        }
        quotes.sort(Comparator.comparingInt(quote -> -quote.text().length()));
        masked = new Lazy<>(() -> Facts.of(WithheldValues.masked(facts.asWritten()), Optional.empty()));
    }

    public static MaskedDesign of(Facts facts) {
        return facts.keep(MaskedDesign.class, () -> new MaskedDesign(facts));
    }

    public boolean isUnchanged() {
        return quotes.isEmpty();
    }

    public Facts facts() {
        return masked.get();
    }

    /// Returns a sentence with the same masks.
    public String shown(String sentence) {
        String shown = sentence;
        String lowerCase = sentence.toLowerCase(Locale.ROOT);
        for (Quote quote : quotes) {
            shown = lowerCase.contains(quote.lowerCase()) ? quote.maskedIn(shown) : shown;
        }
        return shown;
    }
}
