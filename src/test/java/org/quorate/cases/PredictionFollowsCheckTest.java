package org.quorate.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.RealTool;
import org.quorate.Stated;
import org.quorate.cli.CheckAnswer;
import org.quorate.cli.SimulateAnswer;

/// What `check` says cannot work does not work in `simulate` either.
class PredictionFollowsCheckTest {

    private static final String NODES = """
            node 1: a
            node 2: b
            primitive fence stonith:external/sbd
            """;
    private static final String COROSYNC = """
            totem {
                version: %s
                cluster_name: shop
            }
            quorum {
                provider: corosync_votequorum
            }
            nodelist {
                node {
                    name: a
                    nodeid: 1
                    ring0_addr: 192.0.2.1
                    %s
                }
                node {
                    name: b
                    nodeid: 2
                    ring0_addr: 192.0.2.2
                }
            }
            """;

    @ParameterizedTest
    @CsvSource({"'', false, true", "role=Promoted, true, false"})
    void aMonitorNoticesOnlyTheInstancesOfItsRole(String role, boolean ofPromoted, boolean ofOther) {
        String cluster = NODES + """
                primitive data ocf:pacemaker:Stateful op monitor interval=10s %s
                clone both data meta promotable=true
                location first both role=Promoted 100: a
                """.formatted(role);

        assertThat(SimulateAnswer.typing(cluster, "--do", "crash:data@a").resources("lost").isEmpty())
                .isEqualTo(ofPromoted);
        assertThat(SimulateAnswer.typing(cluster, "--do", "crash:data@b").resources("lost").isEmpty())
                .isEqualTo(ofOther);
    }

