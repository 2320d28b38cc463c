package org.quorate.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.RealTool;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.Verdict;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.designfile.DesignText;
import org.quorate.finding.Severity;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.FailureKind;
import org.quorate.model.SharedStorage;
import org.quorate.rules.Checker;
import org.quorate.rules.DesignCheck;
import org.quorate.rules.RuleVerdict;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.agreement.ActionComparison;
import org.quorate.simulate.goal.search.WeakDesigns;
import org.quorate.simulate.schedule.CrmSimulate;
import org.quorate.simulate.sweep.Assurance;
import org.quorate.simulate.sweep.FencingCase;
import org.quorate.simulate.sweep.NodeFenceability;
import org.quorate.simulate.sweep.TwoWriters;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.Play;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.event.UnclearEventException;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.impact.ServiceEffect;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.state.Warning;

/// Gives sound designs one slip after which fencing reports success, but does not stop a writer.
class FenceEffectTest {

    private static final String HARDWARE = """
            quorate: 7
            goals: [{survive: [host]}]
            topology:
              networks: [{name: lan, purpose: cluster, subnet: 10.1.0.0/24}]
              pdus: [{name: pdu1..pdu2, address: "10.1.8.{n}"}]
              storage:
                - name: san
                  luns:
                    - {name: data, device: /dev/mapper/data}
                    - {name: logs, device: /dev/mapper/logs}
                    - {name: vg}
                    - {name: s1, device: /dev/s1}
                    - {name: s2, device: /dev/s2}
                    - {name: s3, device: /dev/s3}
                - {name: nas, protocol: NFS}
                - {name: other}
              hosts:
                - name: n1..n3
                  watchdog: /dev/watchdog
                  controller: {address: "10.1.9.{n}"}
                  ports: [{network: lan, address: "10.1.0.{n}"}]
                  supplies: [{source: pdu1, outlet: "{n}"}, {source: pdu2, outlet: "{n}"}]
                - {name: r1..r2, controller: {address: "10.1.9.{n+20}"}, ports: [{network: lan, address: "10.1.0.{n+20}"}]}
              virtualMachines:
                - {name: v1..v2, ports: [{network: lan, address: "10.1.0.{n+30}"}]}
                - {name: disk, disks: [/dev/mapper/data]}
                - {name: image, disks: [/srv/image.qcow2]}
                - {name: filed, storage: [nas]}
                - {name: far, storage: [other]}
            cluster:
              name: tiny
              nodes: [{node: n1..n3}]
              resourceDefaults: {resource-stickiness: 100}
            """;
    private static final String FS = "{primitive: app, agent: 'ocf:heartbeat:Filesystem', "
            + "parameters: {device: /dev/mapper/data, directory: /srv, fstype: xfs}}";
    private static final String ON_N1 = "  constraints: [{location: on-n1, resource: app, node: n1, score: 50}]\n";
    private static final String BY_BMC = "  fencing: {by: [controller]}\n";
    private static final String CLUSTER_FS = "{primitive: fs, agent: 'ocf:heartbeat:Filesystem', "
            + "parameters: {device: /dev/mapper/data, directory: /srv, fstype: gfs2}}; {clone: shared, of: fs}";
    private static final String BUNDLE = "{bundle: app, container: {engine: podman, options: {image: app, replicas: 1}}, "
            + "storage: {mappings: [{sourceDir: /srv/app, targetDir: /data}]}}";

    /// @param resources separated by semicolons and a space
    private static String cluster(String resources, String rest) {
        return HARDWARE + "  resources:\n    - " + resources.replace("; ", "\n    - ") + "\n" + rest;
    }

    private static String device(String name, String agent, String parameters) {
        return "; {primitive: %s, agent: 'stonith:%s', parameters: {%s}}".formatted(name, agent, parameters);
    }

    private static String reserving(String disks) {
        return device("scsi", "fence_scsi", "pcmk_host_list: 'n1,n2,n3', devices: '%s'".formatted(disks));
    }

    private static String vm(String machine, String meta) {
        return "{primitive: app, agent: 'ocf:heartbeat:VirtualDomain', machine: %s, parameters: {config: /etc/vm.xml}, meta: {%s}}"
                .formatted(machine, meta);
    }

