package org.quorate.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.FixedDesigns;
import org.quorate.advice.recovery.ClusterCommands;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.importing.Importer;
import org.quorate.importing.NamedText;
import org.quorate.model.Corosync;
import org.quorate.model.Design;
import org.quorate.model.Scenario;
import org.quorate.report.AcceptanceTest.Line;
import org.quorate.report.AcceptanceTest.Stage;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;

class AcceptanceTestsTest {

    private static List<AcceptanceTest> tests(Design design) {
        return AcceptanceTests
                .of(Review.of(design, DesignText.print(design, Comments.NONE), Optional.empty(), new Checker(RuleCatalogue.standard())));
    }

    private static AcceptanceTest test(List<AcceptanceTest> tests, String title) {
        return tests.stream().filter(test -> test.title().equals(title)).findFirst().orElseThrow();
    }

    private static Stream<String> deeds(AcceptanceTest test) {
        return test.stages().stream().flatMap(stage -> stage.deeds().stream())
                .map(deed -> deed.node().map(node -> node + "# ").orElse("") + deed.text());
    }

    private static List<String> lines(Stage stage) {
        return stage.lines().stream().map(Line::text).toList();
    }

    @Test
    void eachStepOfAScenarioIsPlayed() {
        AcceptanceTest test = test(tests(FixedDesigns.named("three-node-remotes-guests")),
                "A node fails while another is in standby");
        assertThat(deeds(test)).containsExactly("pcs node standby node2", "node1# echo c > /proc/sysrq-trigger");
        assertThat(lines(test.stages().getFirst())).containsExactly("guest3 migrates live to node1.");
        assertThat(lines(test.stages().getLast())).startsWith("node1 is fenced by node2 with fence-node1 (level 1).");
    }

    @Test
    void aNodeThatWasShutDownIsStartedAgain() {
        Design design = Designs.cluster().nodes(3).fenceEach().resource("web").design().withScenarios(List.of(new Scenario("Update", "",
                List.of(List.of("shutdown:node1"), List.of("return:node1"), List.of("node1"), List.of("return:node1")),
                Scenario.Expectation.NONE)));
        assertThat(deeds(test(tests(design), "Update"))).startsWith("pcs cluster stop node1", "pcs cluster start node1").last().asString()
                .startsWith("Wait until node1 has rebooted");
    }

    @Test
    void harmlessOnesComeFirstAndNothingIsTestedTwice() {
        List<String> titles = tests(FixedDesigns.named("three-node-remotes-guests")).stream()
                .map(AcceptanceTest::title).toList();
        assertThat(titles).startsWith("The cluster is stable", "Every node can be fenced", "A power feed fails")
                .endsWith("A cluster switch fails, then the other")
                .contains("A service crashes", "A node fails and rejoins", "A cluster node is isolated from the others",
                        "The first fencing level of a node fails", "A remote node fails")
                .doesNotContain("A cluster node fails");
    }

    @Test
    void aFailureThatHitsManyIsToldInAFewLines() {
        List<AcceptanceTest> tests = tests(FixedDesigns.named("scale-out-16-64-64"));
        assertThat(tests).flatExtracting(AcceptanceTest::stages).allSatisfy(stage -> assertThat(stage.lines()).hasSizeBetween(1, 6));
        assertThat(lines(test(tests, "A cluster switch fails, then the other").stages().getLast()))
                .contains("node01 to node16 are fenced.");
        assertThat(lines(test(tests, "Every node can be fenced").stages().getFirst()))
                .containsExactly("node01 to node16, one at a time: each node is fenced, and the command succeeds.");
    }

    @Test
    void aLossIsNotExpectedBeforeItsNodeIsFenced() {
        Designs confined = Designs.cluster().nodes(3).fenceEach().remote("remote1").operation("remote1", "monitor", "10s")
                .fence("fence-remote1", "fence_ipmilan", "remote1").param("fence-remote1", "ip", "10.0.9.61")
                .resource("db", "ocf:pacemaker:Dummy").confine("db", "remote1");
        List<Line> lines = test(tests(confined.design()), "A remote node fails").stages().getFirst().lines();
        Line fenced = lines.stream().filter(line -> line.text().startsWith("remote1 is fenced")).findFirst().orElseThrow();

        assertThat(lines).filteredOn(line -> line.text().startsWith("db stays stopped")).singleElement()
                .returns(fenced.typical(), Line::typical).returns(fenced.bound(), Line::bound);
    }

    @Test
    void anAddressHasNoProcesses() {
        Designs address = Designs.cluster().nodes(3).fenceEach().resource("ip", "ocf:heartbeat:IPaddr2").param("ip", "ip", "10.0.0.9");
        assertThat(deeds(test(tests(address.design()), "A service crashes"))).singleElement().asString()
                .endsWith("# ip -o address show to 10.0.0.9 | awk '{print $4, \"dev\", $2}' | xargs ip address del");
        Designs both = address.resource("db", "ocf:heartbeat:pgsql");
        assertThat(deeds(test(tests(both.design()), "A service crashes"))).singleElement().asString().contains("postmaster.pid");
    }

    @Test
    void theWordsOfCrmshWhereThatIsAtHome() {
        Designs suse = Designs.cluster().nodes(2).fence("sbd", "external/sbd", "node1", "node2").sbd("/dev/disk/by-id/a");
        assertThat(tests(suse.design())).flatExtracting(test -> deeds(test).toList()).contains("crm status full", "crm node fence NODE")
                .noneMatch(deed -> deed.contains("pcs"));
    }

