package org.quorate.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.report.ClusterReviewTest.report;
import static org.quorate.report.ClusterReviewTest.section;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.cli.Answer;

/// Page 1 of the report on a real cluster is short, and safe to obey.
@Tag("wording")
class OwnersPageTest {

    private static final String CASES = "src/test/resources/cases/";

    @TempDir
    Path folder;

    private static String pageOne(String report) {
        return report.substring(report.indexOf("Cluster design review"), report.indexOf("##Diagram"));
    }

    private String edited(String name, String old, String replacement) throws IOException {
        String text = Files.readString(Path.of(CASES + name));
        assertThat(text).contains(old);
        return Files.writeString(folder.resolve("cib.xml"), text.replace(old, replacement)).toString();
    }

    @ParameterizedTest
    @ValueSource(strings = {"recovery/banned-connection.xml", "recovery/lost-remote.xml", "review/optional-order.xml"})
    void pageOneIsShortAndLaterPagesKeepTheRest(String name) {
        String report = report(CASES + name);

        assertThat(pageOne(report).split(" ", -1).length).isLessThanOrEqualTo(250);
        assertThat(report.substring(report.indexOf("##Diagram"))).contains("##Further steps", "corosync.conf is missing",
                "##Which service survives what");
    }

    @Test
    void aShortVerdictNamesItsConditionsAndItsBasisFollows() {
        String report = report(CASES + "review/optional-order.xml");

        assertThat(pageOne(report)).contains("nothing is promised", "signed once corosync.conf is reviewed", "rules were skipped");
        assertThat(section(report, "Basis of the verdict")).contains("Slowest automatic failover", "assumed to work");
    }

    @Test
    void theGentlestRecoveryIsTheFirstStep() {
        String report = report(CASES + "recovery/banned-connection.xml");

        assertThat(section(report, "Next steps")).containsSubsequence("Run 'pcs resource clear edge'", "Simulated result", "Further steps")
                .doesNotContain("Last resort");
        assertThat(section(report, "Further steps")).containsSubsequence("Last resort", "Power off cedar and edge");
    }

    @Test
    void unknownFencingIsNoAllClear() {
        String report = report(CASES + "review/unknown-targets.xml");
        assertThat(section(report, "Fencing")).contains("both nodes may be fenced");
        assertThat(section(report, "Worst risks")).contains("unknown whether ash and birch can be fenced", "both nodes may be fenced")
                .doesNotContain("neither");
    }

    @Test
    void aWarningOnALaterPageIsNoAllClear() throws IOException {
        String monitor = "<operations><op id=\"fence-monitor-60s\" name=\"monitor\" interval=\"60s\" timeout=\"60s\"/></operations>";

        assertThat(section(report(edited("review/unknown-targets.xml", monitor, "")), "Worst risks")).contains("Lesser risks are under");
    }

    @Test
    void aClusterThatCanStartNothingGetsTheFixFirstAndItsDiagramIsExplained() {
        String report = report(CASES + "review/ignored-fencing-property.xml");

        assertThat(section(report, "Next steps")).startsWith("Next steps Configure fence devices or SBD.")
                .contains("ignores the cluster property fencing-enabled").doesNotContain("intended");
        assertThat(section(report, "Diagram")).contains("not the cluster as found", "may still be running");
        assertThat(section(report, "Which service")).containsSubsequence("unable to start", "instances that already run may continue");
    }

    @Test
    void theHeaderCountsTheGuestNodesOfBundles() throws IOException {
        String bundle = """
                <bundle id='web'><podman image='web' replicas='2'/><network control-port='3122'/>
                <primitive id='httpd' class='ocf' provider='pacemaker' type='Dummy'/></bundle>
                <bundle id='plain'><podman image='plain' replicas='3'/></bundle></resources>""";

        assertThat(pageOne(report(edited("review/own-property.xml", "</resources>", bundle)))).contains("3 cluster nodes, 2 guest nodes");
    }

    @Test
    void aMissingPrimaryIsAnOutage() {
        assertThat(pageOne(report(CASES + "recovery/no-primary.xml")))
                .contains("As found: the cluster needs attention", "db has no promoted instance", "Not ready")
                .doesNotContain("no open failure", "Ready for");
    }

    @Test
    void aWarningThatCausesNoOutageIsNoWorstRisk() throws IOException {
        String report = report(edited("review/own-property.xml",
                "<op id=\"fence-ash-monitor-60s\" name=\"monitor\" interval=\"60s\" timeout=\"60s\"/>", ""));

        assertThat(section(report, "Worst risks")).doesNotContain("RES-24");
        assertThat(section(report, "Required fixes")).contains("fence-ash is not monitored");
    }

    @Test
    void aWarningAboutADisabledServiceIsNoWorstRisk() throws IOException {
        String monitor = "<operations><op id=\"app-monitor-10s\" name=\"monitor\" interval=\"10s\" timeout=\"20s\"/></operations>";
        String disabled = "<meta_attributes id='m'><nvpair id='m-r' name='target-role' value='Stopped'/></meta_attributes>";

        assertThat(section(report(edited("review/own-property.xml", monitor, "")), "Worst risks")).contains("RES-24");
        assertThat(section(report(edited("review/own-property.xml", monitor, disabled)), "Worst risks")).doesNotContain("RES-24");
    }

    @Test
    void aShortNotifyTimeoutFencesNoNode() {
        String report = report(CASES + "review/notify-timeout.xml");

        assertThat(section(report, "Info findings")).contains("notify timeout", "records every notification as successful");
        assertThat(report).doesNotContain("fenced unnecessarily", "as failed");
    }

    @Test
    void aMarkerInAToolsOwnPropertySetIsAnInfo() throws IOException {
        String misspelt = edited("review/own-property.xml", "name=\"patch-run-lock\"", "name=\"stonith-enabeld\"");
        assertThat(Answer.to("check", misspelt).out()).contains("warning OPS-02");
        String inBootstrapSet = edited("review/own-property.xml", "name=\"cluster-infrastructure\"", "name=\"patch-window\"");
        assertThat(Answer.to("check", inBootstrapSet).out()).containsPattern("warning OPS-02: .* patch-window");

        assertThat(section(report(CASES + "review/own-property.xml"), "Info findings")).contains("patch-run-lock");
    }

    @Test
    void anOptionalOrderMakesTheAddressWaitForThePromotion() throws IOException {
        assertThat(Answer.to("check", CASES + "review/optional-order.xml", "-v").out()).doesNotContain("RES-52");

        String unordered = edited("review/optional-order.xml", "first-action=\"promote\"", "first-action=\"start\"");
        Path fixed = folder.resolve("fixed.yaml");
        assertThat(Answer.to("check", unordered, "-v").out()).contains("RES-52");
        Answer.to("fix", unordered, "RES-52", "-o", fixed.toString());
        assertThat(Files.readString(fixed)).contains("db-ip-nodes", "cli-ban-db-ip-on-birch", "Mandatory");
        assertThat(Answer.to("check", fixed.toString(), "-v").out()).doesNotContain("RES-52");
    }
}
