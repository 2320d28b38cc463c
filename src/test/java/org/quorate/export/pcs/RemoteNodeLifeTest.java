package org.quorate.export.pcs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Designs;
import org.quorate.RealTool.Outcome;
import org.quorate.diff.Comparison;
import org.quorate.diff.Hazards;
import org.quorate.export.ExportOptions;
import org.quorate.finding.LeftOut;
import org.quorate.model.Design;
import org.quorate.rules.Checker;
import org.quorate.rules.catalogue.RuleCatalogue;

/// The order in which remote and guest nodes are added, readdressed, renamed and removed. `YearOfChangesTest` proves it on a cluster.
class RemoteNodeLifeTest {

    @TempDir
    private Path folder;

    private static Designs cluster() {
        return Designs.cluster().named("lab").nodes(2).fence("f1", "fence_xvm").resource("web", "ocf:pacemaker:Dummy");
    }

    private static Designs withRemote(String name, String address) {
        return cluster().resource(name, "ocf:pacemaker:remote").param(name, "server", address);
    }

    private static Designs withVm() {
        return cluster().resource("vm", "ocf:heartbeat:VirtualDomain").param("vm", "config", "/etc/vm.xml");
    }

    private static Designs withGuest(String name, String address) {
        return withVm().meta("vm", "remote-node", name).meta("vm", "remote-addr", address);
    }

    private static List<String> steps(Designs before, Designs after) {
        return ChangeScript.of(before.design(), after.design(), List.of(), ExportOptions.DEFAULT).leftOut().stream().map(LeftOut::message)
                .toList();
    }

    private static void assertSteps(Designs before, Designs after, String... patterns) {
        assertThat(steps(before, after)).zipSatisfy(List.of(patterns), (step, pattern) -> assertThat(step).containsPattern(pattern));
    }

    @Test
    void aNewNodeGetsItsKeyFirst() {
        assertSteps(cluster(), withRemote("far", "10.0.0.31"), "^Before.*On far.*authkey.*certificates.*push first checks");
        assertSteps(withVm(), withGuest("inner", "10.0.0.51"), "^Before.*On inner.*restarts the VM. push first checks.* answers.$");
        assertSteps(cluster(), withGuest("inner", "10.0.0.51"), "^Before.*On inner.*push cannot check.*shut down the VM");
    }

    @Test
    void theOldAddressStaysUntilTheConnectionHasMoved() {
        assertSteps(withRemote("far", "10.0.0.31"), withRemote("far", "10.0.0.32"), "^Before.*Add the address 10.0.0.32.*keep 10.0.0.31",
                "^After.*pcs host auth far addr=10.0.0.32",
                "^After.*Remove the old address 10.0.0.31");
        assertSteps(withGuest("inner", "10.0.0.51"), withGuest("inner", "10.0.0.52"), "^Before.*Add the address 10.0.0.52",
                "^After.*permanent.*pcs resource restart vm", "^After.*pcs host auth inner", "^After.*Remove the old address 10.0.0.51");
    }

    @Test
    void whatPostponesTheRestartOfAConnectionEndsFirst() {
        UnaryOperator<Designs> unmanaged = design -> design.meta("far", "is-managed", "false").attribute("node2", "maintenance", "on");

        assertSteps(unmanaged.apply(withRemote("far", "10.0.0.31")), unmanaged.apply(withRemote("far", "10.0.0.32")), "^Before.*Add",
                "^Before.*pcs resource manage far", "^Before.*runs on node2.*pcs node unmaintenance node2", "^After.*pcs host auth",
                "^After.*Remove the old address 10.0.0.31.*only when 'ss -tn sport = :3121'");
        assertThat(steps(withGuest("inner", "10.0.0.51").property("maintenance-mode", "true"), withGuest("inner", "10.0.0.52")))
                .anyMatch(step -> step.matches("Before.*restart vm: pcs property unset maintenance-mode"));
    }

    @Test
    void theDaemonChangesItsPortWhileItIsDisconnected() {
        assertSteps(withRemote("far", "10.0.0.31"), withRemote("far", "10.0.0.31").param("far", "port", "3122"),
                "^Before.*PCMK_remote_port=3122", "^Before.*pcs resource disable far", "^Before.*restart pacemaker_remote",
                "^After.*pcs resource enable far");
        assertSteps(withGuest("inner", "10.0.0.51"), withGuest("inner", "10.0.0.51").meta("vm", "remote-port", "3122"),
                "^Before.*PCMK_remote_port=3122", "^Before.*pcs resource disable vm", "^After.*pcs resource enable vm");
    }

