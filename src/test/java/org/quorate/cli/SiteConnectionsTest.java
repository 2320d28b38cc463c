package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.analysis.Facts;
import org.quorate.analysis.cabling.MissingSiteLinks;
import org.quorate.model.Site;

/// Tests the verdicts and questions about links, uplinks and direct cables.
class SiteConnectionsTest {

    private static final Path CASES = Path.of("src/test/resources/cases/conditions");
    private static final String CONDITION = "a link joins east and west";
    private static final String TWO_ROOMS = """
            quorate: 9
            goals: [{survive: [host]}]
            topology:
              sites: [{name: east}, {name: west}]
              networks: [{name: ring, purpose: cluster, subnet: 10.0.0.0/24}, {name: lan, purpose: service, subnet: 10.0.1.0/24}]
              switches: [{name: sw-e, place: east}, {name: sw-w, place: west}]
              hosts:
                - name: n1
                  place: east
                  controller: {address: 10.0.9.1}
                  ports: [{network: ring, through: sw-e, address: 10.0.0.1}, {network: lan, through: sw-e}]
                - name: n2
                  place: west
                  controller: {address: 10.0.9.2}
                  ports: [{network: ring, through: sw-w, address: 10.0.0.2}, {network: lan, through: sw-w}]
            cluster:
              name: rooms
              corosync: {quorum: {two_node: 1}, links: [{number: 0, network: ring}]}
              nodes: [{node: n1..n2}]
              resources: [{primitive: app, agent: "systemd:app", operations: [{name: monitor, interval: 30s}]}]
              fencing: {by: [controller], secret: bmc-password}
            """;
    private static final String DIRECT = TWO_ROOMS.replace("ring, through: sw-e", "ring, through: n2")
            .replace("ring, through: sw-w", "ring, through: n1");

    @TempDir
    Path folder = Path.of("");

    private String file(String text) throws IOException {
        return Files.writeString(folder.resolve("design.yaml"), text).toString();
    }

    private static String text(Answer answer) {
        return (answer.out() + answer.err()).replaceAll("\\s+", " ");
    }

    private static List<String> missingLinks(String design) {
        return MissingSiteLinks.of(Facts.of(GoalCases.parsed(design).topology())).all().stream().map(MissingSiteLinks.Pair::names).toList();
    }

    @Test
    void everyOutputNamesTheMissingLink() throws IOException {
        String design = file(TWO_ROOMS);

        assertThat(List.of(Answer.to("check", design), Answer.to("sweep", design), Answer.to("simulate", design, "--fail", "host:n1"),
                Answer.to("export", design, "--format", "report"))).allSatisfy(answer -> assertThat(text(answer)).contains(CONDITION));
        assertThat(text(Answer.to("simulate", design, "--fail", "east"))).contains("The design has no link between east and west");
    }

    @Test
    void aTimeLimitAloneNeedsTheLinkToo() throws IOException {
        String design = file(TWO_ROOMS.replace("goals: [{survive: [host]}]", "intentions: {failOver: 600}"));

        assertThat(text(Answer.to("check", design, "--verbose"))).contains(CONDITION);
    }

    @Test
    void onlyTheAnswerYesAddsTheLink() throws IOException {
        String design = file(TWO_ROOMS);

        Answer.to("fix", design);
        Answer.to("fix", design, "GOAL-01");
        assertThat(text(Answer.typing("\n\n", "fix", design, "GOAL-01", "--ask"))).containsOnlyOnce(
                "Is there a link between east and west?");
        assertThat(Path.of(design)).content().doesNotContain("siteLinks");

        Answer.typing("1\n", "fix", design, "GOAL-01", "--ask");
        assertThat(text(Answer.to("check", design))).contains("1 of 1 service meets its goals.");
    }

    @Test
    void theLinkCanBeAcceptedAsAnAssumption() throws IOException {
        String design = file(TWO_ROOMS);

        Answer.typing("a\nThe campus network.\n", "fix", design, "GOAL-01", "--ask");

        assertThat(Path.of(design)).content().contains("assumed:site-links").doesNotContain("siteLinks");
        assertThat(text(Answer.to("check", design))).doesNotContain("Met if");
    }

    @Test
    void whatAPlanLeavesOpenIsACondition() throws IOException {
        String design = file(Files.readString(CASES.resolve("one-switch-two-rooms.yaml")));

        Answer.typing("1\n", "fix", design, "GOAL-01", "--ask");

        boolean drawsLinks = Files.readString(Path.of(design)).contains("siteLinks");
        assertThat(text(Answer.to("check", design)))
                .contains(drawsLinks ? List.of("meets its goals") : List.of(CONDITION, "site1 stays connected"));
    }