    @ParameterizedTest
    @CsvSource({"a b, true", "x y, false"})
    void postgresIsPromotedOnlyAmongNodesOfTheCluster(String list, boolean isPromoted) {
        String cluster = NODES + """
                primitive db ocf:heartbeat:pgsql params rep_mode=sync master_ip=192.0.2.9 restore_command=true node_list="%s"
                clone both db meta promotable=true notify=true
                """.formatted(list);

        assertThat(SimulateAnswer.typing(cluster).promoted()).hasSize(isPromoted ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource({"2, ring1_addr: 198.51.100.1, NET-02", "3, '', NET-20"})
    void whatCorosyncRefusesDoesNotComeUp(String version, String more, String rule) {
        SimulateAnswer answer = SimulateAnswer.typing(COROSYNC.formatted(version, more));

        answer.states("refusal", "Corosync");
        assertThat(CheckAnswer.typing(COROSYNC.formatted(version, more)).rules()).contains(rule);
        assertThat(answer.code()).isEqualTo(1);
    }

    @Test
    void crmVerifyIsNotAskedAboutACibThatIsNotKnown() {
        RealTool.require("corosync");

        CheckAnswer answer = CheckAnswer.typing(COROSYNC.formatted(2, ""), "--tools");

        assertThat(answer.errors()).hasSize(1);
        assertThat(answer.rules()).doesNotContain("crm_verify");
    }

    private static final String EXPORT = """
            node 1: n1
            node 2: n2
            node 3: n3
            primitive fence stonith:external/sbd
            primitive ex exportfs params directory=/srv fsid=1 clientspec=* wait_for_leasetime_on_stop=true op stop timeout=%d
            location home ex 100: n1
            """;

    @Test
    void aStopThatNeverHasTheTimeGetsItsNodeFenced() {
        SimulateAnswer inTime = SimulateAnswer.typing(EXPORT.formatted(120), "--do", "standby:n1");

        assertThat(SimulateAnswer.typing(EXPORT.formatted(20), "--do", "standby:n1").fenced())
                .containsExactly("n1 by n2 [fence] operation-failed");
        assertThat(inTime.fenced()).isEmpty();
        assertThat(inTime.states("timeline", "wait_for_leasetime_on_stop").seconds("stop", "typical")).containsExactly(92.5);
        CheckAnswer.typing(EXPORT.formatted(120)).only("RES-50").states("ex", "92s");
    }

    @Test
    void aClusterThatStartsAnewFencesWhoStaysAway() {
        String[] events = "--do shutdown:n3 --then shutdown:n2 --then shutdown:n1 --then return:n1 --then return:n2".split(" ");

        assertThat(SimulateAnswer.typing(EXPORT.formatted(120), events).fenced()).containsExactly("n3 by n1 [fence] unseen");
        assertThat(SimulateAnswer.typing(EXPORT.formatted(120) + "property startup-fencing=false\n", events).fenced()).isEmpty();
    }

    @Test
    void aNodeHasTheAddressOfItsHostOnlyOnce() {
        String design = """
                quorate: 2
                topology:
                  networks: [{name: ring0, purpose: cluster, subnet: 192.0.2.0/24}]
                  hosts: [{name: n1, ports: [{network: ring0, address: 198.51.100.1}]}]
                cluster: {name: shop, nodes: [{node: n1}]}
                """;

        assertThat(CheckAnswer.typing(design).json().path("findings").findValuesAsString("message"))
                .filteredOn(message -> message.contains("198.51.100.1")).singleElement()
                .satisfies(message -> Stated.assertIn(message, "n1", "ring0"));
    }

    @Test
    void aCircleThroughAClone() {
        String cluster = EXPORT.formatted(120)
                + "primitive a Dummy\nprimitive b Dummy\nclone c a\norder o Mandatory: b c\norder p Mandatory: c b\n";

        assertThat(SimulateAnswer.typing(cluster).resources("idle")).containsExactly("b ->- circle", "a:0 ->- circle");
    }

    @ParameterizedTest
    @CsvSource({"builtin", "crm_simulate"})
    void whatRunsInACircleDoesNotMove(String engine) {
        RealTool.require("crm_simulate");
        String started = """
                <lrm_resource id="%1$s" class="ocf" provider="pacemaker" type="Dummy">
                  <lrm_rsc_op id="%1$s_last_0" operation="start" call-id="2" rc-code="0" op-status="0" interval="0"
                    operation_key="%1$s_start_0" transition-key="2:1:0:00000000-0000-0000-0000-000000000000"/>
                </lrm_resource>""";
        String cib = """
                <cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" have-quorum="true"><configuration>
                <crm_config><cluster_property_set id="p"><nvpair id="s" name="stonith-enabled" value="false"/>
                </cluster_property_set></crm_config>
                <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/><node id="3" uname="n3"/></nodes>
                <resources><group id="g"><primitive id="a" class="ocf" provider="pacemaker" type="Dummy"/>
                <primitive id="b" class="ocf" provider="pacemaker" type="Dummy"/></group></resources>
                <constraints><rsc_order id="o" first="b" then="a"/></constraints></configuration><status>
                <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
                <lrm id="1"><lrm_resources>%s%s</lrm_resources></lrm></node_state>
                <node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member"/>
                <node_state id="3" uname="n3" in_ccm="true" crmd="online" join="member" expected="member"/>
                </status></cib>""".formatted(started.formatted("a"), started.formatted("b"));
        SimulateAnswer resting = SimulateAnswer.typing(cib, "--now", "--do", "standby:n1", "--engine", engine);
        SimulateAnswer lost = SimulateAnswer.typing(cib, "--now", "--fail", "n1", "--engine", engine);

        assertThat(resting.resources("blocked")).containsExactly("a n1>- deadlock", "b n1>- deadlock");
        assertThat(lost.resources("lost")).containsExactly("a n1>- circle", "b n1>- circle");
        assertThat(List.of(resting, lost)).extracting(SimulateAnswer::json).allSatisfy(json -> {
            assertThat(json.path("resources")).hasSize(2);
            assertThat(json.path("engine").asString()).matches(engine.equals("builtin") ? "builtin .estimate." : "crm_simulate \\S+");
            assertThat(json.path("loopsEstimated").asBoolean()).isEqualTo(engine.equals("crm_simulate"));
        });
    }

    @Test
    void aFailedStopWithoutFencingIsAWarning() {
        String cluster = "node 1: n1\nnode 2: n2\nprimitive a Dummy\nproperty stonith-enabled=false\n";

        assertThat(SimulateAnswer.typing(cluster, "--do", "stop-fails:a").warnings()).containsExactly("stop-blocked");
    }

    @Test
    void watchdogsAloneAreNotTakenForKnown(@TempDir Path folder) throws IOException {
        Path corosync = Files.writeString(folder.resolve("corosync.conf"),
                COROSYNC.formatted(2, "").replace("corosync_votequorum", "corosync_votequorum\n    two_node: 1"));
        String cluster = "node 1: a\nnode 2: b\nprimitive web Dummy\nproperty stonith-watchdog-timeout=10\n";

        CheckAnswer.typing(cluster, corosync.toString()).only("FEN-42").cites("SBD_DEVICE");
    }

    @Test
    void anOrderAgainstAGroupStartsNoneOfIt() {
        RealTool.require("crm_simulate");
        String cluster = EXPORT.formatted(120) + "primitive a Dummy\nprimitive b Dummy\ngroup g a b\norder o Mandatory: b a\n";

        assertThat(SimulateAnswer.typing(cluster).resources("idle")).containsExactly("a ->- circle", "b ->- circle");
        assertThat(SimulateAnswer.typing(cluster, "--do", "standby:n2", "--engine", "crm_simulate").resources("started")).isEmpty();
    }
}
