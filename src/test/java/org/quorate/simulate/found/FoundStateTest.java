package org.quorate.simulate.found;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.analysis.Facts;
import org.quorate.simulate.Placement;
import org.quorate.simulate.StartState;
import org.quorate.simulate.Status;
import org.quorate.simulate.schedule.FailedOperation;

class FoundStateTest {

    private static List<String> entries(FoundCibs cib) throws Exception {
        return cib.found().entries().stream().map(FoundEntry::text).toList();
    }

    @Test
    void aLostNodeAndItsStrandedRemoteNodeWaitForFencing() throws Exception {
        FoundState found = FoundCibs.lostNode().found();

        assertThat(found.nodes()).containsOnly(entry("node1", NodeCondition.ONLINE), entry("node2", NodeCondition.UNCLEAN),
                entry("node3", NodeCondition.ONLINE), entry("remote1", NodeCondition.UNCLEAN));
        assertThat(found.placement().node("app")).contains("remote1");
        assertThat(found.placement().node("remote1")).contains("node2");
        assertThat(found.entries()).extracting(FoundEntry::text).containsExactly(
                "remote1 is unclean and cannot be fenced. Cause: no cluster node can take over the connection to the node. "
                        + "Fencing fails because no fence device targets remote1.",
                "app is blocked. Last active on remote1. Recovery waits for fencing.",
                "node2 is unclean and waits for fencing. Cause: the node left the cluster unexpectedly.");
        assertThat(found.headline())
                .isEqualTo("remote1 is unclean and cannot be fenced. app is blocked. node2 is unclean and waits for fencing.");
    }

    @Test
    void viewsShowThePlacementBeforeTheRecovery() throws Exception {
        Facts facts = FoundCibs.lostNode().withDeviceForRemote().facts();

        assertThat(StartState.of(facts).name()).isEqualTo("As found");
        assertThat(StartState.of(facts).present().node("app")).contains("remote1");
        assertThat(Placement.estimate(facts).node("app")).contains("node3");
        assertThat(FoundState.of(facts).orElseThrow().onUncleanNodes()).containsOnly(entry("app", List.of("remote1")));
    }

    @Test
    void itIsKnownWhenPredictionsUseAFreshStart() throws Exception {
        Facts found = FoundCibs.lostNode().facts();
        Facts design = Facts.of(found.topology(), Status.ifHealthy(found.observed()));

        assertThat(StartState.of(design).name()).isEqualTo("All nodes up");
        assertThat(FoundState.of(design).orElseThrow().blocked())
                .containsExactly(new BlockedResource("app", "remote1", BlockedResource.Cause.FENCING));
        assertThat(FoundState.of(Facts.of(found.topology()))).isEmpty();
    }

    @Test
    void withoutQuorumALostNodeCannotBeFenced() throws Exception {
        FoundState found = FoundCibs.lostNode().withDeviceForRemote().with("have-quorum=\"1\"", "have-quorum=\"0\"").found();

        assertThat(found.headline()).startsWith("The cluster has no quorum. node2 is unclean and cannot be fenced.");
        assertThat(found.fencing("node2").orElseThrow().obstacle()).contains("the cluster has no quorum");
    }

    @Test
    void aNodeWaitsBehindOneThatCannotBeFenced() throws Exception {
        FoundState found = FoundCibs.lostNode().withDeviceForRemote().with("value=\"node2\"", "value=\"node1\"").found();

        assertThat(found.fencing("remote1").orElseThrow().obstacle().orElseThrow()).startsWith("fencing is queued behind node2");
    }

    @Test
    void aFailedStopRequiresFencing() throws Exception {
        FoundCibs cib = FoundCibs.lostNode().withNode2Online().withDeviceForRemote().withFailed("stop", 0);

        assertThat(cib.found().failures()).containsExactly(new FailedOperation("app", "stop", "remote1", true, true, "", Optional.empty()));
        assertThat(entries(cib)).containsExactly("remote1 is unclean and waits for fencing. Cause: the stop of app has failed.",
                "app has failed. The stop failed on remote1.");
    }

