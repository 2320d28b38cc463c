package org.quorate.simulate.found;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.RealTool;
import org.quorate.simulate.StartState;
import org.quorate.simulate.schedule.CrmMon;
import org.quorate.simulate.schedule.ReportedStatus;

/// What the found state says of clone instances, connections, and the stops that are pending.
class LostInstancesTest {

    private static final String CLONE = """
            <clone id="db-clone"><meta_attributes id="c"><nvpair id="c1" name="promotable" value="true"/>
              <nvpair id="c2" name="clone-max" value="2"/></meta_attributes>
              <primitive id="db" class="ocf" provider="pacemaker" type="Stateful"/></clone>
            """;
    private static final String GUEST = """
            <primitive id="vm" class="ocf" provider="pacemaker" type="Dummy"><meta_attributes id="v">
              <nvpair id="v1" name="remote-node" value="guest1"/></meta_attributes>
              <operations><op id="v2" name="monitor" interval="10s" on-fail="stop"/></operations></primitive>
            """;
    private static final String ONLINE = "in_ccm='true' crmd='online' join='member' expected='member'";
    private static final String LOST = "in_ccm='false' crmd='offline' join='down' expected='member'";

    /// The nodes and fence devices of the lost-node case, with other resources and another status.
    private static FoundCibs cib(String resources, String... states) throws IOException {
        String text = FoundCibs.lostNode().text();
        return new FoundCibs(text.substring(0, text.indexOf("<primitive id=\"remote1\"")) + resources
                + "</resources><constraints/></configuration><status>" + String.join("", states) + "</status></cib>");
    }

    private static String node(int number, String state, String... histories) {
        return state("id='%d' uname='node%1$d' %s".formatted(number, state), histories);
    }

    private static String state(String attributes, String... histories) {
        return "<node_state %s><lrm><lrm_resources>%s</lrm_resources></lrm></node_state>".formatted(attributes, String.join("", histories));
    }

    private static String history(String resource, String type, String operation, boolean hasFailed) {
        String entry = """
                <lrm_rsc_op id="%1$s_%2$s" operation_key="%1$s_%2$s_%3$d" operation="%2$s" interval="%3$d" call-id="%4$d" rc-code="%5$d"
                  op-status="0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" crm_feature_set="3.16.2"/>
                """;
        return "<lrm_resource id='%s' class='ocf' provider='pacemaker' type='%s'>%s%s</lrm_resource>".formatted(resource, type,
                entry.formatted(resource, operation, 0, 2, 0), hasFailed ? entry.formatted(resource, "monitor", 10_000, 3, 1) : "");
    }

    private static String db(String operation) {
        return history("db", "Stateful", operation, false);
    }

    private static FoundCibs withoutQuorum() throws IOException {
        return cib(CLONE, node(1, ONLINE, history("db", "Stateful", "promote", true)), node(2, LOST, db("start")), node(3, LOST))
                .with("have-quorum=\"1\"", "have-quorum=\"0\"");
    }

    private static FoundCibs withLostGuest() throws IOException {
        return cib(CLONE + GUEST, node(1, ONLINE, db("promote")), node(3, ONLINE),
                node(2, ONLINE, history("vm", "Dummy", "start", true), history("guest1", "remote", "start", true)),
                state("id='guest1' uname='guest1' remote_node='true'", db("promote")));
    }

    private static List<String> entries(FoundCibs cib) throws Exception {
        return cib.found().entries().stream().map(FoundEntry::text).toList();
    }

    @Test
    void theStopOfTheLastWorkingInstanceIsSaidAndHidesNoFailure() throws Exception {
        assertThat(entries(withoutQuorum())).containsSubsequence(
                "db will stop, and no node takes over. Still active on node1. Cause: the cluster has no quorum.",
                "db is blocked. Last active on node2. Recovery waits for fencing.", "db has failed. The monitor failed on node1.");
        assertThat(withoutQuorum().found().headline()).startsWith("The cluster has no quorum. db will stop");
        assertThat(withoutQuorum().found().recovery().text())
                .contains("Pacemaker stops db on node1, which leaves no working instance. db stays blocked on the other nodes.");
    }

    @Test
    void aFrozenPartitionKeepsItsInstance() throws Exception {
        FoundCibs frozen = cib(CLONE, node(1, ONLINE, db("start")), node(2, LOST, db("start")), node(3, LOST))
                .with("have-quorum=\"1\"", "have-quorum=\"0\"")
                .with("<nvpair id=\"o1\"", "<nvpair id='q' name='no-quorum-policy' value='freeze'/><nvpair id=\"o1\"");

        assertThat(entries(frozen)).contains("db on node2 is blocked. Recovery waits for fencing. Other instances still run.")
                .noneMatch(entry -> entry.contains("will stop"));
    }

    @Test
    void aRunningResourceDoesNotStopBecauseItsAgentWouldRefuseAStart() throws Exception {
        FoundCibs cib = cib(CLONE + "<primitive id='dlm' class='ocf' provider='pacemaker' type='controld'/>", node(2, ONLINE),
                node(3, ONLINE), node(1, ONLINE, history("dlm", "controld", "start", false), history("db", "Stateful", "start", true)))
                .with("name=\"stonith-enabled\" value=\"true\"", "name=\"stonith-enabled\" value=\"false\"");

        assertThat(FoundBanner.of(cib.found(), _ -> true).state()).isEqualTo("db has failed. db has no promoted instance.");
    }

    @Test
    void everyObstacleToFencingIsNamed() throws Exception {
        FoundState found = withoutQuorum().with("<nvpair id=\"f2-ip\" name=\"ip\" value=\"192.0.2.2\"/>", "").found();

        assertThat(found.fencing("node2").orElseThrow().obstacle().orElseThrow()).contains("no quorum", "fence-node2 has no address");
        assertThat(found.fencing("node3").orElseThrow().obstacle()).contains("the cluster has no quorum");
    }

