package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.effect.FenceEffects;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.compose.hosts.MachineColumn;
import org.quorate.compose.hosts.MachineField;
import org.quorate.compose.hosts.MachineTable;
import org.quorate.compose.table.Table;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.drawing.state.Shield;
import org.quorate.fencing.RandomFencing;
import org.quorate.model.Design;
import org.quorate.simulate.sweep.Fenceability;
import org.quorate.simulate.sweep.NodeFenceability;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.fencing.FencingPlan;

/// The simulation, the shields, the host table and `sweep` agree on which nodes can be fenced.
class OneFenceabilityLawTest {

    static Stream<Design> designs() {
        Stream<Design> special = Stream.of(Designs.cluster().hosts(3).fence("kdump", "fence_kdump", "node1", "node2", "node3").guest("vm",
                "guest"),
                Designs.cluster().hosts(3).fenceEach().guest("vm", "guest"), Designs.cluster().hosts(1).remote("r1").fence("f",
                        "fence_ipmilan", "r1"))
                .map(Designs::design);
        return Stream.concat(special, IntStream.range(0, 30).mapToObj(RandomFencing::faulty));
    }

    @ParameterizedTest(name = "design {index}")
    @MethodSource("designs")
    void aNodeWhoseOwnFailureIsNotFencedCannotBeFenced(Design design) {
        Facts facts = Facts.of(design.topology());

        for (Node node : facts.nodes().all()) {
            Event failure = new Event.Fail(Part.of(node.machine().orElse(node.element())));
            for (FencingPlan.Duty duty : WhatIf.of(facts).plan(List.of(failure)).duties()) {
                if (duty.target().equals(node) && node.kind() != Node.Kind.GUEST) {
                    boolean isStopped = duty.isPossible() && FenceEffects.of(facts).miss(node, duty.outlook().devices()).isEmpty();
                    assertThat(NodeFenceability.of(facts, node).isImpossible()).as(node.name()).isEqualTo(!isStopped);
                }
            }
        }
    }

    @ParameterizedTest(name = "design {index}")
    @MethodSource("designs")
    void theShieldsAndTheHostTableMarkTheSameNodes(Design design) {
        Facts facts = Facts.of(design.topology());
        List<String> unfenceable = Fenceability.of(facts).unfenceable();
        MachineTable table = MachineTable.hosts(design, facts);
        int column = table.fields().indexOf(MachineColumn.of(MachineField.FENCING));

        assertThat(facts.nodes().all()).filteredOn(node -> Shield.of(node, facts).state() == Shield.State.NONE).extracting(Node::name)
                .containsExactlyInAnyOrderElementsOf(unfenceable);
        for (int row = 0; row < table.rowCount(); row++) {
            if (table.nodeName(row).filter(unfenceable::contains).isPresent()) {
                assertThat(table.cell(new Table.Position(row, column)).state()).isEqualTo(Table.State.ERROR);
            }
        }
    }

    @ParameterizedTest(name = "design {index}")
    @MethodSource("designs")
    void sweepPrintsTheVerdictOfTheWindow(Design design, @TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("design.yaml"), DesignText.print(design, Comments.NONE));

        assertThat(Answer.to("sweep", file.toString()).out().replaceAll("\\s+", " "))
                .containsIgnoringCase("Fencing: " + Fenceability.of(Facts.of(design.topology())).text());
    }

    @Test
    void aGuestNodeCannotBeFencedIfItsHostsCannot() {
        Facts facts = Facts.of(designs().findFirst().orElseThrow().topology());

        assertThat(Fenceability.of(facts).unfenceable()).containsExactly("node1", "node2", "node3", "guest");
    }
}
