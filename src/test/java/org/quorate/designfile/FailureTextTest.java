package org.quorate.designfile;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class FailureTextTest {

    @Test
    void onlyTheLogNamesAJavaClass() throws IOException {
        String text = FailureText.of(new IllegalStateException("planted"));
        Path log = Path.of(text.split("Details: ", 2)[1]);

        assertThat(text).startsWith("An internal error occurred.").doesNotContain("Exception");
        assertThat(log).content().contains("IllegalStateException: planted");
        Files.delete(log);
    }

    @Test
    void aMissingFileIsNoDefect() {
        assertThat(FailureText.of(new UncheckedIOException(new NoSuchFileException("a.yaml"))))
                .isEqualTo("a.yaml cannot be used: it does not exist.");
    }
}
