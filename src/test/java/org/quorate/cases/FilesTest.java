package org.quorate.cases;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Stated;
import org.quorate.cli.Answer;
import org.quorate.cli.CheckAnswer;
import org.quorate.cli.SimulateAnswer;

/// Files as people have them.
class FilesTest {

    @Test
    void anOptionOfCorosync1OutsideOfAnySectionIsKept() {
        Answer answer = Answer.to("export", "coro-compat.conf", "--format", "corosync");

        assertThat(answer.code()).isZero();
        assertThat(answer.err()).containsSubsequence("coro-compat.conf:1:", "compatibility");
        assertThat(answer.out()).startsWith("compatibility: whitetank\ntotem {");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {
            "token-10-000.yaml; token; 10 000; 95", "token-comment.conf; token; 5000 # ms; 7", "two_node-yes.conf; two_node; yes; 22"})
    void whatCorosyncCannotReadIsAnErrorWithItsLine(String file, String option, String value, int line) {
        CheckAnswer answer = CheckAnswer.to(file);

        assertThat(answer.code()).isEqualTo(1);
        assertThat(answer.errors()).contains("NET-15");
        assertThat(answer.only("NET-15").states(option, value).line()).isEqualTo(line);
        assertThat(answer.rules()).doesNotContain("NET-08");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {
            "token-comment.conf; shop1; token; 4294967295", "two_node-yes.conf; a; two_node; yes"})
    void nothingIsPredictedForAClusterThatDoesNotStart(String file, String node, String option, String value) {
        SimulateAnswer json = SimulateAnswer.to(file, "--fail", node).states("refusal", "Corosync", option, value);
        Answer text = Answer.to("simulate", file, "--fail", node);

        assertThat(json.code()).isEqualTo(1);
        assertThat(text.code()).isEqualTo(1);
        Stated.assertIn(text.out(), option, value);
    }

    @Test
    void aTimeoutOf2minsIsTwoMinutes() {
        SimulateAnswer answer = SimulateAnswer.to("timeout-2mins.yaml", "--fail", "host:node2");

        assertThat(answer.seconds("services", "bound")).endsWith(158.15, 158.15 + 120);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {
            "no-version.yaml; no-version.yaml:1: This file looks like a design, but has no version line. "
                    + "Add 'quorate: 9' as the first line.",
            "merge-marks.yaml; merge-marks.yaml:43: An unresolved merge conflict starts here (<<<<<<< HEAD)",
            "cp1252-comment.conf; cp1252-comment.conf:1: The text is not UTF-8, so it is read as Windows-1252. "
                    + "Check that accented letters are correct."})
    @Tag("wording")
    void theCauseIsNamedWithItsLine(String file, String message) {
        assertThat(Answer.to("check", file, "--verbose").err()).contains(message);
    }

    @Test
    void whatATerminalWroteAroundACibIsLeftOut() {
        CheckAnswer copied = CheckAnswer.to("prompt.xml");
        CheckAnswer blank = CheckAnswer.to("blank-line-before-declaration.xml");

        assertThat(copied.err()).containsPattern("prompt.xml\\b.*\\b1\\b");
        assertThat(copied.errors()).isNotEmpty().isEqualTo(blank.errors());
    }

    @Test
    void aCorosyncConfGoesToTheCibWhoseNodesItNames() {
        CheckAnswer answer = CheckAnswer.to("folder-two-cibs");

        assertThat(answer.rules()).doesNotContain("NOD-14");
        assertThat(answer.json().path("unjudged")).filteredOn(rule -> rule.path("rule").asString().equals("NOD-10"))
                .singleElement().satisfies(rule -> assertThat(rule.path("design").asString()).doesNotContain("shop.xml"));
    }

    @Test
    void passwordsWithinLongerValuesGetNames() {
        Answer script = Answer.to("export", "secret-in-options.xml", "--format", "pcs");
        Answer cib = Answer.to("export", "secret-in-options.xml", "--format", "cib");

        assertThat(script.out() + script.err() + cib.out() + cib.err()).contains("share-options", "web-testurl").doesNotContain("S3CRET");
    }

    @Test
    void aTypedPasswordIsFoundAndNotRepeated() {
        CheckAnswer answer = CheckAnswer.to("typed-password.yaml");

        assertThat(answer.warnings()).contains("OPS-10 fence-alpha");
        answer.only("OPS-10").states("password");
        assertThat(answer.json() + Answer.to("check", "typed-password.yaml").out()).doesNotContain("hunter2");
    }

    @Test
    void anIdThatStandsTwiceIsAnErrorWithItsLines() {
        CheckAnswer answer = CheckAnswer.to("duplicate-id.xml");

        assertThat(answer.only("NOD-12").states("web", "2").cites("26", "28").severity()).isEqualTo("error");
    }
}
