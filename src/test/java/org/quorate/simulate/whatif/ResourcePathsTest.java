package org.quorate.simulate.whatif;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.analysis.paths.CabledDesigns.design;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.RealTool;
import org.quorate.advice.Advice;
import org.quorate.advice.Advise;
import org.quorate.analysis.Facts;
import org.quorate.analysis.paths.Flow.Purpose;
import org.quorate.analysis.unknown.Gap;
import org.quorate.model.Clone;
import org.quorate.model.Design;
import org.quorate.simulate.schedule.CrmSimulate;
import org.quorate.simulate.sweep.Sweep;
import org.quorate.simulate.sweep.SweepResult;
import org.quorate.simulate.whatif.event.UnclearEventException;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.impact.ImpactStage;
import org.quorate.simulate.whatif.impact.ServiceEffect;
import org.quorate.simulate.whatif.impact.ServiceImpact;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.simulate.whatif.placement.Engine;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.reach.Unavailable;
import org.quorate.simulate.whatif.state.Replication;
import org.quorate.simulate.whatif.timeline.TimelineStep;

/// Predictions follow the paths of storage, clients, connections, connectivity tests, replication and live migration.
class ResourcePathsTest {

    private static final String APP = "    - {primitive: app, agent: 'systemd:app'}";
    private static final String SHOP = "    - {group: shop, members: [data, app]}";
    private static final String PREFERENCES = """

              constraints:
                - {location: first, resource: shop, node: n1, score: 50}
                - {location: second, resource: shop, node: n2, score: 20}
            """;

    private static Design san(String... edits) {
        return design("san-one-switch", Stream.concat(Stream.of(SHOP, SHOP + PREFERENCES), Stream.of(edits)).toArray(String[]::new));
    }

    private static Design deepMonitor(String options) {
        return san("fstype: xfs}", "fstype: xfs}, operations: [{name: monitor, interval: 20s},"
                + " {name: monitor, interval: 60s, attributes: {OCF_CHECK_LEVEL: 10}%s}]".formatted(options));
    }

    private static Design migratingGuest() {
        return design("guest-net", "g1.xml}", "g1.xml, migration_network_suffix: -m}", "remote-node: g1",
                "allow-migrate: true, remote-node: g1",
                "10.0.6.1}", "n1-m}", "10.0.6.2}", "n2-m}", "10.0.6.3}", "n3-m}");
    }

    /// The group shop mounts a share from a floating IP address of the same cluster.
    private static Design ownServer() {
        return design("nfs-server", "10.0.4.50:/data", "10.0.4.60:/data", SHOP,
                "    - {primitive: nfs-ip, agent: 'ocf:heartbeat:IPaddr2', parameters: {ip: 10.0.4.60}}\n" + SHOP + PREFERENCES
                        + "    - {location: server, resource: nfs-ip, node: n3, score: 50}");
    }

    private static List<String> unavailable(Outcome outcome) {
        return outcome.unavailable().stream().map(each -> each.instance() + " " + each.kind()).toList();
    }

    private static ServiceImpact impact(Design design, String... events) {
        return ServiceImpact.of(Play.engine(design), Play.on(design).then(events));
    }

    private static List<String> assumed(Design design, String... events) {
        return Play.engine(design).gaps(List.of(Play.on(design).then(events))).stream().map(Gap::option).toList();
    }

    @ParameterizedTest
    @CsvSource({"san-one-switch, sw-san, data app", "nfs-server, filer, data app", "nfs-server, unreachable:10.0.4.50, data app",
            "gateway, sw-public, vip app", "gateway, unreachable:192.0.2.254, vip app", "guest-net, g1/port1, app vm-g1"})
    void aResourceStopsUntilSomeNodeHasAPath(String name, String event, String lost) {
        Play play = Play.on(design(name));
        Outcome outcome = play.then(event);
        assertThat(outcome.lost()).extracting(Fate::instance).containsExactlyInAnyOrder(lost.split(" ", -1));
        assertThat(outcome.unavailable()).isEmpty();
        assertThat(play.then("standby:n3").after().placement()).doesNotContainKey("app");
        assertThat(play.then("return:" + event.replace("unreachable:", "")).after().placement()).containsKey("app");
    }

    @Test
    void anUnmonitoredMountStaysWithoutItsStorage() {
        Outcome outcome = Play.on(san()).then("n1/port3");
        assertThat(Play.changes(outcome)).isEmpty();
        assertThat(unavailable(outcome)).containsExactly("data STORAGE", "app STORAGE");
        assertThat(impact(san(), "n1/port3").down()).anyMatch(Services.Unit::isService);
    }

