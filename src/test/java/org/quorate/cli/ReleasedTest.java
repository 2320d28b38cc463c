package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.Row;
import org.dhatim.fastexcel.reader.Sheet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.PreloadedPcs;
import org.quorate.RealTool;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;

/// Holds the program against each release. A release's folder has designs that it wrote, and `calls.txt`: calls, and below each what a
/// script could rely on in the release's answer. More may be answered now, and nothing less. In a call with `&&`, the answer is
/// that of the exported script.
class ReleasedTest {

    private static final Path RELEASES = Path.of("src/test/resources/releases");
    private static final Path VERSION_0_2_0 = RELEASES.resolve("85b3ee16");
    private static final Path VERSION_0_3_0 = RELEASES.resolve("ee6a7b90");
    private static final Path VERSION_0_4_0 = RELEASES.resolve("19871cd6");
    private static final String CALLS = "calls.txt";
    private static final String THEN = " && ";
    private static final Pattern WORD = Pattern.compile("\"[^\"]*\"|\\S+");
    private static final Pattern OPTION = Pattern.compile("(?<= )(--[a-z-]+|-[a-zA-Z])\\b");
    private static final Pattern SETTING = Pattern.compile("(?<= )[A-Z]+(_[A-Z]+)+(?==)");

    record Call(Path release, String line, List<String> promises) {

        static List<Call> of(Path release) throws IOException {
            return Stream.of(Files.readString(release.resolve(CALLS)).split("\n(?=quorate )"))
                    .map(block -> block.lines().map(String::strip).toList())
                    .map(lines -> new Call(release, lines.getFirst(), lines.subList(1, lines.size()))).toList();
        }

        /// Copies the release's files, since some calls change them.
        List<String> argumentsIn(Path folder) throws IOException {
            PathUtils.copyDirectory(release, folder);
            return words(line.split(THEN)[0], folder).skip(1).toList();
        }

        private static Stream<String> words(String command, Path folder) {
            return WORD.matcher(command).results().map(word -> word.group().replace("\"", ""))
                    .map(word -> word.matches(".*\\.(yaml|xml|conf|sh|csv|xlsx|d)|.*/") ? folder.resolve(word).toString() : word);
        }

        Set<String> promisesAfter(int code, String out, Path folder) throws IOException {
            if (!line.contains(THEN)) {
                return promisesIn(code, out);
            }
            // diff exits with 1 because the designs differ
            assertThat(code).as("exit code of the export").isEqualTo(line.startsWith("quorate diff ") ? 1 : 0);
            RealTool.require("pcs");
            Stream<String> shell = Stream.of("HOME=" + folder, "PATH=" + PreloadedPcs.searchPath(), "bash");
            RealTool.Outcome script =
                    RealTool.require("env").run(folder, Stream.concat(shell, words(line.split(THEN)[1], folder)).toList());
            return promisesIn(script.exit(), script.output());
        }

        private Set<String> promisesIn(int code, String out) throws IOException {
            Set<String> found = new TreeSet<>(Set.of("exit " + code));
            if (line.endsWith("--help")) {
                OPTION.matcher(out).results().forEach(option -> found.add("option " + option.group()));
                if (line.contains(THEN)) {
                    SETTING.matcher(out).results().forEach(setting -> found.add("setting " + setting.group()));
                }
            } else if (line.matches(".*--format (json|sarif).*")) {
                fields("", new ObjectMapper().readTree(out), found);
            }
            return found;
        }

        /// The keys of `placement` and of the sets by node and service are names of the design, and no fields.
        private static void fields(String path, JsonNode value, Set<String> found) {
            if (value.isArray()) {
                value.forEach(item -> fields(path + "[]", item, found));
            } else if (value.isObject()) {
                boolean byName = path.matches(".*\\.(placement|cutSets\\.\\w+)");
                value.forEachEntry((key, part) -> fields(path + "." + (byName ? "NAME" : key), part, found));
            } else if (!value.isNull()) {
                found.add("field " + path + " " + value.getNodeType().name().toLowerCase(Locale.ROOT));
            }
            if (!path.isEmpty() && (value.isNull() || value.isArray())) {
                found.add("field " + path);
            }
        }

        @Override
        public String toString() {
            return release.getFileName() + ": " + line;
        }
    }

    private static List<Path> files(String ending) throws IOException {
        try (Stream<Path> all = Files.walk(RELEASES)) {
            return all.filter(file -> file.toString().endsWith(ending)).sorted().toList();
        }
    }

    static List<Call> calls() throws IOException {
        List<Call> calls = new ArrayList<>();
        for (Path file : files(CALLS)) {
            calls.addAll(Call.of(file.getParent()));
        }
        return calls;
    }

    /// Subfolders hold profiles and lessons, which the calls read, and the release's expansion of designs with short forms.
    static List<Path> designs() throws IOException {
        return files(".yaml").stream().filter(file -> RELEASES.equals(file.getParent().getParent())).toList();
    }

    @ParameterizedTest
    @MethodSource("calls")
    void aCallIsAnsweredAsItWas(Call call, @TempDir Path folder) throws IOException {
        CommandsTest.Outcome answer = CommandsTest.run(call.argumentsIn(folder).toArray(String[]::new));

        assertThat(call.promises()).isNotEmpty();
        assertThat(call.promisesAfter(answer.code(), answer.out(), folder)).as(answer.err()).containsAll(call.promises());
    }

    @ParameterizedTest
    @MethodSource("designs")
    void aDesignOpensWholeAndKeepsItsVersion(Path design) throws IOException, UnusableFileException {
        String text = Files.readString(design);
        DesignText.Parsed parsed = DesignText.parse(design.toString(), text);

        assertThat(DesignText.write(parsed.design(), parsed.comments())).isEqualTo(text);
        YAMLMapper yaml = new YAMLMapper();
        Path expanded = design.resolveSibling("expanded").resolve(design.getFileName());
        assertThat(yaml.readTree(DesignText.print(parsed.design(), parsed.comments())))
                .isEqualTo(yaml.readTree(Files.exists(expanded) ? Files.readString(expanded) : text));
    }

    static List<Path> exportedCibs() throws IOException {
        return files(".xml").stream().filter(file -> file.getParent().endsWith("exported")).toList();
    }

    @ParameterizedTest
    @MethodSource("exportedCibs")
    void aDesignExportsTheSameCib(Path cib) throws IOException {
        Path design = cib.getParent().resolveSibling(cib.getFileName().toString().replace(".xml", ".yaml"));

        String exported = CommandsTest.run("export", design.toString(), "--format", "cib").out();

        assertThat(exported.substring(exported.indexOf("<cib "))).as("the CIB below any warnings").isEqualTo(Files.readString(cib));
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
        return design.at("/cluster/resources").valueStream().filter(item -> !item.path("agent").asText().startsWith("stonith:")).toList();
    }

    /// Writes what a release answers below its calls.
    ///
    /// @param arguments the release's name, and its launcher
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path release = RELEASES.resolve(arguments[0]);
        List<String> lines = new ArrayList<>();
        for (Call call : Call.of(release)) {
            Path folder = Files.createTempDirectory("release");
            Process process = new ProcessBuilder(Stream.concat(Stream.of(arguments[1]), call.argumentsIn(folder).stream()).toList())
                    .redirectError(ProcessBuilder.Redirect.DISCARD).start();
            String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            lines.add(call.line());
            call.promisesAfter(process.waitFor(), out, folder).forEach(promise -> lines.add("    " + promise));
            PathUtils.deleteDirectory(folder);
        }
        Files.write(release.resolve(CALLS), lines);
    }
}
