package org.quorate.importing.pcs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Listings;
import org.quorate.ProofSize;
import org.quorate.RealTool;
import org.quorate.finding.Finding;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.edit.AssumeNothingElse;
import org.quorate.rules.CheckResult;
import org.quorate.rules.Checker;
import org.quorate.rules.Rules;
import org.quorate.rules.catalogue.RuleCatalogue;

/// A script, the CIB that the installed pcs builds from it, and the `pcs config` listing of that CIB get the same findings.
public class FormLawTest {

    private static final Rules RULES = RuleCatalogue.standard();
    private static final Path PARTS = Path.of("src/test/resources/importing/forms/script-parts.txt");
    /// Redirects the script to files, and gives the CIB the nodes and the name that Pacemaker would add. `--force` lets
    /// mistakes through.
    private static final String ON_FILES = """
            set -e
            pcs() {
                case "$2" in
                    setup) setup "$@" ;;
                    create | level) command pcs -f cib.xml --force "$@" ;;
                    *) command pcs -f cib.xml "$@" ;;
                esac
            }
            setup() {
                command pcs --corosync_conf corosync.conf --overwrite --no-cluster-uuid "$@"
                nodes=$(awk '$1 == "name:" { printf "<node id=\\"%d\\" uname=\\"%s\\"/>", ++id, $2 }' corosync.conf)
                echo "<cib crm_feature_set='3.16.1' validate-with='pacemaker-3.9' epoch='1' num_updates='0' admin_epoch='0'>
                <configuration><crm_config/><nodes>$nodes</nodes><resources/><constraints/></configuration><status/></cib>" > cib.xml
            }
            . ./script.sh
            command pcs -f cib.xml --corosync_conf corosync.conf config > listing.txt
            """;

    /// A value that a form lacks. The rule must be listed as skipped, and may then miss findings, but never add one.
    ///
    /// @param cause a pattern for the commands that bring the value into play
    private record Lacked(String file, Set<String> rules, String cause) {
    }

    private static final List<Lacked> LACKED = List.of(
            // the longest timeout among the operations that pcs copies from the agent
            new Lacked("script.sh", Set.of("RES-14"), "failure-timeout="),
            // whether the monitors that pcs copies from the agent have roles
            new Lacked("script.sh", Set.of("RES-24", "RES-29"), "(Stateful|acme:shop) +(promotable|clone)|pgsql"),
            // the actions that pcs copies from the agent, to which a default on-fail applies
            new Lacked("script.sh", Set.of("OPS-13"), "update on-fail=block"),
            // the timeout of the monitor that pcs copies from the agent
            new Lacked("script.sh", Set.of("RES-60"), "attempts=5 +clone"),
            // pcs config prints neither the attributes nor the utilization of nodes
            new Lacked("listing.txt", Set.of("RES-22", "RES-28", "RES-48"), " rule score"),
            new Lacked("listing.txt", Set.of("RES-22", "RES-28", "REM-22", "CAP-01", "CAP-03"), "resource utilization"));

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void sampleGetsTheSameFindingsInEachForm(int seed) throws IOException {
        compareForms(seed);
    }

    static IntStream seeds() {
        return IntStream.rangeClosed(Integer.getInteger("forms.firstSeed", 3),
                Integer.getInteger("forms.lastSeed", 2 + ProofSize.CURRENT.of(28)));
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("seeds")
    void randomScriptsGetTheSameFindingsInEachForm(int seed) throws IOException {
        compareForms(seed);
    }

    private void compareForms(int seed) throws IOException {
        String script = script(new Random(seed * 7919L));
        Files.writeString(folder.resolve("script.sh"), script);
        RealTool.require("pcs");
        RealTool.Outcome run = RealTool.require("bash").run(folder, "-c", ON_FILES);
        assertThat(run.exit()).withFailMessage("%s%n%s", run.said(), script).isZero();

        CheckResult ofCib = check(read("cib.xml", "corosync.conf"));
        assertThat(ofCib.findings()).as(script).isNotEmpty();
        assertThat(skipped(ofCib)).as(script).hasSizeLessThan(RULES.checks().size() / 10);
        List<String> differences = new ArrayList<>();
        differences.addAll(differences(ofCib, "listing.txt", check(read("listing.txt", "corosync.conf")), script));
        // The command reports these findings for a script too, under "if it has nothing else".
        differences.addAll(differences(ofCib, "script.sh", check(AssumeNothingElse.none(read("script.sh"))), script));
        assertThat(differences).withFailMessage("%s%n%s", String.join("\n", differences), script).isEmpty();
    }

    private static List<String> differences(CheckResult ofCib, String file, CheckResult ofForm, String script) {
        Set<String> skipped = skipped(ofForm);
        skipped.removeAll(skipped(ofCib));
        Set<String> mayBeSkipped = LACKED.stream()
                .filter(lacked -> lacked.file().equals(file) && script.matches("(?s).*(?:%s).*".formatted(lacked.cause())))
                .flatMap(lacked -> lacked.rules().stream()).collect(Collectors.toSet());
        List<String> differences = new ArrayList<>();
        skipped.stream().filter(rule -> !mayBeSkipped.contains(rule)).forEach(rule -> differences.add(file + " skips " + rule));
        Set<String> expected = ofCib.findings().stream().map(FormLawTest::text).collect(Collectors.toSet());
        Set<String> actual = ofForm.findings().stream().map(FormLawTest::text).collect(Collectors.toSet());
        actual.stream().filter(text -> !expected.contains(text)).forEach(text -> differences.add(file + " adds " + text));
        ofCib.findings().stream().filter(finding -> !skipped.contains(finding.rule()) && !actual.contains(text(finding)))
                .forEach(finding -> differences.add(file + " misses " + text(finding)));
        return differences;
    }

    public static String script(Random random) throws IOException {
        List<String> parts = List.of(Files.readString(PARTS).strip().split("\n\n"));
        List<String> others = new ArrayList<>(parts.subList(2, parts.size()));
        Collections.shuffle(others, random);
        List<String> chosen = new ArrayList<>(List.of("#!/bin/bash", parts.getFirst().lines().toList().getLast()));
        if (random.nextInt(8) > 0) {
            chosen.add(parts.get(1));
        }
        chosen.addAll(others.subList(0, 4));
        return new RandomPcsCommands(random).choose(String.join("\n\n", chosen)) + "\n";
    }

    private Design read(String... files) {
        return Listings.cases(Stream.of(files).map(file -> folder.resolve(file).toString()).toArray(String[]::new));
    }

    private static CheckResult check(Design design) {
        return new Checker(RULES).forCluster().check(design);
    }

    private static Set<String> skipped(CheckResult result) {
        return result.unjudged().stream().map(CheckResult.Unjudged::rule).collect(Collectors.toCollection(TreeSet::new));
    }

    /// Omits two more values that a form lacks. A listing sorts resources by kind, which changes the names that a message lists first.
    /// A script does not show the longest operation timeout, which RES-14 quotes.
    private static String text(Finding finding) {
        List<String> subjects = finding.subjects().stream().map(ElementId::value).sorted().toList();
        boolean listsResources = finding.each() && subjects.size() > 1;
        String message = listsResources || finding.rule().equals("RES-14") ? "" : finding.message();
        return "%s %s %s %s %s".formatted(finding.severity().word(), finding.rule(), finding.caseId().orElse(""), subjects, message);
    }
}