    @Test
    void withoutFencingAFailedStopBlocksTheResource() throws Exception {
        FoundCibs cib = FoundCibs.lostNode().withNode2Online().withFailed("stop", 0).with("name=\"stonith-enabled\" value=\"true\"",
                "name=\"stonith-enabled\" value=\"false\"");

        assertThat(entries(cib)).containsExactly("app is blocked. Recovery on remote1 needs a repair and a cleanup.");
    }

    @Test
    void aFailureThatIsRecoveredIsNotCurrent() throws Exception {
        FoundCibs failed = FoundCibs.lostNode().withNode2Online().withFailed("monitor", 10_000);
        FoundCibs recovered = failed.with("call-id=\"3\"", "call-id=\"1\"");

        assertThat(failed.found().headline()).isEqualTo("app has failed.");
        assertThat(recovered.found().hasFailure()).isFalse();
        assertThat(entries(recovered)).containsExactly("app has an earlier failure. The monitor failed on remote1.");
    }

    @Test
    void aStrandedNodeWithoutResourcesIsFencedOnlyIfAProbeIsMissing() throws Exception {
        FoundCibs stopped = FoundCibs.lostNode().with("\"app_start_0\" operation=\"start\"", "\"app_stop_0\" operation=\"stop\"");
        FoundCibs unprobed = stopped.with("</resources>",
                "<primitive id='new' class='ocf' provider='pacemaker' type='Dummy'/></resources>");

        assertThat(stopped.found().fencing("remote1")).isEmpty();
        assertThat(unprobed.found().fencing("remote1")).isPresent();
    }

    @Test
    void theFailureThatMakesARemoteNodeUncleanIsCurrent() throws Exception {
        FoundCibs cib = FoundCibs.read("lost-remote.xml");

        assertThat(entries(cib)).contains("The connection to edge has failed. The monitor failed on ash at 2027-01-03 18:13:20 UTC: "
                + "timed out (No answer from the peer).");
        assertThat(entries(cib.with("No answer from the peer", "login&#10;with password=hunter2")).toString())
                .contains("(login with password=(secret))").doesNotContain("hunter2");
    }

    @Test
    void aServiceThatReturnsToItsRemoteNodeIsInterruptedTwice() throws Exception {
        FoundCibs cib = FoundCibs.lostNode().withNode2Online().withDeviceForRemote().withFailed("stop", 0);

        assertThat(cib.found().recovery().remarks()).map(RecoveryOutlook.Remark::text)
                .contains("app starts on another node first, which causes a second interruption.");
    }

    @Test
    void theRecoveryStatesThatItAssumesFencing() throws Exception {
        FoundCibs cib = FoundCibs.read("lost-remote.xml").with("<cib ", "<cib execution-date='1799000900' ");

        assertThat(cib.found().recovery().text()).contains("Pacemaker fences edge; moves ledger. This assumes that the fencing succeeds. "
                + "'pcs stonith history' shows failed attempts.");
        assertThat(StartState.of(cib.facts()).imported().orElseThrow().stopped()).as("the time of the reconnection has passed")
                .singleElement().satisfies(edge -> assertThat(edge.retryAt()).isEmpty());
    }

    @Test
    void aMissingAgentKeepsAResourceOffItsNode() throws Exception {
        String agent = "<primitive id='new' class='ocf' provider='pacemaker' type='Dummy'/></resources>";
        String onlyNode3 = "<rsc_location id='only' rsc='new' node='node3' score='1' resource-discovery='exclusive'/></constraints>";
        FoundCibs cib = FoundCibs.lostNode().withNode2Online().with("</resources>", agent).with("</constraints>", onlyNode3)
                .withHistory("node3", "new", "monitor", 0, 5);

        assertThat(cib.found().recovery().started()).doesNotContain("new");
        assertThat(Placement.estimate(cib.facts()).node("new")).isEmpty();
    }

    @Test
    void aHealthyClusterHasNoEntry() throws Exception {
        assertThat(FoundCibs.lostNode().withNode2Online().found().headline()).isEqualTo("All nodes are online, and nothing has failed.");
    }
}
