package org.quorate.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.Designs;
import org.quorate.RealTool.Outcome;
import org.quorate.export.ExportOptions;
import org.quorate.export.pcs.ChangeScript;
import org.quorate.export.pcs.PcsExporter;
import org.quorate.model.Design;

/// A build that is stopped at each of its stages says truly what has changed and how to go on or back; then change scripts lead the
/// finished cluster to another design. Each test begins where the one before has left the cluster.
@Tag("realcluster")
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ScriptsOnAClusterTest {
    private static final Map<String, String> ENVIRONMENT =
            Map.of("SECRET_BMC", "of the controllers", "HACLUSTER_PASSWORD", "hacluster", "REMOTE_TIMEOUT", "5", "HOME", "/root");
    private static final String SPECIFICATION = """
            {"cluster_name": "tiny", "mode": "bare", "pcsd": "all", "shim_fence": ["fence_ipmilan"],
             "networks": [{"cidr": "10.81.0.0/24", "gateway": "10.81.0.1", "nic": "eth0"}],
             "nodes": [{"name": "pine1", "addrs": ["10.81.0.11"], "bmc": "10.81.0.111"},
                       {"name": "pine2", "addrs": ["10.81.0.12"], "bmc": "10.81.0.112"}],
             "remotes": [{"name": "elm1", "addr": "10.81.0.31", "bmc": "10.81.0.131"}],
             "guests": [{"name": "fir1", "addr": "10.81.0.51", "vm": "vm1", "domain": "vm1", "config": "/etc/libvirt/qemu/vm1.xml"}]}
            """;
    private static final Pattern WAY_BACK = Pattern.compile("To roll back.*: (bash .* --back '.*')");
    private static final String YES = "to continue: =>yes";
    private static final String DELETE_LATE = "for name in late later; do pcs resource delete $name || true; done";
    private static final int CTRL_C = 130;

    @TempDir
    private static Path folder;

    private RealCluster cluster;
    private String wayBack = "";

    /// pcs does not support an empty value, so the guest's machine stands in the script as XML.
    private static Designs tiny() {
        return Designs.cluster().named("tiny").nodes("pine", 2).addresses("pine1", "10.81.0.11").addresses("pine2", "10.81.0.12")
                .fence("fence", "fence_ipmilan", "elm1").param("fence", "ip", "10.81.0.131").param("fence", "username", "admin")
                .param("fence", "password", "QUORATE-SECRET(bmc)").operation("fence", "monitor", "60s")
                .resource("elm1", "ocf:pacemaker:remote").param("elm1", "server", "10.81.0.31")
                .operation("elm1", "monitor", "10s", "timeout", "15s")
                .guest("vm1", "fir1").meta("vm1", "remote-addr", "10.81.0.51").param("vm1", "hypervisor", "qemu:///system")
                .operation("vm1", "start", "0s", "timeout", "90s").operation("vm1", "monitor", "10s", "timeout", "30s")
                .meta("vm1", "note", "").location("vm1", "elm1", "-INFINITY")
                .resource("web", "ocf:pacemaker:Dummy").operation("web", "monitor", "10s").confine("web", "fir1");
    }

    /// with changes that a running cluster takes
    private static Designs larger() {
        return tiny().totem("token", "5000").operation("web", "stop", "0s", "timeout", "90s").resource("mail", "ocf:pacemaker:Dummy")
                .confine("mail", "elm1");
    }

    private void write(Design design) {
        cluster.write("pine1", "/root/build.bash", new PcsExporter().export(design, ExportOptions.DEFAULT).text());
    }

    private Outcome script(String... answers) {
        return cluster.atTerminal("pine1", List.of(answers), ENVIRONMENT, "bash", "/root/build.bash");
    }

    private void assertDone(String command) {
        Outcome outcome = cluster.run("pine1", ENVIRONMENT, "sh", "-ec", "cd /root; " + command);
        assertThat(outcome.exit()).as(outcome.said()).isZero();
    }

    private static void assertStopped(Outcome outcome, int status, String... said) {
        assertThat(outcome.exit()).as(outcome.said()).isEqualTo(status);
        assertThat(outcome.output()).contains(said);
    }

    @BeforeAll
    void up() {
        cluster = RealCluster.up(folder, SPECIFICATION);
        write(tiny().design());
    }

    @AfterAll
    void down() {
        if (cluster != null) {
            cluster.close();
        }
    }

    /// On a busy machine pcs can finish its setup in spite of the Ctrl-C; what the script says has to fit what is on the host.
    @Test
    @Order(1)
    void beforeTheHostsAreACluster() {
        Outcome outcome = script(YES, "Sending 'corosync authkey=>^C");

        if (cluster.run("pine1", Map.of(), "grep", "-q", "cluster_name: tiny", "/etc/corosync/corosync.conf").exit() == 0) {
            assertStopped(outcome, CTRL_C, "Start again with: pcs cluster destroy --all");
            assertDone("pcs cluster destroy --all");
        } else {
            assertStopped(outcome, CTRL_C, "These hosts are not a cluster yet. Run the script again.");
        }
    }

    /// No later run takes half a cluster for a whole one: it has never run, or only its start was cut short.
    @Test
    @Order(2)
    void whileTheClusterIsFormed() {
        assertStopped(script(YES, "=>!until pgrep -f '[c]luster enable'; do :; done", "=>^C"), CTRL_C,
                "Start again with: pcs cluster destroy --all");
        assertStopped(script(), 1, "If the setup was interrupted, start again with: pcs cluster destroy --all");
        assertDone("pcs cluster destroy --all");

        Outcome starting = script(YES, "Waiting for node=>^C");
        assertStopped(starting, CTRL_C, "The cluster did not finish starting");
        assertThat(starting.output()).doesNotContain("Traceback");
        assertDone("systemctl is-enabled pacemaker; pcs cluster destroy --all");
    }

    @Test
    @Order(3)
    void byALostConnectionWhileNodesJoin() {
        assertStopped(script(YES, "elm1 has joined=>HUP"), 129, "elm1 has joined. It runs no resources until the final push.");

        assertDone(
                "grep -F 'Stopped while nodes were joining. Joined nodes run no resources yet; run the script again' tiny-*/log");
    }

    @Test
    @Order(4)
    void byAGuestWithoutPcsd() {
        assertDone("crm_resource --wait");
        cluster.pcsd("stop", "fir1");

        assertStopped(script(YES), 1, "Joining: fir1 ", "pcsd of fir1 does not answer at 10.81.0.51, port 2224.",
                "Nothing has been changed.");

        cluster.pcsd("start", "fir1");
    }

    @Test
    @Order(5)
    void whileItSettles() {
        Outcome outcome = script(YES, "Waiting until the cluster is stable=>^C");

        assertStopped(outcome, CTRL_C, "Stopped after the new configuration was applied.",
                "After a rollback, add them again with --keys-in-place.");
        wayBack = wayBack(outcome);
    }

    private static String wayBack(Outcome outcome) {
        Matcher printed = WAY_BACK.matcher(outcome.output());
        assertThat(printed.find()).isTrue();
        return printed.group(1);
    }

    @Test
    @Order(6)
    void theWayBackWorksAndTheNextRunNeedsNoTerminal() {
        assertDone("pcs resource config web");
        assertStopped(cluster.run("pine1", Map.of(), "sh", "-c", wayBack), 1, "- resource web", "- resource elm1", "> Stop ");
        assertDone(wayBack + " --replace; ! pcs resource config web");

        Outcome again = cluster.run("pine1", ENVIRONMENT, "bash", "/root/build.bash", "--keys-in-place");

        assertStopped(again, 0, "+ resource web", "Everything runs.");
    }

    /// It is stopped as the push begins, while it looks for the differences, and while it sends them.
    @Test
    @Order(7)
    void whileTheConfigurationIsPutInPlace() {
        List.of("[c]luster cib-push", "[c]rm_diff --orig", "[c]ibadmin --patch").forEach(this::assertAllOrNothingIsThere);
    }

    /// @param process a pattern that does not find the command in which it stands
    private void assertAllOrNothingIsThere(String process) {
        write(tiny().resource("late", "ocf:pacemaker:Dummy").resource("later", "ocf:pacemaker:Dummy").design());

        assertStopped(interruptedAt(process, 5), CTRL_C,
                "Stopped while the configuration was being applied: it is applied completely or not at all. Check with --plan.",
                "To roll back (shows a plan first): ");

        Outcome plan = cluster.run("pine1", ENVIRONMENT, "bash", "/root/build.bash", "--plan");
        assertThat(plan.exit()).as(plan.said()).isIn(0, 3);
        assertThat(plan.output()).contains(plan.exit() == 0 ? "Nothing to do" : "2 to add, 0 to change, 0 to remove.");
        assertDone(DELETE_LATE);
    }

    /// On a busy machine a short process can come and go between two looks.
    private Outcome interruptedAt(String process, int tries) {
        Outcome outcome = script(YES, "=>!until pgrep -f '" + process + "'; do "
                + "pgrep -f '^bash /root/build.bash' >/dev/null || { echo it was not seen; break; }; done", "=>^C");
        if (tries == 1 || !outcome.output().contains("it was not seen")) {
            return outcome;
        }
        assertDone(DELETE_LATE);
        return interruptedAt(process, tries - 1);
    }

    @Test
    @Order(8)
    void bySomebodyElsesChange() {
        write(larger().design());

        assertStopped(script("to continue: =>!pcs resource update web op stop interval=0s timeout=700s", "=>yes"), 1,
                "Changed outside this script since the plan: resource web.", "Stopped. Nothing has been changed.");

        assertDone("pcs resource config web | grep 700s; pcs resource op remove web stop");
    }

    @Test
    @Order(9)
    void changeScriptsLeadToTheNextDesign() {
        Design stopped = larger().quorum("wait_for_all", "0").design();
        cluster.write("pine1", "/root/change.bash",
                ChangeScript.of(tiny().design(), larger().design(), List.of(), ExportOptions.DEFAULT).text());
        cluster.write("pine1", "/root/outage.bash", ChangeScript.of(larger().design(), stopped, List.of(), ExportOptions.DEFAULT).text());

        assertDone("bash change.bash corosync; bash change.bash build; bash change.bash push; bash outage.bash outage");

        write(stopped);
        Outcome plan = cluster.run("pine1", ENVIRONMENT, "bash", "/root/build.bash", "--plan");
        assertStopped(plan, 0, "Nothing to do");
        assertThat(plan.output()).doesNotContain("corosync.conf");
    }

    @Test
    @Order(10)
    void aClusterNodeThatIsMissingIsLeftToAChangeScript() {
        write(larger().node("pine3").addresses("pine3", "10.81.0.13").design());

        assertStopped(script(), 1, "Not among the nodes of the cluster: pine3.", "Nothing has been changed.");
    }

    @Test
    @Order(11)
    void anAdditionThatStopsAServiceNeedsApproval() {
        write(larger().resource("off", "ocf:pacemaker:Dummy").meta("off", "target-role", "Stopped").order("off", "web").design());
        assertDone("crm_resource --wait; systemctl disable pacemaker");

        assertStopped(cluster.run("pine1", ENVIRONMENT, "bash", "/root/build.bash"), 1, "2 to add, 0 to change, 0 to remove.",
                "! This interrupts ", "does not start at boot on this node");

        assertDone("! pcs resource config off");
    }

    @Test
    @Order(12)
    void whoOnlyVerifiesHasChangedNothing() {
        assertDone("pcs resource ban web fir1");

        Outcome verified = cluster.run("pine1", ENVIRONMENT, "bash", "/root/build.bash", "--phase", "verify");

        assertThat(verified.said()).contains("! resource web is not running", "Nothing has been changed.");
    }

    /// The configuration is still the one of the plan, but a node takes resources again.
    @Test
    @Order(13)
    void byAMoveThatThePlanDidNotShow() {
        String standby = "crm_attribute --node pine2 --lifetime reboot --name standby ";
        Designs designs = larger().resource("late", "ocf:pacemaker:Dummy").location("late", "pine1", "100");
        write(designs.design());
        assertDone("pcs resource clear web; " + standby + "--update on; crm_resource --wait; bash build.bash --replace");
        write(designs.location("late", "pine2", "INFINITY").design());

        Outcome outcome = script("to continue: =>!" + standby + "--delete; while " + standby + "--query; do :; done", "=>yes");

        assertStopped(outcome, 1, "pine1 -> pine2 )  later", "The cluster has changed since the plan. Pacemaker would now also do this:",
                "Move late",
                "Nothing has been changed.");
        assertDone("! pcs cluster cib | grep loc-late-pine2");
    }

    @Test
    @Order(14)
    void byARemovalOfWhatIsNotManaged() {
        write(larger().design());
        assertDone("pcs resource unmanage late");

        assertStopped(script(), 1, "for removal, because they are unmanaged: late.", "Nothing has been changed.");

        assertDone("pcs resource manage late");
    }

    @Test
    @Order(15)
    void whileWhatIsRemovedStops() {
        assertStopped(script("to continue: =>remove", "to be removed have stopped=>^C"), CTRL_C, "To finish, run the script again");
        assertThat(cluster.run("pine1", ENVIRONMENT, "bash", "/root/build.bash", "--phase", "verify").said())
                .contains("An earlier run did not finish");

        Outcome finished = script("to continue: =>remove");

        assertStopped(finished, 0, "- resource late", "Everything runs.");
        assertDone(wayBack(finished) + " --plan | grep '> Start *late'");
    }

    @Test
    @Order(16)
    void bySomebodyElsesChangeWhileWhatIsRemovedStops() {
        write(larger().resource("slow", "ocf:pacemaker:Dummy").param("slow", "op_sleep", "10").design());
        assertDone("bash build.bash");
        write(larger().design());

        assertStopped(script("to continue: =>remove", "to be removed have stopped=>!crm_resource -r web --meta -p priority -v 7"), 1,
                "Changed outside this script since the plan: resource web.", "To finish, run the script again");
    }
}
