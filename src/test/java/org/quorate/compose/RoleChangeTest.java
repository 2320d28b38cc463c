package org.quorate.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.compose.Room.facts;
import static org.quorate.compose.Room.id;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.analysis.MachineRole;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.model.ClusterNode;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.Nv;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;

/// A cluster node that becomes a remote node.
class RoleChangeTest {

    @Test
    void itKeepsItsNameAddressAttributesAndFenceDevice() throws Exception {
        Design before = Room.designs()
                .change(ClusterNode.class, "node1", node -> Components.with(node, "attributes", List.of(NvSet.of(Nv.of("room", "7")))))
                .design();
        Design changed = RoleChange.toRemoteNode(before, facts(before), id("node1")).orElseThrow().edit().apply(before);
        Design after = DesignText.parse("changed", DesignText.print(changed, Comments.NONE)).design();
        assertThat(facts(after).nodes().role(id("node1"))).isEqualTo(MachineRole.REMOTE);
        assertThat(facts(after).nodes().attribute("node1", "room")).contains("7");
        assertThat(facts(after).fencing().covering("node1")).hasSize(1);
        assertThat(after.topology().named(Primitive.class, "node1").orElseThrow().parameter("server")).contains("10.0.0.11");
        assertThat(RoleChange.toRemoteNode(after, facts(after), id("node2"))).as("the last cluster node").isEmpty();
        assertThat(RoleChange.toRemoteNode(before, facts(before), id("spare"))).isEmpty();
    }
}
