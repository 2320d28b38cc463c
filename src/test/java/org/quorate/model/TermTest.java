package org.quorate.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;

class TermTest {

    @Test
    void namesOneAndMany() {
        assertThat(Term.SWITCH.counted(1)).isEqualTo("1 switch");
        assertThat(Term.SWITCH.counted(2)).isEqualTo("2 switches");
        assertThat(Term.PDU.title()).isEqualTo("PDU");
        assertThat(Term.NODE_ENTRY.title()).isEqualTo("Node entry");
        assertThat(Term.RACK.withArticle()).isEqualTo("a rack");
        assertThat(Term.ACL_ROLE.withArticle()).isEqualTo("an ACL role");
    }

    @Test
    void tellsFenceDevicesAndConnectionsFromServices() {
        Topology topology =
                Designs.cluster().nodes(1).resource("web").remote("r1").fence("fence1", "fence_ipmilan", "node1").design().topology();
        assertThat(topology.all(Primitive.class).map(each -> Term.of(each, topology)))
                .containsExactlyInAnyOrder(Term.SERVICE, Term.CONNECTION, Term.FENCE_DEVICE);
    }
}
