package org.quorate.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.report.ClusterReviewTest.section;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.cli.Answer;

/// The parts of a report agree with each other and with the commands.
@Tag("wording")
class ConsistentReviewTest {

    private static final String CIB = """
            <cib validate-with="pacemaker-3.9" crm_feature_set="3.16.2" epoch="5" num_updates="0" admin_epoch="0" have-quorum="1"
             dc-uuid="1"><configuration><crm_config/>
            <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/><node id="3" uname="n3"/></nodes>
            <resources>%s</resources><constraints>%s</constraints></configuration><status>
            <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"/>
            <node_state id="3" uname="n3" in_ccm="true" crmd="online" join="member" expected="member"/>
            <node_state id="2" uname="n2" in_ccm="false" crmd="offline" join="down" expected="member">%s</node_state>%s
            </status></cib>
            """;

    /// n2 waits for fencing. Each cluster node has two devices and no levels, and the remote node has a device with unknown targets.
    private static String recovering = "";
    /// n2 hosts a guest node. The fence devices lack their connection settings.
    private static String stuck = "";
    private static String fixedInStuck = "";

    @BeforeAll
    static void review(@TempDir Path folder) throws IOException {
        String database = "<clone id='db-clone'>%s%s</clone>".formatted(pairs("meta", "db-clone", "promotable=true"),
                primitive("db", "ocf' provider='pacemaker", "Stateful", ""));
        String resources = devices("ip=192.0.2.1", "username=u", "password=****") + dummy("app", "")
                + primitive("any", "stonith", "fence_of_our_own", "") + primitive("r1", "ocf' provider='pacemaker", "remote", "")
                + "<clone id='web-clone'>%s</clone>".formatted(dummy("web", "")) + database;
        recovering = ClusterReviewTest.report(Files.writeString(folder.resolve("recovering.xml"),
                CIB.formatted(resources, "", history(started("app", "Dummy", "start"), started("db", "Stateful", "promote")), ""))
                .toString());

        String guest = "<node_state id='g1' uname='g1' remote_node='true' in_ccm='true'/>";
        String file = Files.writeString(folder.resolve("stuck.xml"),
                CIB.formatted(devices() + dummy("vm", pairs("meta", "vm", "remote-node=g1")), "",
                        history(started("vm", "Dummy", "start"), started("g1", "remote", "start")), guest)).toString();
        stuck = ClusterReviewTest.report(file);
        fixedInStuck = Answer.to("fix", "--dry-run", file).err();
    }

    private static String devices(String... settings) {
        StringBuilder devices = new StringBuilder();
        for (String node : new String[] {"n1", "n2", "n3"}) {
            String[] all = Stream.concat(Stream.of(settings), Stream.of("pcmk_host_list=" + node)).toArray(String[]::new);
            devices.append(primitive("bmc-" + node, "stonith", "fence_ipmilan", pairs("instance", "bmc-" + node, all)
                    .replace("192.0.2.1", "192.0.2." + node.charAt(1))));
        }
        return devices.toString();
    }

    private static String dummy(String name, String attributes) {
        return primitive(name, "ocf' provider='pacemaker", "Dummy", attributes);
    }

    private static String primitive(String name, String standard, String type, String attributes) {
        String monitor = "<operations><op id='%s-monitor' name='monitor' interval='10s' timeout='60s'/></operations>".formatted(name);
        return "<primitive id='%s' class='%s' type='%s'>%s%s</primitive>".formatted(name, standard, type, attributes, monitor);
    }

    private static String pairs(String kind, String owner, String... settings) {
        String pairs = Stream.of(settings).map(setting -> setting.split("=", 2))
                .map(pair -> "<nvpair id='%s-%s' name='%s' value='%s'/>".formatted(owner, pair[0], pair[0], pair[1]))
                .collect(Collectors.joining());
        return "<%1$s_attributes id='%2$s-%1$s'>%3$s</%1$s_attributes>".formatted(kind, owner, pairs);
    }

    private static String history(String... resources) {
        return "<lrm id='2'><lrm_resources>%s</lrm_resources></lrm>".formatted(String.join("", resources));
    }

    private static String started(String name, String type, String operation) {
        return """
                <lrm_resource id='%1$s' class='ocf' provider='pacemaker' type='%2$s'><lrm_rsc_op id='%1$s_last_0' operation='%3$s'
                 operation_key='%1$s_%3$s_0' call-id='2' rc-code='0' op-status='0' interval='0' transition-key='1:1:0:0'/></lrm_resource>
                """.formatted(name, type, operation);
    }

    @Test
    void aClusterWithAFailureIsNotReadyAndItsRecoveryIsOnPageOne() {
        assertThat(recovering).containsSubsequence("Pending recovery: ", "fences n2", "Not ready: the cluster must recover first",
                "##Worst risks").doesNotContain("Ready for");
    }

    @Test
    void unknownFencingIsNeitherAssumedNorPromised() {
        assertThat(recovering).contains("unknown for r1", "Fencing of n1 to n3 is assumed to work", "##Rolling upgrade")
                .doesNotContain("All nodes can be fenced");
    }

    @Test
    void devicesWithoutLevelsHaveNoOrder() {
        assertThat(section(recovering, "Fencing")).contains("in any order").doesNotContain("Tried", "left to right");
        assertThat(recovering).doesNotContain("first fencing level");
    }

