package org.quorate.drawing.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.drawing.cluster.ClusterDiagramTest.node;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.quorate.FixedDesigns;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.paths.CabledDesigns;
import org.quorate.drawing.shape.Ink;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.state.Shield;
import org.quorate.drawing.state.Standing;
import org.quorate.layout.cluster.ClusterChoices;
import org.quorate.layout.cluster.NodeActivity;
import org.quorate.layout.cluster.NodeBox;
import org.quorate.layout.cluster.ShownNode;
import org.quorate.layout.cluster.ShownNodes;
import org.quorate.model.Element;
import org.quorate.model.Host;
import org.quorate.model.Rack;
import org.quorate.model.Switch;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.playback.Snapshot;

class ClusterWhatIfTest {

    private final Facts facts = Facts.of(FixedDesigns.named("three-node-remotes-guests").topology());

    /// Returns the diagram for each second until the cluster is stable.
    private List<ClusterDiagram> after(Event event) {
        List<Outcome> outcomes = WhatIf.of(facts).play(List.of(List.of(event)));
        return LongStream.rangeClosed(0, outcomes.getLast().settled() / 1000 + 1)
                .mapToObj(second -> new ClusterDiagram(facts, List.of(),
                        ClusterChoices.INITIAL, Optional.of(Snapshot.of(facts, outcomes, second * 1000)))).toList();
    }

    private <E extends Element> List<ClusterDiagram> failing(Class<E> type, String name) {
        return after(new Event.Fail(Part.of(facts.topology().named(type, name).orElseThrow().id())));
    }

    @Test
    void aLostMemberLosesItsVoteAndIsFencedLevelByLevel() {
        List<ClusterDiagram> steps = failing(Rack.class, "rack-a");

        assertThat(steps.stream().map(step -> node(step, "node1").activity()).distinct())
                .containsExactly(NodeActivity.DOWN, NodeActivity.FENCING, NodeActivity.FENCED);
        assertThat(steps.stream().map(step -> step.votes(node(step, "node1"))).distinct()).containsExactly(1, 0);
        assertThat(steps.stream().map(step -> step.shield(node(step, "node1")).levels().stream().map(Shield.Level::mark).toList()
                .indexOf(Shield.Mark.TRYING)).distinct()).containsExactly(-1, 0, 1, 2);
        assertThat(steps.getFirst().links()).allMatch(link -> link.broken().size() == 1);
    }

    @Test
    void connectionsMoveAndLeaveAnOutline() {
        List<ClusterDiagram> steps = failing(Host.class, "node1");

        assertThat(steps.getLast().boxes().filter(NodeBox::isOutline).flatMap(box -> box.names().stream())).containsExactly("guest2",
                "remote1");
        assertThat(node(steps.getFirst(), "guest2").activity()).isEqualTo(NodeActivity.DOWN);
        assertThat(steps).noneMatch(step -> node(step, "remote1").activity().isFailed());
        for (String name : List.of("guest2", "remote1")) {
            assertThat(steps.stream().map(step -> node(step, name).holder().orElseThrow()).distinct()).hasSize(2).startsWith("node1");
        }
        assertThat(node(steps.getLast(), "guest2").activity()).isEqualTo(NodeActivity.ARRIVED);
        assertThat(node(steps.getLast(), "remote1").activity()).isEqualTo(NodeActivity.RECONNECTED);
    }

    @Test
    void noNodeWithoutAConnectionLooksHealthy() {
        ClusterDiagram end = after(new Event.Split(List.of(Set.of("node1"), Set.of("node2"), Set.of("node3")))).getLast();

        assertThat(node(end, "guest2").activity()).isEqualTo(NodeActivity.STOPPED);
        assertThat(node(end, "remote1").activity()).isEqualTo(NodeActivity.DISCONNECTED);
    }

    @Test
    void aMoveHasTheColourOfTheOtherViews() {
        List<Ink> inks = new ClusterDrawing(failing(Host.class, "node1").getLast(), Set.of()).list().groups().stream()
                .filter(group -> group.name().endsWith(NodeActivity.ARRIVED.label())).flatMap(group -> group.shapes().stream())
                .map(Shape::ink).toList();

        assertThat(inks).contains(Standing.State.MOVED.ink(), Standing.State.MOVED.ground());
    }

    @Test
    void aSplitOutlinesEachRunOfNeighbours() {
        List<ClusterDiagram> steps = after(new Event.Split(List.of(Set.of("node2"), Set.of("node1", "node3"))));

        assertThat(steps.stream().map(step -> PartitionFrames.draw(step).size()).distinct()).containsExactly(0, 3);
    }

    @Test
    void aFailedSwitchBreaksOnlyItsLink() {
        assertThat(failing(Switch.class, "sw-2").getLast().links()).extracting(link -> link.broken().size()).containsExactly(0, 3);
    }

    @Test
    void theNodeOfAnUnreachableServiceIsMarked() {
        assertThat(ShownNodes.at(CabledDesigns.after(CabledDesigns.design("client-switch"), "sw-public"))).map(ShownNode::activity)
                .containsExactly(NodeActivity.SERVICE_DOWN, NodeActivity.NORMAL, NodeActivity.NORMAL);
    }
}
