package org.quorate.importing.pcs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.cli.Answer;
import org.quorate.finding.Severity;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.importing.draft.CibDraft;
import org.quorate.model.ClusterPart;
import org.quorate.model.Design;

/// Covers the reported cases, and what [PcsDifferentialTest] cannot: other releases of pcs, running clusters and partial scripts.
class PcsEffectsTest {

    private static final String SETUP = "cluster setup shop n1 n2; ";

    /// @param commands without `pcs`, separated by `; `. `+x` creates the resource x.
    private static String script(String commands) {
        return "pcs " + commands.replaceAll("\\+(\\w+)", "resource create $1 ocf:pacemaker:Stateful").replace("; ", "\npcs ") + "\n";
    }

    private static CibDraft read(String commands) {
        return PcsCommands.read(script(commands));
    }

    private static List<Object> configuration(CibDraft draft) {
        return List.of(draft.cib(Map.of()), draft.corosync(), draft.sbd());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            +a promotable --disabled; resource enable a-clone                     | +a promotable
            +a clone; resource disable a-clone; resource enable a                 | +a clone
            +a --group g; resource unmanage a; resource manage g                  | +a --group g
            +a; constraint location a avoids n1; constraint location a prefers n1=9 | +a; constraint location a prefers n1=9
            +a op monitor interval=6s --clone interleave=true                     | +a op monitor interval=6s clone interleave=true
            +a --cloneopt interleave=true                                         | +a clone interleave=true
            +a --master notify=true                                               | +a promotable a-master notify=true
            +a; resource master a notify=true                                     | +a promotable a-master notify=true
            +a clone meta interleave=true --future                                | +a clone interleave=true
            +a --group g; +b group g before a                                     | +b --group g; +a --group g
            +a; constraint location add l a n1 score=5                            | +a; constraint location add l a n1 5
            +a; +b; constraint colocation add a b                                 | +a; +b; constraint colocation add a with b
            +a; +b; +c; resource delete a b                                       | +c
            +a; +b; resource op remove a stop; resource op remove b-start-interval-0s | +a; +b
            +a; resource move a n2; resource clear a                              | +a
            +a; resource ban a n2; constraint rule add cli-ban-a-on-n2 defined x; resource clear a | +a
            +a; resource move-with-constraint a n2; constraint rule add cli-prefer-a defined x; resource clear a | \
                    +a; resource move-with-constraint a n2; constraint rule add cli-prefer-a defined x
            +a; resource create a-on-b ocf:pacemaker:Dummy; resource ban a-on-b n1; resource clear a | \
                    +a; resource create a-on-b ocf:pacemaker:Dummy; resource ban a-on-b n1
            +a; resource move a; constraint remove cli-prefer-a                   | +a
            +a; resource ban a; resource ban a n1 lifetime=PT1H; resource clear a | +a
            +a --master; resource move a-master n1 --master | +a --master; resource move-with-constraint a-master n1 --promoted
            +a; resource disable a --simulate                                     | +a
            +a; node standby; node unstandby                                      | +a
            node standby --all; cluster unstandby n1                              | node attribute n2 standby=on
            property set --node n1 site=a                                         | node attribute n1 site=a
            +a; cluster remote-node add g a remote-port=3122                      | +a meta remote-node=g remote-port=3122
            +a; cluster remote-node add g a; constraint location a avoids g; cluster remote-node remove g | +a
            cluster node add-remote 192.0.2.9 r                                   | cluster node add-remote r 192.0.2.9
            host auth r addr=192.0.2.9:2225 -u hacluster; cluster node add-remote r | cluster node add-remote r 192.0.2.9
            +a; cluster node add-remote r; node attribute r x=1; cluster node remove-remote r | +a
            +a; cluster destroy --all; cluster setup shop n1 n2; +b               | +b
            stonith sbd enable --watchdog=/dev/w --device=/dev/d                  | stonith sbd enable watchdog=/dev/w device=/dev/d
            stonith sbd enable device=/dev/d; stonith sbd disable                 | property set stonith-watchdog-timeout=0
            stonith create f fence_scsi devices=/b; stonith update-scsi-devices f add /a | stonith create f fence_scsi devices=/a,/b
            cluster node add n3; cluster node remove n3                           | cluster disable --all
            resource create p ping host_list=a; resource create i ipaddr2 ip=::1 \
                    | resource create p ocf:pacemaker:ping host_list=a; resource create i ocf:heartbeat:IPaddr2 ip=::1
            """)
    void commandsHaveTheEffectOfSimplerOnes(String commands, String simpler) {
        CibDraft draft = read(SETUP + commands);

        assertThat(draft.problems()).isEmpty();
        assertThat(configuration(draft)).isEqualTo(configuration(read(SETUP + simpler)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cluster setup shop n1; cluster node add n2 addr=b                     | cluster setup shop n1 n2 addr=b
            host auth n1 addr=a n2 addr=b -p x; cluster setup shop n1 n2          | cluster setup shop n1 addr=a n2 addr=b
            cluster setup shop n1 n2; cluster link add n1=a n2=b options ping_interval=9 \
                    | cluster setup shop n1 addr=n1 addr=a n2 addr=n2 addr=b transport knet link linknumber=1 ping_interval=9
            cluster setup shop n1 addr=a addr=b; cluster link remove 1; cluster link update 0 n1=c | cluster setup shop n1 addr=c
            cluster setup --start --name shop n1 n2 --token 30000 --wait_for_all=0 \
                    | cluster setup --name shop n1 n2; cluster config update totem token=30000; quorum update wait_for_all=0
            cluster setup shop n1 n2 n3; stonith sbd enable; cluster node remove n3 \
                    | cluster setup shop n1 n2 quorum auto_tie_breaker=1; stonith sbd enable
            """)
    void corosyncCommandsHaveTheEffectOfOneSetup(String commands, String simpler) {
        assertThat(read(commands).problems()).isEmpty();
        assertThat(configuration(read(commands))).isEqualTo(configuration(read(simpler)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            +1st                                          | '1st' is not a valid id         | RESOURCES
            +b --group 2g                                 | '2g' is not a valid id          | RESOURCES
            +b password=sesame password=other             | password has two different      | RESOURCES
            +b password=open sesame                       | expects NAME=VALUE              | RESOURCES
            resource create b heartbeat:x:y               | is not an agent name            | RESOURCES
            resource enable a-clone b                     | no earlier command creates b  | PARAMETERS
            resource disable a-clone --safe               | --safe is not supported         | PARAMETERS
            constraint location a-clone prefers n1 n2=x   | must be an integer              | CONSTRAINTS
            constraint location a prefers n1              | a is in the clone a-clone       | CONSTRAINTS
            constraint order b then a-clone               | no earlier command creates b  | CONSTRAINTS
            resource ban a-clone                          | where the resource was running  | CONSTRAINTS
            resource ban a-clone n1 lifetime=PT1H         | depends on the time             | CONSTRAINTS
            node standby                                  | the node where it was run       | NODE_ATTRIBUTES
            node standby n1 n3                            | the cluster has no node n3      | NODE_ATTRIBUTES
            cluster node add n3 addr=a addr=b             | as many addresses               | NODES
            cluster cib-push backup.xml                   | no pcs command here builds      | RESOURCES
            booth create ip 192.0.2.9                     | does not support this           | RESOURCES
            """)
    void refusedCommandIsAnErrorAndChangesNothing(String command, String reason, ClusterPart affected) {
        String before = SETUP + "+a clone --disabled";
        CibDraft draft = read(before + "; " + command);

        assertThat(draft.problems()).singleElement().satisfies(problem -> {
            assertThat(problem.severity()).isEqualTo(Severity.ERROR);
            assertThat(problem.line()).isEqualTo(3);
            assertThat(problem.message()).contains(reason).doesNotContain("sesame");
        });
        assertThat(configuration(draft)).isEqualTo(configuration(read(before)));
        assertThat(draft.lines().affected()).contains(affected);
        assertThat(affected != ClusterPart.CONSTRAINTS || draft.lines().affected().size() == 1).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            +a; +b clone meta notify=true                 | applied to the primitive        | +a; +b meta notify=true clone
            +a; resource move a n2                        | Earlier releases leave          | +a
            +a; +b; tag create t a b; resource delete b   | as pcs 0.12 does                | +a; tag create t a
            +a; +b clone; constraint order set a b-clone setoptions id=o; resource delete b | as pcs 0.12 does \
                    | +a; constraint order set a setoptions id=o
            +a; resource create b Dummy                   | to be ocf:heartbeat:Dummy       | +a; resource create b ocf:heartbeat:Dummy
            """)
    void effectThatDependsOnTheReleaseHasAWarning(String commands, String warning, String simpler) {
        assertThat(read(commands).problems()).singleElement().satisfies(problem -> {
            assertThat(problem.severity()).isEqualTo(Severity.WARNING);
            assertThat(problem.message()).contains(warning);
        });
        assertThat(configuration(read(commands))).isEqualTo(configuration(read(simpler)));
    }

    @Test
    void permissionOnAnUndefinedIdHasAWarning() {
        assertThat(read("+a; acl role create r read id a; acl role create s read id b").problems()).singleElement().satisfies(problem -> {
            assertThat(problem.severity()).isEqualTo(Severity.WARNING);
            assertThat(problem.line()).isEqualTo(3);
        });
    }

    @Test
    void changeToAResourceFromElsewhereMakesResourcesUnknown() {
        CibDraft draft = read("+a; resource update other state=/x");

        assertThat(read("+a").unknown()).doesNotContain(ClusterPart.RESOURCES);
        assertThat(draft.unknown()).contains(ClusterPart.RESOURCES);
        assertThat(draft.problems()).singleElement().satisfies(problem -> {
            assertThat(problem.line()).isEqualTo(2);
            assertThat(problem.message()).contains("No earlier command creates other");
        });
    }

    @Test
    void sessionKeepsItsQuorumDevice() {
        Answer answer = Answer.typing("""
                [root@n1 ~]# pcs cluster setup shop n1 n2
                [root@n1 ~]# pcs quorum device add model net host=arbiter9 algorithm=ffsplit
                [root@n1 ~]# pcs property set stonith-enabled=false
                """, "import", "-", "-o", "-");

        assertThat(answer.out()).contains("arbiter9").doesNotContain("two_node");
    }

    @Test
    void corosyncCommandsWithoutSetupChangeAnExistingDesign() throws Exception {
        String changes = "quorum device add model net host=q algorithm=ffsplit; quorum update wait_for_all=1; "
                + "cluster config update totem token=9000";
        Design existing = Importer.read(List.of(new NamedText("setup", script(SETUP + "+a"))), false).design();
        var imported = Importer.read(List.of(new NamedText("changes", script(changes))), false);

        assertThat(imported.hasCorosync()).isFalse();
        for (Design design : List.of(imported.design(), Importer.drifted(existing, imported))) {
            assertThat(design.topology().quorumDevice()).isPresent();
            assertThat(design.topology().cluster().corosync().totem()).containsEntry("token", "9000");
            assertThat(design.topology().cluster().corosync().quorum()).containsEntry("wait_for_all", "1").doesNotContainKey("two_node");
        }
    }

    @Test
    void nodesCanBeAddedWithoutSetup() {
        Answer answer =
                Answer.typing(script("cluster node add n3; cluster node add-remote r1 192.0.2.9; +vm; cluster node add-guest g1 vm"),
                        "import", "-", "-o", "-");

        assertThat(answer.out()).contains("n3", "192.0.2.9", "remote-node: g1").containsPattern("unknown:\\W+nodes");
    }
}
