package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.cli.output.Streams;

class ImportCommandTest {

    private static final String LISTING = "node 1: a\nprimitive p Dummy params fake=%s\nprimitive q Dummy params fake=%s\n";

    @TempDir
    private Path folder;
    private String design = "";

    private String file(String text) throws IOException {
        return Files.writeString(folder.resolve("cluster.txt"), text).toString();
    }

    @BeforeEach
    void imported() throws IOException {
        design = folder.resolve("shop.yaml").toString();
        Answer.to("import", file(LISTING.formatted("red", "small")), "-o", design);
    }

    @Test
    void itShowsOldAndNewValues() throws IOException {
        assertThat(Answer.to("import", file(LISTING.formatted("blue", "small")), "-o", design, "--verbose").err())
                .contains("~ resource p\n    ~ fake: red -> blue\n");
    }

    @Test
    void itTakesOverWhatIsChosen() throws IOException {
        Answer answer = Answer.typing("\ny\n", "import", file(LISTING.formatted("blue", "large")), "-o", design, "--ask");

        assertThat(answer.err()).contains("Imported 1 of 2 changes.");
        assertThat(Path.of(design)).content().contains("fake: red", "fake: large");
    }

    @Test
    void aNodeWithoutItsHostIsNotWritten() throws IOException {
        String before = Files.readString(Path.of(design));
        Answer answer =
                Answer.typing("n\ny\ny\ny\n", "import", file(LISTING.formatted("red", "small") + "node 2: b\n"), "-o", design, "--ask");

        assertThat(answer.err()).contains("Nothing was written");
        assertThat(Path.of(design)).hasContent(before);
    }

    @Test
    void theFilesOfSbdMayComeLater() throws IOException {
        Answer.to("import", file("SBD_DEVICE=/dev/sdb\n"), "-o", design);
        Answer.to("import", file("Timeout (msgwait)  : 30\n"), "-o", design);

        assertThat(Path.of(design)).content().contains("/dev/sdb", "msgwait: 30", "fake: red");
    }

    @Test
    void aTerminalSeesHowFarALargeFileIsRead() throws IOException {
        ByteArrayOutputStream screen = new ByteArrayOutputStream();
        PrintStream terminal = new PrintStream(screen, true, StandardCharsets.UTF_8);
        CommandsTest.commands(new Streams(InputStream.nullInputStream(), terminal, terminal, true))
                .run("import", file("<configuration>" + " ".repeat(2 << 20) + "</configuration>"), "-o", "-");

        assertThat(screen.toString(StandardCharsets.UTF_8)).contains("\rreading: 100 %");
    }

    @Test
    void aFindingNamesItsLineInAListing() throws IOException {
        assertThat(Answer.to("check", file("node a\nprimitive web apache\n")).places("RES-24")).containsExactly("cluster.txt:2");
    }
}