    private static String levels(String... levels) {
        StringBuilder text = new StringBuilder("  fencingLevels:\n");
        for (int i = 0; i < levels.length; i++) {
            text.append("    - {level: l%1$d, node: n1, index: %1$d, devices: [%2$s]}\n".formatted(i + 1, levels[i]));
        }
        return text.toString();
    }

    private static Design design(String text) {
        try {
            return DesignText.parse("effect.yaml", text).design();
        } catch (UnusableFileException unusable) {
            throw new IllegalStateException(text, unusable);
        }
    }

    private static Outcome after(Design design, String event) {
        WhatIf whatIf = Play.engine(design);
        try {
            return whatIf.next(whatIf.running(), List.of(whatIf.words().event(event)));
        } catch (UnclearEventException unclear) {
            throw new IllegalStateException(unclear);
        }
    }

    private static List<String> twice(Design design, String event) {
        Outcome outcome = after(design, event);
        return outcome.warnings().stream().flatMap(warning -> TwoWriters.by(Facts.of(design.topology()), outcome, warning).stream())
                .toList();
    }

    /// The prediction, the goal and the node's shield agree, and the warning has some words.
    private static void assertMisses(String text, String node, String words) {
        Design design = design(text);
        assertThat(twice(design, "fail:" + node)).contains("app");
        assertThat(after(design, "fail:" + node).warnings()).extracting(Warning::text).anyMatch(warning -> warning.contains(words));
        assertThat(WeakDesigns.matrix(design).cell("app", FailureKind.HOST).orElseThrow().misses())
                .anyMatch(miss -> miss.trial().effect().state() == ServiceEffect.State.TWO_WRITERS);
        assertThat(fenceability(text, node).isImpossible()).isTrue();
    }

    private static NodeFenceability fenceability(String text, String node) {
        Facts facts = Facts.of(design(text).topology());
        return NodeFenceability.of(facts, facts.nodes().find(node).orElseThrow());
    }

    private static void assertSound(String text, String node) {
        Design design = design(text);
        assertThat(after(design, "fail:" + node).fenced()).anyMatch(each -> each.node().equals(node) && each.possible());
        assertThat(twice(design, "fail:" + node)).isEmpty();
        RuleVerdict.of("FEN-62", design).findsNothing();
    }

    /// The first fix of FEN-62 is enough.
    private static void assertCured(String text, String node) {
        Design design = design(text);
        Design fixed = RuleVerdict.of("FEN-62", design).first().fixes().getFirst().edit().apply(design);
        assertThat(twice(fixed, "fail:" + node)).isEmpty();
        RuleVerdict.of("FEN-62", fixed).findsNothing();
    }

    static Stream<String> writers() {
        return Stream.of(FS, vm("disk", ""), vm("image", "") + "; " + CLUSTER_FS, BUNDLE + "; " + CLUSTER_FS,
                "{primitive: app, agent: 'ocf:heartbeat:mysql', parameters: {datadir: /srv/db}}; " + CLUSTER_FS,
                "{primitive: lun, agent: 'ocf:heartbeat:iSCSILogicalUnit', parameters: {path: /dev/mapper/data}}; "
                        + "{group: app, members: [lun]}",
                "{primitive: app, agent: 'ocf:heartbeat:ZFS', parameters: {pool: data}}");
    }

    @ParameterizedTest
    @MethodSource("writers")
    void aReservationMustCoverWhatAServiceWrites(String writer) {
        String slip = cluster(writer + reserving("/dev/mapper/logs"), ON_N1);
        assertMisses(slip, "n1", "/dev/mapper/data");
        assertCured(slip, "n1");
        assertSound(cluster(writer + reserving("/dev/mapper/data"), ON_N1), "n1");
    }

    @Test
    void aClusterFileSystemHasTwoWritersWithoutMoving() {
        assertThat(twice(design(cluster(CLUSTER_FS + reserving("/dev/mapper/logs"), "")), "fail:n1")).contains("shared");
    }

