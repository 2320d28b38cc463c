package org.quorate.simulate.whatif;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.simulate.whatif.WorkloadFailuresTest.expect;
import static org.quorate.simulate.whatif.WorkloadFailuresTest.play;
import static org.quorate.simulate.whatif.WorkloadFailuresTest.sqlServer;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.RealTool;
import org.quorate.analysis.Facts;
import org.quorate.analysis.agents.AgentNeeds;
import org.quorate.analysis.unknown.Gap;
import org.quorate.cli.CheckAnswer;
import org.quorate.cli.SimulateAnswer;
import org.quorate.designfile.DesignText;
import org.quorate.export.ExportOptions;
import org.quorate.export.change.Differences;
import org.quorate.export.cib.CibExporter;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Clone;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Replica;
import org.quorate.model.Replica.Mode;
import org.quorate.model.Scenario;
import org.quorate.model.edit.Edit;
import org.quorate.report.ReportText;
import org.quorate.report.Review;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.schedule.ClusterState;
import org.quorate.simulate.schedule.Reason;
import org.quorate.simulate.schedule.StatusWriting;
import org.quorate.simulate.whatif.event.EventWords;
import org.quorate.simulate.whatif.event.UnclearEventException;
import org.quorate.simulate.whatif.fencing.PendingRecovery;
import org.quorate.simulate.whatif.impact.ImpactStage;
import org.quorate.simulate.whatif.impact.ServiceEffect;
import org.quorate.simulate.whatif.impact.ServiceImpact;
import org.quorate.simulate.whatif.placement.Engine;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.FateReason;
import org.quorate.simulate.whatif.state.ReplicaRisk;
import org.quorate.simulate.whatif.state.Warning;

class ReplicationTest {

    private static final String FOLDER = "src/test/resources/workloads/";

    private static Replica primary(String node) {
        return new Replica(node, true, Optional.empty(), Optional.empty());
    }

    private static Replica in(String site, String node, boolean primary) {
        return new Replica(node, primary, Optional.empty(), Optional.of(site));
    }

    private static List<String> assumed(Design design, String steps) {
        return Play.engine(design).gaps(List.of(play(design, steps))).stream().map(Gap::option).toList();
    }

    @Test
    void theDesignsPrimaryOverridesTheRecordedOne() {
        expect(Workloads.load("postgresql-paf", primary("pg3")), "-", "-", "pg3", "pg-ip=pg3", "-");
        expect(Workloads.load("nfs-drbd", primary("nfs2")), "-", "-", "nfs2", "nfsd=nfs2", "-");
        expect(Workloads.load("hana-scale-up", primary("hana2")), "-", "-", "hana2", "hana-ip=hana2", "-");
    }

    @Test
    void theFirstNodeOfASpecifiedSiteLeadsIt() {
        Design design = Workloads.load("hana-scale-out", text -> text.replaceAll(" attributes \\S+", ""), in("A", "east2", false),
                in("A", "east1", false), in("B", "west1", true), in("B", "west2", false));
        expect(design, "-", "-", "west1", "read-ip=east2", "-");
        expect(design, "west2", "west2", "east2", "hana-ip=east2", "no-failover");
    }

    @Test
    void thePrimaryAndTheLeadersAreReadFromThePropertySet() {
        expect(Workloads.load("hana-scale-out", text -> text.replace("srr_EAST=P", "srr_EAST=S").replace("srr_WEST=S", "srr_WEST=P")
                .replace("mns_WEST=west1", "mns_WEST=west2")), "-", "-", "west2", "hana-ip=west2 read-ip=east1", "-");
    }

    @Test
    void aRecordedFailureLastsUntilReplicationIsRestored() {
        Design design = Workloads.load("hana-scale-up", text -> text.replace("=SOK", "=SFAIL"));
        expect(design, "hana1", "hana1", "-", "hana=hana2", "no-current-replica");
        expect(design, "uncut:hana@hana2 hana1", "hana1", "hana2", "hana=hana2", "-");
        expect(Workloads.load("postgresql-paf", text -> text.replace("=1000", "=-1000")), "-", "-", "pg1", "pg-ip=pg1", "replica-stale");
    }

