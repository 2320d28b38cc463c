package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.cli.output.Outlet;
import org.quorate.cli.output.Streams;

/// What becomes of the output, and of files that are there.
class OutletTest {

    private static final String SAMPLE = "src/test/resources/fixed-designs/two-node-qdevice.yaml";

    @ParameterizedTest
    @CsvSource({"No space left on device, 2", "Broken pipe, 0"})
    void aFullDiskIsAnErrorAndAReaderWhoWantsNoMoreIsNone(String trouble, int code) {
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        OutputStream full = new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                throw new IOException(trouble);
            }
        };
        Streams streams = new Streams(InputStream.nullInputStream(), new PrintStream(new Outlet(full), true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8), false);

        assertThat(CommandsTest.commands(streams).run("export", SAMPLE, "--format", "cib")).isEqualTo(code);
        assertThat(err.toString(StandardCharsets.UTF_8).contains("could not be written completely")).isEqualTo(code != 0);
    }

    @Test
    void anExportNeverReplacesADesign(@TempDir Path folder) throws Exception {
        Path design = Files.copy(Path.of(SAMPLE), folder.resolve("shop.yaml"));

        for (String format : new String[] {"cib", "png"}) {
            Answer answer = Answer.to("export", design.toString(), "--format", format, "-o", design.toString());
            assertThat(answer.code()).isEqualTo(2);
            assertThat(answer.err()).contains("shop.yaml is a design file and was not overwritten");
        }
        assertThat(design).hasSameTextualContentAs(Path.of(SAMPLE));
    }

    @Test
    void whatSomebodyElseWroteMeanwhileStays(@TempDir Path folder) throws Exception {
        Path design = Files.copy(Path.of(SAMPLE), folder.resolve("shop.yaml"));
        DesignFiles files = new DesignFiles(Streams.standard());
        DesignFiles.Named read = files.read(design.toString());
        String theirs = Files.readString(design) + "# theirs\n";
        Files.writeString(design, theirs);

        assertThatThrownBy(() -> files.write(design.toString(), read)).isInstanceOf(IOException.class)
                .hasMessageContaining("was changed by another program");
        assertThat(design).hasContent(theirs);
    }

    @Test
    void anApostropheWithinApostrophesIsNamed(@TempDir Path folder) throws Exception {
        Path design = Files.writeString(folder.resolve("shop.yaml"), "quorate: 1\ndesign:\n  title: 'Bob's shop'\n");

        assertThat(Answer.to("check", design.toString()).err()).contains("shop.yaml:3:15: Unexpected text after a closing quote");
    }
}
