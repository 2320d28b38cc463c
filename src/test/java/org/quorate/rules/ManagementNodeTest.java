package org.quorate.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Severity;
import org.quorate.rules.catalogue.RuleCatalogue;

class ManagementNodeTest {

    private static Designs managed() {
        return Designs.cluster().nodes(1).remote("r1").remote("r2").fence("power", "fence_powerman", "r1", "r2").resource("pool")
                .confine("pool", "r1").confine("pool", "r2");
    }

    @Test
    void oneMemberWithRemoteNodesIsValid() {
        RuleVerdict.of("NOD-09", managed().design()).finds(on("node1").ofCase("manager").as(Severity.INFO));
        RuleVerdict.of("FEN-03", managed().design()).findsNothing();
    }

    @Test
    void oneDeviceCanListThousandsOfNodes() {
        Designs designs =
                managed().param("power", "pcmk_host_list", "r1,".repeat(5000)).param("power", "pcmk_host_map", "r1:1;".repeat(5000));

        RuleVerdict.of("FEN-12", designs.design()).findsNothing();
    }

    @Test
    void aMemberThatCanRunServicesNeedsFencing() {
        assertThat(RuleCatalogue.standard().check("FEN-03").orElseThrow().check(managed().resource("web").facts())).hasSize(1);
    }
}