    @Test
    void aFenceDeviceThatNeedsAWaitingAddressIsADeadlock() throws Exception {
        String address = """
                <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2"><instance_attributes id="i">
                  <nvpair id="i1" name="ip" value="192.0.2.2"/></instance_attributes></primitive>
                """;

        FoundCibs cib = cib(address, node(1, ONLINE), node(2, LOST), node(3, ONLINE))
                .with("fence-node2\" class=\"stonith\" type=\"fence_ipmilan", "fence-node2\" class=\"stonith\" type=\"fence_compute")
                .with("id=\"f2-ip\" name=\"ip\" value=\"192.0.2.2", "id=\"f2-ip\" name=\"auth_url\" value=\"http://192.0.2.2:5000/v3");

        assertThat(entries(cib).getFirst())
                .endsWith("depends on vip, which is stopped. This is a deadlock: the start of vip waits for this fencing.");
    }

    @Test
    void aLostGuestCostsOnlyItsInstanceAndStaysDown() throws Exception {
        FoundState found = withLostGuest().found();

        assertThat(found.entries().getFirst().text()).startsWith("guest1 is unclean").endsWith("The node stays down after the fencing.");
        assertThat(entries(withLostGuest())).contains("The connection to guest1 has failed. The monitor failed on node2.",
                "db on guest1 counts as active until fencing. Other instances still run.");
        assertThat(FoundBanner.of(found, _ -> true).state()).doesNotContain("connection", "waits for recovery");
        assertThat(found.recovery().text().orElseThrow()).contains(". guest1 stays down.").endsWith(
                "This assumes that the fencing succeeds.");
    }

    @Test
    void theOnlyPromotedInstanceWaitsForRecovery() throws Exception {
        assertThat(entries(cib(CLONE, node(1, ONLINE, db("start")), node(2, LOST, db("promote")), node(3, ONLINE))))
                .contains("db on node2 waits for recovery. No other instance is promoted.");
    }

    @Test
    void aCloneThatStillAwaitsItsPromotionIsNamed() throws Exception {
        FoundCibs cib = cib(CLONE, node(1, ONLINE, db("start")), node(2, ONLINE, db("start")), node(3, ONLINE)).with("<constraints/>",
                "<constraints><rsc_location id='p' rsc='db-clone' role='Promoted' node='node1' score='100'/></constraints>");

        assertThat(entries(cib)).containsExactly("db has no promoted instance.");
    }

    @Test
    void theStatusNamesTheElectedDc() throws Exception {
        FoundCibs cib = FoundCibs.lostNode().with("dc-uuid=\"1\"", "dc-uuid=\"3\"");
        ReportedStatus status = StartState.of(cib.facts()).recovery().orElseThrow().status();

        assertThat(CrmMon.of(status.problem(), CrmMon.present(status))).anyMatch(line -> line.text().startsWith("Current DC: node3"));
    }

    static List<FoundCibs> failures() throws IOException {
        FoundCibs ignored = FoundCibs.lostNode().withNode2Online().withFailed("monitor", 10_000).with("interval=\"10s\"",
                "interval=\"10s\" on-fail=\"ignore\"");
        FoundCibs uncleanButOnline = FoundCibs.lostNode().withNode2Online().withFailed("stop", 0);
        return List.of(ignored, uncleanButOnline, withoutQuorum(), withLostGuest(), FoundCibs.lostNode().withNode2Online().withFailed(
                "stop", 0)
                .with("name=\"stonith-enabled\" value=\"true\"", "name=\"stonith-enabled\" value=\"false\""));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("failures")
    void theStatusListsResourcesAsPacemakerDoes(FoundCibs cib, @TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("cib.xml"), cib.text());
        RealTool.Outcome real = RealTool.require("crm_simulate").run(folder, "-x", file.toString());
        ReportedStatus status = StartState.of(cib.facts()).recovery().orElseThrow().status();

        List<String> expected = resources(real.output().lines().toList());
        assertThat(expected).as(real.said()).anyMatch(line -> line.contains("FAILED") || line.contains("failure ignored"));
        assertThat(resources(CrmMon.of(status.problem(), CrmMon.present(status)).stream().map(CrmMon.Line::printed).toList()))
                .containsExactlyElementsOf(expected);
    }

    private static List<String> resources(List<String> lines) {
        return lines.stream().map(String::strip).dropWhile(line -> !line.endsWith("Full List of Resources:")).skip(1)
                .filter(line -> !line.isEmpty()).toList();
    }

    /// crm_mon shows the VM as failed, and db as started in the guest.
    @Test
    void aGuestThatIsFencedForAResourceHasAFailedVmAndStillRunsTheOthers() throws Exception {
        String resources = """
                <primitive id="fs" class="ocf" provider="pacemaker" type="Dummy">
                  <operations><op id="f" name="monitor" interval="10s" on-fail="fence"/></operations></primitive>
                <primitive id="db" class="ocf" provider="pacemaker" type="Dummy"/>
                """;
        FoundCibs cib = cib(GUEST + resources, node(1, ONLINE), node(3, ONLINE),
                node(2, ONLINE, history("vm", "Dummy", "start", false), history("guest1", "remote", "start", false)),
                state("id='guest1' uname='guest1' remote_node='true'", history("fs", "Dummy", "start", true),
                        history("db", "Dummy", "start", false)));

        assertThat(entries(cib)).contains("vm has failed. Its guest node must be fenced.",
                "db waits for recovery. Still active on guest1 until the fencing.");
    }
}
