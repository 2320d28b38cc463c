package org.quorate.export.pcs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.quorate.designfile.DesignText;
import org.quorate.diff.Hazard;
import org.quorate.diff.Hazards;
import org.quorate.export.ExportOptions;
import org.quorate.export.change.Differences;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;

/// The order of the steps around a stop of the whole cluster.
class ClusterStopTest {

    private static final String DEVICE = "  quorumDevices: [{name: qd, net: {host: 192.0.2.99, algorithm: ffsplit}}]\n";
    private static final String WATCHDOG = """
              sbd: {options: {SBD_DELAY_START: "yes", SBD_WATCHDOG_TIMEOUT: 35}}
              properties: {stonith-watchdog-timeout: 70s}
            """;
    private static final String DISK = "  sbd: {disks: [/dev/sdb], header: {watchdog: 5, msgwait: 10}}\n";
    private static final String LINK_MODE = "  corosync: {totem: {link_mode: active}}\n";
    private static final String SHARED_STORAGE = """
              resources:
                - {primitive: dlm, agent: "ocf:pacemaker:controld"}
                - {primitive: lv, agent: "ocf:heartbeat:LVM-activate", parameters: {vgname: data, vg_access_mode: lvmlockd}}
                - {primitive: fs, agent: "ocf:heartbeat:Filesystem", parameters: {device: /dev/data/a b, directory: /srv, fstype: gfs2}}
            """;
    private static final String REMOTE = "  resources: [{primitive: dock, agent: 'ocf:pacemaker:remote'}]\n";
    private static final String GUEST = "  resources: [{primitive: vm, agent: 'ocf:heartbeat:VirtualDomain', meta: {remote-node: hut}}]\n";

    private static Design design(String name, int nodes, String more) throws UnusableFileException {
        return DesignText.parse("design.yaml", """
                quorate: 7
                cluster:
                  name: %s
                  nodes: [{node: n1..n%d, addresses: ["192.0.2.{n}"]}]
                """.formatted(name, nodes) + more).design();
    }

    private static String steps(Design before, Design after) {
        return String.join("\n", ChangeScript.steps(before, after, Differences.between(before, after), Optional.empty()).texts());
    }

    private static List<String> risks(Design before, Design after) {
        return Hazards.of(before, after).stream().map(Hazard::told).toList();
    }

    private static Design random(Random random) throws UnusableFileException {
        List<List<String>> choices = List.of(List.of("", DEVICE), List.of("", "", WATCHDOG, DISK),
                List.of("", "", LINK_MODE, "  corosync: {totem: {knet_mtu: 1400, token: 5000}}\n",
                        "  corosync: {quorum: {wait_for_all: 1}}\n"));
        StringBuilder more = new StringBuilder();
        choices.forEach(choice -> more.append(choice.get(random.nextInt(choice.size()))));
        return design(random.nextInt(4) == 0 ? "beech" : "ash", 2 + random.nextInt(4), more.toString());
    }

    @Test
    void aChangeStopsTheClusterOnceUnlessSbdGoesWhileNodesChange() throws UnusableFileException {
        for (int seed = 0; seed < 150; seed++) {
            Random random = new Random(seed * 7919L);
            Design before = random(random);
            Design after = random(random);
            List<String> work = new ArrayList<>();
            for (String line : ChangeScriptTest.ownPart(before, after).lines().toList()) {
                if (line.contains("pcs cluster stop --all")) {
                    work.add("stop");
                } else if (line.contains("pcs cluster start --all") && !line.contains("if_stopped")) {
                    work.add("start");
                }
            }
            long announced = Hazards.of(before, after).stream().filter(Hazard::isStop).count();
            boolean losesSbd = before.topology().cluster().sbd().isPresent() && after.topology().cluster().sbd().isEmpty();
            boolean changesNodes = Differences.between(before, after).stream().anyMatch(change -> change.title().startsWith("node "));

            assertThat(announced).as("seed " + seed).isLessThanOrEqualTo(losesSbd && changesNodes ? 2 : 1);
            assertThat(work).as("seed " + seed).filteredOn("stop"::equals).hasSize((int) announced);
            assertThat(work).as("seed " + seed).filteredOn("start"::equals).hasSize((int) announced);
        }
    }

    @Test
    void aQuorumDeviceComesBeforeSbdAndWhileTheClusterRuns() throws UnusableFileException {
        assertThat(steps(design("ash", 2, ""), design("ash", 2, DEVICE + WATCHDOG))).doesNotContain("auto_tie_breaker", "outage")
                .containsSubsequence("change script: corosync.", "sbd enable", "stop --all", "start --all", "--request-timeout=250",
                        "push");
    }

    @Test
    void newNodesJoinBeforeWatchdogOnlySbdButAfterSbdWithDisks() throws UnusableFileException {
        assertThat(steps(design("ash", 3, ""), design("ash", 4, WATCHDOG))).containsSubsequence("script: join", "stop --all", "sbd enable");
        assertThat(steps(design("ash", 3, ""), design("ash", 4, DISK))).containsSubsequence("sbd enable", "start --all", "script: join");
    }

    @Test
    void theTieBreakerGoesAfterTheSbdThatNeededIt() throws UnusableFileException {
        assertThat(steps(design("ash", 2, WATCHDOG), design("ash", 2, ""))).containsSubsequence("push", "sbd disable", "stop --all",
                "quorum update auto_tie_breaker=", "start --all");
    }