    @Test
    void aMonitorThatReadsTheDeviceActsWithItsOwnIntervalAndOnFail() {
        Outcome outcome = Play.on(deepMonitor("")).then("n1/port3");
        assertThat(Play.changes(outcome)).isEqualTo("data n1>n2 MOVED; app n1>n2 MOVED");
        assertThat(Play.times(outcome, TimelineStep.Kind.DETECTION)).isEqualTo("DETECTION 30.0");
        assertThat(Play.fenced(Play.on(deepMonitor(", on-fail: fence")).then("n1/port3"))).startsWith("n1 by");
    }

    @ParameterizedTest
    @CsvSource({"10, n1", "20, n2"})
    void onlyAWriteTestsAShare(int level, String node) {
        Design design = design("nfs-server", SHOP, SHOP + PREFERENCES, "fstype: nfs}",
                "fstype: nfs}, operations: [{name: monitor, interval: 20s, attributes: {OCF_CHECK_LEVEL: %d}}]".formatted(level));
        assertThat(Play.on(design).then("n1/port3").after().placement()).containsEntry("app", node);
    }

    @Test
    void storageMonMarksTheNodeAsUnhealthy() {
        Design design = san("properties: {", "properties: {node-health-strategy: migrate-on-red, ", APP, APP + """

                    - {primitive: disks, agent: 'ocf:heartbeat:storage-mon', parameters: {drives: /dev/mapper/data}}
                    - {clone: disks-clone, of: disks, meta: {allow-unhealthy-nodes: true}}
                """);
        assertThat(Play.on(design).then("n1/port3").after().placement()).containsEntry("app", "n2");
    }

    @Test
    void nothingStartsWhereItHasNoPath() {
        assertThat(Play.on(san()).then("n2/port3", "host:n1").after().placement()).containsEntry("data", "n3");
        assertThat(Play.on(san()).then("n1/port3", "crash:data").after().placement()).containsEntry("data", "n2");
        Play miscabled = Play.on(san("10.0.1.1}, {network: iscsi, through: sw-san}", "10.0.1.1}, {network: iscsi, through: sw0}"));
        assertThat(miscabled.condition().placement()).containsEntry("data", "n2");
        assertThat(Play.changes(miscabled.then("feed-a"))).isEmpty();
    }

    @Test
    void aCloneServesWhileOneInstanceHasItsStorage() {
        Design design = design("nfs-server", SHOP, SHOP + "\n    - {clone: shops, of: shop}");
        assertThat(Play.on(design).then("n1/port3").unavailable()).extracting(Unavailable::node).containsExactly("n1", "n1");
        assertThat(impact(design, "n1/port3").down()).isEmpty();
        ServiceImpact impact = impact(design, "filer");
        assertThat(impact.down()).map(unit -> impact.results().effect(unit).state()).containsExactly(ServiceEffect.State.STOPS);
    }

    @Test
    void anyCopyOfAMirroredVolumeServes() {
        Design design = design("mirrored-arrays", "{name: lun, ", "{name: lun, mirrors: [array-b], ");
        assertThat(List.of("array-a", "array-b", "room-a", "room-b")).allMatch(part -> impact(design, part).isRecovered());
        assertThat(impact(design, "array-a").isHarmless()).isTrue();
        assertThat(impact(design, "array-a", "array-b").isRecovered()).isFalse();
    }

    @Test
    void aMountFollowsAServerInTheCluster() {
        assertThat(impact(ownServer(), "host:n3").interrupted()).extracting(Services.Unit::name)
                .containsExactly("nfs-ip", "shop");
        assertThat(impact(ownServer(), "nfs-ip").down()).extracting(Services.Unit::name).contains("shop");
        assertThat(unavailable(Play.on(ownServer()).then("n3/port3"))).contains("app STORAGE");
    }

    @ParameterizedTest
    @ValueSource(strings = {"[vip, app]", "[app, vip]"})
    void aServiceWithoutClientsIsUnreachable(String members) {
        Outcome outcome = Play.on(design("client-switch", "[vip, app]", members)).then("sw-public");
        assertThat(unavailable(outcome)).containsExactlyInAnyOrder("vip UNREACHABLE", "app UNREACHABLE");
        assertThat(outcome.lost()).isEmpty();
    }

