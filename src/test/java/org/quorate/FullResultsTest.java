package org.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs `.ci/full` and `packaging/release` in a Git repository whose parts, Maven and packages are stand-ins.
class FullResultsTest {

    private static final String TABLE = """
            group first: scripts

            part one: the first
                runs     .ci/part
                code     one/*.java

            part one-more: the second
                runs     .ci/part
                data     more

            part two: the third
                runs     .ci/other

            group second: test classes
                files    shared

            part three: the fourth
                runs     ThreeTest#large
                release  1/4
                code     three

            part four: the fifth
                repeats  FourTest
                repeats  FiveTest
                release  nothing
                tests    Helper.java
            """;

    @TempDir
    private Path tree;

    @BeforeEach
    void createRepository() throws IOException {
        for (String file : List.of(".ci/full", ".ci/full-results.bash", ".ci/proofs.bash", "packaging/release",
                "packaging/find-jdk.bash")) {
            script(file, Files.readString(Path.of(file)));
        }
        script(".ci/tools.bash",
                Files.readString(Path.of(".ci/tools.bash")) + "install_tools() { :; }\nrequire_tools() { :; }\nadd_lab_user() { :; }\n");
        script(".ci/part", "#!/bin/sh\n");
        script(".ci/other", "#!/bin/sh\nexit \"${CODE:-0}\"\n");
        script("packaging/package", "#!/bin/sh\nmkdir -p target/package && touch target/package/quorate-1.tar\n");
        script("bin/mvn", "#!/bin/sh\necho \"mvn $*\"\nexit \"${MAVEN_CODE:-0}\"\n");
        script("bin/xvfb-run", "#!/bin/sh\nshift 3\nexec \"$@\"\n");
        Files.writeString(tree.resolve(".ci/proofs"), TABLE);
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
    void aRunWithUncommittedChangesIsMarkedAndStaysDue() throws IOException {
        String commit = commit();

        output("touch new-file && .ci/full one");

        assertThat(results()).contains("one passed " + commit + "+uncommitted");
        assertThat(due()).anyMatch(line -> line.endsWith("passed at " + commit + " with uncommitted changes"));
    }

    @Test
    void minutesAreRoundedUp() {
        output(". .ci/full-results.bash; work() { SECONDS=$((SECONDS + 130)); }; record one work");

        assertThat(tree.resolve(".ci/full-results")).content().endsWith(" passed unknown 3\n");
    }

    @Test
    void aReleaseListsFailedOldAndMissingPartsAndSucceeds() throws IOException {
        String oldRelease = commit();
        String release = commit();
        output("mkdir -p src/test/resources/releases/{%s,%s}".formatted(oldRelease, release));
        recorded("one passed %s 5".formatted(oldRelease), "one-more passed %s 6".formatted(release), "two failed %s 7".formatted(release),
                "three passed %s 40".formatted(oldRelease), "three/reduced passed %s 12".formatted(release));
        commit();

        assertThat(lines("packaging/release")).endsWith(
                "Parts of .ci/full that are due (2 of 5; about 7 min, plus the parts that have no result):",
                "two 7 min failed at " + release, "four ? min no result", "Not run since the release %s: one".formatted(release),
                "Before a release, run .ci/full without arguments: about 30 min, plus the parts that have no result.");
    }

    @Test
    void nothingIsDueAfterAllPartsPassed() {
        output("mkdir -p src/test/resources/releases/" + commit());
        commit();

        assertThat(lines(".ci/full > /dev/null && .ci/full --due")).hasSize(2).startsWith("No part of .ci/full is due.");
    }

    @Test
    void aResultOfAnUnknownCommitIsDue() {
        commit();

        assertThat(output("echo one passed 01234567 1 >> .ci/full-results && .ci/full --due")).contains("01234567, which is not in");
    }

    @ParameterizedTest
    @CsvSource({"src/main/java/org/quorate/one/A.java, one", "src/main/java/org/quorate/one/below/A.java, ''",
            "src/main/resources/more/below/a.txt, one-more", ".ci/other, two", "src/test/java/org/quorate/below/ThreeTest.java, three",
            "src/test/java/org/quorate/Helper.java, four", "src/test/java/org/quorate/FiveTest.java, four", "shared, three four",
            "README.md, ''"})
    void aChangeMakesThePartsDueThatGuardItsPath(String path, String parts) throws IOException {
        allPassed();

        script(path, "changed");
        assertThat(dueParts()).as("uncommitted").isEqualTo(parts);
        commit();
        assertThat(dueParts()).as("committed").isEqualTo(parts);
    }

    @Test
    void aCommitSelectsThePartsThatLaterChangesAffect() throws IOException {
        commit();
        script("src/main/java/org/quorate/three/A.java", "changed");

        assertThat(lines(".ci/full --due HEAD")).containsExactly("The changes since HEAD affect 1 of 5 parts.", "three ? min");
        assertThat(run(".ci/full --due no-such-commit").exit()).isEqualTo(2);
    }

    @Test
    void theReasonNamesAChangedFileAndCountsTheOthers() throws IOException {
        script("src/main/java/org/quorate/three/A.java", "deleted later");
        String commit = allPassed();

        output("rm src/main/java/org/quorate/three/A.java && touch shared");

        assertThat(lines(".ci/full --due")).startsWith("Parts of .ci/full that are due (2 of 5; about 70 min):",
                "three 40 min changed since %s: three/A.java and 1 more".formatted(commit),
                "four 30 min changed since %s: shared".formatted(commit));
    }

    @Test
    void partsThatAreNotDueAreReducedOrSkipped() throws IOException {
        String full = allPassed();
        String later = commit();

        assertThat(lines(".ci/full")).startsWith("This run takes about 16 min.").filteredOn(line -> line.startsWith("mvn ")).singleElement()
                .asString().contains("-Dtest=ThreeTest#large -Dgroups=full ", "-Dquorate.divisor=4 ");

        assertThat(results()).containsExactly("# results", "four passed " + full, "one passed " + later, "one-more passed " + later,
                "three passed " + full, "three/reduced passed " + later, "two passed " + later);
    }

    @Test
    void aGroupRunsOnlyItsPartsAndThoseThatAreDueAtFullSize() throws IOException {
        String before = allPassed();
        script("shared", "changed");
        String after = commit();

        assertThat(lines(".ci/full second")).filteredOn(line -> line.startsWith("mvn ")).hasSize(2)
                .allMatch(line -> line.contains("-Dquorate.divisor=1 "));

        assertThat(results()).contains("one passed " + before, "three passed " + after, "four passed " + after);
        assertThat(due()).isEmpty();
    }

    @Test
    void aGroupSaysSoIfAllItsPartsAreSkipped() throws IOException {
        Files.writeString(tree.resolve(".ci/proofs"), TABLE.replace("1/4", "nothing"));
        allPassed();

        assertThat(lines(".ci/full second")).singleElement().asString().startsWith("Nothing to run").endsWith("three four");
    }

    @Test
    void aPartThatIsNamedRunsAtFullSize() throws IOException {
        allPassed();

        assertThat(output(".ci/full three")).contains("-Dquorate.divisor=1 ");
        assertThat(output(".ci/full four")).contains("-Dtest=FourTest,FiveTest ").doesNotContain("-Dgroups");
    }

    @Test
    void aReducedPassDoesNotHideAChange() throws IOException {
        String full = allPassed();
        script("src/main/java/org/quorate/three/A.java", "changed");

        recorded("three passed %s 40".formatted(full), "three/reduced passed %s 10".formatted(commit()));

        assertThat(due()).contains("three 40 min changed since %s: three/A.java".formatted(full));
    }

    @Test
    void aReducedFailureIsDueUntilTheFullSizePasses() throws IOException {
        String commit = allPassed();

        assertThat(run("MAVEN_CODE=1 .ci/full second").exit()).isEqualTo(1);
        assertThat(due()).containsExactly("three 40 min failed at %s, at reduced size".formatted(commit));

        assertThat(output(".ci/full second")).contains("-Dquorate.divisor=1 ");
        assertThat(due()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"thre", "''", "one two", "--all"})
    void wrongArgumentsRunNothing(String arguments) throws IOException {
        RealTool.Outcome outcome = run(".ci/full " + arguments);

        assertThat(outcome.exit()).isEqualTo(2);
        assertThat(outcome.error()).contains("usage:", "second: test classes", "the fourth [1/4]");
        assertThat(results()).containsExactly("# results");
    }

    @ParameterizedTest
    @CsvSource({"'group one: a clash', one is used twice", "cod three, cod is unknown", "release half, expected 1/N or nothing"})
    void aMistakeInTheTableIsNamed(String line, String message) throws IOException {
        Files.writeString(tree.resolve(".ci/proofs"), TABLE + line + "\n");

        RealTool.Outcome outcome = run(".ci/full --due");

        assertThat(outcome.exit()).isEqualTo(2);
        assertThat(outcome.error()).contains(message);
    }

    /// Commits the tree, and records that each part passed there at full size.
    private String allPassed() throws IOException {
        String commit = commit();
        recorded(Stream.of("four passed @ 30", "one passed @ 1", "one-more passed @ 2", "three passed @ 40", "two passed @ 3")
                .map(line -> line.replace("@", commit)).toArray(String[]::new));
        return commit;
    }

    private void recorded(String... lines) throws IOException {
        Files.writeString(tree.resolve(".ci/full-results"), "# results\n" + String.join("\n", lines) + "\n");
    }

    private List<String> due() {
        return lines(".ci/full --due | sed -n '/^  /p'");
    }

    private String dueParts() {
        return String.join(" ", due().stream().map(line -> line.split(" ")[0]).toList());
    }

    private List<String> lines(String commands) {
        return output(commands).lines().map(line -> line.strip().replaceAll(" +", " ")).toList();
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
        return RealTool.require("bash").run(tree, "-c", "set -o pipefail; PATH=$PWD/bin:$PATH; " + commands);
    }

    private void script(String name, String text) throws IOException {
        Path file = tree.resolve(name);
        Files.createDirectories(file.getParent());
        assertThat(Files.writeString(file, text).toFile().setExecutable(true)).isTrue();
    }
}
