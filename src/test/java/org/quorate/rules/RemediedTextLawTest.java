package org.quorate.rules;

import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.TextLaw;
import org.quorate.designfile.yaml.Comments;
import org.quorate.finding.Finding;
import org.quorate.finding.Fix;
import org.quorate.finding.UnusableFileException;
import org.quorate.rules.catalogue.RuleCatalogue;

/// A remedy changes only the lines of its objects, however the design was written.
class RemediedTextLawTest {

    static LongStream seeds() {
        return LongStream.range(0, Long.getLong("quorate.texts", 12));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void eachRemedyIsSavedInPlace(long seed) throws UnusableFileException {
        DesignText.Parsed text = TextLaw.byHand(DesignText.print(Fault.any(seed * 7919).design(), Comments.NONE), seed);
        for (Finding finding : new Checker(RuleCatalogue.standard()).check(text.design()).findings()) {
            for (Fix fix : finding.fixes()) {
                TextLaw.saved(text, fix.edit().apply(text.design()), fix.label());
            }
        }
    }
}
