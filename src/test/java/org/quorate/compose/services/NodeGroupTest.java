package org.quorate.compose.services;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.compose.drop.Room;
import org.quorate.model.Design;

/// Restricting a resource to a kind of node, a rack or a site.
class NodeGroupTest {

    @ParameterizedTest
    @ValueSource(strings = {"true", "false"})
    void eachGroupReplacesAnyOther(String symmetric) {
        Design start = Room.designs().property("symmetric-cluster", symmetric).confine("web", "node2").design();
        List<NodeGroup> groups = NodeGroup.of(Room.select(start, "web"));
        assertThat(groups).extracting(group -> group.title() + group.nodes()).containsExactly("All cluster nodes[node1, node2]",
                "All remote nodes[remote1]", "All guest nodes[guest1, guest2]", "All remote and guest nodes[remote1, guest1, guest2]",
                "Nodes in site hall[node1, node2, remote1]",
                "Nodes in rack-a[node1, node2]", "Nodes in rack-b[remote1]");

        for (NodeGroup first : groups) {
            Design between = first.restrict(Room.select(start, "web")).apply(start);
            for (NodeGroup second : groups) {
                assertThat(Room.allowed(second.restrict(Room.select(between, "web")).apply(between), "web")).isEqualTo(second.nodes());
            }
        }
    }

    @Test
    void aBanStays() {
        Design design = Room.designs().location("web", "node1", "-INFINITY").design();
        ResourceSelection web = Room.select(design, "web");

        assertThat(NodeGroup.of(web)).noneMatch(group -> Room.allowed(group.restrict(web).apply(design), "web").contains("node1"));
    }

    @Test
    void theVmOfAGuestNodeIsOfferedOnlyClusterNodes() {
        assertThat(NodeGroup.of(Room.select(Room.design(), "vm-guest1"))).flatMap(NodeGroup::nodes).containsOnly("node1", "node2");
    }
}