    @Test
    void aVolumeGroupIsOnTheVolumeOfItsName() {
        String group = "{primitive: lvm, agent: 'ocf:heartbeat:LVM-activate', parameters: {vgname: vg, vg_access_mode: system_id}}; "
                + FS.replace("app", "fs").replace("/dev/mapper/data", "/dev/vg/lv") + "; {group: app, members: [lvm, fs]}";
        assertMisses(cluster(group + reserving("/dev/mapper/logs"), ON_N1), "n1", "volume vg");
        assertSound(cluster(group + reserving("/dev/disk/by-id/wwn-0x1"), ON_N1), "n1");
    }

    @Test
    void onlyTheServiceOnTheOmittedVolumeHasTwoWriters() {
        String other = FS.replace("app", "logger").replace("data", "logs").replace("/srv", "/logs");
        String text = cluster(FS + "; " + other + reserving("/dev/mapper/logs"), ON_N1.replace("]",
                ", {location: l, resource: logger, node: n1, score: 50}]"));
        assertThat(twice(design(text), "fail:n1")).containsExactly("app");
    }

    @Test
    void noReservationBlocksAFileShareOrAnotherStorage() {
        String share = FS.replace("/dev/mapper/data", "'nas:/export'").replace("xfs", "nfs");
        assertMisses(cluster(share + reserving("/dev/mapper/data"), ON_N1), "n1", "nas:/export");
        assertMisses(cluster(vm("filed", "") + device("scsi", "fence_scsi", "pcmk_host_list: 'n1,n2,n3'"), ON_N1), "n1", "nas");
        assertMisses(cluster(vm("far", "") + reserving("/dev/mapper/data"), ON_N1), "n1", "other");
        assertSound(cluster(share.replace("fstype", "options: ro, fstype") + reserving("/dev/mapper/data"), ON_N1), "n1");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            /dev/disk/by-id/wwn-0x1,       /dev/disk/by-id/wwn-0x2,  true
            /dev/mapper/mpatha1,           /dev/mapper/mpathb,       true
            /dev/mapper/mpathp,            /dev/mapper/mpathpp1,     false
            /dev/sdb1,                     /dev/sdb,                 false
            /dev/disk/by-id/wwn-0x1-part1, /dev/disk/by-id/wwn-0x1,  false
            /dev/disk/by-id/scsi-31,       /dev/disk/by-id/wwn-0x2,  false
            /dev/mapper/data,              /dev/disk/by-id/wwn-0x2,  false
            /dev/vg9/lv,                   /dev/mapper/logs,         false
            """)
    void pathsDifferOnlyWithinOneNamingScheme(String written, String reserved, boolean differs) {
        assertThat(twice(design(cluster(FS.replace("/dev/mapper/data", written) + reserving(reserved), ON_N1)), "fail:n1"))
                .hasSize(differs ? 1 : 0);
    }

    @Test
    void theDevicesOfALevelCountTogether() {
        String devices = FS + device("mpath", "fence_mpath", "pcmk_host_map: 'n1:1;n2:2;n3:3', devices: /dev/mapper/logs")
                + device("bmc", "fence_ipmilan", "pcmk_host_list: n1, ip: 10.1.9.1");
        assertMisses(cluster(devices, ON_N1 + levels("mpath", "bmc")), "n1", "mpath does not cut off");
        assertThat(twice(design(cluster(devices, ON_N1 + levels("mpath, bmc"))), "fail:n1")).isEmpty();
        assertThat(twice(design(cluster(devices, ON_N1 + levels("bmc", "mpath"))), "fail:n1")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            fence_ipmilan   | pcmk_host_list: n1, ip: 10.1.9.2          | n2
            fence_apc_snmp  | pcmk_host_map: 'n1:2', ip: 10.1.8.1       | n2
            fence_apc_snmp  | pcmk_host_map: 'n1:9', ip: 10.1.8.1       | outlet 9
            fence_apc_snmp  | pcmk_host_list: n1, plug: 9, ip: 10.1.8.1 | outlet 9
            fence_apc_snmp  | pcmk_host_map: 'n1:1', ip: 10.1.8.1       | pdu2
            fence_cisco_ucs | pcmk_host_map: 'n1:n2', ip: ucs           | n2
            fence_aws       | pcmk_host_map: 'n1:i-1', region: x        |
            fence_own       | pcmk_host_map: 'n1:n2'                    |
            """)
    void aFirstLevelThatMissesHidesTheSecond(String agent, String parameters, @Nullable String words) {
        String text = cluster(FS + device("first", agent, parameters) + device("bmc", "fence_ipmilan", "pcmk_host_list: n1, ip: 10.1.9.1"),
                ON_N1 + levels("first", "bmc"));
        if (words == null) {
            assertSound(text, "n1");
        } else {
            assertMisses(text, "n1", words);
        }
    }

