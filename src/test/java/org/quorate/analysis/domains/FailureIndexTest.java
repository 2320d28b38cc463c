package org.quorate.analysis.domains;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.FaultTree;

class FailureIndexTest {

    @Test
    void testsOnlyTheItemsThatAFailureTouches() {
        Facts facts = Designs.cluster().hosts(3).rack("rack").place("host2", "rack").facts();
        List<String> tested = new ArrayList<>();
        FailureIndex<Node> running = new FailureIndex<>(FaultTree.of(facts), facts.nodes().all(), (node, outage) -> {
            tested.add(node.name());
            return outage.works(node);
        });
        tested.clear();

        assertThat(running.matching(FaultTree.of(facts).outage(Part.of(Designs.id("rack"))))).map(Node::name)
                .containsExactly("node1", "node3");
        assertThat(tested).containsExactly("node2");
    }
}