    /// node1 and node2 wait for random times: a test that names one of them fails half of the time
    @Test
    void whoeverIsLeftPassesTheTest() {
        Designs random = Designs.cluster().hosts(2).fenceEach().param("fence-node1", "pcmk_delay_max", "15s")
                .param("fence-node2", "pcmk_delay_max", "15s").resource("db", "ocf:heartbeat:pgsql");
        assertThat(lines(test(tests(random.design()), "A cluster node is isolated from the others").stages().getFirst()))
                .containsExactly("Either node1 or node2 is fenced. Both results pass.", "The services run in the surviving partition.");
    }

    @Test
    void servicesAreKilledByTheirPidFile() {
        Designs designs =
                Designs.cluster().nodes(3).fenceEach().resource("ip", "ocf:heartbeat:IPaddr2").resource("db", "ocf:heartbeat:pgsql");
        assertThat(deeds(test(tests(designs.design()), "A service crashes"))).singleElement().asString()
                .endsWith("# pkill -KILL -F /var/lib/pgsql/data/postmaster.pid");
    }

    @Test
    void aServiceIsKilledWhereItRunsAtThatStep() {
        Design design = Designs.cluster().nodes(3).fenceEach().resource("db", "ocf:heartbeat:pgsql").operation("db", "monitor", "10s")
                .location("db", "node1", "100").location("db", "node3", "50").group("stack", "db").design().withScenarios(List.of(
                        new Scenario("Moved", "", List.of(List.of("standby:node1"), List.of("crash:stack")), Scenario.Expectation.NONE)));
        assertThat(deeds(test(tests(design), "Moved"))).last().asString().startsWith("node3# pkill");
    }

    /// People paste these lines into a shell of root.
    @Test
    void namesStayTextInCommands() {
        Designs odd = Designs.cluster().hosts(3).fenceEach().resource("vm", "ocf:heartbeat:VirtualDomain")
                .param("vm", "config", "/etc/libvirt/qemu/shop;reboot.xml").meta("vm", "remote-node", "guest");
        assertThat(tests(odd.design())).flatExtracting(test -> deeds(test).toList()).filteredOn(deed -> deed.contains("reboot"))
                .isNotEmpty().allMatch(deed -> deed.endsWith("virsh destroy 'shop;reboot'"));
        assertThat(new ClusterCommands(false).standby("a; reboot", true)).isEqualTo("pcs node standby 'a; reboot'");
    }

    @Test
    void theCrashOfABundleWithoutAPrimitiveHasAnAction() throws Exception {
        String script = Files.readString(Path.of("src/test/resources/cases/recovery/one-container.sh"));
        Design design = Importer.read(List.of(new NamedText("setup.sh", script)), false).design()
                .withScenarios(List.of(new Scenario("Crash", "", List.of(List.of("crash:wiki@alder")), Scenario.Expectation.NONE)));
        assertThat(deeds(test(tests(design), "Crash"))).containsExactly("Kill the container of wiki on alder.");
    }

    @Test
    void theQuorumDeviceIsStopped() {
        Designs two = Designs.cluster().nodes(2).fenceEach().qdevice("ffsplit").qdeviceNet("host", "arbiter");
        AcceptanceTest test = test(tests(two.design()), "The quorum device fails");
        assertThat(deeds(test)).containsExactly("arbiter# systemctl stop corosync-qnetd");
        assertThat(lines(test.stages().getFirst())).containsExactly("Quorum is kept. No resource stops or moves.");
    }

    @Test
    void eachLinkIsCutAtItsOwnPortAndInItsOwnProtocol() {
        Designs six = Designs.cluster().nodes(2).fenceEach().addresses("node1", "2001:db8::1", "2001:db8:1::1")
                .addresses("node2", "2001:db8::2", "2001:db8:1::2").corosync(corosync -> corosync
                        .withLinks(List.of(new Corosync.Link(1, Optional.empty(), Map.of("mcastport", "5500")))));
        List<AcceptanceTest> tests = tests(six.design());
        assertThat(deeds(test(tests, "Two Corosync links fail, one at a time"))).containsSubsequence(
                "Only if corosync-cfgtool -s shows all links of the node as connected:",
                "node1# ip6tables -I INPUT ! -i lo -p udp --dport 5405 -j DROP",
                "node1# ip6tables -D INPUT ! -i lo -p udp --dport 5405 -j DROP",
                "node1# ip6tables -I INPUT ! -i lo -p udp --dport 5500 -j DROP");
        assertThat(deeds(test(tests, "A cluster node is isolated from the others"))).allMatch(deed -> deed.contains("--dport 5405:5500"));
    }

    @Test
    void theNodeThatDiesRunsSomethingAndWhatIsStoppedIsNotAskedFor() {
        List<AcceptanceTest> tests = tests(Designs.cluster().nodes(3).fenceEach().resource("web").location("web", "node2", "100")
                .resource("old").meta("old", "target-role", "Stopped").design());
        assertThat(deeds(test(tests, "A cluster node fails"))).containsExactly("node2# echo c > /proc/sysrq-trigger");
        assertThat(lines(tests.getFirst().stages().getFirst())).anyMatch(line -> line.contains("every resource except old is running"));
    }
}