    @Test
    void aLevelThatMissesIsNoFallback() {
        String devices = FS + device("bmc", "fence_ipmilan", "pcmk_host_list: n1, ip: 10.1.9.1") + reserving("/dev/mapper/logs");
        assertThat(fenceability(cluster(devices, levels("bmc", "scsi")), "n1").exceptions()).contains(FencingCase.BMC);
    }

    @Test
    void aLevelThatOnlyReportsTakesTheTickFromThoseBehindIt() {
        String devices = FS + device("dummy", "fence_dummy", "pcmk_host_list: n1") + device("bmc", "fence_ipmilan",
                "pcmk_host_list: n1, ip: 10.1.9.1");
        String text = cluster(devices, ON_N1 + levels("dummy", "bmc"));
        assertThat(fenceability(text, "n1").levels()).allMatch(level -> level.verdict().has(Verdict.Cause.PRETENCE));
        assertThat(twice(design(text), "fail:n1")).containsExactly("app");
    }

    @Test
    void aBmcThatDoesNotExistFailsAndBlocks() {
        Design design = design(cluster(FS + device("bmc", "fence_ipmilan", "pcmk_host_list: n1, ip: 10.1.9.99"), ON_N1));
        assertThat(after(design, "fail:n1").fate("app").orElseThrow().turn()).isEqualTo(Turn.BLOCKED);
    }

    @Test
    void aHostWithoutPowerWritesNothing() {
        String text = cluster(FS + device("bmc", "fence_ipmilan", "pcmk_host_list: n1, ip: 10.1.9.2"), ON_N1);
        WhatIf whatIf = Play.engine(design(text));
        List<Event> supplies = Stream.of(1, 2).<Event>map(number -> new Event.Fail(Part.supply(hostOf(whatIf, "n1"), number))).toList();
        assertThat(whatIf.next(whatIf.running(), supplies).warnings()).extracting(Warning::danger).containsExactly(Warning.Danger.LUCK);
    }

    private static ElementId hostOf(WhatIf whatIf, String node) {
        return whatIf.facts().nodes().find(node).flatMap(Node::machine).orElseThrow();
    }

    private static String withSbd(String read, String written) {
        return cluster(FS + device("pill", "fence_sbd", "devices: '%s'".formatted(written)), ON_N1 + "  sbd: {disks: [%s]}\n".formatted(
                read));
    }

    @Test
    void sbdMustReadTheDisksOfItsDevice() {
        assertMisses(withSbd("/dev/s1", "/dev/s2"), "n1", "sbd does not read");
        assertCured(withSbd("/dev/s1", "/dev/s2"), "n1");
        assertSound(withSbd("/dev/s1", "/dev/disk/by-id/alias"), "n1");
        String all = "/dev/s1, /dev/s2, /dev/s3";
        assertThat(RuleVerdict.of("FEN-62", design(withSbd(all, "/dev/s1"))).first().severity()).isEmpty();
        RuleVerdict.of("FEN-62", design(withSbd(all, "/dev/s1,/dev/s2"))).as(Severity.WARNING).everyFixRemoves();
    }

    @Test
    void anSbdDeviceFailsWithItsOwnDisks() {
        String text = withSbd("/dev/s1, /dev/s2, /dev/s4", "/dev/s4").replace("{name: other}",
                "{name: other, luns: [{name: s4, device: /dev/s4}]}");
        WhatIf whatIf = Play.engine(design(text));
        Part storage = Part.of(whatIf.facts().topology().named(SharedStorage.class, "other").orElseThrow().id());
        assertThat(whatIf.next(whatIf.running(), List.of(new Event.Fail(storage), new Event.Fail(Part.of(hostOf(whatIf, "n1"))))).fenced())
                .extracting(FencingOutcome::possible).containsExactly(false);
    }

