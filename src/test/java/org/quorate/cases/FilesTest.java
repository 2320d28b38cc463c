package org.quorate.cases;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.cli.Answer;

/// Files as people have them.
class FilesTest {

    @Test
    void anOptionOfCorosync1OutsideOfAnySectionIsKept() {
        Answer answer = Answer.to("export", "coro-compat.conf", "--format", "corosync");

        assertThat(answer.code()).isZero();
        assertThat(answer.err()).contains("coro-compat.conf:1: corosync has no use for the option compatibility");
        assertThat(answer.out()).startsWith("compatibility: whitetank\ntotem {");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {
            "token-10-000.yaml; token is \"10 000\" in totem, and corosync does not start with it.; :95:",
            "token-comment.conf; token is \"5000 # ms\" in totem, and corosync does not start with it.; :7:",
            "two_node-yes.conf; two_node is \"yes\" in quorum, and corosync does not start with it.; :22:"})
    void whatCorosyncCannotReadIsAnErrorWithItsLine(String file, String message, String line) {
        Answer answer = Answer.to("check", file);

        assertThat(answer.code()).isEqualTo(1);
        assertThat(answer.lines("error")).contains("NET-15  " + message);
        assertThat(answer.out()).contains(line).doesNotContain("NET-08");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {
            "token-comment.conf; shop1; corosync does not start: token is \"5000 # ms\" in totem, "
                    + "and takes a whole number up to 4294967295.",
            "two_node-yes.conf; a; corosync does not start: two_node is \"yes\" in quorum, and takes 0 or 1."})
    void nothingIsPredictedForAClusterThatDoesNotStart(String file, String node, String reason) {
        Answer json = Answer.to("simulate", file, "--fail", node, "--format", "json");

        assertThat(Answer.to("simulate", file, "--fail", node)).isEqualTo(new Answer(1, "No node comes up, since " + reason + "\n", ""));
        assertThat(json.code()).isEqualTo(1);
        assertThat(json.out()).contains("\"refusal\" : \"corosync does not start: ");
    }

    @Test
    void aTimeoutOf2minsIsTwoMinutes() {
        Answer answer = Answer.to("simulate", "timeout-2mins.yaml", "--fail", "host:node2");

        assertThat(answer.out()).contains("start timeout 120s");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {
            "no-version.yaml; no-version.yaml:1: it looks like a design, and the line by which a design begins is missing: quorate: 2.",
            "merge-marks.yaml; merge-marks.yaml:43: Here begins a merge conflict that is not settled (<<<<<<< HEAD)",
            "cp1252-comment.conf; cp1252-comment.conf:1: The text is not in UTF-8; it is read as Windows-1252. "
                    + "See whether its letters are right."})
    void theCauseIsNamedWithItsLine(String file, String message) {
        assertThat(Answer.to("check", file).err()).contains(message);
    }

    @Test
    void whatATerminalWroteAroundACibIsLeftOut() {
        Answer copied = Answer.to("check", "prompt.xml");
        Answer blank = Answer.to("check", "blank-line-before-declaration.xml");

        assertThat(copied.err()).contains("prompt.xml: Skipped line 1: command beside a listing");
        assertThat(copied.lines("error")).isNotEmpty().isEqualTo(blank.lines("error"));
    }

    @Test
    void aCorosyncConfGoesToTheCibWhoseNodesItNames() {
        Answer answer = Answer.to("check", "folder-two-cibs");

        assertThat(answer.err()).doesNotContain("is in corosync.conf and not in the CIB");
        assertThat(answer.out().split("folder-two-cibs/shop.xml")[0]).contains("What corosync.conf says is not known.");
        assertThat(answer.out().split("folder-two-cibs/shop.xml")[1]).doesNotContain("What corosync.conf says is not known.");
    }

    @Test
    void passwordsWithinLongerValuesGetNames() {
        Answer script = Answer.to("export", "secret-in-options.xml", "--format", "pcs");
        Answer cib = Answer.to("export", "secret-in-options.xml", "--format", "cib");

        assertThat(script.out() + script.err() + cib.out() + cib.err()).contains("share-options", "web-testurl").doesNotContain("S3CRET");
    }

    @Test
    void aTypedPasswordIsFoundAndNotRepeated() {
        Answer answer = Answer.to("check", "typed-password.yaml");

        assertThat(answer.lines("warning")).contains("OPS-10  The parameter password of fence-alpha has a password in the open.");
        assertThat(answer.out()).doesNotContain("hunter2");
    }

    @Test
    void anIdThatStandsTwiceIsAnErrorWithItsLines() {
        Answer answer = Answer.to("check", "duplicate-id.xml");

        assertThat(answer.lines("error")).contains("NOD-12  The id is \"web\" for 2 objects, and Pacemaker refuses the CIB.");
        assertThat(answer.out()).contains("Lines 26 and 28 of");
    }
}
