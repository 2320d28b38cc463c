package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// No command loses the file that `-o` names.
class ReplacedFilesTest {

    private static final String DESIGN = """
            quorate: 9
            topology:
              hosts: [{name: birch, cores: 8}] # Zürich
            cluster:
              nodes: [{node: birch}]
              resources: [{primitive: shop, agent: "systemd:shop"}]
            """;

    @TempDir
    private Path folder;

    @BeforeEach
    void inputs() throws IOException {
        Files.writeString(folder.resolve("a.yaml"), DESIGN);
        Files.writeString(folder.resolve("b.yaml"), DESIGN.replace("cores: 8", "cores: 9").replace("systemd:shop", "systemd:store"));
        Files.writeString(folder.resolve("hosts.csv"), "Name,CPUs\nbirch,16\n");
    }

    /// Words that start with `@` name files in the folder.
    private CommandsTest.Outcome run(String command) {
        return CommandsTest.run(Stream.of(command.split(" "))
                .map(word -> word.startsWith("@") ? folder.resolve(word.substring(1)).toString() : word).toArray(String[]::new));
    }

    @ParameterizedTest
    @ValueSource(strings = {"export @a.yaml --format xlsx -o @out", "export @a.yaml --format cib -o @out",
            "export @a.yaml --format pcs -o @script --runner @out", "diff @a.yaml @b.yaml -o @out",
            "merge @a.yaml @a.yaml @b.yaml -o @out"})
    void theUsersFileIsKept(String command) throws IOException {
        Files.writeString(folder.resolve("out"), "mine");

        assertThat(run(command + " --quiet").err()).contains("out.1.bak");
        assertThat(run(command).err()).doesNotContain(".bak");
        assertThat(run("export @b.yaml --format csv -o @out").err()).doesNotContain(".bak");

        assertThat(folder.resolve("out.1.bak")).hasContent("mine");
        assertThat(folder.resolve("out.2.bak")).doesNotExist();
    }

    @Test
    void anotherDesignIsKept() throws IOException {
        String other = Files.readString(folder.resolve("b.yaml"));

        assertThat(run("rename @a.yaml shop one -o @b.yaml").err()).contains("b.yaml.1.bak");
        assertThat(run("rename @a.yaml shop two -o @b.yaml").err()).doesNotContain(".bak");

        assertThat(folder.resolve("b.yaml.1.bak")).hasContent(other);
    }

    @ParameterizedTest
    @ValueSource(strings = {"rename @a.yaml shop one", "format @a.yaml --expand"})
    void theUsersBackupOfADesignIsKept(String command) throws IOException {
        Files.writeString(folder.resolve("a.yaml.bak"), "mine");

        assertThat(run(command).err()).contains("a.yaml.1.bak");
        assertThat(run("import @hosts.csv -o @a.yaml").err()).doesNotContain(".bak");

        assertThat(folder.resolve("a.yaml.1.bak")).hasContent("mine");
    }

    @Test
    void aDesignThatIsEditedInPlaceGetsOnlyTheUsualBackup() {
        run("rename @a.yaml shop one -o @./a.yaml");
        run("format @a.yaml --expand");

        assertThat(folder.resolve("a.yaml.bak")).exists();
        assertThat(folder.resolve("a.yaml.1.bak")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"windows-1252", "UTF-16", "UTF-16LE"})
    void aDesignInAnotherEncodingIsSavedAsUtf8(String encoding) throws IOException {
        byte[] original = DESIGN.getBytes(Charset.forName(encoding));
        for (String command : new String[] {"rename @a.yaml shop store", "import @hosts.csv -o @a.yaml", "format @a.yaml --expand"}) {
            Files.write(folder.resolve("a.yaml"), original);

            assertThat(run(command).code()).as(command).isZero();

            assertThat(Files.readString(folder.resolve("a.yaml"))).startsWith("quorate: ").contains("# Zürich");
            assertThat(folder.resolve("a.yaml.bak")).hasBinaryContent(original);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"windows-1252", "UTF-16"})
    void aDesignInAnotherEncodingIsNotReplacedByAnExport(String encoding) throws IOException {
        byte[] original = DESIGN.getBytes(Charset.forName(encoding));
        Files.write(folder.resolve("b.yaml"), original);

        assertThat(run("export @a.yaml --format csv -o @b.yaml").code()).isEqualTo(ExitCode.UNUSABLE);

        assertThat(folder.resolve("b.yaml")).hasBinaryContent(original);
    }

    @Test
    void aBrokenDesignInAnotherEncodingIsMergedByLines() throws IOException {
        Files.write(folder.resolve("c.yaml"), DESIGN.replace("cores: 8}", "cores: 7").getBytes(Charset.forName("windows-1252")));

        assertThat(run("merge @a.yaml @b.yaml @c.yaml -o -").out()).contains("<<<<<<< ours", "Zürich");
    }

    @Test
    void aDesignDoesNotReplaceAWorkbook() throws IOException {
        run("export @a.yaml --format xlsx -o @book.xlsx");
        byte[] workbook = Files.readAllBytes(folder.resolve("book.xlsx"));

        for (String command : new String[] {"import @hosts.csv -o @book.xlsx", "rename @a.yaml shop store -o @book.xlsx"}) {
            assertThat(run(command).err()).contains("book.xlsx is not a design file and was not overwritten");
        }
        assertThat(folder.resolve("book.xlsx")).hasBinaryContent(workbook);
    }

    @Test
    void aTableInWindows1252MayHaveAccentsInARow() throws IOException {
        Files.write(folder.resolve("hosts.csv"), "Hostname,Rack,Größe\nn1,Süße Ecke,2U\n".getBytes(Charset.forName("windows-1252")));

        CommandsTest.Outcome outcome = run("import @hosts.csv -o -");

        assertThat(outcome.out()).contains("n1", "Süße Ecke");
        assertThat(outcome.err()).contains("read as Windows-1252");
    }

    @Test
    void aDesignWhoseEncodingWasAssumedIsKeptForGood() throws IOException {
        byte[] original = DESIGN.replace("Zürich", "Łódź").getBytes(Charset.forName("windows-1250"));
        Files.write(folder.resolve("a.yaml"), original);

        assertThat(run("rename @a.yaml shop store").err()).contains("Converted a.yaml from Windows-1252", "a.yaml.1.bak");
        assertThat(run("rename @a.yaml store shop").err()).doesNotContain(".bak");

        assertThat(folder.resolve("a.yaml.1.bak")).hasBinaryContent(original);
    }
}