    @Test
    void aPreferredReplicaIsPromotedInTheStepInWhichItCatchesUp() {
        Design design = Workloads.load("hana-scale-up",
                text -> text.replace("order topology-then", "location home hana-clone role=Promoted 50000: hana1\norder topology-then"));

        expect(design, "hana1 return:hana1", "-", "hana1", "hana-ip=hana1", "-");
        expect(design, "standby:hana1 unstandby:hana1", "-", "hana1", "hana-ip=hana1", "-");
        expect(design, "hana1 cut:hana@hana1 return:hana1", "-", "hana2", "hana-ip=hana2", "no-failover");
        expect(design, "hana1 cut:hana@hana1 return:hana1 uncut:hana@hana1", "-", "hana1", "hana-ip=hana1", "-");
    }

    @Test
    void aNegativeScoreInTheStatusIsKept() throws Exception {
        Design design = Workloads.load("hana-scale-up");
        Facts facts = Facts.of(design.topology());
        ClusterState reported = play(design, "cut:hana@hana2").after().running();
        WhatIf now =
                WhatIf.now(facts, Engine.BUILT_IN, PendingRecovery.of(facts, StatusWriting.cib(reported)).completed());
        assertThat(ScenarioRun.play(now, List.of(List.of("hana1"))).getLast().warnings()).map(Warning::word).contains("no-current-replica");
    }

    @Test
    void theModeDecidesWhetherCommitsCanBeLost() {
        expect(Workloads.load("postgresql-paf", new Replica("pg2", false, Optional.of(Mode.SYNCHRONOUS), Optional.empty())), "pg1", "pg1",
                "pg2", "pg-ip=pg2", "-");
        expect(Workloads.load("hana-scale-up", text -> text.replace("site=ZONE2", "site=ZONE2 hana_hdb_srmode=async")), "hana1", "hana1",
                "hana2", "hana-ip=hana2", "commits-may-be-lost,no-failover");
        assertThat(assumed(Workloads.load("sqlserver-ag"), "sql1")).contains("the replication mode of ag");
        assertThat(AgentNeeds.withoutMajority(Facts.of(sqlServer(Mode.ASYNCHRONOUS).topology()))).hasSize(1);
    }

    @Test
    void rulesAreUnknownUntilAProfileDescribesThem() {
        Design unknown = Workloads.load("nfs-drbd", text -> text.replace("ocf:linbit:drbd", "ocf:shop:mirror"));
        assertThat(assumed(unknown, "nfs1")).contains("the promotion rules of drbd");

        Design described = unknown.withTopology(unknown.topology().withOwnAgents(Map.of("ocf:shop:mirror", "score stale 1")));
        assertThat(assumed(described, "nfs1")).doesNotContain("the promotion rules of drbd");
        expect(described, "cut:drbd@nfs2 nfs1", "nfs1", "nfs2", "nfsd=nfs2", "stale-replica-promoted,no-failover");
    }

    @Test
    void commitsHangWithoutASynchronousReplica() {
        Design design = Workloads.load("postgresql-paf", new Replica("pg2", false, Optional.of(Mode.SYNCHRONOUS), Optional.empty()));

        assertThat(List.of("pg2", "cut:pgsqld@pg2", "pg3", "pg2 return:pg2"))
                .map(steps -> ServiceImpact.of(Play.engine(design), play(design, steps)).hanging())
                .containsExactly(List.of("pgsqld"), List.of("pgsqld"), List.of(), List.of());
    }

    @Test
    void aCloneWithoutAvailableNodesIsNotCalledBanned() {
        assertThat(play(Workloads.load("nfs-drbd"), "standby:nfs2 nfs1").fates())
                .filteredOn(fate -> fate.resource().equals("drbd") && fate.from().isPresent()).map(Fate::reason)
                .containsExactly(Optional.of(new FateReason.Unplaced(Reason.NO_NODE)));
    }

    @Test
    void aReplacedPrimaryIsNoOutage() {
        Design design = Workloads.load("hana-scale-out");
        assertThat(ServiceImpact.of(Play.engine(design), play(design, "east2")).isRecovered()).isTrue();
    }

