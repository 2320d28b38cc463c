package org.quorate.diff;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.cli.Answer;
import tools.jackson.databind.ObjectMapper;

/// `diff` gives no all-clear for a change that restarts services, or whose effect is unknown.
class RestartingChangesTest {

    private static final String DESIGN = """
            quorate: 8
            design: {pacemaker: "2.1.5", pcs: "0.11.5"}
            cluster:
              name: shop
              resourceDefaults: {resource-stickiness: 100}
              properties: {fence-reaction: panic}
              nodes: [{node: n1..n3, addresses: ["192.0.2.{n}"]}]
              resources:
                - primitive: reserve
                  agent: stonith:fence_scsi
                  parameters: {devices: "/dev/mapper/b,/dev/mapper/c", pcmk_host_list: "n1,n2,n3", pcmk_reboot_action: "off"}
                  meta: {provides: unfencing}
                - {primitive: data, agent: "ocf:pacemaker:Dummy", meta: {priority: 1}}
            """;

    @TempDir
    private Path folder;

    private Answer diff(String before, String after, String format) throws IOException {
        return Answer.to("diff", Files.writeString(folder.resolve("old"), before).toString(),
                Files.writeString(folder.resolve("new"), after).toString(), "--format", format);
    }

    private static String running(String pacemaker, String pcs) {
        return DESIGN.replace("2.1.5", pacemaker).replace("0.11.5", pcs);
    }

    private static String withDisks(String design, String disks) {
        return design.replace("/dev/mapper/b,/dev/mapper/c", disks.replaceAll("\\w", "/dev/mapper/$0").replace(' ', ','));
    }

    @ParameterizedTest
    @CsvSource({"'priority: 1', 'is-managed: false'", "'fence-reaction: panic', 'maintenance-mode: true'"})
    void aRestartThatWaitsForTheEndOfMaintenanceIsAnnounced(String from, String to) throws IOException {
        String before = DESIGN.replace(from, to);
        String after = before.replace("Dummy\", ", "Dummy\", parameters: {state: /run/data}, ");

        assertThat(diff(before, after, "text").out().replaceAll("\\s+", " ")).doesNotContain("interrupts no service")
                .contains("everything is managed, this change interrupts data.");
    }

    @Test
    void theRestartOfAVmInAManualStepIsAnnounced() throws IOException {
        String guest = DESIGN.replace("priority: 1", "remote-node: kiosk, remote-addr: 192.0.2.70");

        assertThat(diff(guest, guest.replace("2.70", "2.71"), "text").out()).startsWith("Review before applying")
                .contains("The restart of data interrupts the services on kiosk.");
    }

    @Test
    void aServiceThatLosesAllNodesIsNotCalledNoWorse() throws IOException {
        String banned = DESIGN + "  constraints: [{location: ban, resource: data, rules: [{score: -INFINITY, expressions: "
                + "[{attribute: '#kind', operation: eq, value: cluster}]}]}]\n";

        assertThat(diff(DESIGN, banned, "text").out()).contains("no node can run data").doesNotContain("Nothing gets worse");
    }

    @Test
    void aNewImageRestartsTheBundleAndItsService() throws IOException {
        String cib = Files.readString(Path.of("src/test/resources/diff/running/bundles.xml"));

        assertThat(diff(cib, cib.replace("shop:1", "shop:2"), "text").out()).startsWith("Review before applying")
                .containsPattern("Restart +shop +\\w+ \\w+\n").containsPattern("Restart +shop-app .*because of shop\\)");
    }

    @ParameterizedTest
    @CsvSource({"'', true", "'requires: fencing, ', false"})
    void theFirstUnfencingRestartsWhatRequiresIt(String defaults, boolean restarts) throws IOException {
        String after = DESIGN.replace("resource-stickiness", defaults + "resource-stickiness");

        assertThat(diff(after.replace("provides: unfencing", "priority: 0"), after, "text").out().matches("(?s).*Restart +data.*"))
                .isEqualTo(restarts);
    }