    @Test
    void whatPcsCannotSetForSbdIsAStepToo() throws UnusableFileException {
        assertThat(steps(design("ash", 3, DISK), design("ash", 3, DISK.replace("msgwait: 10", "msgwait: 30"))))
                .containsSubsequence("stop --all", "device setup device=/dev/sdb", "msgwait-timeout=30", "start --all");
        assertThat(steps(design("ash", 3, DISK), design("ash", 3, DISK.replace("header:", "options: {SBD_PACEMAKER: 'no'}, header:"))))
                .containsSubsequence("sbd enable", "/etc/sysconfig/sbd", "SBD_PACEMAKER=no", "start --all");
    }

    @Test
    void aRenameRenewsTheCertificatesOfTheQuorumDeviceInTheSameStop() throws UnusableFileException {
        Design before = design("ash", 2, DEVICE);
        Design after = design("beech", 2, DEVICE);

        assertThat(steps(before, after)).containsSubsequence("script: outage", "cluster_name to beech", "pcs quorum device add",
                "start --all", "cluster-name --update beech", "script: verify");
        String script = Runner.omittedFrom(ChangeScript.of(before, after, Differences.between(before, after), ExportOptions.DEFAULT)
                .text());
        assertThat(script).contains("outage_commands() {\n    pcs quorum device remove\n}", "require_qnetd",
                "WARNING: Quorate does not know the full impact").doesNotContain("maintenance-mode");
    }

    @Test
    void aRenameChangesTheNameOnSharedStorage() throws UnusableFileException {
        Design before = design("ash", 3, SHARED_STORAGE);
        Design after = design("beech", 3, SHARED_STORAGE);

        assertThat(risks(before, after)).anyMatch(risk -> risk.contains("storage of fs and lv"));
        assertThat(steps(before, after)).containsSubsequence("disable fs", "locktable=beech:FS-NAME '/dev/data/a b'", "disable lv",
                "stop --all", "start --all", "--lock-type dlm data", "enable lv", "enable fs");
    }

    @Test
    void aVolumeGroupGetsTheNameOnceBeforeItsVolumesStart() throws UnusableFileException {
        String volumes = """
                  resources:
                    - defaults: {agent: "ocf:heartbeat:LVM-activate"}
                    - {primitive: lv1, parameters: {vgname: data, lvname: one, vg_access_mode: lvmlockd}}
                    - {primitive: other, parameters: {vgname: logs, vg_access_mode: lvmlockd}}
                    - {primitive: lv2, parameters: {vgname: data, lvname: two, vg_access_mode: lvmlockd}}
                """;

        assertThat(steps(design("ash", 3, volumes), design("beech", 3, volumes))).containsOnlyOnce("--lock-type dlm data")
                .containsSubsequence("--lock-type dlm logs", "enable other", "--lock-type dlm data", "enable lv2", "enable lv1");
    }

    @Test
    void maintenanceOfAGuestNodeIsNotPromisedToKeepItsServices() throws UnusableFileException {
        assertThat(risks(design("ash", 3, GUEST), design("beech", 3, GUEST))).anyMatch(risk -> risk.contains("VM of a guest node stops"));
        assertThat(risks(design("ash", 3, REMOTE), design("beech", 3, REMOTE))).noneMatch(risk -> risk.contains("guest node"));
    }

    @Test
    void dlmIsStoppedBeforeCorosync() throws UnusableFileException {
        assertThat(ChangeScriptTest.ownPart(design("ash", 3, SHARED_STORAGE), design("ash", 3, SHARED_STORAGE + LINK_MODE)))
                .contains("pcs cluster stop --all\n    outage_commands\n    pcs cluster start --all").doesNotContain("maintenance-mode");
    }

    @Test
    void aStopInMaintenanceModeWarnsOfRemoteNodes() throws UnusableFileException {
        assertThat(risks(design("ash", 3, REMOTE), design("ash", 3, REMOTE + LINK_MODE))).anyMatch(risk -> risk.contains("forbids"));
        assertThat(risks(design("ash", 3, ""), design("ash", 3, LINK_MODE))).noneMatch(risk -> risk.contains("forbids"));
    }

    @Test
    void aLinkOptionThatPcsRefusesIsARisk() throws UnusableFileException {
        String link = "  corosync: {links: [{number: 0, options: {knet_ping_interval: 500}}]}\n";

        assertThat(risks(design("ash", 3, ""), design("ash", 3, link))).anyMatch(risk -> risk.contains("set both ping_interval"));
    }

    @Test
    void maintenanceEndsBeforeANodeLeaves() throws UnusableFileException {
        String settings = """
                  properties: {maintenance-mode: "true"}
                  resources: [{primitive: app, agent: "ocf:pacemaker:Dummy", meta: {is-managed: "false"}}]
                """;
        Design before = DesignText.parse("design.yaml", """
                quorate: 7
                cluster:
                  name: ash
                  nodes: [{node: n1..n2, addresses: ["192.0.2.{n}"]}, {node: n3, addresses: [192.0.2.3], attributes: {maintenance: "on"}}]
                """ + settings).design();

        assertThat(steps(before, design("ash", 2, settings))).containsSubsequence("pcs property unset maintenance-mode",
                "pcs node unmaintenance n3", "pcs resource manage app", "script: corosync");
    }
}