    @Test
    void aRunningAddressDoesNotHideAMissingPrimary() {
        Design design = Workloads.load("hana-scale-up");
        ImpactStage results = ImpactStage.after(Play.engine(design), play(design, "standby:hana2 hana1 unstandby:hana2"));
        assertThat(results.units(effect -> effect.state() == ServiceEffect.State.UNPROMOTED)).flatMap(results::downMembers)
                .containsExactly("hana");
    }

    @ParameterizedTest
    @ValueSource(strings = {"builtin", "crm_simulate"})
    void bothEnginesFollowTheAgent(String engine) {
        RealTool.require("crm_simulate");
        SimulateAnswer answer =
                SimulateAnswer.to(FOLDER + "postgresql-paf.crm", "--do", "cut:pgsqld@pg2", "--then", "pg1", "--engine", engine);
        assertThat(answer.promoted()).map(answer::node).containsExactly("pg3");
        assertThat(answer.warnings()).containsExactly("commits-may-be-lost", "no-failover");
        SimulateAnswer sites = SimulateAnswer.to(FOLDER + "hana-scale-out.crm", "--fail", "east2", "--engine", engine);
        assertThat(sites.promoted()).map(sites::node).containsExactly("west1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"cut:hana", "cut:hana-ip@east1", "cut:hana@maker", "uncut:hana@nowhere"})
    void onlyAReplicaCanBeCut(String words) {
        EventWords events = Play.engine(Workloads.load("hana-scale-out")).words();
        assertThatThrownBy(() -> events.event(words)).isInstanceOf(UnclearEventException.class);
    }

    @Test
    void theRolesAttributeOfHanaIsKnown() {
        assertThat(CheckAnswer.to(FOLDER + "hana-scale-out.crm").rules()).doesNotContain("RES-22");
    }

    @Test
    void theReportStatesTheDataLoss() {
        assertThat(ReportText.html(Review.of(Workloads.load("postgresql-paf"), "", Optional.empty(),
                new Checker(RuleCatalogue.standard()))))
                .contains(ReplicaRisk.COMMITS_MAY_BE_LOST.text("pgsqld", List.of("pg2")));
    }

    @Test
    void replicasFollowEditsAndSurviveAnImport() throws Exception {
        Design design = sqlServer(Mode.WITNESS)
                .withScenarios(List.of(new Scenario("cut", "", List.of(List.of("cut:ag@witness")), Scenario.Expectation.NONE)));
        ElementId node = design.topology().named(ClusterNode.class, "witness").orElseThrow().id();
        Design renamed = Edit.rename(node, "sql3").apply(design);
        String cib = new CibExporter().export(design, ExportOptions.DEFAULT).text();

        assertThat(nodes(renamed)).containsExactly("sql3");
        assertThat(renamed.scenarios().getFirst().steps()).containsExactly(List.of("cut:ag@sql3"));
        assertThat(nodes(Edit.remove("Delete", List.of(node)).apply(design))).isEmpty();
        assertThat(nodes(Importer.into(design, Importer.read(List.of(new NamedText("cib.xml", cib)), false)).design()))
                .containsExactly("witness");
        assertThat(Differences.between(design, sqlServer(Mode.ASYNCHRONOUS))).hasSize(1);
    }

    private static Stream<String> nodes(Design design) {
        return design.topology().all(Clone.class).flatMap(clone -> clone.replicas().stream()).map(Replica::node);
    }

    @Test
    void mysqlDoesNotPreferACurrentReplica() throws Exception {
        Design design = DesignText.parse("design", Files.readString(Path.of("src/test/resources/simulate/mysql-stale.yaml"))).design();

        assertThat(play(design, "cut:db@node2 node1").warnings())
                .contains(new Warning.Replicas(ReplicaRisk.STALE_REPLICA_PROMOTED, "db", List.of("node2")));
        assertThat(play(design, "cut:db@node3 node1").warnings())
                .contains(new Warning.Replicas(ReplicaRisk.STALE_REPLICA_TIED, "db", List.of("node3")));
        assertThat(play(design, "node1").warnings()).map(Warning::word).containsExactly("commits-may-be-lost");
    }
}
