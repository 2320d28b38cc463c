package org.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs `.ci/full` in a tree whose parts, Maven and packages are stand-ins.
class FullScriptTest {

    private static final String TABLE = """
            group scripts: the first group
            part sampled: a script
                runs     .ci/part all
                reduced  .ci/part some
                minutes  10
            part machine: another script
                runs     .ci/part machine
                reduced  none
                needs    emulator
                minutes  20
            group classes: the second group
            part counted: many cases
                runs     OneTest
                runs     TwoTest
                reduced  1/20
                jvms     2
                minutes  3
            part named: a cluster
                runs     ThreeTest
                reduced  ThreeTest#first*
                minutes  4
            part both: labs
                runs     FourTest FiveTest
                reduced  1/4 FourTest
                threads  3
                minutes  5
            """;

    @TempDir
    private Path tree;

    @BeforeEach
    void createTree() throws IOException {
        RealTool.require("flock");
        script(".ci/full", Files.readString(Path.of(".ci/full")));
        script(".ci/tools.bash", "install_tools() { echo install \"${packages[@]}\"; }; require_tools() { :; }; add_lab_user() { :; }");
        script("packaging/find-jdk.bash", "find_jdk() { echo jdk; }");
        script(".ci/part", "#!/bin/sh\necho \"part $*\"\n[ \"$1\" != \"$FAILING\" ]\n");
        script("bin/xvfb-run", "#!/bin/sh\nshift 3\nexec \"$@\"\n");
        script("bin/mvn", """
                #!/bin/sh
                echo "mvn $*"
                [ -n "$SILENT" ] || echo "[INFO] Tests run: ${TESTS:-2}, Failures: 0, Errors: 0, Skipped: ${SKIPPED:-0}"
                exit "${CODE:-0}"
                """);
        Files.writeString(tree.resolve(".ci/proofs"), TABLE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            counted           | OneTest,TwoTest   | 20 | -Dquorate.forks=2
            named             | ThreeTest#first*  | 1  | -Dglass=
            both              | FourTest          | 4  | parallel.config.fixed.max-pool-size=3
            --release counted | OneTest,TwoTest   | 1  | -Dquorate.forks=2
            --release both    | FourTest,FiveTest | 1  | parallel.enabled=true
            """)
    void onlyAReleaseRunsAllCases(String arguments, String tests, int divisor, String option) {
        assertThat(lines(".ci/full " + arguments, 0)).filteredOn(line -> line.startsWith("mvn ")).singleElement().asString()
                .contains("-Dtest=" + tests + " -Dgroups=full ", "-Dquorate.divisor=" + divisor + " ", option);
    }

    @Test
    void aScriptGetsItsArgumentsAndPackagesAndRunsOnce() {
        assertThat(lines(".ci/full sampled", 0)).contains("install", "part some").doesNotContain("part all");
        assertThat(lines(".ci/full --release scripts sampled", 0)).containsOnlyOnce("install emulator", "part all", "part machine");
    }

    @Test
    void aReleaseContinuesAfterAFailureAndEndsWithASummary() {
        assertThat(lines("FAILING=all .ci/full --release", 1)).map(line -> line.replaceFirst("\\d+ min$", "N min")).endsWith(
                "sampled FAILED N min", "machine passed N min", "counted passed N min", "named passed N min", "both passed N min");
    }

    @ParameterizedTest
    @ValueSource(strings = {"CODE=1", "TESTS=0", "SKIPPED=2", "SILENT=yes"})
    void aPartFailsIfMavenFailsOrRunsNoTest(String variable) {
        assertThat(lines(variable + " .ci/full counted", 1).getLast()).startsWith("counted FAILED");
    }

    @Test
    void aRunningPartLocksOutOtherRuns() throws IOException {
        script(".ci/part", "#!/bin/sh\nflock --nonblock --shared quorate-proofs.lock true || echo locked\n");

        assertThat(lines(".ci/full sampled", 0)).contains("locked");
    }

    @Test
    void theHelpListsTheEstimates() {
        assertThat(lines(".ci/full --help", 0)).anyMatch(line -> line.contains("an estimated 42 min"))
                .contains("scripts, 30 min: the first group", "machine 20 min another script [no reduced form]");
    }

    @ParameterizedTest
    @CsvSource({"'', usage:", "counted typo, typo is not a part", "--release --all, --all is not a part",
            "counted machine, machine has no reduced form"})
    void wrongArgumentsRunNothing(String arguments, String message) {
        assertThat(lines(".ci/full " + arguments, 2)).doesNotContain("install").first().asString().contains(message);
    }

    @ParameterizedTest
    @CsvSource({"part named: again, the name named twice", "run SixTest, unknown key run"})
    void aWrongTableIsRefused(String line, String message) throws IOException {
        Files.writeString(tree.resolve(".ci/proofs"), TABLE + line + "\n");

        assertThat(lines(".ci/full counted", 2)).singleElement().asString().contains(message);
    }

    @ParameterizedTest
    @CsvSource({"true, pcs, 1", "true, pcs crmsh, 2", "rm root/ready, pcs, 2", "touch -t 202001010000 root/ready, pcs, 2"})
    void aRootFileSystemIsReusedWhileItIsCurrent(String change, String packages, int builds) throws IOException {
        script(".ci/tools.bash", Files.readString(Path.of(".ci/tools.bash")));
        script("bin/debootstrap", "#!/bin/sh\nmkdir -p root/usr/sbin root/etc/apt/apt.conf.d\necho built >&2\n");
        script("bin/apt-config", "#!/bin/sh\n");
        script("bin/unshare", "#!/bin/sh\n");
        String commands = ". .ci/tools.bash; DEBIAN_MIRROR=none; make_root sid root pcs; " + change + "; make_root sid root " + packages;

        assertThat(lines(commands, 0)).containsOnly("built").hasSize(builds);
    }

    private List<String> lines(String commands, int expectedExit) {
        String setUp = "exec 2>&1; export PATH=$PWD/bin:$PATH TMPDIR=$PWD; ";
        RealTool.Outcome outcome = RealTool.require("bash").run(tree, "-ec", setUp + commands);
        assertThat(outcome.exit()).as(outcome.said()).isEqualTo(expectedExit);
        return outcome.said().lines().map(line -> line.strip().replaceAll(" +", " ")).toList();
    }

    private void script(String name, String text) throws IOException {
        Path file = tree.resolve(name);
        Files.createDirectories(file.getParent());
        assertThat(Files.writeString(file, text).toFile().setExecutable(true)).isTrue();
    }
}
