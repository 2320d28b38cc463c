package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.cli.output.Streams;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/// A refusal names what was typed and the cause, without the words of Java or picocli.
@Tag("wording")
class PlainMessagesTest {

    private static final String JARGON = "(?s)java\\.|Exception|picocli|convert|Unmatched|at index|is not an? (int|double|boolean)"
            + "|case-insensitive|should be|Input length|internal error";

    @TempDir
    private Path folder;

    @Test
    void everyTypedOptionSaysHowToWriteItsValue() {
        List<List<String>> calls = new ArrayList<>();
        collect(CommandsTest.commands(Streams.standard()).whole(), List.of(), calls);
        assertThat(calls).hasSizeGreaterThan(40);
        SoftAssertions softly = new SoftAssertions();
        for (List<String> call : calls) {
            Answer answer = Answer.to(call.toArray(String[]::new));
            softly.assertThat(answer.code()).as("%s", call).isEqualTo(ExitCode.UNUSABLE);
            softly.assertThat(answer.err()).as("%s", call).contains("Invalid value for " + call.getLast().split("=", -1)[0])
                    .containsPattern("Use |Write |takes no value|No file").doesNotContainPattern(JARGON);
        }
        softly.assertAll();
    }

    /// The values fail while the arguments are parsed, so no command runs.
    private static void collect(CommandLine command, List<String> words, List<List<String>> calls) {
        for (OptionSpec option : command.getCommandSpec().options()) {
            Class<?> type = option.auxiliaryTypes()[0];
            if ((type != String.class || option.typeInfo().isMap()) && !option.usageHelp() && !option.versionHelp()) {
                List<String> call = new ArrayList<>(words);
                call.add(option.longestName() + "=" + (type == Path.class ? "a/\0" : "1.3.2030"));
                calls.add(call);
            }
        }
        command.getSubcommands().forEach((name, subcommand) -> {
            List<String> longer = new ArrayList<>(words);
            longer.add(name);
            collect(subcommand, longer, calls);
        });
    }

    @Test
    void otherMistakesInTheCall() {
        assertThat(Answer.to("fix", "a.yaml", "--until", "1.3.2030").err()).contains("'1.3.2030'", "2030-03-01");
        assertThat(Answer.to("check", "a.yaml", "--format", "jsn").err()).contains("Use one of: text, json", "Did you mean");
        assertThat(Answer.to("check", "a.yaml", "--format=json", "--format=text").err()).contains("--format can be specified only once");
        assertThat(Answer.to("layout", "a.yaml", "b.yaml").err()).contains("layout does not expect the argument 'b.yaml'");
        assertThat(Answer.to("import", "samples/three-node-remotes-guests.yaml", "-o", "-").err()).contains("already a design");
        assertThat(Answer.to("check", "@" + folder).err()).contains(folder + " is a directory").doesNotContainPattern(JARGON);
        assertThat(Answer.to("lab", "statsu").err()).contains("lab has no subcommand 'statsu'");
    }

    @Test
    void newTakesTheTemplateAsAnArgument() {
        Answer answer = Answer.to("new", "two-node-qdevice", "-o", "-");
        assertThat(answer.code()).isZero();
        assertThat(answer).isEqualTo(Answer.to("new", "--template", "two-node-qdevice", "-o", "-"));
        assertThat(Answer.to("new", "--template", "two-node-qdevice", "shop.yaml").err()).contains("-o DESIGN");
    }

    @Test
    void anUnusableFileIsNamedWithTheCause() throws IOException {
        String design = Files.writeString(folder.resolve("design.yaml"), "quorate: 1\ncluster:\n  nodes: [{node: a}]\n").toString();
        Path binary = Files.write(folder.resolve("binary.yaml"), new byte[] {(byte) 0xc3, (byte) 0x81, (byte) 0x81, 0, 1});
        List<Path> files = List.of(folder.resolve("absent/x.yaml"), binary.resolve("below.yaml"), binary,
                Files.createDirectory(folder.resolve("directory.yaml")));
        List<String> readers = List.of("check BAD", "check OK --profile BAD", "import BAD -o -", "fix BAD", "export BAD --format cib",
                "simulate BAD", "sweep BAD", "diff OK BAD", "layout BAD", "format BAD", "rename BAD a b", "merge BAD OK OK -o -",
                "merge OK BAD OK -o -", "merge OK OK BAD -o -", "add BAD nfs", "add OK BAD", "new BAD -o -", "learn BAD",
                "export OK --format report --since BAD -o -", "import samples/review-me -o BAD", "new two-node-qdevice -o BAD");
        SoftAssertions softly = new SoftAssertions();
        for (Path file : files) {
            for (String call : readers) {
                String[] arguments = call.split(" ", -1);
                for (int i = 0; i < arguments.length; i++) {
                    arguments[i] = arguments[i].equals("BAD") ? file.toString() : arguments[i].equals("OK") ? design : arguments[i];
                }
                Answer answer = Answer.to(arguments);
                softly.assertThat(answer.code()).as("%s with %s", call, file).isEqualTo(ExitCode.UNUSABLE);
                softly.assertThat(answer.err()).as("%s with %s", call, file).contains(file.getFileName().toString())
                        .doesNotContainPattern(JARGON).doesNotContainPattern("(?m)^quorate: (\\S+|.*[^.?)\\n])$");
            }
        }
        softly.assertAll();
    }
}
