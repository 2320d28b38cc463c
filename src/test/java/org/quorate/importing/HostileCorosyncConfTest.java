package org.quorate.importing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.RealTool;
import org.quorate.export.ExportOptions;
import org.quorate.export.corosync.CorosyncExporter;
import org.quorate.finding.FileProblem;
import org.quorate.finding.UnusableFileException;

/// What each broken or malicious corosync.conf is answered with. Whatever is taken is written back as it came.
class HostileCorosyncConfTest {

    private static final String GOOD = """
            totem {
                version: 2
                cluster_name: x
                transport: knet
            }
            nodelist {
                node {
                    ring0_addr: 127.0.0.1
                    name: a
                    nodeid: 1
                }
            }
            """;
    private static final String NEITHER = "The file format is not recognised. Expected a CIB, a corosync.conf, 'pcs config', 'crm configure show' or pcs commands.";
    private static final String NAME = "The option name is not valid. Corosync accepts only letters, digits, '.', '_', '-' and '/'.";

    /// what follows the good file, and what is said of it; corosync refuses these, too
    static Stream<Arguments> refused() {
        return Stream.of(
                Arguments.of("quorum {", "Line 13, column 1: Section quorum, opened on line 13, is not closed. Add a line with }."),
                Arguments.of("quorum {\n  device {\n  }\n", "Line 16, column 1: Section quorum, opened on line 13, is not closed. Add a line with }."),
                Arguments.of("quorum {\n}\n}\n", "Line 15, column 1: This } has no matching {."),
                Arguments.of("quorum {\n}}\n", "Line 14, column 1: } must be alone on its line."),
                Arguments.of("quorum { }\n", "Line 13, column 9: Nothing may follow { on the same line."),
                Arguments.of("quorum { provider: x }\n", "Line 13, column 9: Nothing may follow { on the same line."),
                Arguments.of("quorum { # comment\n}\n", "Line 13, column 9: Nothing may follow { on the same line."),
                Arguments.of("quorum\n{\n}\n", "Line 13, column 1: Expected 'section {', 'option: value' or '}'."),
                Arguments.of("quorum {\n  provider\n}\n", "Line 14, column 3: Expected 'section {', 'option: value' or '}'."),
                Arguments.of("quorum {\n  two_node = 1\n}\n", "Line 14, column 3: Expected 'section {', 'option: value' or '}'."),
                Arguments.of("quorum {\n  \"two_node\": 1\n}\n", "Line 14, column 3: " + NAME),
                Arguments.of("quorum {\n \u00a0two_node: 1\n}\n", "Line 14, column 2: This line has an invisible character "
                        + "(U+00A0, no-break space), which Corosync reads as part of the name. Remove it."),
                Arguments.of("quorum {\n  two node: 1\n}\n", "Line 14, column 3: " + NAME),
                Arguments.of("quorum {\n  zwölf: 12\n}\n", "Line 14, column 3: " + NAME),
                Arguments.of("quorum {\n  $(reboot): 12\n}\n", "Line 14, column 3: " + NAME),
                Arguments.of(" {\n}\n", "Line 13, column 2: The section name is missing before {."),
                Arguments.of("quorum {\n  {\n  }\n}\n", "Line 14, column 3: The section name is missing before {."),
                Arguments.of("quorum {\n  a: {\"x\"}\n}\n", "Line 14, column 7: Nothing may follow { on the same line."),
                Arguments.of("quorum {\n  a: {}\n}\n", "Line 14, column 7: Nothing may follow { on the same line."),
                Arguments.of("include /etc/passwd\n", "Line 13, column 1: Expected 'section {', 'option: value' or '}'."),
                Arguments.of("// a comment\n", "Line 13, column 1: Expected 'section {', 'option: value' or '}'."),
                Arguments.of("quorum {\n  a: " + "b".repeat(506) + "\n}\n", "Line 14, column 511: The line is longer than 510 bytes, the limit of Corosync."),
                Arguments.of("# " + "é".repeat(255) + "\n", "Line 13, column 511: The line is longer than 510 bytes, the limit of Corosync."),
                Arguments.of("quorum {\n  " + "k".repeat(248) + ": 1\n}\n",
                        "Line 14, column 3: The option name is too long. The limit is 254 characters, including the section names."),
                Arguments.of("s".repeat(120) + " {\n" + "t".repeat(120) + " {\n" + "k".repeat(20) + ": 1\n}\n}\n",
                        "Line 15, column 1: The option name is too long. The limit is 254 characters, including the section names."),
                Arguments.of("my section {\n  a: 1\n}\n",
                        "Line 14, column 3: This option is in a section with an invalid name. Use only letters, digits, '.', '_', '-' and '/': my section."));
    }

    @ParameterizedTest
    @MethodSource("refused")
    void isRefused(String tail, String message, @TempDir Path folder) throws IOException {
        assertThatThrownBy(() -> read(GOOD + tail)).isInstanceOf(UnusableFileException.class).hasMessage("corosync.conf: " + message);
        Path file = Files.writeString(folder.resolve("corosync.conf"), GOOD + tail);
        assertThat(RealTool.require("corosync").run(folder, "-t", "-c", file.toString()).exit()).isNotZero();
    }

