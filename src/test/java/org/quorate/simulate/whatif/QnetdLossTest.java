package org.quorate.simulate.whatif;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.analysis.Facts;
import org.quorate.designfile.DesignText;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.search.GoalSearch;
import org.quorate.simulate.quorum.QuorumTable;
import org.quorate.simulate.sweep.SingleFailures;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.state.Warning;

/// In each design, the qnetd host is on n2. After a split, ffsplit prefers n1.
class QnetdLossTest {

    private static final String DESIGN = """
            quorate: 7
            goals: [{survive: [host], services: [web]}]
            topology:
              storage: [{name: san}]
              hosts: [{name: n1..n2, controller: {address: "10.1.9.{n}"}}]
              virtualMachines: [%s]
            cluster:
              name: tiny
              quorumDevices: [{name: q, %s options: {votes: 1}, net: {host: %s, algorithm: ffsplit}}]
              nodes: [{node: n1..n2, addresses: ["10.1.0.{n}"]}]
              resourceDefaults: {resource-stickiness: 100}
              resources:
                - {primitive: web, agent: "systemd:nginx"}
                - {primitive: carrier, %s}
              constraints: [{location: home, resource: carrier, node: n2, score: 50}]
              fencing: {by: [controller]}
            """;
    private static final String VM = "{name: g1, storage: [san]}";
    private static final String DOMAIN = "agent: 'ocf:heartbeat:VirtualDomain', parameters: {config: /g1.xml}, ";
    private static final String GUEST = DOMAIN + "meta: {remote-node: g1, remote-addr: 10.1.0.101}";
    private static final String OTHER = "agent: 'systemd:postfix'";

    enum Kind {
        GUEST_BY_PLACE(VM, "place: g1,", "qnetd.example.org", GUEST),
        GUEST_BY_ADDRESS(VM, "", "10.1.0.101", GUEST),
        GUEST_WITHOUT_MACHINE("", "", "10.1.0.101", GUEST),
        OPAQUE_BY_PLACE(VM, "place: g1,", "qnetd.example.org", DOMAIN + "machine: g1"),
        OPAQUE_BY_NAME(VM, "", "g1", DOMAIN + "machine: g1"),
        FLOATING_ADDRESS("", "", "10.1.0.50", "agent: 'ocf:heartbeat:IPaddr2', parameters: {ip: 10.1.0.50}"),
        UNMANAGED_VM("{name: g1, host: n2}", "place: g1,", "qnetd.example.org", OTHER),
        CLUSTER_NODE("", "", "10.1.0.2", OTHER);

        private final String text;

        Kind(String vm, String place, String host, String carrier) {
            text = DESIGN.formatted(vm, place, host, carrier);
        }

        Design design() throws UnusableFileException {
            return parse(text);
        }
    }

    private static Design parse(String text) throws UnusableFileException {
        return DesignText.parse("tiny", text).design();
    }

