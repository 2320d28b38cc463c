package org.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.app.dialog.finder.InspectorField;
import org.quorate.designfile.DesignText;
import org.quorate.export.change.HardwareChanges;
import org.quorate.model.Primitive;
import org.quorate.model.Term;
import org.quorate.model.Topology;

/// A resource whose agent is in a template is what that agent makes it.
class InheritedAgentTest {

    private static final Topology STORED = DesignText.draft("""
            quorate: 9
            cluster:
              resources:
                - {template: bmc, agent: 'stonith:fence_ipmilan'}
                - {template: connection, agent: 'ocf:pacemaker:remote', utilization: {memory: 8192}}
                - {primitive: fence, from: bmc}
                - {primitive: edge, from: connection}
            """).rest().orElseThrow().design().topology();

    private static final Primitive FENCE = STORED.named(Primitive.class, "fence").orElseThrow();
    private static final Primitive EDGE = STORED.named(Primitive.class, "edge").orElseThrow();

    @Test
    void hasTheTermOfItsAgent() {
        assertThat(Term.of(FENCE, STORED)).isEqualTo(Term.FENCE_DEVICE);
        assertThat(Term.of(EDGE, STORED)).isEqualTo(Term.CONNECTION);
        assertThat(Term.of(FENCE, Topology.EMPTY)).isEqualTo(Term.RESOURCE);
    }

    @Test
    void aFenceDeviceLacksTheFieldsOfAService() {
        assertThat(List.of(InspectorField.UTILIZATION, InspectorField.RESOURCE_TYPE))
                .noneMatch(field -> field.owner().orElseThrow().test(FENCE, STORED));
    }

    @Test
    void aConnectionOffersTheMemoryOfItsTemplate() {
        assertThat(HardwareChanges.offeredMemory(STORED, EDGE)).isEqualTo(8192);
    }
}