    @Test
    void gatewaysJoinOnlyRoutedTraffic() {
        String withGateways = DIRECT.replaceAll("name: (east|west)}", "name: $1, gateway: true}");
        String withAddress = withGateways.replace("resources: [",
                "resources: [{primitive: vip, agent: 'ocf:heartbeat:IPaddr2', parameters: {ip: 10.0.1.80}}, ");

        assertThat(missingLinks(DIRECT)).as("fencing").containsExactly("east and west");
        assertThat(missingLinks(withGateways)).isEmpty();
        assertThat(missingLinks(withAddress)).containsExactly("east and west");
    }

    @Test
    void theZonesOfACloudAreConnected() throws IOException {
        String zones = Files.readString(Path.of("src/test/resources/slips/designs/cloud.yaml"));
        List<String> names = GoalCases.parsed(zones).topology().all(Site.class).map(Site::name).toList();
        String switches = "topology:\n  switches: [{name: a, place: '%s'}, {name: b, place: '%s'}]\n".formatted(names.toArray());

        assertThat(missingLinks(zones.replace("topology:\n", switches))).isEmpty();
    }

    @Test
    void aChainOfLinksAndCablesIsCutWithItsOnlyLink() throws IOException {
        String design = file(TWO_ROOMS.replace("{name: west}]", "{name: west}, {name: b}, {name: c}]\n"
                + "  siteLinks: [{name: first, from: east, to: b}, {name: last, from: c, to: west}]")
                .replace("switches: [", "switches: [{name: sw-b, place: b, uplinks: [sw-c]}, {name: sw-c, place: c}, "));

        assertThat(text(Answer.to("check", design))).doesNotContain(CONDITION);
        for (String lost : List.of("first", "last", "cable:sw-b/sw-c")) {
            assertThat(text(Answer.to("simulate", design, "--do", lost))).as(lost).containsIgnoringCase("split");
        }
    }

    @Test
    void noSampleOrLessonLacksALink() throws IOException {
        try (Stream<Path> samples = Files.list(Path.of("samples")); Stream<Path> lessons = Files.walk(Path.of(
                "src/main/resources/lessons"))) {
            for (Path each : Stream.concat(samples, lessons).filter(path -> path.toString().endsWith(".yaml")).toList()) {
                if (Files.readString(each).contains("\n  sites:")) {
                    assertThat(missingLinks(Files.readString(each))).as("%s", each).isEmpty();
                }
            }
        }
    }

    @Test
    void aLoneUplinkIsNamedAndMadeAPair() throws IOException {
        String design = file(Files.readString(CASES.resolve("switch-pair.yaml")));

        assertThat(text(Answer.to("check", design))).contains("uses sw2, because sw1 lists sw2 in its uplinks");
        assertThat(text(Answer.typing("1\n", "fix", design, "GOAL-01", "--ask"))).contains("uplinks: [sw1] on sw2").doesNotContain("Buy");
        assertThat(Path.of(design)).content().contains("{name: sw2, uplinks: [sw1]}");
        assertThat(text(Answer.to("check", design))).contains("Check passed");
    }

    @Test
    void aDirectCableCanFailAndNeedsNoSwitch() throws IOException {
        String bare = DIRECT.replaceAll("  switches:.*\n|, \\{network: lan, through: sw-.}", "").replace("[host]", "[network]");

        assertThat(text(Answer.to("sweep", file(bare), "--verbose"))).contains("meets its goals.", "n1/n2").doesNotContain("switches");
    }

    @Test
    void aVoteAfterTheSyncTimeoutIsAStatedLimit() throws IOException {
        String design = TWO_ROOMS.replace("quorum: {two_node: 1}, ", "").replace("  nodes:",
                "  quorumDevices: [{name: qnetd, net: {host: q, algorithm: ffsplit}, options: {votes: 1, timeout: 60000}}]\n  nodes:");

        assertThat(text(Answer.to("simulate", file(design), "--fail", "n1"))).contains("qnetd can take 72s");
        assertThat(text(Answer.to("check", file(design), "--verbose"))).contains("qnetd can take 72s");
        assertThat(text(Answer.to("simulate", file(design.replace("60000", "10000")), "--fail", "n1"))).doesNotContain("qnetd can take");
    }
}
