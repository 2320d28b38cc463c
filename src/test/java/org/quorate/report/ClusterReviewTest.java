package org.quorate.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.cli.Answer;

/// The report on a cluster that is known only from its files.
@Tag("wording")
class ClusterReviewTest {

    private static final String LOST_NODE = "src/test/resources/cases/recovery/lost-node.xml";
    private static final String OF_LOST_NODE = report(LOST_NODE);

    /// Returns the text, with `##` before headings and each sign as `[ok]`.
    static String report(String input) {
        return Answer.to("export", input, "--format", "report").out().replaceAll("<svg[^>]*class=\"sign (\\w+)\".*?</svg>", "[$1]")
                .replaceAll("(?s)<style>.*?</style>|<svg.*?</svg>", "").replace("<h2>", "##").replaceAll("<(td|th|small)\\b[^>]*>", " ")
                .replaceAll("<[^>]*>", "").replaceAll("\\s+", " ");
    }

    static String section(String report, String title) {
        return Stream.of(report.split("##", -1)).filter(each -> each.startsWith(title)).findFirst().orElseThrow();
    }

    @Test
    void whatIsWrongNowComesFirstAndTheSignaturesLast() {
        assertThat(OF_LOST_NODE).containsSubsequence("As found: ", "remote1 is unclean and cannot be fenced", "app is blocked",
                "node2 is unclean and waits for fencing", "2 of 3 votes", "Not ready", "##Worst risks", "##Next steps",
                "##Diagram", "##Cluster", "##Further steps", "Power off node2 and remote1 manually", "##Signatures");
        assertThat(OF_LOST_NODE.substring(OF_LOST_NODE.lastIndexOf("##"))).startsWith("##Signatures");
    }

    @Test
    void eachSectionNamesItsStateAndUsesNoOther() {
        assertThat(section(OF_LOST_NODE, "Nodes and resources As found")).contains("2 of 3 votes",
                "remote1 [error]unclean, cannot be fenced app");
        assertThat(section(OF_LOST_NODE, "Quorum All nodes up")).contains("Has quorum: 3 of 3 votes", "assuming default settings");
        assertThat(section(OF_LOST_NODE, "Outages in the current design All nodes up")).doesNotContain("cannot run on any node");
        String afterPageOne = OF_LOST_NODE.substring(OF_LOST_NODE.indexOf("##Diagram") + 2, OF_LOST_NODE.indexOf("##Signatures"));
        assertThat(afterPageOne.split("##", -1))
                .allSatisfy(section -> assertThat(section).containsPattern("^[\\w ,]{1,40} (As found|All nodes up|Design) "));
    }

    @ParameterizedTest
    @ValueSource(strings = {LOST_NODE, "samples/review-me", "src/test/resources/paths/survive-two.yaml",
            "src/test/resources/paths/scenario-fails.yaml"})
    void theCountsAndTheWorstRiskAreThoseOfCheck(String input) {
        String check = Answer.to("check", input).out();
        Matcher counts = Pattern.compile("\\d+ errors?, \\d+ warnings?(, \\d+ info)?").matcher(check);
        List<String> rules = Pattern.compile("(?m)^\\S.* (?:error|warning) ([A-Z]+-\\d+): ").matcher(check).results()
                .map(each -> each.group(1)).limit(1).toList();
        String report = report(input);

        assertThat(counts.find()).isTrue();
        assertThat(report.substring(0, report.indexOf("##Worst risks"))).containsPattern(" " + counts.group() + "[^,]");
        assertThat(section(report, "Worst risks").split("\\[(error|warning)]", -1)[1]).contains(rules);
    }

    @Test
    void aMissingFactIsStatedOnce() {
        assertThat(OF_LOST_NODE).containsOnlyOnce("corosync.conf is missing").containsOnlyOnce("/etc/corosync/corosync.conf")
                .doesNotContain("Unknown no ");
        assertThat(section(OF_LOST_NODE, "Which service")).contains("lacks the data: network failures (no switches), power failures")
                .doesNotContain("Rack");
        assertThat(section(OF_LOST_NODE, "Fencing")).containsOnlyOnce("power source").contains("[device]fence-node1")
                .doesNotContain("[unknown]");
        assertThat(section(OF_LOST_NODE, "Network flows")).contains("does not specify the networks").doesNotContain("unknown");
        assertThat(section(OF_LOST_NODE, "Inventory")).contains("192.0.2.1 to 192.0.2.3").doesNotContain("unknown");
    }

    @Test
    void withoutGoalsAServiceThatOneFailureStopsIsMarked() {
        assertThat(section(OF_LOST_NODE, "Which service")).contains("[warning]Blocked", "One failure stops or harms the service.")
                .doesNotContainPattern("\\[warning]\\d");
    }

    @Test
    void pageOneOfAClusterWithManyFailuresAndLongNamesIsOnePage(@TempDir Path folder) throws IOException {
        String prefix = "a-rather-long-name.of-the-billing-department.example.com-";
        StringBuilder resources = new StringBuilder();
        StringBuilder history = new StringBuilder();
        List<String> operations = List.of("start", "monitor", "stop");
        for (char letter = 'a'; letter < 'm'; letter++) {
            resources.append("<primitive id='%s' class='ocf' provider='heartbeat' type='IPaddr2'/>".formatted(prefix + letter));
            history.append("""
                    <lrm_resource id='%1$s' class='ocf' provider='heartbeat' type='IPaddr2'><lrm_rsc_op id='%1$s_last_0'
                     operation='%2$s' call-id='2' rc-code='1' op-status='0' interval='0' transition-key='1:1:0:0'/></lrm_resource>
                    """.formatted(prefix + letter, operations.get(letter % operations.size())));
        }
        String cib = Files.readString(Path.of(LOST_NODE)).replace("</resources>", resources + "</resources>")
                .replaceFirst("(<node_state id=\"1\"[^>]*)/>", "$1><lrm id='1'><lrm_resources>HISTORY</lrm_resources></lrm></node_state>")
                .replace("HISTORY", history);
        Path file = folder.resolve("report.pdf");
        Answer.to("export", Files.writeString(folder.resolve("cib.xml"), cib).toString(), "--format", "report", "-o", file.toString());

        try (PDDocument pdf = Loader.loadPDF(file.toFile())) {
            assertThat(page(pdf, 1)).containsSubsequence("As found", "Not ready", "Worst risks", "Next steps", "Continue under");
            assertThat(page(pdf, 2)).containsPattern("^Diagram");
            assertThat(new PDFTextStripper().getText(pdf)).contains("Create a new report", "Which service survives what");
        }
    }

    /// Without the running head.
    private static String page(PDDocument pdf, int number) throws IOException {
        PDFTextStripper stripper = new PDFTextStripper();
        stripper.setSortByPosition(true);
        stripper.setStartPage(number);
        stripper.setEndPage(number);
        return stripper.getText(pdf).lines().skip(1).collect(Collectors.joining(" "));
    }
}
