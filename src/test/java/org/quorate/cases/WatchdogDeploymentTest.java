package org.quorate.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.RealTool;
import org.quorate.cli.Answer;

/// A design with watchdog fencing of a remote node, and the files of the cluster that its script built on booted machines.
class WatchdogDeploymentTest {
    private static final Path INPUTS = Path.of("src/test/resources/diff/deployed").toAbsolutePath();
    private static final String DESIGN = INPUTS.resolve("watchdog.yaml").toString();
    private static final String FETCHED = INPUTS.resolve("fetched").toString();
    private static final String NOTICE = "cannot check the watchdog fencing of remote1";
    private static final String ASSUMPTION = "cannot verify sbd and the watchdog on remote1";
    private static final String SAME = "No configuration differences";

    @TempDir
    private Path folder;

    private static String output(String... arguments) {
        return Answer.typing("", arguments).out();
    }

    private String designWith(String text, String replacement) throws IOException {
        return Files.writeString(folder.resolve("changed.yaml"), Files.readString(Path.of(DESIGN)).replace(text, replacement)).toString();
    }

    @Test
    void theNewClusterShowsNoDrift() throws IOException {
        assertThat(List.of(output("diff", DESIGN, FETCHED), output("diff", FETCHED, DESIGN),
                output("diff", FETCHED, designWith("30}", "30, SBD_PACEMAKER: \"true\", SBD_TIMEOUT_ACTION: \"flush,reboot\"}"))))
                .allSatisfy(text -> assertThat(text).startsWith(SAME));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SBD_WATCHDOG_TIMEOUT: 30 | SBD_STARTMODE: always     | SBD_WATCHDOG_TIMEOUT
            30}                      | 30, SBD_DELAY_START: 92}  | SBD_DELAY_START
            /dev/watchdog            | /dev/watchdog1            | SBD_WATCHDOG_DEV
            """)
    void realDifferencesStillShow(String text, String replacement, String option) throws IOException {
        assertThat(output("diff", FETCHED, designWith(text, replacement))).contains("~ sbd", option).doesNotContain("SBD_PACEMAKER");
    }

    @ParameterizedTest
    @CsvSource({"pcs,--style=plain", "pcs,--section=resources", "cib,--section=crm_config", "cib,--select=resource:remote1",
            "crmsh,--select=resource:remote1"})
    void fragmentsAndThePlainScriptSayThatTheyCannotCheck(String format, String option) {
        assertThat(output("export", DESIGN, "--format", format, option).lines().limit(15)).anyMatch(line -> line.contains(NOTICE));
    }

    @ParameterizedTest
    @ValueSource(strings = {"cib", "crmsh", "ansible"})
    void wholeExportsSaySoInTheirFirstLine(String format) {
        assertThat(output("export", DESIGN, "--format", format).lines()).first().asString().contains(NOTICE);
    }

    @Test
    void theChangeScriptSaysSo() throws IOException {
        assertThat(output("diff", designWith("60s", "0"), DESIGN, "--format", "pcs"))
                .contains("verifies new watchdog fencing of remote1", "(CONFIRM_WATCHDOG=yes)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--select=address", "--section=constraints"})
    void unrelatedFragmentsHaveNoNotice(String option) {
        assertThat(output("export", DESIGN, "--format", "cib", option)).contains("address").doesNotContain(NOTICE);
    }

    @Test
    void aCibWithTheNoticeIsStillReadable() throws IOException {
        String design = designWith("remote1", "remote---1");
        Path cib = Files.writeString(folder.resolve("cib.xml"), output("export", design, "--format", "cib"));

        assertThat(output("diff", design, cib.toString())).startsWith(SAME);
        assertThat(RealTool.require("crm_simulate").run(folder, "-x", "cib.xml").output()).contains("remote---1");
    }

    @Test
    void predictionsNameTheAssumptionIfTheyDependOnIt() {
        assertThat(output("simulate", DESIGN, "--fail", "remote1")).contains(ASSUMPTION);
        assertThat(output("simulate", DESIGN, "--fail", "node3")).contains("node3 is assumed fenced").doesNotContain(ASSUMPTION);
        assertThat(output("sweep", DESIGN)).contains(ASSUMPTION);
    }

    @Test
    void theReportAndTheHostScriptAgree() throws IOException {
        String accepted = designWith("waivers:", "waivers:\n    - {rule: FEN-66, reason: A report with errors has no checklist.}");
        String[] preparations = {"systemctl disable --now pacemaker_remote", "keys-in-place", "SBD_WATCHDOG_TIMEOUT=30", "hacluster"};

        assertThat(output("export", accepted, "--format", "report").replaceAll("<[^>]*>", "")).contains(preparations)
                .contains(ASSUMPTION, "sbd_remote enabled before pacemaker_remote starts");
        assertThat(output("export", DESIGN, "--format", "hosts").lines().filter(line -> line.startsWith("    need_")))
                .anyMatch(line -> line.matches(".* SBD_WATCHDOG_TIMEOUT 30\\b.*"))
                .anyMatch(line -> line.matches(".* sbd_remote pacemaker_remote\\b.*"));
    }
}