    private static String onRemotes(String prefix, int first, int second, String fencing) {
        String remote = "; {primitive: %s, agent: 'ocf:pacemaker:remote', parameters: {server: 10.1.0.%d}}";
        return cluster(FS + remote.formatted(prefix + 1, first) + remote.formatted(prefix + 2, second) + fencing,
                BY_BMC + ON_N1.replace("node: n1", "node: " + prefix + 1));
    }

    @Test
    void sbdResetsTheStatedMachineOfARemoteNode() {
        String sbd = "  sbd: {disks: [/dev/s1]}\n";
        String pill = device("pill", "fence_sbd", "devices: /dev/s1, pcmk_host_list: 'n1,n2,n3,r1,r2'");
        assertMisses(onRemotes("r", 22, 21, pill).replace(BY_BMC, sbd), "r1", "belongs to r2");
        assertCured(onRemotes("r", 22, 21, pill).replace(BY_BMC, sbd), "r1");
        assertSound(onRemotes("r", 21, 22, pill).replace(BY_BMC, sbd), "r1");
    }

    @Test
    void swappedAddressesMoveANodeToAnotherMachine() {
        assertMisses(onRemotes("r", 22, 21, ""), "r1", "belongs to r2");
        assertCured(onRemotes("r", 22, 21, ""), "r1");
        assertSound(onRemotes("r", 21, 22, ""), "r1");
        String swapped = "[{node: n1, addresses: [10.1.0.2]}, {node: n2, addresses: [10.1.0.1]}, {node: n3, addresses: [10.1.0.3]}]";
        assertMisses(cluster(FS, BY_BMC + ON_N1).replace("[{node: n1..n3}]", swapped), "n1", "belongs to n2");
        Design reserved = design(cluster(FS + reserving("/dev/mapper/data"), "").replace("[{node: n1..n3}]", swapped));
        assertThat(RuleVerdict.of("NET-21", reserved).first().caseId()).as("Corosync cannot use them").contains("foreign");
    }

    @Test
    void aHostMapNamesVirtualMachines() {
        String swapped = onRemotes("v", 31, 32, device("vc", "fence_vmware_rest", "ip: vc, pcmk_host_map: 'v1:v2;v2:v1'"));
        assertMisses(swapped, "v1", "v2 instead of v1");
        assertCured(swapped, "v1");
        assertSound(swapped.replace("v1:v2;v2:v1", "v1:prod-a;v2:prod-b"), "v1");
    }

    @Test
    void aVirtualMachineStopsWithItsHost() {
        String anywhere = onRemotes("v", 31, 32, device("bmc", "fence_ipmilan", "pcmk_host_list: v1, ip: 10.1.9.21"));
        assertSound(anywhere, "v1");
        assertSound(anywhere.replace("name: v1..v2", "name: v1..v2, host: r1"), "v1");
        assertMisses(anywhere.replace("name: v1..v2", "name: v1..v2, host: r2"), "v1", "r1 instead of v1");
    }

    @Test
    void aGuestWithTheAddressOfAnotherVmSurvivesItsFencing() {
        String guests = vm("v1", "remote-node: g1, remote-addr: 10.1.0.32").replace("app", "vm1") + "; "
                + vm("v2", "remote-node: g2, remote-addr: 10.1.0.31").replace("app", "vm2") + "; {primitive: app, agent: 'systemd:nginx'}";
        String text = cluster(guests, BY_BMC + "  constraints: [{location: a, resource: app, node: g1, score: INFINITY}, "
                + "{location: b, resource: vm1, node: n1, score: 50}]\n");
        assertThat(twice(design(text), "fail:n1")).containsExactly("app");
        assertThat(twice(design(text), "crash:vm1")).containsExactly("app");
        Outcome crash = after(design(text), "crash:vm1");
        assertThat(crash.miss(crash.fencedGuests().getFirst())).isPresent();
        assertThat(fenceability(text, "g1").assurance()).isEqualTo(Assurance.IMPOSSIBLE);
        assertCured(text, "n1");
    }

