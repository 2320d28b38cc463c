package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/// A verdict names all objects that decide it.
class NamedCausesTest {

    private static String check(String design) {
        return Answer.to("check", "src/test/resources/cases/verdicts/" + design + ".yaml").out();
    }

    @Test
    void aConditionAlsoCoversTheNodeThatTheServiceCanMoveTo() {
        assertThat(check("second-supplies-unknown")).contains("of wk1 is not connected to feed-a", "of wk2 is not connected to feed-a");
    }

    @Test
    void aCopyThatCannotTakeOverNamesTheWitness() {
        assertThat(check("witness-beside-a-copy")).contains("without the witness in north", "Move the witness");
    }

    @Test
    void aSplitNamesTheSwitchesOfAllLinks() {
        assertThat(check("switches-on-one-feed")).contains("uses swa or swb");
    }
}
