package org.quorate.importing.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.finding.FileProblem;
import org.quorate.finding.UnusableFileException;
import org.quorate.importing.Form;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;

class SourceTest {

    private static final Path EXAMPLES = Path.of("src/test/resources/forms");
    private static final String CONF = "totem {\n    version: 2\n}\n";

    private static Source read(String text) throws IOException, UnusableFileException {
        return Source.read("file", new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
    }

    private static Source read(byte[] bytes) throws IOException, UnusableFileException {
        return Source.read("file", new ByteArrayInputStream(bytes));
    }

    private static String cib() throws IOException {
        return Files.readString(Path.of("src/test/resources/cib-examples/01-fencing-levels.xml"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"cib.xml.gz", "cib.xml.xz", "pe-input-95.bz2"})
    void aPackedCibIsTheCib(String file) throws Exception {
        Source source = Source.read(EXAMPLES.resolve("archives").resolve(file).toString());

        assertThat(source.files()).hasSize(1);
        assertThat(Importer.read(source.files(), false).design().topology().elements())
                .isEqualTo(Importer.read(List.of(new NamedText("cib.xml", cib())), false).design().topology().elements());
    }

    @Test
    void aCopiedScreenGivesEachConfigurationWithItsLines() throws Exception {
        Source source = Source.read(EXAMPLES.resolve("archives/pasted.txt").toString());

        assertThat(source.files()).extracting(file -> Form.of(file.text())).containsExactly(Form.CIB, Form.COROSYNC);
        assertThat(source.files().get(1).text().lines().toList().indexOf("totem {"))
                .isEqualTo(Files.readAllLines(EXAMPLES.resolve("archives/pasted.txt")).indexOf("totem {"));
        assertThat(source.told()).extracting(FileProblem::message).anyMatch(message -> message.matches("Skipped lines? 1\\b.*"));
    }

    @Test
    void ofThousandsOfCibsInALogTheLatestCounts() throws Exception {
        String cib = "<cib epoch=\"%d\"><configuration/></cib>\n";
        Source source = read("log\n" + cib.formatted(1).repeat(10_000) + cib.formatted(2) + cib.formatted(1));

        assertThat(source.files()).extracting(file -> file.text().strip()).containsExactly(cib.formatted(2).strip());
    }

    @Test
    void quotesOfAMailColoursAndFencesAreNoPartOfIt() throws Exception {
        String quoted = cib().lines().map(line -> "> " + line + "\n").reduce("Hello,\n\nhere it is:\n", String::concat);
        String fenced = "Our cluster:\n```xml\n" + cib() + "```\nThanks\n";

        assertThat(read(quoted).files().getFirst().text().strip()).isEqualTo(cib().strip());
        assertThat(read(fenced).files().getFirst().text().strip()).isEqualTo(cib().strip());
        assertThat(read("\u001b[0m\u001b[32mtotem {\u001b[0m\n version: 2\n}\n").files().getFirst().text()).startsWith("totem {\n");
    }

    @Test
    void curvedQuotationMarksAreReadAndSaid() throws Exception {
        Source source = read("<cib epoch=\u201c4\u201d>\n<configuration/></cib>\n");

        assertThat(source.files().getFirst().text()).startsWith("<cib epoch=\"4\">");
        assertThat(source.told()).extracting(FileProblem::toString)
                .containsExactly("Line 1: The text has typographic quotation marks. They are read as straight quotes.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16", "UTF-16LE", "UTF-16BE", "windows-1252"})
    void textsOfWindowsAreRead(String charset) throws Exception {
        Source source = read(("# B\u00fcro\n" + CONF).getBytes(Charset.forName(charset)));

        assertThat(source.files()).containsExactly(new NamedText("file", "# B\u00fcro\n" + CONF));
        assertThat(source.told()).hasSize(charset.startsWith("UTF") ? 0 : 1);
    }

    @Test
    void whatIsNoTextIsRefused() {
        assertThatThrownBy(() -> read(new byte[] {'#', (byte) 0xc3, (byte) 0xbc, (byte) 0xc3, '\n'})).isInstanceOf(
                UnusableFileException.class)
                .hasMessageContaining("Line 1: A byte in this line is not valid UTF-8");
        assertThatThrownBy(() -> read(new byte[] {0x1f, (byte) 0x8b, 8, 0})).isInstanceOf(UnusableFileException.class)
                .hasMessageContaining("is damaged or incomplete");
    }

    @Test
    void aFolderGivesTheConfigurationsInIt(@TempDir Path folder) throws Exception {
        Files.copy(EXAMPLES.resolve("archives/cib.xml.gz"), folder.resolve("cib"));
        Files.writeString(folder.resolve("conf.txt"), CONF);
        Files.writeString(folder.resolve("notes.txt"), "Call the data centre first.\n");
        Files.writeString(folder.resolve("readme.txt"), "Resources:\n  see the wiki\n");
        Files.write(folder.resolve("logo.png"), new byte[] {(byte) 0x89, 'P', 'N', 'G', 0, 0});

        assertThat(Source.read(folder.toString()).files()).extracting(file -> Form.of(file.text())).containsExactly(Form.CIB,
                Form.COROSYNC);
    }

    @Test
    void aFolderWithoutOneIsRefused(@TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("notes.txt"), "Call the data centre first.\n");

        assertThatThrownBy(() -> Source.read(folder.toString())).hasMessageContaining("No CIB, corosync.conf");
    }
}