    @Test
    void aCrashedInstanceDoesNotCountAsContinuing() {
        assertThat(recovering).contains("3 of 4 web");
        assertThat(section(recovering, "Tolerated failures")).contains("web-clone continues with 3 instances (4 after the recovery)");
    }

    @Test
    void aRoleOnAnUncleanNodeIsNotStatedAsPresent() {
        assertThat(section(recovering, "Nodes and resources")).contains("db (unclean, was promoted)");
    }

    @Test
    void maskedPasswordsAreNotSaidToBeInTheFile() {
        assertThat(recovering).contains("unless that copy masks them").doesNotContain("CIB contains the passwords");
    }

    @Test
    void anInstalledClusterNeedsNoPreparation() {
        assertThat(recovering).contains("##Acceptance tests").doesNotContainIgnoringCase("preparation checklist");
    }

    @Test
    void theSkippedRulesAreCountedInFull() {
        assertThat(stuck).containsPattern("\\d+ of the \\d+ skipped rules need the file");
    }

    @Test
    void aGuestNodeIsNotPoweredOff() {
        assertThat(stuck).contains("g1 is unclean", "Power off n2 manually");
    }

    @Test
    void aFencingErrorIsNotRepeatedAsAnOutage() {
        assertThat(section(stuck, "Worst risks")).contains("FEN-15").doesNotContain("cannot be fenced", "is blocked");
    }

    @Test
    void noFixIsPromisedThatTheCommandDoesNotApply() {
        long applied = fixedInStuck.lines().filter(line -> line.matches("[A-Z]+-\\d+ (?!needs).*")).count();

        assertThat(fixedInStuck).doesNotContain("FEN-15");
        assertThat(stuck).contains("Set the address, the user name and the password")
                .contains("quorate fix applies " + applied + " automatic");
    }

    @Test
    void aServiceThatMovesFromAHealthyHostIsExplained(@TempDir Path folder) throws IOException {
        String services = Stream.of("a", "b", "c").map(name -> dummy(name, "")).collect(Collectors.joining());
        String remote = primitive("r1", "ocf' provider='pacemaker", "remote", "");
        String slowFencing = primitive("bmc-r1", "stonith", "fence_ipmilan",
                pairs("instance", "bmc-r1", "ip=192.0.2.9", "pcmk_host_list=r1", "pcmk_delay_base=30s"));
        String bans = Stream.of("a", "b", "c")
                .map(name -> "<rsc_location id='ban-%1$s' rsc='%1$s' node='r1' score='-INFINITY'/>".formatted(name))
                .collect(Collectors.joining());
        Path file = Files.writeString(folder.resolve("loose.xml"),
                CIB.formatted(remote + services + devices("ip=192.0.2.1") + slowFencing, bans, "", ""));

        assertThat(ClusterReviewTest.report(file.toString())).containsPattern("balance the load: if host r1 fails[^.]*, \\w leaves n");
    }

    @Test
    void aPromotionThatMovesIsNoRestart(@TempDir Path folder) throws IOException {
        String resources = devices("ip=192.0.2.1") + dummy("vip", pairs("meta", "vip", "migration-threshold=1"))
                + "<clone id='db-clone'>%s%s</clone>".formatted(pairs("meta", "db-clone", "promotable=true"),
                        primitive("db", "ocf' provider='pacemaker", "Stateful", ""));
        String together = "<rsc_colocation id='with' rsc='vip' with-rsc='db-clone' with-rsc-role='Promoted' score='INFINITY'/>";
        Path file = Files.writeString(folder.resolve("promoted.xml"), CIB.formatted(resources, together, "", ""));

        assertThat(ClusterReviewTest.report(file.toString())).contains("Recovering vip also interrupts db-clone.");
    }

    @Test
    void everyBlockedServiceIsOnPageOne(@TempDir Path folder) throws IOException {
        StringBuilder resources = new StringBuilder(devices());
        StringBuilder onHost = new StringBuilder();
        StringBuilder guests = new StringBuilder();
        for (String name : new String[] {"a", "b", "c", "d", "e"}) {
            resources.append(dummy("vm-" + name, pairs("meta", "vm-" + name, "remote-node=g" + name))).append(dummy("app-" + name, ""));
            onHost.append(started("vm-" + name, "Dummy", "start")).append(started("g" + name, "remote", "start"));
            guests.append("<node_state id='g%1$s' uname='g%1$s' remote_node='true' in_ccm='true'>%2$s</node_state>".formatted(name,
                    history(started("app-" + name, "Dummy", "start"))));
        }
        String cib = CIB.formatted(resources, "", history(onHost.toString()), guests).replace("have-quorum=\"1\"", "have-quorum='0'");
        String report = ClusterReviewTest.report(Files.writeString(folder.resolve("guests.xml"), cib).toString());

        assertThat(report.substring(0, report.indexOf("Pending recovery"))).contains("n2 is unclean").containsPattern(
                "\\d more are blocked")
                .doesNotContain("app-a is blocked");
    }

    @Test
    void aPortThatIsNotKnownIsNamedInWords() {
        assertThat(FlowsSection.port("unknown/tcp")).isEqualTo("an unknown TCP port");
        assertThat(FlowsSection.port("5000/tcp")).isEqualTo("5000/tcp");
    }
}
