package org.quorate.importing.source;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.cli.Answer;

/// The text around a block does not refuse it, and is named unless it is clearly prose.
class SurroundingTextTest {

    private static final String PRIMITIVE = "<primitive id=\"a\" class=\"ocf\" provider=\"heartbeat\" type=\"Dummy\"/>";
    private static final String CIB = "<configuration><resources>" + PRIMITIVE + "</resources></configuration>\n";
    private static final String BAN = "<rsc_location id=\"ban\" rsc=\"a\" node=\"n1\" score=\"-INFINITY\"/>";
    private static final String PCS = "Colocation Constraints:\n  b with a (score:-5000)\n";
    private static final String CRMSH = "node 1: n1\nprimitive a Dummy\n";
    private static final String COROSYNC = "totem {\n  version: 2\n}\nnodelist {\n  node {\n    nodeid: 1\n    ring0_addr: n1\n  }\n}\n";
    private static final String CREATE = "pcs resource create a Dummy\n";

    private static Answer checked(String text) {
        return Answer.typing(text, "check", "-");
    }

    private static String design(String text) {
        Answer answer = Answer.typing(text, "import", "-", "-o", "-");
        assertThat(answer.code()).as(answer.err()).isZero();
        return answer.out();
    }

    private static String lineAfter(String block, int distance) {
        return "standard input:" + (block.lines().count() + distance) + ": ";
    }

    @ParameterizedTest
    @ValueSource(strings = {BAN, "<constraints>" + BAN + "</constraints>", "<constraints>\n  " + BAN + "\n</constraints>",
            "<group id=\"g\">\n  " + PRIMITIVE + "\n</group>"})
    void aSkippedPieceOfACibIsNamedOnce(String piece) {
        for (String block : new String[] {"My CIB:\n" + CIB, PCS, CRMSH, CREATE}) {
            String text = block + "\nThen I added this:\n" + piece + "\n";

            assertThat(checked(text).err()).contains(lineAfter(block, 3) + "This piece of a CIB").containsOnlyOnce("piece of a CIB");
            assertThat(Answer.typing(text, "import", "-", "-o", "-").err()).doesNotContain("more complete");
        }
    }

    @Test
    void aSecondConfigurationIsNamed() {
        assertThat(checked("Old:\n" + CIB + "New:\n" + CIB.replace("\"a\"", "\"b\"")).err()).contains("input:4: This CIB is skipped");
    }

    @Test
    void aPieceWithoutItsSectionIsRefusedForThat() {
        String text = "Here is a part of my CIB:\n```xml\n" + PRIMITIVE + "\n```\n";

        assertThat(checked(text).err()).contains("standard input:3: This piece of a CIB", "<resources>");
    }

    @ParameterizedTest
    @ValueSource(strings = {"INFINITY", "Stopped", "Promoted b", "[my.log](https://example.com/my.log)",
            "Sep  5 20:20:12 n1 pacemaker-schedulerd[42]: warning: Forcing b away from n2 (max=3)\n[more]"})
    void aForeignParagraphIsSkippedAndNamed(String paragraph) {
        for (String block : new String[] {PCS, CRMSH, COROSYNC}) {
            String text = block + "\n" + paragraph + "\n";

            assertThat(design(text)).isEqualTo(design(block + "\nThanks for your help.\n"));
            assertThat(checked(text).err()).contains(lineAfter(block, 2)).doesNotContain(lineAfter(block, 3));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"[my.log](https://example.com/my.log)", "https://example.com/my.log"})
    void aLinkMayFollowTheLastBrace(String link) {
        assertThat(design(COROSYNC + link + "\n")).isEqualTo(design(COROSYNC));
    }

    @Test
    void headingsMayPrecedeAListing() {
        String text = "# Why does b not start\n\n[second post]\n" + PCS;

        assertThat(design(text)).isEqualTo(design(PCS));
        assertThat(checked(text).err()).contains("input:3: ").doesNotContain("input:1: ");
    }

    @Test
    void aMisspeltStatementIsStillRefused() {
        assertThat(checked(CRMSH + "\nprimitve b Dummy\n").code()).isEqualTo(2);
    }

    @Test
    void aLabelThatLostItsIndentationIsStillRefused() {
        String text = "Resources:\n  Resource: a (class=lsb type=exim)\n\nOperations:\n\n      monitor: m\n\n        interval=1min\n";

        assertThat(checked(text).err()).contains("input:4: Cannot parse");
    }

    @Test
    void aStatusMayFollowCommandsWithoutAPrompt() {
        String text = CREATE + "\nFull list of resources:\n\n Resource Group: g\n     a (ocf::heartbeat:Dummy):    Started n1\n";

        assertThat(design(text)).isEqualTo(design(CREATE));
        assertThat(checked(text).err()).contains("input:5: ");
    }

    @Test
    void anErrorQuotesOnlyWhatIsWrittenAndKeepsTheSetting() {
        assertThat(checked(CREATE + "(one) pcs property set stonith-enabled=false\n(all) frobnicate\n").err())
                .contains("input:2: The line must start with pcs or crm", "input:3: Unknown command").doesNotContain("$");
    }

    @Test
    void onlyAChangeInASentenceIsNamed() {
        assertThat(checked("I used the pcs config command to look.\n\n" + CREATE).err()).doesNotContain("input:1: ");
        assertThat(checked("I used pcs config restore old.tar to go back.\n\n" + CREATE).err()).contains("input:1: ");
    }
}
