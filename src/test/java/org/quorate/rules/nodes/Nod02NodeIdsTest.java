package org.quorate.rules.nodes;

import static org.quorate.rules.ExpectedProblem.on;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.finding.Severity;
import org.quorate.model.ClusterNode;
import org.quorate.rules.RuleVerdict;

class Nod02NodeIdsTest {

    private final Nod02NodeIds rule = new Nod02NodeIds();

    @Test
    void missingZeroAndRepeated() {
        RuleVerdict.of(rule, id(id(id(Designs.cluster().nodes(4), "node1", null), "node2", "0"), "node4", "3"))
                .finds(on("node1").ofCase("missing").at("nodeid"),
                        on("node2").ofCase("invalid").at("nodeid").stating("0", "1", "4294967295"),
                        on("node4").ofCase("duplicate").at("nodeid").stating("3", "node3")).everyFixRemoves();
    }

    @Test
    void anIdInTheTotemSectionIsNone() {
        Designs read = Designs.cluster().node("node1").addresses("node1", "10.33.0.1").transport("udpu")
                .corosync(each -> each.withImported(true));

        RuleVerdict.of(rule, id(read, "node1", null)).findsNothing();
        RuleVerdict.of(rule, id(read.totem("nodeid", "1"), "node1", null))
                .finds(on("node1").ofCase("in-totem").at("nodeid")).everyFixRemoves();
    }

    @Test
    void oneToN() {
        RuleVerdict.of(rule, Designs.cluster().nodes(4)).findsNothing();
    }

    private static Designs id(Designs designs, String node, @Nullable String id) {
        return designs.change(ClusterNode.class, node, each -> each.withNodeId(Optional.ofNullable(id)));
    }

    /// Heartbeat's ids, or those of a CIB that was written by hand
    @Test
    void aCibAloneWithOtherIds() {
        Designs cib = id(id(Designs.cluster().nodes(3), "node1", "node1"), "node2", "c97a3ee5-02d8-4fad-a9fb-a79ae2b35549")
                .cluster(each -> each.withImportedCib(true));
        RuleVerdict.of(rule, cib).finds(on("node1", "node2").ofCase("not-numbers").as(Severity.WARNING))
                .as(Severity.WARNING).everyFixRemoves();
    }
}
