package org.quorate.simulate.whatif;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.simulate.whatif.placement.Turn;

/// A connection is never probed on remote and guest nodes, so its start waits for their fencing, as in the graphs of crm_simulate 2.1.5.
class HeldUpConnectionsTest {

    /// node1 holds the connection to far, where db runs. Only the given nodes have a fence device.
    private static Designs cluster(String... fenceable) {
        Designs designs = Designs.cluster().hosts(3).remote("far").location("far", "node1", "100").location("far", "node2", "50")
                .resource("db").confine("db", "far");
        List.of(fenceable).forEach(node -> designs.fenceAt("fence-" + node, "fence_ipmilan", node));
        return designs;
    }

    private static Designs withGuest(Designs designs) {
        return designs.guest("vm1", "guest1").location("vm1", "node1", "100");
    }

    private static List<Turn> turns(Designs designs, String... instances) {
        Outcome outcome = Play.on(designs).then("host:host1");
        return List.of(instances).stream().map(instance -> outcome.fate(instance).orElseThrow().turn()).toList();
    }

    @Test
    void aConnectionDoesNotWaitForAClusterNode() {
        assertThat(turns(cluster("node2", "node3"), "far", "db")).containsExactly(Turn.MOVED, Turn.KEPT);
    }

    @Test
    void aConnectionWaitsForAGuestNodeWhoseHostCannotBeFenced() {
        assertThat(turns(withGuest(cluster("node2", "node3")), "far", "db")).containsExactly(Turn.BLOCKED, Turn.BLOCKED);
        assertThat(turns(withGuest(cluster("node1", "node2", "node3")), "far", "db")).containsExactly(Turn.MOVED, Turn.KEPT);
    }

    @Test
    void aConnectionWaitsForARemoteNodeThatCannotBeFenced() {
        Designs designs = cluster("node1", "node2", "node3").remote("tied").confine("tied", "node1").resource("web").confine("web", "tied");
        assertThat(turns(designs, "far", "db")).containsExactly(Turn.BLOCKED, Turn.BLOCKED);
    }

    @Test
    void aResourceThatIsOrderedAfterOneBehindTheConnectionContinues() {
        Designs designs = withGuest(cluster("node2", "node3")).resource("web").confine("web", "node3").order("db", "web");
        assertThat(turns(designs, "db", "web")).containsExactly(Turn.BLOCKED, Turn.KEPT);
    }
}
