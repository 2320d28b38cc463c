package org.quorate.designfile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.google.common.primitives.Bytes;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.finding.FileProblem;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;

class TextEncodingTest {

    private static final Charset WINDOWS = Charset.forName("windows-1252");

    @ParameterizedTest
    @ValueSource(strings = {"Größe", "niño", "São João", "Hyvä ää", "5 €", "„Rack“ – a", "café"})
    void windows1252IsReadWithAWarning(String word) throws UnusableFileException {
        TextEncoding.Decoded decoded = TextEncoding.decode("file", ("Name\n" + word).getBytes(WINDOWS));

        assertThat(decoded.text()).isEqualTo("Name\n" + word);
        assertThat(decoded.notes()).extracting(FileProblem::severity, FileProblem::line).containsExactly(tuple(Severity.WARNING, 2));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void unicodeNeedsNoNote(String charset) throws UnusableFileException {
        for (String mark : new String[] {"", "\uFEFF"}) {
            TextEncoding.Decoded decoded = TextEncoding.decode("file", (mark + "Name \uFFFD").getBytes(Charset.forName(charset)));

            assertThat(decoded.text()).isEqualTo("Name \uFFFD");
            assertThat(decoded.notes()).isEmpty();
        }
    }

    @Test
    void oneWrongByteDoesNotGarbleUtf8() {
        byte[] mixed = Bytes.concat("Zürich\n".getBytes(StandardCharsets.UTF_8), "Köln\n".getBytes(WINDOWS));

        assertThatThrownBy(() -> TextEncoding.decode("file", mixed)).hasMessageContaining("Line 2: A byte in this line is not valid UTF-8");
    }
}
