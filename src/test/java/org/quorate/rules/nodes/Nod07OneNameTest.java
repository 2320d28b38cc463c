package org.quorate.rules.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.rules.ExpectedProblem.on;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Severity;
import org.quorate.model.ClusterNode;
import org.quorate.rules.RuleVerdict;

class Nod07OneNameTest {

    private final Nod07OneName rule = new Nod07OneName();

    private static Designs called(String name) {
        return Designs.cluster().nodes(2).change(ClusterNode.class, "node2", node -> node.withCorosync(Map.of("name", name, "extra", "1")));
    }

    @Test
    void anotherNameInCorosync() {
        RuleVerdict.of(rule, called("node2.example")).finds(on("node2").ofCase("two-names").stating("node2.example")).everyFixRemoves();
    }

    @Test
    void aFenceDeviceDependsOnTheName() {
        RuleVerdict.of(rule, called("node2.example").fence("f", "fence_ipmilan", "node2"))
                .finds(on("node2").ofCase("two-names").as(Severity.ERROR).stating("node2.example")).everyFixRemoves();
        assertThat(rule.check(called("node2.example").fence("f", "fence_ipmilan", "node2", "node2.example").facts()))
                .allMatch(problem -> problem.severity().isEmpty());
    }

    @Test
    void almostTheNameOfAHost() {
        RuleVerdict.of(rule, Designs.cluster().hosts(2).host("host3").node("hots3"))
                .finds(on("hots3").ofCase("unknown-host").stating("host3")).about("hots3");
        RuleVerdict.of(rule, Designs.cluster().hosts(2).node("hots2")).findsNothing();
    }

    @Test
    void oneName() {
        RuleVerdict.of(rule, Designs.cluster().nodes(2)).findsNothing();
        RuleVerdict.of(rule, called("node2")).findsNothing();
    }
}
