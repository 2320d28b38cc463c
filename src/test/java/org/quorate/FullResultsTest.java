package org.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs `.ci/full` and `packaging/release` in a Git repository whose parts and packages are stand-ins.
class FullResultsTest {

    private static final String PARTS = """
            parts="\\\\
            one      .ci/part  the first
            one-more .ci/part  the second
            two      .ci/other the third
            three    .ci/part  the fourth"
            """;

    @TempDir
    private Path tree;

    @BeforeEach
    void createRepository() throws IOException {
        script(".ci/full", Files.readString(Path.of(".ci/full")).replaceFirst("(?sm)^parts=\".*?\"\n", PARTS));
        for (String file : List.of(".ci/full-results.bash", "packaging/release", "packaging/find-jdk.bash")) {
            script(file, Files.readString(Path.of(file)));
        }
        script(".ci/tools.bash",
                Files.readString(Path.of(".ci/tools.bash")) + "install_tools() { :; }\nrequire_tools() { :; }\nadd_lab_user() { :; }\n");
        script(".ci/part", "#!/bin/sh\n");
        script(".ci/other", "#!/bin/sh\nexit \"${CODE:-0}\"\n");
        script("packaging/package", "#!/bin/sh\nmkdir -p target/package && touch target/package/quorate-1.tar\n");
        Files.writeString(tree.resolve(".ci/full-results"), "# results\n");
        Files.writeString(tree.resolve(".gitignore"), "target/\ntool*.out\ntool*.err\n");
        Files.writeString(tree.resolve("pom.xml"), "");
        output("git init -q");
    }

    @Test
    void aRunReplacesOnlyTheLineOfItsPart() throws IOException {
        String first = commit();
        output(".ci/full one-more && .ci/full one");
        String second = commit();

        output(".ci/full one");

        assertThat(results()).containsExactly("# results", "one passed " + second, "one-more passed " + first);
    }

    @Test
    void aFailureIsRecordedAndKeepsItsExitCode() throws IOException {
        String commit = commit();

        assertThat(run("CODE=7 .ci/full").exit()).isEqualTo(7);

        assertThat(results()).containsExactly("# results", "one passed " + commit, "one-more passed " + commit, "two failed " + commit);
    }

    @Test
    void uncommittedChangesAreMarked() throws IOException {
        String commit = commit();

        output("touch new-file && .ci/full one");

        assertThat(results()).contains("one passed " + commit + "+uncommitted");
    }

    @Test
    void minutesAreRoundedUp() {
        output(". .ci/full-results.bash; work() { SECONDS=$((SECONDS + 130)); }; record one work");

        assertThat(tree.resolve(".ci/full-results")).content().endsWith(" passed unknown 3\n");
    }

    @Test
    void aReleaseListsFailedOldAndMissingPartsAndSucceeds() {
        String oldRelease = commit();
        output(".ci/full one");
        String release = commit();
        output(".ci/full one-more");
        run("CODE=1 .ci/full two");
        output("mkdir -p src/test/resources/releases/{%s,%s}".formatted(oldRelease, release));
        commit();

        List<String> lines = output("packaging/release").lines().map(line -> line.strip().replaceAll(" +", " ")).toList();

        assertThat(lines).endsWith("Parts of .ci/full that are due (3 of 4):",
                "one passed at %s, which is older than the release %s".formatted(oldRelease, release), "two failed at " + release,
                "three no result");
    }

    @Test
    void nothingIsDueAfterAllPartsPassed() {
        output("mkdir -p src/test/resources/releases/" + commit());
        commit();

        assertThat(output(".ci/full > /dev/null && .ci/full --due").lines()).singleElement().asString().contains("none is older");
    }

    @Test
    void aResultOfAnUnknownCommitIsDue() {
        commit();

        assertThat(output("echo one passed 01234567 1 >> .ci/full-results && .ci/full --due")).contains("01234567, which is not in");
    }

    /// Returns the lines without their minutes, which depend on the clock.
    private List<String> results() throws IOException {
        return Files.readAllLines(tree.resolve(".ci/full-results")).stream()
                .map(line -> line.replaceAll(" +", " ").replaceFirst(" \\d+$", "")).toList();
    }

    private String commit() {
        return output("git add -A && git -c user.name=Test -c user.email=test@example.org commit -q --allow-empty -m change"
                + " && git rev-parse --short=8 HEAD").strip();
    }

    private String output(String commands) {
        RealTool.Outcome outcome = run(commands);
        assertThat(outcome.exit()).as(outcome.output()).isZero();
        return outcome.output();
    }

    private RealTool.Outcome run(String commands) {
        RealTool.require("git");
        return RealTool.require("bash").run(tree, "-c", commands);
    }

    private void script(String name, String text) throws IOException {
        Path file = tree.resolve(name);
        Files.createDirectories(file.getParent());
        assertThat(Files.writeString(file, text).toFile().setExecutable(true)).isTrue();
    }
}