    @ParameterizedTest
    @EnumSource
    void theVoteIsLostWithItsHostOnly(Kind kind) throws UnusableFileException {
        assertThat(Play.on(kind.design()).then("fail:n2").isQuorate()).isFalse();
        assertThat(Play.on(kind.design()).then("fail:n1").isQuorate()).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void theGoalTheSweepAndTheQuorumTableAgree(Kind kind) throws UnusableFileException {
        Design design = kind.design();
        Facts facts = Facts.of(design.topology());
        WhatIf whatIf = WhatIf.of(facts);

        assertThat(GoalSearch.of(facts).required(design, LocalDate.of(2030, 1, 1)).cells()).filteredOn(cell -> cell.verdict().isPresent())
                .isNotEmpty().allMatch(cell -> cell.is(GoalVerdict.NOT_MET));
        assertThat(QuorumTable.of(facts).tolerated()).hasValue(0);
        assertThat(QuorumTable.of(facts).byLoss()).filteredOn(row -> !row.quorate()).extracting(QuorumTable.Row::lost)
                .containsExactly("host n2");
        for (Event failure : SingleFailures.of(whatIf).events()) {
            assertThat(SingleFailures.of(whatIf).result(failure).quorate()).as("%s", failure)
                    .isEqualTo(whatIf.next(whatIf.running(), List.of(failure)).isQuorate());
        }
    }

    @ParameterizedTest
    @EnumSource
    void theWinnerOfASplitLosesTheVoteByFencingItsHost(Kind kind) throws UnusableFileException {
        Play play = Play.on(kind.design());
        Outcome split = play.then("split:n1/n2");

        assertThat(split.isQuorate()).isFalse();
        assertThat(Play.fenced(split)).isEqualTo("n2 by n1 fence-n2");
        assertThat(split.after().stuck()).isEmpty();
        assertThat(split.warnings()).contains(new Warning.QnetdStopped("q", Optional.of("n2")));
        assertThat(play.then("join", "return:n2").after().placement()).containsKey("web");
    }

    @Test
    void aFailedStopGetsItsHostFenced() throws UnusableFileException {
        Outcome outcome = Play.on(Kind.OPAQUE_BY_PLACE.design()).then("stop-fails:carrier");

        assertThat(outcome.isQuorate()).isFalse();
        assertThat(Play.fenced(outcome)).isEqualTo("n2 by n1 fence-n2");
    }

    @Test
    void storageFencingLeavesAnUnmanagedVmRunning() throws UnusableFileException {
        String text = Kind.UNMANAGED_VM.text.replace("  fencing: {by: [controller]}\n", "").replace("  constraints:", """
                  - {primitive: scsi, agent: "stonith:fence_scsi", parameters: {devices: /dev/sdb, pcmk_host_list: n1 n2},
                     meta: {provides: unfencing}}
                constraints:""".indent(2).stripTrailing());

        assertThat(Play.on(parse(text)).then("split:n1/n2").isQuorate()).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"GUEST_BY_PLACE", "GUEST_WITHOUT_MACHINE", "OPAQUE_BY_PLACE", "FLOATING_ADDRESS"})
    void theLastNodeLosesQuorumWhileTheResourceIsStopped(Kind kind) throws UnusableFileException {
        for (String event : List.of("crash:carrier", "fail:carrier", "standby:n2")) {
            Play play = Play.on(kind.design());
            assertThat(play.then("shutdown:n1").isQuorate()).isTrue();
            assertThat(play.then(event).isQuorate()).as(event).isFalse();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"GUEST_BY_PLACE", "OPAQUE_BY_PLACE", "FLOATING_ADDRESS"})
    void theVoteFollowsItsResource(Kind kind) throws UnusableFileException {
        Play play = Play.on(kind.design());

        assertThat(play.then("crash:carrier").isQuorate()).isTrue();
        assertThat(play.then("standby:n2").warnings()).isEmpty();
        assertThat(play.then("fail:n2").isQuorate()).isTrue();
    }

    @Test
    void aShutdownKeepsQuorumOnlyWithLiveMigration() throws UnusableFileException {
        Design migrating = parse(Kind.OPAQUE_BY_PLACE.text.replace("machine: g1", "machine: g1, meta: {allow-migrate: true}"));
        Play play = Play.on(Kind.OPAQUE_BY_PLACE.design());

        assertThat(Play.on(migrating).then("shutdown:n2").isQuorate()).isTrue();
        assertThat(play.then("shutdown:n2").isQuorate()).isFalse();
        assertThat(play.then("return:n2").isQuorate()).isTrue();
        assertThat(play.condition().failed()).isEmpty();
    }

    @Test
    void theVoteIsLostWithTheVmOrItsStorage() throws UnusableFileException {
        for (String event : List.of("fail:g1", "fail:san", "fail:carrier")) {
            Outcome outcome = Play.on(Kind.GUEST_BY_PLACE.design()).then(event);
            assertThat(outcome.partitions().getFirst().votes()).as(event).isEqualTo(2);
        }
    }

    @Test
    void aColdStartNeedsBothNodes() throws UnusableFileException {
        assertThat(Play.on(Kind.GUEST_BY_PLACE.design()).then("cold-start").isQuorate()).isTrue();
        assertThat(Play.on(Kind.GUEST_BY_PLACE.design()).then("cold-start-without:n1").isQuorate()).isFalse();
    }

    @Test
    void theVoteIsLostWithARemoteNodeThatHasItsAddress() throws UnusableFileException {
        String remote = "agent: 'ocf:pacemaker:remote', parameters: {server: 10.1.0.60}";
        Design design = parse(DESIGN.formatted("", "", "10.1.0.60", remote));

        assertThat(Play.on(design).then("fail:carrier").partitions().getFirst().votes()).isEqualTo(2);
        assertThat(Play.on(design).then("fail:n2").isQuorate()).isTrue();
    }
}
