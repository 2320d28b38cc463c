package org.quorate.app.panel.stack;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Designs;
import org.quorate.FixedDesigns;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.simulate.Placement;

class StackViewTest {

    private final Facts facts = Facts.of(FixedDesigns.named("three-node-remotes-guests").topology());
    private final Placement placement = Placement.estimate(facts);

    private List<String> names(String selected, boolean wide) {
        return StackView.of(facts, placement, facts.nodes().find(selected), wide).orElseThrow().columns().stream()
                .map(column -> column.node().name()).toList();
    }

    @ParameterizedTest
    @CsvSource({"guest1, remote1 node1 node3 guest1", "remote1, remote1 node1 node3 guest1", "node3, remote1 node1 node3 guest1"})
    void eachKindIsThereBesideTheNodeThatItTalksTo(String selected, String columns) {
        assertThat(names(selected, true)).containsExactly(columns.split(" "));
    }

    @ParameterizedTest
    @CsvSource({"guest1, node3 guest1", "remote1, remote1 node1", "node3, node3 node1"})
    void whereItIsNarrowOnlyTheNodeAndItsPartner(String selected, String columns) {
        assertThat(names(selected, false)).containsExactly(columns.split(" "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"three-node-remotes-guests", "stretched-two-site", "two-node-qdevice", "scale-out-16-64-64"})
    void everyNodeHasAView(String template) {
        Facts all = Facts.of(FixedDesigns.named(template).topology());
        Placement places = Placement.estimate(all);
        for (Node node : all.nodes().all()) {
            List<StackColumn> columns = StackView.of(all, places, Optional.of(node), true).orElseThrow().columns();
            assertThat(columns).hasSizeBetween(1, 4).extracting(StackColumn::node).contains(node).doesNotHaveDuplicates();
            assertThat(columns).allSatisfy(column -> assertThat(column.resources()).hasSizeLessThanOrEqualTo(StackColumn.MOST));
        }
    }

    @Test
    void withoutNodesThereIsNone() {
        Facts none = Facts.of(Designs.cluster().design().topology());
        assertThat(StackView.of(none, Placement.estimate(none), Optional.empty(), true)).isEmpty();
    }
}