    /// The last rows: pcs would sort the list, and a mere reordering is no work for it.
    @ParameterizedTest
    @CsvSource({"2.1.5, 0.11.5, b c d", "2.1.5, 0.11, b c d", "2.1.7, 0.11.7, b c d", "2.1, 0.11.6, b c d", "3.0.3, 0.12.3, b c d",
            "2.1.6, 0.11.5, b c d", "2.1.6, 0.11.6, b c a", "2.1.6, 0.11.6, c b"})
    void newDisksRestartTheServicesIfPcsCannotAvoidThat(String pacemaker, String pcs, String disks) throws IOException {
        String before = running(pacemaker, pcs);

        assertThat(diff(before, withDisks(before, disks), "text").out()).containsPattern("Restart +data +n\\d \\(because of reserve\\)");
        assertThat(diff(before, withDisks(before, disks), "pcs").out()).contains("new stonith update reserve")
                .doesNotContain("pcs stonith update-scsi-devices");
    }

    @ParameterizedTest
    @CsvSource({"2.1.5, 0.11.6, b c d, add_disks verify", "2.1.6, 0.11, b, drop_disks verify",
            "3.0.3, 0.12.4, a b, add_disks drop_disks verify"})
    void pcsChangesTheDisksWithoutARestart(String pacemaker, String pcs, String disks, String functions) throws IOException {
        String before = running(pacemaker, pcs);
        String after = withDisks(before, disks);

        assertThat(diff(before, after, "text").out()).contains("interrupts no service").doesNotContain("Restart");
        assertThat(diff(before, after, "pcs").out().replaceAll(" *\\\\\n *", " ")).contains("FUNCTIONS=(" + functions + ")",
                "pcs stonith update-scsi-devices reserve set " + disks.replaceAll("\\w", "/dev/mapper/$0") + "\n",
                "require_versions " + pacemaker).doesNotContain("new stonith update");
    }

    @Test
    void disksAreAddedBeforeThePushAndRemovedAfterIt() throws IOException {
        String before = running("2.1.6", "0.11.6");

        assertThat(diff(before, withDisks(before, "a b").replace("priority: 1", "priority: 2"), "pcs").out())
                .contains("FUNCTIONS=(add_disks build push drop_disks verify back)").doesNotContain("new stonith update");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"\"off\"} | \"off\", power_timeout: 30}",
            "provides: unfencing | provides: unfencing, priority: 3"})
    void anotherChangeOfTheDeviceNeedsAPush(String old, String now) throws IOException {
        String before = running("2.1.6", "0.11.6");

        assertThat(diff(before, withDisks(before, "b c d").replace(old, now), "text").out()).containsPattern("Restart +data");
    }

    @Test
    void pcsCannotUpdateAStoppedDevice() throws IOException {
        String before = running("2.1.6", "0.11.6").replace("provides: unfencing", "provides: unfencing, target-role: Stopped");

        assertThat(diff(before, withDisks(before, "b c d"), "pcs").out()).contains("new stonith update reserve");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "<nvpair id=\"cib-clus-dc | <nvpair id='x' name='drain-first' value='1'/> | drain-first in cluster properties",
            "<nvpair id=\"vm-meta-remote-node | <nvpair id='x' name='warm-up' value='1'/> | warm-up in resource vm",
            "<nvpair id=\"operations-meta | <nvpair id='x' name='grace' value='1'/> | grace in operation defaults",
            "</constraints> | <rsc_location id='x' rsc='client'><rule id='r' score='-INFINITY'>"
                    + "<date_expression id='d' operation='gt' start='2999-01-01'/></rule></rsc_location>"
                    + " | the time-based rule of constraint x",
            "</constraints> | <rsc_location id='x' rsc='client'><rule id='r' score='-INFINITY'><expression id='e' attribute='hot' "
                    + "operation='defined'/></rule></rsc_location> | the rule of constraint x (nothing in the design sets its attribute)",
            "</constraints> | <rsc_future id='x' rsc='client'/> | the preserved XML of rsc_future x"})
    void theFirstLineSaysThatAnEffectIsUnknown(String place, String addition, String setting) throws IOException {
        String before = Files.readString(Path.of("src/test/resources/diff/running/remotes.xml"));
        String after = before.replace(place, addition + place);
        String text = diff(before, after, "text").out();

        assertThat(text.lines().findFirst().orElseThrow()).contains("(impact partly unknown)");
        assertThat(text).doesNotContain("No risks found", "interrupts no service");
        assertThat(new ObjectMapper().readTree(diff(before, after, "json").out()).at("/unknownImpact/0").asString()).isEqualTo(setting);
    }
}