    @Test
    void aGuestUsesThePortsAndStoragePathOfItsHost() {
        Design design = design("guest-net", "'systemd:app'", "'ocf:heartbeat:IPaddr2', parameters: {ip: 10.0.6.80}", "{name: g1, ",
                "{name: g1, storage: [array], ", "  hosts:",
                "  storage: [{name: array, ports: [{network: ring1, through: sw1}]}]\n  hosts:");
        assertThat(unavailable(Play.on(design).then("n1/port3"))).containsExactly("app UNREACHABLE");
        assertThat(unavailable(Play.on(design).then("n1/port2"))).containsExactly("app STORAGE", "vm-g1 STORAGE");
        assertThat(impact(design, "n2/port3").isHarmless()).isTrue();
        assertThat(assumed(design, "host:n1")).doesNotContain("the storage of vm-g1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"n1/port3", "unreachable:192.0.2.254@n1"})
    void aPingRuleMovesTheServiceAfterMonitorAndDampen(String event) {
        Outcome outcome = Play.on(design("gateway", "192.0.2.254}", "192.0.2.254, timeout: 2, dampen: 30s}")).then(event);
        assertThat(Play.changes(outcome)).isEqualTo("vip n1>n2 MOVED; app n1>n2 MOVED");
        assertThat(Play.times(outcome, TimelineStep.Kind.DETECTION)).isEqualTo("DETECTION 39.0");
    }

    @Test
    void downtimeBeginsWhenClientsLoseTheirPath() {
        Outcome outcome = Play.on(design("gateway")).then("n1/port3");
        assertThat(outcome.downtimes()).hasEntrySatisfying("app", time -> assertThat(time.typical()).isEqualTo(outcome.settled()));
    }

    @Test
    void pingCountsTheTargetsThatAnswer() {
        Play play = Play.on(design("gateway", "192.0.2.254}", "192.0.2.254 192.0.2.253, multiplier: 100, failure_score: 100}"));
        assertThat(Play.changes(play.then("unreachable:192.0.2.254"))).isEmpty();
        assertThat(play.condition().running().node("n1").attributes()).containsEntry("pingd", "100");
        assertThat(play.then("unreachable:192.0.2.253@n3").lost()).extracting(Fate::resource).containsExactly("ping");
        assertThat(play.then("return:192.0.2.254").after().running().node("n1").attributes()).containsEntry("pingd", "200");
    }

    @Test
    void ethmonitorTestsTheInterfaceOfTheFloatingAddress() {
        Design design = design("gateway", "pacemaker:ping", "heartbeat:ethmonitor", "host_list: 192.0.2.254", "interface: eth2",
                "pingd", "ethmonitor-eth2", "cidr_netmask: 24", "nic: eth2");
        assertThat(Play.changes(Play.on(design).then("n1/port3"))).isEqualTo("vip n1>n2 MOVED; app n1>n2 MOVED");
    }

    @Test
    void aRemoteConnectionMovesToAHolderWithAPath() {
        Design design = design("nfs-server", SHOP,
                "    - {primitive: filer, agent: 'ocf:pacemaker:remote', machine: filer, parameters: {server: 10.0.4.50}}\n"
                        + SHOP + PREFERENCES.replace("shop", "filer"), "  fencing: {by: [controller, watchdog]}\n", "");
        Outcome failedMonitor = Play.on(design).then("n1/port3");
        assertThat(failedMonitor.after().placement()).containsEntry("filer", "n2");
        assertThat(failedMonitor.fenced()).extracting(FencingOutcome::node).containsExactly("filer");
        Outcome lostHolder = Play.on(design).then("host:n1", "n2/port3");
        assertThat(lostHolder.after().placement()).containsEntry("filer", "n3");
        assertThat(lostHolder.fenced()).as("n2 tries first").extracting(FencingOutcome::node).containsExactlyInAnyOrder("n1", "filer");
        assertThat(Play.on(design).then("host:filer/port1").after().placement()).doesNotContainKey("filer");
    }

    @Test
    void aVmRestartsWithoutAPathForItsMigration() {
        assertThat(Play.changes(Play.on(migratingGuest()).then("standby:n1"))).endsWith("MIGRATED");
        assertThat(Play.changes(Play.on(migratingGuest()).then("standby:n1", "n1/port3"))).contains("app g1>g1 RESTARTED")
                .endsWith("MOVED");
    }

    @Test
    void aReplicaWithoutAPathIsTreatedAsCut() {
        Design design = design("client-switch", APP, APP + """

                    - {primitive: db, agent: 'ocf:heartbeat:pgsql',
                       parameters: {rep_mode: sync, master_ip: 192.0.2.80, node_list: n1 n2 n3}}
                    - {clone: db-clone, of: db, meta: {promotable: true, notify: true}, replicas: [{node: n1, primary: true}]}
                """);
        Play play = Play.on(design);
        Play cut = Play.on(design);
        assertThat(play.then("n2/port3").warnings()).isNotEmpty().isEqualTo(cut.then("cut:db@n2").warnings());
        assertThat(play.condition().replication().links()).filteredOn(Replication.Link::isCut).extracting(Replication.Link::node)
                .containsExactly("n2");
        assertThat(play.then("host:n1").after().running().roles("db")).isEqualTo(cut.then("host:n1").after().running().roles("db"));
        assertThat(play.condition().replication().links()).isEqualTo(cut.condition().replication().links());
        assertThat(play.then("return:n2/port3").after().replication().links()).noneMatch(Replication.Link::isCut);
    }

    @Test
    void missingDataIsNamedAndCutsNothing() {
        Design uncabled = san(", ports: [{network: iscsi, through: sw-san}]", "");
        assertThat(impact(uncabled, "sw-san").isHarmless()).isTrue();
        assertThat(assumed(uncabled, "sw-san")).containsExactly("whether paths with missing cabling work");
        assertThat(assumed(uncabled, "sw-mgmt")).isEmpty();
        assertThat(assumed(uncabled, "n1/port3")).hasSize(1);
        assertThat(assumed(uncabled, "n2/port3")).isEmpty();
        assertThat(assumed(design("gateway"), "n1/port3")).isEmpty();
        assertThat(assumed(design("vip-not-cabled"), "host:n1")).containsExactly("whether n2 has the port on network public of vip");
        assertThat(assumed(design("guest-net"), "host:n1")).containsExactly("the storage of vm-g1");
    }

    @Test
    void theOutcomeListsItsCutFlows() {
        assertThat(cutPurposes(design("gateway"), "n1/port3")).containsOnly(Purpose.CLIENTS, Purpose.CONNECTIVITY_TEST);
        assertThat(cutPurposes(design("fence-over-cut-link"), "fibre")).containsOnly(Purpose.FENCING, Purpose.MEMBERSHIP);
        assertThat(cutPurposes(design("gateway"), "host:n1")).isEmpty();
    }

    private static List<Purpose> cutPurposes(Design design, String event) {
        return Play.on(design).then(event).cutFlows(Facts.of(design.topology())).stream().map(each -> each.route().flow().purpose())
                .toList();
    }

    @Test
    void theSuggestedMonitorOrPingRuleMovesTheService() {
        for (Design design : List.of(san(), design("client-switch"), design("gateway", "- {location: connected", "# "))) {
            Outcome outcome = Play.on(design).then("n1/port3");
            Advice first = Advise.advisor(design).forScenario(List.of(outcome.events())).advice().getFirst();
            Design fixed = first.edit().apply(design);
            assertThat(impact(fixed, "n1/port3").isRecovered()).isTrue();
            assertThat(fixed.topology().all(Clone.class)).hasSizeLessThan(2);
        }
    }

    @Test
    void theSweepAgreesWithEachPrediction() {
        Design twoSwitches = san("  switches:", "  switches:\n    - {name: sw-b}", "10.0.1.1}, {network: iscsi, through: sw-san}",
                "10.0.1.1}, {network: iscsi, through: sw-b}");
        for (Design design : List.of(twoSwitches, ownServer(), design("gateway"), design("client-switch"), design("guest-net"))) {
            WhatIf whatIf = Play.engine(design);
            for (SweepResult.Failure failure : Sweep.of(whatIf.facts(), whatIf, false).run(2, (_, _) -> {}, () -> false).failures()) {
                Outcome outcome = whatIf.next(whatIf.running(), failure.events());
                assertThat(failure.down()).as("%s", failure.failed()).containsExactlyInAnyOrderElementsOf(
                        ImpactStage.after(whatIf, outcome).units(ServiceEffect::isDown).stream().map(Services.Unit::name).toList());
            }
        }
    }

    @Test
    void crmSimulateAgrees() throws UnclearEventException {
        RealTool.require("crm_simulate");
        agree(design("gateway"), "n1/port3");
        agree(deepMonitor(""), "n1/port3", "n2/port3");
        agree(migratingGuest(), "standby:n1", "n1/port3");
    }

    private static void agree(Design design, String... events) throws UnclearEventException {
        WhatIf real = WhatIf.of(Facts.of(design.topology()), Engine.crmSimulate(CrmSimulate.find(60).orElseThrow()));
        assertThat(Play.changes(ScenarioRun.play(real, List.of(List.of(events))).getFirst()).split("; ", -1))
                .containsExactlyInAnyOrder(Play.changes(Play.on(design).then(events)).split("; ", -1));
    }
}
