package org.quorate.simulate.whatif;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.model.Design;
import org.quorate.model.Replica;
import org.quorate.model.Replica.Mode;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.impact.ImpactStage;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.state.Warning;

/// Compares predictions for the example workloads with what their agents' sources and their vendors' tests specify.
///
/// The columns are the steps, and for the last step: the fenced nodes, the primary, the nodes of some resources, and the warnings about
/// replicas. `-` means none.
class WorkloadFailuresTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            pg1 | pg1 | pg2 | pg-ip=pg2 | commits-may-be-lost
            crash:pgsqld@pg1 | - | pg1 | pg-ip=pg1 | -
            pg1 return:pg1 | - | pg2 | pgsqld=pg2,pg3 | -
            shutdown:pg2 pg1 return:pg2 | pg1 | pg3 | pg-ip=pg3 | commits-may-be-lost
            standby:pg2,standby:pg3 pg1 unstandby:pg2 | - | - | pgsqld=pg2 pg-ip=- | no-current-replica
            cut:pgsqld@pg2 pg1 | pg1 | pg3 | pg-ip=pg3 | commits-may-be-lost,no-failover
            cut:pgsqld@pg2 | - | pg1 | pg-ip=pg1 | replica-stale
            cut:pgsqld-clone@pg2 uncut:pgsqld@pg2 pg1 | pg1 | pg2 | pg-ip=pg2 | commits-may-be-lost
            cut:pgsqld@pg1 pg1 | pg1 | - | pg-ip=- | no-current-replica
            standby:pg1 unstandby:pg1 | - | pg2 | pgsqld=pg1,pg2,pg3 | -
            pg1 return:pg1 return:pgsqld | - | pg2 | pgsqld=pg1,pg2,pg3 | -
            standby:pg2,standby:pg3 pg1 unstandby:pg2 return:pg1 | - | pg1 | pg-ip=pg1 | -
            shutdown:pg2,standby:pg3 pg1 return:pg2 | pg1 | pg2 | pg-ip=pg2 | stale-replica-promoted,no-failover
            pg1,fence-pg1 | - | - | pg-ip=- | -
            """)
    void postgresql(String steps, String fenced, String primary, String places, String warnings) {
        expect(Workloads.load("postgresql-paf"), steps, fenced, primary, places, warnings);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            standby:nfs2 nfs1 unstandby:nfs2 | - | - | drbd=nfs2 nfsd=- | no-current-replica
            cut:drbd@nfs2 | - | nfs1 | nfsd=nfs1 | no-failover
            cut:drbd@nfs2 nfs1 | nfs1 | - | nfsd=- | no-current-replica
            standby:nfs2 unstandby:nfs2 nfs1 | nfs1 | nfs2 | nfsd=nfs2 | no-failover
            standby:nfs1,standby:nfs2 unstandby:nfs1,unstandby:nfs2 | - | nfs1 | nfsd=nfs1 | -
            """)
    void nfs(String steps, String fenced, String primary, String places, String warnings) {
        expect(Workloads.load("nfs-drbd"), steps, fenced, primary, places, warnings);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            hana1 | hana1 | hana2 | hana-ip=hana2 | no-failover
            crash:hana@hana1 | - | hana2 | hana=hana1,hana2 hana-ip=hana2 | -
            split:hana1/hana2 | hana2 | hana1 | hana-ip=hana1 | no-failover
            standby:hana2 hana1 unstandby:hana2 | - | - | hana-ip=hana2 | no-current-replica
            cut:hana@hana2 | - | hana1 | hana=hana1,hana2 hana-ip=hana1 | no-failover
            cut:hana@hana2 crash:hana@hana1 | - | hana1 | hana-ip=hana1 | no-failover
            standby:hana1,standby:hana2 unstandby:hana2 | - | - | hana=hana2 | no-current-replica
            """)
    void hanaScaleUp(String steps, String fenced, String primary, String places, String warnings) {
        expect(Workloads.load("hana-scale-up"), steps, fenced, primary, places, warnings);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            - | - | east1 | hana-ip=east1 read-ip=west1 | -
            east1 | east1 | west1 | hana-ip=west1 read-ip=west1 | no-failover
            east2 | east2 | west1 | hana-ip=west1 read-ip=west1 | no-failover
            crash:hana@east2 | - | west1 | hana-ip=west1 | no-failover
            standby:east2 | - | east1 | hana-ip=east1 read-ip=west1 | -
            standby:east1 | - | west1 | hana-ip=west1 | no-failover
            west2 | west2 | east1 | hana-ip=east1 read-ip=east1 | no-failover
            west2 east1 | east1 | - | read-ip=- | no-complete-site
            east1,east2 | east1,east2 | west1 | hana-ip=west1 read-ip=west1 | no-failover
            west2 return:west2 east2 | east2 | west1 | hana-ip=west1 | no-failover
            cut:hana@west2 east2 | east2 | - | read-ip=west1 | no-current-replica
            cut:hana@west2 east2 return:east2 | - | east1 | hana-ip=east1 | no-failover
            """)
    void hanaScaleOut(String steps, String fenced, String primary, String places, String warnings) {
        expect(Workloads.load("hana-scale-out"), steps, fenced, primary, places, warnings);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sql1 | sql1 | sql2 | listener-ip=sql2 | commits-may-be-lost,no-failover
            standby:witness sql1 | sql1 | - | listener-ip=- | no-replica-majority
            sql2 | sql2 | sql1 | listener-ip=sql1 | no-failover
            standby:witness sql1 unstandby:witness | - | sql2 | listener-ip=sql2 | commits-may-be-lost,no-failover
            """)
    void sqlServerWithAWitness(String steps, String fenced, String primary, String places, String warnings) {
        expect(sqlServer(Mode.WITNESS), steps, fenced, primary, places, warnings);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sql1 | sql1 | - | listener-ip=- | no-replica-majority
            standby:witness sql1 | sql1 | - | listener-ip=- | no-replica-majority
            """)
    void sqlServerWithAnAsynchronousReplica(String steps, String fenced, String primary, String places, String warnings) {
        expect(sqlServer(Mode.ASYNCHRONOUS), steps, fenced, primary, places, warnings);
    }

    @Test
    void centralServicesStayAndTheReplicatorMovesAway() {
        Design design = Workloads.load("ensa2");
        expect(design, "sap1", "sap1", "-", "ascs-instance=sap2 ers-instance=sap2", "-");
        expect(design, "sap1 return:sap1", "-", "-", "ascs-instance=sap2 ers-instance=sap1", "-");
    }

    @Test
    void aGuestRestartsWithItsWebServer() {
        expect(Workloads.load("gfs2-kvm-guests"), "kvm1", "kvm1", "-", "vm-guest1=kvm3 httpd=guest1", "-");
    }

    @Test
    void lustreLosesAManagementNodeAndOnlyConnectionsMove() {
        Design design = Workloads.load("lustre-remotes");
        Outcome outcome = play(design, "mgmt1");
        assertThat(outcome.fenced()).map(FencingOutcome::node).containsExactly("mgmt1");
        ImpactStage results = ImpactStage.after(Play.engine(design), outcome);
        assertThat(results.units()).allMatch(results::isUnaffected);
        assertThat(outcome.fates()).filteredOn(fate -> fate.from().equals(Optional.of("mgmt1"))).isNotEmpty()
                .allMatch(fate -> fate.to().isPresent() && !fate.to().equals(fate.from()));
    }

    @Test
    void aComputeNodeIsFencedByItsBmcAndThenByNova() {
        assertThat(play(Workloads.load("openstack-compute"), "compute1").fenced()).filteredOn(FencingOutcome::possible)
                .flatMap(FencingOutcome::devices).containsExactly("fence-compute1", "fence-nova");
    }

    static Design sqlServer(Mode third) {
        return Workloads.load("sqlserver-ag", new Replica("witness", false, Optional.of(third), Optional.empty()));
    }

    static Outcome play(Design design, String steps) {
        Play play = Play.on(design);
        return steps.equals("-") ? play.then() : Stream.of(steps.split(" ")).map(step -> play.then(step.split(","))).toList().getLast();
    }

    static void expect(Design design, String steps, String fenced, String primary, String places, String warnings) {
        Outcome outcome = play(design, steps);
        String actualPlaces = Stream.of(places.split(" ")).map(place -> place.replaceFirst("=.*", "")).map(name -> {
            List<Fate> fates = outcome.fates().stream().filter(fate -> fate.resource().equals(name)).toList();
            assertThat(fates).as(name).isNotEmpty();
            return name + "=" + joined(fates.stream().flatMap(fate -> fate.to().stream()).sorted());
        }).collect(Collectors.joining(" "));
        assertThat(List.of(joined(outcome.fenced().stream().filter(FencingOutcome::possible).map(FencingOutcome::node)),
                joined(Stream.of(Workloads.primary(outcome))), actualPlaces,
                joined(outcome.warnings().stream().filter(Warning.Replicas.class::isInstance).map(Warning::word))))
                .isEqualTo(List.of(fenced, primary, places, warnings));
    }

    private static String joined(Stream<String> words) {
        String text = words.collect(Collectors.joining(","));
        return text.isEmpty() ? "-" : text;
    }
}
