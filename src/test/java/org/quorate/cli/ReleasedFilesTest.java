package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.Row;
import org.dhatim.fastexcel.reader.Sheet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.form.FormatVersion;
import org.quorate.finding.UnusableFileException;
import org.quorate.lesson.Lesson;
import org.quorate.lesson.LessonFolder;
import org.quorate.model.Primitive;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/// Checks that the designs, tables, profiles, lessons and blueprints of each release keep their meaning.
class ReleasedFilesTest {

    private static final Path RELEASES = Path.of("src/test/resources/releases");
    private static final Path VERSION_0_2_0 = RELEASES.resolve("85b3ee16");
    private static final Path VERSION_0_3_0 = RELEASES.resolve("ee6a7b90");
    private static final Path VERSION_0_4_0 = RELEASES.resolve("19871cd6");

    private static List<Path> files(String ending) throws IOException {
        try (Stream<Path> all = Files.walk(RELEASES)) {
            return all.filter(file -> file.toString().endsWith(ending)).sorted().toList();
        }
    }

    /// Subfolders hold other kinds of files, and the release's expansion of designs with short forms.
    static List<Path> designs() throws IOException {
        return files(".yaml").stream().filter(file -> RELEASES.equals(file.getParent().getParent())).toList();
    }

    @ParameterizedTest
    @MethodSource("designs")
    void aDesignOpensWholeAndKeepsItsVersion(Path design) throws IOException, UnusableFileException {
        String text = Files.readString(design);
        DesignText.Parsed parsed = DesignText.parse(design.toString(), text);

        assertThat(DesignText.write(parsed.design(), parsed.comments())).isEqualTo(text);
        Path expanded = design.resolveSibling("expanded").resolve(design.getFileName());
        DesignText.Parsed whole = Files.exists(expanded) ? DesignText.parse(expanded.toString(), Files.readString(expanded)) : parsed;
        assertThat(parsed.design()).isEqualTo(whole.design());
        assertThat(DesignText.expand(whole)).as("the text that its objects give").isEqualTo(whole.comments().text());
    }

    /// The short forms of fencing in 0.2.0 were recorded as a person writes them.
    static List<Path> formattedDesigns() throws IOException {
        return designs().stream().filter(file -> !file.getFileName().toString().startsWith("fencing-")).toList();
    }

    @ParameterizedTest
    @MethodSource("formattedDesigns")
    void aDesignIsStillFormatted(Path design) throws IOException {
        String text = Files.readString(design);

        assertThat(CommandsTest.runWith(text, "format", "--check", "-").code()).isZero();
        assertThat(CommandsTest.runWith(text, "format", "-").out()).isEqualTo(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"rename FILE web shop", "fix FILE RES-24 --accept Later", "layout FILE"})
    void aCommandThatEditsADesignRaisesItsVersionAndKeepsACopy(String command, @TempDir Path folder)
            throws IOException, UnusableFileException {
        String text = Files.readString(VERSION_0_4_0.resolve("pinged.yaml")) + "diagram: {web: {at: [1, 2]}}\n";
        Path file = Files.writeString(folder.resolve("pinged.yaml"), text);
        String[] arguments = Stream.of(command.split(" ")).map(word -> word.replace("FILE", file.toString())).toArray(String[]::new);

        CommandsTest.Outcome answer = CommandsTest.run(arguments);

        DesignText.Parsed saved = DesignFile.read(file);
        assertThat(saved.version()).as(answer.err()).isEqualTo(FormatVersion.CURRENT);
        assertThat(saved.design().topology().all(Primitive.class)).hasSize(2).allMatch(resource -> resource.operations().isEmpty());
        assertThat(folder.resolve("pinged.yaml.v1.bak")).hasContent(text);
    }

    static List<Path> lessons() throws IOException {
        return files(LessonFolder.LESSON).stream().map(Path::getParent).toList();
    }

    @ParameterizedTest
    @MethodSource("lessons")
    void aLessonOpensWholeAndAcceptsOnlyItsSolution(Path folder) throws IOException, UnusableFileException {
        JsonNode written = new YAMLMapper().readTree(folder.resolve(LessonFolder.LESSON).toFile());

        Lesson lesson = LessonFolder.read(folder).lesson();

        assertThat(lesson.title()).isEqualTo(written.path("lesson").asString());
        assertThat(lesson.steps()).hasSize(written.path("steps").size());
        assertThat(lesson.scenarios()).hasSize(written.path("scenarios").size());
        assertThat(lesson.hints()).hasSize(written.path("hints").size());
        for (Path design : files(".yaml")) {
            if (design.startsWith(folder) && !design.endsWith(LessonFolder.LESSON)) {
                CommandsTest.Outcome score = CommandsTest.run("learn", folder.toString(), design.toString());
                assertThat(score.code()).as(design + score.err()).isEqualTo(design.endsWith(LessonFolder.SOLUTION) ? 0 : 1);
            }
        }
    }

    @Test
    void aProfileShowsThatTwoAgentsOwnOneAddress() {
        String design = VERSION_0_2_0.resolve("own-agents.yaml").toString();

        JsonNode without = JsonAnswers.to("check", design);
        JsonNode with = JsonAnswers.to("check", design, "--profile", VERSION_0_2_0.resolve("profiles/agents.yaml").toString());

        assertThat(without.path("findings").findValuesAsString("rule")).doesNotContain("RES-25");
        assertThat(with.path("findings").findValuesAsString("rule")).contains("RES-25");
    }

    /// Beside each of these tables, a text file has the values that its release imported.
    static List<Path> tables() throws IOException {
        return files(".txt").stream().filter(file -> file.getParent().endsWith("tables")).toList();
    }