    @Test
    void onlyADaemonThatIsNoLongerUsedLosesItsKey() {
        assertSteps(withRemote("far", "10.0.0.31"), cluster(), "^After.*far.*stop and disable pacemaker_remote, and delete");
        assertSteps(withGuest("inner", "10.0.0.51"), withVm(), "^After.*inner.*stop and disable pacemaker_remote, and delete");
        assertSteps(withRemote("far", "10.0.0.31"), withRemote("near", "10.0.0.31"));
        assertSteps(withGuest("inner", "10.0.0.51"), withGuest("within", "10.0.0.51"));
        assertSteps(withRemote("far", "10.0.0.31"), withRemote("near", "near.lab"), "^Before.*On near",
                "^After.*Skip this step if that machine is now near");
    }

    @Test
    void aRemoteNodeBecomesAClusterNodeOnlyInTwoChanges() {
        assertThat(Hazards.of(withRemote("far", "10.0.0.31").design(), cluster().node("far").design()))
                .anySatisfy(hazard -> assertThat(hazard.instead()).startsWith("Make two changes"));
    }

    private static String warning(Designs before, Designs after) {
        Design old = before.location("web", "inner", "INFINITY").design();
        Design now = after.location("web", "inner", "INFINITY").design();
        return String.join(" ", Comparison.of(old, now, Optional.empty(), new Checker(RuleCatalogue.standard())).interruptions());
    }

    @Test
    void servicesThatStopWhileTheirNodeIsDisconnectedAreAnnounced() {
        Designs remote = withVm().resource("inner", "ocf:pacemaker:remote").param("inner", "server", "10.0.0.51");

        assertThat(warning(withGuest("inner", "10.0.0.51"), remote)).contains("web");
        assertThat(warning(withRemote("inner", "10.0.0.31"), withRemote("inner", "10.0.0.31").param("inner", "port", "3122")))
                .contains("web");
        assertThat(warning(withRemote("inner", "10.0.0.31"), withRemote("inner", "10.0.0.32"))).doesNotContain("web");
    }

    @Test
    void theHeaderNamesTheDisablingThatARenameEnds() {
        Design disabled = withRemote("far", "10.0.0.31").meta("far", "target-role", "Stopped").design();

        assertThat(ChangeScriptTest.ownPart(disabled, withRemote("near", "10.0.0.31").design()))
                .containsSubsequence("This change ends these settings", "resource far: target-role=Stopped");
    }

    @Test
    void theHeaderSaysToEndTheMaintenanceOfWhatIsRemoved() {
        Design inMaintenance = withRemote("far", "10.0.0.31").meta("far", "maintenance", "true").design();

        assertThat(ChangeScriptTest.ownPart(inMaintenance, cluster().design()))
                .containsSubsequence("#   1. Let Pacemaker manage far", "pcs resource meta far maintenance=", "bash THIS-FILE");
    }

    @ParameterizedTest
    @CsvSource({"maintenance, true", "is-managed, false"})
    void theCommandForAFenceDeviceIsOneThatPcs012DoesNotRefuse(String setting, String value) {
        Design unmanaged = cluster().fence("spare", "fence_ipmilan", "node1").meta("spare", setting, value).design();

        assertThat(ChangeScriptTest.ownPart(unmanaged, cluster().design()))
                .contains("after the removal: crm_resource --resource spare --meta --delete-parameter " + setting);
    }

    private ClusterOnAFile changing(Designs before, Designs after) throws IOException {
        return ClusterOnAFile.of(folder, before.design(),
                ChangeScript.of(before.design(), after.design(), List.of(), ExportOptions.DEFAULT).text());
    }

    /// The standby node keeps the history of the connection, and Pacemaker would fence a node that has only such a history.
    @Test
    void aRemovedNodeLosesItsEntryItsHistoryAndThenItsState() throws IOException {
        ClusterOnAFile cluster = changing(withRemote("far", "10.0.0.31"), cluster());

        Outcome outcome = cluster.run("""
                set -e
                started; live node standby node2
                cibadmin --create -o nodes --xml-text '<node id="far" uname="far" type="remote"/>'; live node standby far
                bash change.bash build; bash change.bash push""");

        assertThat(outcome.exit()).as(outcome.said()).isZero();
        assertThat(cluster.calls()).containsSubsequence("cib-push leaving.xml", "cib-push new.xml", "--refresh --resource far",
                "crm_node --force --remove far");
        assertThat(cluster.cib()).doesNotContain("<node id=\"far\"").containsOnlyOnce("name=\"standby\"");
        assertThat(outcome.output()).contains("delete /etc/pacemaker/authkey");
    }

