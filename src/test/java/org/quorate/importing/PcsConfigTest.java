package org.quorate.importing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.finding.Severity;
import org.quorate.importing.draft.CibDraft;
import org.quorate.importing.pcs.PcsConfig;
import org.quorate.importing.pcs.PcsJson;
import org.quorate.importing.source.Source;
import org.quorate.model.ClusterPart;

class PcsConfigTest {

    private static CibDraft read(String text) {
        return Drafts.read(PcsConfig::read, text);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            config-discovery.txt           | location-web @resource-discovery = exclusive
            config-discovery.txt           | location-web > rule > expression @value = front
            config-rule-with-discovery.txt | @resource-discovery = never
            config-order-options.txt       | rsc_order api-first @require-all = false
            config-first-line.txt          | = stonith-enabled @value = false
            config-first-line.txt          | primitive web > operations > op monitor 10s @timeout = 20s
            config-no-quorum-section.txt   | = stonith-enabled @value = false
            """)
    void unchangedOutputIsReadWithoutAMessage(String file, String value) throws Exception {
        CibDraft draft = read(Source.read("src/test/resources/importing/cases/" + file).files().getFirst().text());

        assertThat(draft.problems()).isEmpty();
        assertThat(Drafts.values(draft)).anyMatch(line -> line.endsWith(value));
    }

    @Test
    void aListingOfAnOlderPcsEndsWithQuorum() throws Exception {
        String cutOff = Drafts.text("config-discovery.txt").replaceAll("(?s)Quorum:.*", "");

        assertThat(Drafts.lines(read(cutOff), Severity.WARNING)).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tier eq front                  | tier resembles front | 18 | location-web  | CONSTRAINTS
            Rule: score=0                  | Rule: odd score=0    | 17 | location-web  | CONSTRAINTS
            (resource-discovery=exclusive) | (exclusively)        | 16 | location-web  | CONSTRAINTS
            (web-monitor-interval-10s)     | (web-monitor) odd    | 9  | primitive web | RESOURCES
            """)
    void anObjectWithARejectedLineIsLeftOutAsAWhole(String right, String wrong, int line, String object, ClusterPart part)
            throws Exception {
        CibDraft draft = read(Drafts.text("config-discovery.txt").replace(right, wrong));

        assertThat(Drafts.lines(draft, Severity.ERROR)).containsExactly(line);
        assertThat(Drafts.values(draft)).noneMatch(value -> value.contains(object)).anyMatch(value -> value.contains("stonith-enabled"));
        assertThat(draft.lines().affected()).containsExactly(part);
    }

    @Test
    void aRuleThatIsCutOffBeforeItsConditionIsRejected() throws Exception {
        CibDraft draft = read(Drafts.text("config-discovery.txt").replaceAll("(?s) *Expression:.*", ""));

        assertThat(Drafts.lines(draft, Severity.ERROR)).containsExactly(17);
        assertThat(draft.section("constraints").children()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"05-constraints.pcs-0.11.5", "05-constraints.pcs-0.12.3", "07-tags-acls-alerts.pcs-0.11.11",
            "08-defaults-rules.pcs-0.12.3", "04-bundles.pcs-0.11.5", "01-fencing-levels.pcs-0.9"})
    void aStrangeLineBelowAnyLineIsRejectedOrListed(String name) throws Exception {
        List<String> lines = Files.readAllLines(Path.of("src/test/resources/forms/text", name + ".txt"));
        for (int i = 0; i < lines.size(); i++) {
            List<String> changed = new ArrayList<>(lines);
            changed.add(i + 1, " ".repeat(lines.get(i).length() - lines.get(i).stripLeading().length() + 1) + "Strange line: here");
            CibDraft draft = read(String.join("\n", changed));

            boolean isListed = !draft.lines().skippedLines(changed.subList(i + 1, i + 2), i + 1).isEmpty();
            assertThat(isListed || !Drafts.lines(draft, Severity.ERROR).isEmpty()).as("below line %d: %s", i + 1, lines.get(i)).isTrue();
        }
    }

    @Test
    void aFenceDeviceInACloneIsPrintedTwiceAndExistsOnce() {
        CibDraft draft = read("""
                Resources:
                  Clone: fencing
                    Resource: fence (class=stonith type=fence_xvm)
                Stonith Devices:
                  Resource: fence (class=stonith type=fence_xvm)
                """);

        assertThat(draft.problems()).isEmpty();
        assertThat(Drafts.values(draft)).filteredOn(line -> line.endsWith("primitive fence"))
                .containsExactly("resources > clone fencing > primitive fence");
    }

    @Test
    void anOptionThatPcsCannotPrintMakesTheParametersUnknown() {
        CibDraft draft = read("Resource: a (class=ocf provider=heartbeat type=Dummy)\n  Attributes: a-attributes\n    =\n");

        assertThat(Drafts.lines(draft, Severity.ERROR)).isEmpty();
        assertThat(draft.unknown()).contains(ClusterPart.PARAMETERS);
    }

    @Test
    void aJsonDocumentOfAnotherKindIsRejected() {
        CibDraft draft = Drafts.read(PcsJson::read, "{\"tags\":\n []}\n{\"colours\":\n []}\n");

        assertThat(Drafts.lines(draft, Severity.ERROR)).containsExactly(3);
    }
}