    /// what corosync would take, or never see, and we do not
    static Stream<Arguments> refusedByUs() {
        return Stream.of(
                Arguments.of("", "The file is empty. Check that it was saved or copied completely."),
                Arguments.of("\n \n", "The file is empty. Check that it was saved or copied completely."),
                Arguments.of("hello", NEITHER),
                Arguments.of("# only a comment\n", NEITHER),
                Arguments.of("logging {\n}\n", NEITHER),
                Arguments.of("\ufffd\ufffd\u0000\u0001", NEITHER),
                Arguments.of("{\"totem\": {}}", NEITHER),
                Arguments.of("totem:\n  version: 2\n", NEITHER),
                Arguments.of("totem {\n  version: 2\u0000\n}\n", "Line 2, column 13: This line has a control character. Remove it: corosync.conf must be plain text."),
                Arguments.of("totem {\n  # \u001b[31mred\n}\n", "Line 2, column 5: This line has a control character. Remove it: corosync.conf must be plain text."),
                Arguments.of("totem {\r  version: 2\r}\r", "Line 1, column 8: This line has a control character. Remove it: corosync.conf must be plain text."),
                Arguments.of("totem {\n  : 1\n}\n", "Line 2, column 3: The option name is missing before the colon."),
                Arguments.of("totem {\n  ::: 1\n}\n", "Line 2, column 3: The option name is missing before the colon."),
                Arguments.of("totem {\n".repeat(17), "Line 17, column 7: Sections are nested more than 16 deep."),
                Arguments.of("totem {\n".repeat(200_000), "Line 17, column 7: Sections are nested more than 16 deep."),
                Arguments.of("totem {\n}\n".repeat(10_001), "Line 20001, column 1: The file has more than 10000 sections, the limit for corosync.conf."),
                Arguments.of("totem {\n}\n" + "#\n".repeat(3 << 20), "The file is larger than 4 MiB, the limit for corosync.conf."));
    }

    @ParameterizedTest
    @MethodSource("refusedByUs")
    void isRefusedByUs(String text, String message) {
        assertThatThrownBy(() -> read(text)).isInstanceOf(UnusableFileException.class).hasMessage("corosync.conf: " + message);
    }

    static Stream<Arguments> taken() {
        return Stream.of(
                Arguments.of("quorum {\n  two_nodes: 1\n}\n",
                        List.of("Line 14: Unknown Corosync option two_nodes in quorum is preserved. Did you mean two_node?")),
                Arguments.of("totem {\n  TOKEN: 5\n}\n", List.of("Line 14: Unknown Corosync option TOKEN in totem is preserved. Did you mean token?")),
                Arguments.of("quorums {\n  a: 1\n}\n", List.of("Line 13: Unknown Corosync section quorums is preserved.")),
                Arguments.of("quorum {\n  devices {\n  }\n}\n", List.of("Line 14: Unknown Corosync section quorum.devices is preserved.")),
                Arguments.of("nodelist {\n  node {\n  }\n}\n",
                        List.of("Line 14: This node has no name and no address. Its section is preserved, but is not a node in the design.")),
                Arguments.of("nodelist {\n  node {\n    name: b\n    quorum_votes: ten\n  }\n}\n",
                        List.of("Line 16: quorum_votes of node b is \"ten\"; expected a number.")),
                Arguments.of("totem {\n  interface {\n    linknumber: 100\n  }\n}\n", List.of(
                        "Line 14: linknumber is \"100\"; expected a number from 0 to 7. The section is preserved.")),
                Arguments.of("totem {\n  interface {\n    linknumber: -1\n  }\n}\n", List.of(
                        "Line 14: linknumber is \"-1\"; expected a number from 0 to 7. The section is preserved.")),
                Arguments.of("logging {\n  logger_subsys {\n    debug: on\n  }\n}\n", List.of(
                        "Line 14: This logger_subsys section has no subsys option, so Corosync rejects it. The section is preserved.")),
                Arguments.of("quorum {\n  device {\n    model: net\n  }\n  device {\n    votes: 1\n  }\n}\n", List.of(
                        "Line 17: This is a second device section. Corosync merges both and uses the last value of each option.")),
                Arguments.of("totem {\n  version: 2\n  version: 2\n}\n", List.of()),
                Arguments.of("quorum {\r\n  provider: corosync_votequorum\r\n}\r\n", List.of()),
                Arguments.of("uidgid {\n  uid: a\n  uid: b\n}\n", List.of()),
                Arguments.of("quorum {\n  provider: '; rm -rf / #\n}\n", List.of()),
                Arguments.of("quorum {\n  provider: \u202e\ufeff漢\n}\n", List.of()),
                Arguments.of("nodelist {\n  node {\n    name: a\n    ring0_addr: 127.0.0.1\n  }\n}\n", List.of()),
                Arguments.of("nodelist {\n  node {\n    name: ../../etc/passwd\n    ring0_addr: \"\n  }\n}\n", List.of()),
                Arguments.of("logging {\n  logger_subsys {\n    subsys: }}#\n    debug: on\n  }\n}\n", List.of()));
    }

    @ParameterizedTest
    @MethodSource("taken")
    void isTakenWithAWord(String tail, List<String> words) throws UnusableFileException {
        Imported imported = read(GOOD + tail);
        assertThat(imported.problems()).extracting(FileProblem::toString).containsExactlyElementsOf(words);
        assertThat(new CorosyncExporter().export(imported.design(), ExportOptions.DEFAULT).text()).isEqualTo(GOOD + tail);
    }

    private static Imported read(String text) throws UnusableFileException {
        return Importer.read(List.of(new NamedText("corosync.conf", text)), false);
    }
}