    @Test
    void aNodeWhoseHistoryCannotBeReadKeepsItsState() throws IOException {
        ClusterOnAFile cluster = changing(withRemote("far", "10.0.0.31"), cluster());

        Outcome outcome = cluster.run("""
                echo '[[ $2 != --xpath ]] || exit 102; exec cibadmin "$@"' | stand_in cibadmin
                started; bash change.bash build; bash change.bash push""");

        assertThat(outcome.error()).contains("the status still lists far");
        assertThat(cluster.calls()).contains("cib-push new.xml").doesNotContain("crm_node");
    }

    @Test
    void aNodeWhoseConnectionHasNotClosedKeepsItsState() throws IOException {
        ClusterOnAFile cluster = changing(withGuest("inner", "10.0.0.51"), withVm());

        Outcome outcome = cluster.run("started; bash change.bash build; FROZEN=yes bash change.bash push");

        assertThat(outcome.error()).contains("the status still lists inner");
        assertThat(cluster.calls()).doesNotContain("crm_node");
    }

    @Test
    void aGuestNodeIsDisconnectedBeforeItsDaemonGetsAnotherName() throws IOException {
        ClusterOnAFile cluster = changing(withGuest("inner", "10.0.0.51"), withGuest("within", "10.0.0.51"));

        Outcome outcome = cluster.run("started; bash change.bash build; SKIP_REMOTE_CHECK=yes FROZEN=yes bash change.bash push");

        assertThat(outcome.error()).contains("Not removed, because still running: inner");
        assertThat(cluster.cib()).contains("<primitive id=\"vm\"").doesNotContain("remote-node", "within");
    }

    private static final String STANDBY_AND_BAN = """
            cibadmin --create -o nodes --xml-text '<node id="inner" uname="inner" type="remote"/>'
            live node standby inner; live resource ban web inner
            bash change.bash build live.xml""";

    private String built(Designs before, Designs after) throws IOException {
        Outcome outcome = changing(before, after).run(STANDBY_AND_BAN);
        assertThat(outcome.exit()).as(outcome.said()).isZero();
        return Files.readString(folder.resolve("new.xml"));
    }

    @Test
    void aGuestNodeWithAnEntryGetsANewAddress() throws IOException {
        assertThat(built(withGuest("inner", "10.0.0.51"), withGuest("inner", "10.0.0.52"))).contains("10.0.0.52", "name=\"standby\"");
    }

    @Test
    void standbyAndBansFollowARenameAndEndWithARemoval() throws IOException {
        assertThat(built(withGuest("inner", "10.0.0.51"), withGuest("within", "10.0.0.51")))
                .containsSubsequence("uname=\"within\"", "name=\"standby\"", "id=\"cli-ban-web-on-within\"").doesNotContain("\"inner\"");
        assertThat(built(withGuest("inner", "10.0.0.51"), withVm())).doesNotContain("standby", "cli-ban");
    }

    @Test
    void thePlanMovesNothingFromARemovedNodeOrToOneInStandby() throws IOException {
        Designs before = withRemote("far", "10.0.0.31").location("web", "far", "500").location("web", "node2", "100");
        Outcome removed = changing(before, cluster().location("web", "node2", "100"))
                .run("started; settle; live node standby node2; settle; bash change.bash build");
        Outcome renamed = changing(before, withRemote("near", "10.0.0.31").location("web", "near", "500").location("web", "node2", "100"))
                .run("""
                        started; cibadmin --create -o nodes --xml-text '<node id="far" uname="far" type="remote"/>'
                        live node standby far; settle; bash change.bash build""");

        assertThat(removed.output()).as(removed.said()).containsPattern("Move +web +\\( *node1 -> node2 *\\) +later");
        assertThat(renamed.output()).as(renamed.said()).containsPattern("Start +near").doesNotContainPattern("-> +near *\\)\n");
    }

    @Test
    void noServiceMovesToAGuestNodeThatIsRemovedToo() throws IOException {
        Designs before = withGuest("inner", "10.0.0.51").resource("far", "ocf:pacemaker:remote").param("far", "server", "10.0.0.31")
                .location("web", "far", "500").location("web", "inner", "100");

        Outcome outcome = changing(before, withVm()).run("started; settle; settle; bash change.bash build");

        assertThat(outcome.output()).as(outcome.said()).containsPattern("Move +web +\\( *far -> node").doesNotContain("-> inner");
    }

    @Test
    void aGuestNodeCanBecomeARemoteNode() throws IOException {
        Designs after = withVm().resource("inner", "ocf:pacemaker:remote").param("inner", "server", "10.0.0.51");

        Outcome outcome = changing(withGuest("inner", "10.0.0.51"), after).run("bash change.bash build live.xml");

        assertThat(outcome.exit()).as(outcome.said()).isZero();
        assertThat(Files.readString(folder.resolve("new.xml"))).contains("type=\"remote\"").doesNotContain("remote-node");
    }
}
