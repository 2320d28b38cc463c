package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.quorate.PreloadedPcs;
import org.quorate.RealTool;
import org.quorate.spreadsheet.CsvText;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.dataformat.yaml.YAMLMapper;

/// A call in the latest release's `calls.txt`, with the promises of the release's answer. In a call with `&&`, the answer is that of the
/// exported script.
record ReleasedCall(String line, List<String> promises) {

    static final Path RELEASE = Path.of("src/test/resources/releases/3143fb333");
    static final String FILE = "calls.txt";
    private static final String THEN = " && ";
    private static final Pattern WORD = Pattern.compile("\"[^\"]*\"|\\S+");
    private static final String SKIP_EVERY_QUESTION = "\n".repeat(100);

    static List<ReleasedCall> all() throws IOException {
        return Stream.of(Files.readString(RELEASE.resolve(FILE)).split("\n(?=quorate )"))
                .map(block -> block.lines().map(String::strip).toList())
                .map(lines -> new ReleasedCall(lines.getFirst(), lines.subList(1, lines.size()))).toList();
    }

    /// Copies the release's files, since some calls change them.
    CommandsTest.Outcome runIn(Path folder) throws IOException {
        PathUtils.copyDirectory(RELEASE, folder);
        String[] arguments = words(line.split(THEN)[0], folder).skip(1).toArray(String[]::new);
        return CommandsTest.runWith(asks() ? SKIP_EVERY_QUESTION : "", arguments);
    }

    private static Stream<String> words(String command, Path folder) {
        return WORD.matcher(command).results().map(word -> word.group().replace("\"", ""))
                .map(word -> word.matches(".*\\.(yaml|xml|conf|sh|csv|xlsx|png|pdf|d)|.*/") ? folder.resolve(word).toString() : word);
    }

    boolean printsJson() {
        return line.matches(".*--format (json|sarif).*");
    }

    private boolean asks() {
        return line.contains(" --ask");
    }

    Set<String> promisesOf(CommandsTest.Outcome answer, Path folder) throws IOException {
        if (line.contains(THEN)) {
            // diff exits with 1 because the designs differ
            assertThat(answer.code()).as("exit code of the export").isEqualTo(line.startsWith("quorate diff ") ? 1 : 0);
            return promisesOfScript(folder);
        }
        AnswerPromises found = new AnswerPromises(answer.code());
        if (line.endsWith("--help")) {
            found.addOptions(answer.out());
        } else if (printsJson()) {
            found.addFields(new ObjectMapper().readTree(answer.out()));
        } else if (asks()) {
            found.addQuestions(answer.err());
        } else if (line.matches("quorate diff .*--format pcs")) {
            found.addSettingsOfHeader(answer.out());
            found.addFunctions(answer.out());
        } else if (line.matches("quorate learn .*--format csv")) {
            found.addLessonTable(CsvText.rows(answer.out()));
        } else if (line.matches(".*--format (csv|flows|firewall)")) {
            found.addTable("", CsvText.rows(answer.out()));
        } else if (line.matches(".* -o \\S+\\.xlsx")) {
            found.addWorkbook(Path.of(words(line, folder).toList().getLast()));
        } else if (line.matches("quorate import \\S+\\.(csv|xlsx) .*-o -")) {
            found.addImportedValues(new YAMLMapper().readTree(answer.out()));
        }
        return found.lines();
    }

    private Set<String> promisesOfScript(Path folder) throws IOException {
        RealTool.require("pcs");
        Stream<String> shell = Stream.of("HOME=" + folder, "PATH=" + PreloadedPcs.searchPath(), "bash");
        RealTool.Outcome script = RealTool.require("env").run(folder, Stream.concat(shell, words(line.split(THEN)[1], folder)).toList());
        AnswerPromises found = new AnswerPromises(script.exit());
        if (line.endsWith("--help")) {
            found.addOptions(script.output());
            found.addSettings(script.output());
        }
        return found.lines();
    }

    @Override
    public String toString() {
        return line;
    }
}