    static Stream<Arguments> early() {
        String quorum = "meta: {requires: quorum}";
        String fs = FS.replace("app", "fs");
        String web = "; {primitive: web, agent: 'systemd:nginx'}";
        String inGuest = ON_N1.replace("]", ", {location: a, resource: web, node: GUEST, score: INFINITY}]");
        return Stream.of(Arguments.of(vm("disk", "requires: quorum"), ON_N1, true),
                Arguments.of(vm("disk", "requires: nothing, remote-node: g1") + web, inGuest.replace("GUEST", "g1"), true),
                Arguments.of(vm("disk", "requires: quorum, remote-node: g1") + web, inGuest.replace("GUEST", "g1"), true),
                Arguments.of(vm("disk", "requires: quorum, remote-node: z1") + web, inGuest.replace("GUEST", "z1"), false),
                Arguments.of(fs + web + "; {group: app, members: [fs, web], %s}".formatted(quorum), ON_N1, true),
                Arguments.of(fs.replace("}}", "}, %s}".formatted(quorum)) + web + "; {group: app, members: [fs, web]}", ON_N1, false),
                Arguments.of("{primitive: pool, agent: 'ocf:heartbeat:ZFS', parameters: {pool: p}}; "
                        + "{clone: app, of: pool, meta: {clone-max: 1, requires: nothing}}", ON_N1, true),
                Arguments.of("{template: base, agent: 'ocf:heartbeat:ZFS', %s, operations: [{name: monitor, interval: 10s}]}; ".formatted(
                        quorum)
                        + "{primitive: app, from: base, parameters: {pool: p}}", ON_N1, true),
                Arguments.of(BUNDLE.replace("storage", quorum + ", storage"), ON_N1, true),
                Arguments.of(BUNDLE.replace("storage", "of: fs, network: {options: {control-port: 3122}}, storage") + "; "
                        + fs.replace("}}", "}, %s}".formatted(quorum)), ON_N1, false),
                Arguments.of(BUNDLE, ON_N1, false));
    }

    @ParameterizedTest
    @MethodSource("early")
    void crmSimulateConfirmsWhichWritersStartBeforeFencing(String resources, String constraints, boolean isEarly) {
        Design design = design(cluster(resources, BY_BMC + constraints));
        RealTool.require("crm_simulate");
        Facts facts = Play.engine(design).facts();
        assertThat(ActionComparison.of(engine -> WhatIf.of(facts, engine), List.of(after(design, "fail:n1")), CrmSimulate.find(60)
                .orElseThrow())
                .differences()).isEmpty();
        assertThat(twice(design, "fail:n1").contains("app")).isEqualTo(isEarly);
    }

    @Test
    void aVmThatWaitsOnlyByTheOrderOfNamesIsNotPromised() {
        String web = "; {primitive: web, agent: 'systemd:nginx'}";
        String inGuest = ON_N1.replace("]", ", {location: a, resource: web, node: z1, score: INFINITY, discovery: exclusive}]");
        Design design = design(cluster(vm("disk", "requires: quorum, remote-node: z1") + web, BY_BMC + inGuest));

        assertThat(DesignCheck.of(new Checker(RuleCatalogue.standard()), design).goals().required()).isNotEmpty()
                .allSatisfy(cell -> assertThat(cell.finding().orElseThrow().label()).contains("OPS-14"));
    }

    @Test
    void theAddressOfAPduOutweighsItsWiring() {
        String pdu =
                "; {primitive: %s, agent: 'stonith:fence_apc_snmp', parameters: {pcmk_host_map: 'n1:1', ip: 10.1.8.2}, wiring: {unit: %s}}";
        String text = cluster(FS + pdu.formatted("a", "pdu1") + pdu.formatted("b", "pdu2"), ON_N1 + levels("a, b"));
        assertMisses(text, "n1", "keeps running on pdu1");
    }

    @Test
    void resourceDefaultsReachOnlyWriters() {
        String text = cluster(FS + "; {primitive: ip, agent: 'ocf:heartbeat:IPaddr2', parameters: {ip: 10.1.0.99}}",
                BY_BMC + ON_N1.replace("]", ", {location: l, resource: ip, node: n1, score: 50}]"));
        Design design = design(text.replace("resource-stickiness: 100", "requires: quorum"));
        assertThat(twice(design, "fail:n1")).containsExactly("app");
        RuleVerdict.of("OPS-14", design).everyFixRemoves();
    }

    @Test
    void aContainerRunsTwiceWithoutFencing() {
        assertThat(twice(design(cluster(BUNDLE, ON_N1 + "  properties: {stonith-enabled: false}\n")), "fail:n1")).contains("app");
    }
}
