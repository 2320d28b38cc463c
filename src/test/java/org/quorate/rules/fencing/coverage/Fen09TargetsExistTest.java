package org.quorate.rules.fencing.coverage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Fix;
import org.quorate.model.ClusterNode;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.Primitive;
import org.quorate.rules.RuleVerdict;

class Fen09TargetsExistTest {

    private final Fen09TargetsExist rule = new Fen09TargetsExist();

    @Test
    void aSlipOfTheKeyboard() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).fence("f1", "fence_ipmilan", "nod1")).finds(on("f1").stating("nod1"))
                .about("f1").everyFixRemoves();
    }

    @Test
    void theNearestNameIsOfferedFirst() {
        Designs design = Designs.cluster().nodes(1).fence("f1", "fence_apc_snmp").param("f1", "pcmk_host_map", "nod1:7");
        Design fixed = rule.check(design.facts()).findFirst().orElseThrow().fixes().getFirst().edit().apply(design.design());
        assertThat(fixed.topology().named(Primitive.class, "f1").orElseThrow().parameter("pcmk_host_map")).contains("node1:7");
    }

    @Test
    void anAddressOrADomain() {
        String address = "192.0.2.2";
        Designs nodes = Designs.cluster().nodes(2).change(ClusterNode.class, "node2", node -> Components.with(node, "addresses", List.of(address)));
        for (Designs designs : List.of(nodes.fence("f2", "fence_ipmilan", address),
                Designs.cluster().nodes(2).fence("f2", "fence_ipmilan", "node2.example.com"))) {
            assertThat(offers(designs).getFirst().edit().apply(designs.design()).topology().named(Primitive.class, "f2").orElseThrow()
                    .parameter("pcmk_host_list")).contains("node2");
        }
    }

    /// a second device for a node that has one: removing it is no remedy to apply unasked
    @Test
    void aMisspeltNodeThatAnotherDeviceCovers() {
        Designs designs = Designs.cluster().nodes(2).fenceEach().fence("pdu", "fence_apc_snmp", "nodde1");
        assertThat(offers(designs)).allMatch(Fix::choice).hasSize(2);
        RuleVerdict.of(rule, designs).everyFixRemoves();
    }

    private List<Fix> offers(Designs designs) {
        return rule.check(designs.facts()).findFirst().orElseThrow().fixes();
    }

    @Test
    void everyTargetIsANode() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2).remote("r1").fenceEach().fence("f", "fence_ipmilan", "NODE1")).findsNothing();
    }
}
