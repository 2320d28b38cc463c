package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.model.Design;
import org.quorate.rules.catalogue.RuleCatalogue;

/// Where nobody is fenced, no finding says that somebody is.
@Tag("wording")
class FencingSwitchedOffTest {

    private static final Checker CHECKER = new Checker(RuleCatalogue.standard());

    private static Stream<String> sentences(long seed) {
        Design design = Remedy.setProperty("stonith-enabled", "false").apply(Fault.any(seed).design());
        return CHECKER.check(design).findings().stream()
                .flatMap(finding -> Stream.concat(Stream.of(finding.message()), finding.because().stream()));
    }

    @Test
    void noFindingSpeaksOfFencing() {
        assertThat(LongStream.range(0, 200).boxed().flatMap(FencingSwitchedOffTest::sentences).distinct())
                .contains("Fencing is disabled for the whole cluster.")
                .noneMatch(sentence -> sentence.matches("(?i).*(\\bfenced\\b|may fence|can fence|Fencing .+ wait).*"));
    }
}
