package org.quorate.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DecodingStreamTest {

    @Test
    void charactersSurviveTheEndOfTheBuffer() {
        StringBuilder shown = new StringBuilder();
        String text = "2 × Ü → 𝄞".repeat(3000);

        new LfPrintStream(new DecodingStream(shown::append)).println(text);

        assertThat(shown).hasToString(text + "\n");
    }
}