    @ParameterizedTest
    @MethodSource("tables")
    void eachCellOfATableReachesTheSamePlace(Path values) throws IOException {
        CommandsTest.Outcome answer = CommandsTest.run("import", values.toString().replace(".txt", ".csv"), "-o", "-");

        AnswerPromises found = new AnswerPromises(answer.code());
        found.addImportedValues(new YAMLMapper().readTree(answer.out()));

        assertThat(found.lines()).as(answer.err()).containsAll(Files.readAllLines(values));
    }

    static List<Path> exportedCibs() throws IOException {
        return files(".xml").stream().filter(file -> file.getParent().endsWith("exported")).toList();
    }

    @ParameterizedTest
    @MethodSource("exportedCibs")
    void aDesignExportsTheSameCib(Path cib) throws IOException {
        Path design = cib.getParent().resolveSibling(cib.getFileName().toString().replace(".xml", ".yaml"));

        String exported = CommandsTest.run("export", design.toString(), "--format", "cib").out();

        String withoutComments = exported.substring(exported.indexOf("<cib "), exported.indexOf("</cib>") + "</cib>\n".length());
        assertThat(withoutComments).isEqualTo(Files.readString(cib));
    }

    @ParameterizedTest
    @CsvSource({"85b3ee16, hosts.csv, from-table.yaml", "ee6a7b90, hosts.xlsx, from-workbook.yaml"})
    void aHostTableCreatesTheSameHardwareAndNodes(String release, String table, String design) throws IOException {
        JsonNode released = new YAMLMapper().readTree(RELEASES.resolve(release, "created", design).toFile());

        JsonNode created = created("import", RELEASES.resolve(release, table).toString(), "-o", "-");

        assertThat(created.at("/topology")).isNotEmpty().isEqualTo(released.at("/topology"));
        assertThat(created.at("/cluster/nodes")).isNotEmpty().isEqualTo(released.at("/cluster/nodes"));
    }

    @Test
    void aWorkbookCreatesTheSamePairsAndUplinksForOneCluster() throws IOException {
        JsonNode released = new YAMLMapper().readTree(VERSION_0_4_0.resolve("created/from-workbook.yaml").toFile());

        JsonNode created = created("import", VERSION_0_4_0.resolve("inventory.xlsx").toString(), "--cluster", "storage", "-o", "-");

        assertThat(created.at("/topology")).isNotEmpty().isEqualTo(released.at("/topology"));
        assertThat(created.at("/cluster/nodes")).isNotEmpty().isEqualTo(released.at("/cluster/nodes"));
        assertThat(created.at("/cluster/name")).isEqualTo(released.at("/cluster/name"));
    }

    @Test
    void aWorkbookIsWrittenWithTheSameCells(@TempDir Path folder) throws IOException {
        Path written = folder.resolve("hosts.xlsx");

        CommandsTest.run("export", VERSION_0_3_0.resolve("three.yaml").toString(), "--format", "xlsx", "-o", written.toString());

        assertThat(cells(written)).isNotEmpty().containsAll(cells(VERSION_0_3_0.resolve("hosts.xlsx")));
    }

    private static List<String> cells(Path file) throws IOException {
        List<String> cells = new ArrayList<>();
        try (ReadableWorkbook workbook = new ReadableWorkbook(file.toFile())) {
            for (Sheet sheet : workbook.getSheets().toList()) {
                sheet.read().stream().flatMap(Row::stream).filter(Objects::nonNull)
                        .forEach(cell -> cells.add(sheet.getName() + "!" + cell.getAddress() + " " + cell.getText()));
            }
        }
        return cells;
    }

    /// The release's file has the header, and the rows that follow from the profile.
    @ParameterizedTest
    @CsvSource({"ee6a7b90, flows, own-agents.csv", "19871cd6, flows, own-agents.csv", "19871cd6, firewall, own-agents-firewall.csv"})
    void aProfileDescribesTheSameFlows(String release, String format, String table) throws IOException {
        String flows = CommandsTest.run("export", RELEASES.resolve(release, "own-agents.yaml").toString(), "--format", format).out();

        assertThat(flows.lines()).containsAll(Files.readAllLines(RELEASES.resolve(release, "exported", table)));
    }

    @Test
    void aBlueprintFileCreatesTheSameWorkload() throws IOException {
        assertSameWorkload(VERSION_0_2_0, "/cluster/resourceDefaults", "/scenarios");
    }

    @Test
    void aBlueprintFileCreatesTheSameGoalsAndTasks() throws IOException {
        assertSameWorkload(VERSION_0_3_0, "/goals", "/design/outside", "/scenarios");
    }

    @Test
    void aBlueprintFileGetsTheSameValuesOfItsDistribution() throws IOException {
        assertSameWorkload(VERSION_0_4_0, "/goals", "/design/outside", "/scenarios");
    }

    private static void assertSameWorkload(Path release, String... sections) throws IOException {
        JsonNode released = new YAMLMapper().readTree(release.resolve("created/from-blueprint.yaml").toFile());

        JsonNode created = created("new", "--template", release.resolve("blueprints/shop.yaml").toString(), "-o", "-");

        assertThat(services(created)).isNotEmpty().isEqualTo(services(released));
        for (String section : sections) {
            assertThat(created.at(section)).as(section).isNotEmpty().isEqualTo(released.at(section));
        }
    }

    private static JsonNode created(String... arguments) throws IOException {
        CommandsTest.Outcome answer = CommandsTest.run(arguments);
        assertThat(answer.code()).as(answer.err()).isZero();
        return new YAMLMapper().readTree(answer.out());
    }

    private static List<JsonNode> services(JsonNode design) {
        return design.at("/cluster/resources").valueStream().filter(item -> !item.path("agent").asString().startsWith("stonith:")).toList();
    }
}
