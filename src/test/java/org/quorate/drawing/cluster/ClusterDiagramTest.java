package org.quorate.drawing.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Designs;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Links;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.state.Shield;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.layout.Rect;
import org.quorate.layout.cluster.ClusterChoices;
import org.quorate.layout.cluster.ClusterDesigns;
import org.quorate.layout.cluster.ClusterLayout;
import org.quorate.layout.cluster.NodeActivity;
import org.quorate.layout.cluster.ShownNode;
import org.quorate.model.Diagram.Point;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Network;

class ClusterDiagramTest {

    private static ClusterDiagram diagram(Facts facts, ClusterChoices choices, Finding... findings) {
        return new ClusterDiagram(facts, List.of(findings), choices, Optional.empty());
    }

    private static ClusterDiagram diagram(Designs designs) {
        return diagram(designs.facts(), ClusterChoices.INITIAL);
    }

    static ShownNode node(ClusterDiagram diagram, String name) {
        return diagram.boxes().filter(box -> !box.isOutline()).flatMap(box -> box.nodes().stream()).filter(node -> node.name().equals(name))
                .findFirst().orElseThrow();
    }

    private static Stream<String> unfolded(ClusterDiagram diagram) {
        return diagram.boxes().filter(box -> !box.isFold() && box.kind() != Node.Kind.CLUSTER).map(box -> box.first().name());
    }

    @ParameterizedTest
    @CsvSource({"0, 2, 0", "1, 90, 1", "2, 0, 1", "8, 16, 1", "9, 40, 2", "16, 8, 2", "17, 0, 3", "32, 100, 4"})
    void eachNodeIsDrawnOnceAndNoBoxesOverlap(int members, int remotes, int rows) {
        Facts facts = ClusterDesigns.of(members, remotes).facts();
        Set<String> folds = diagram(facts, ClusterChoices.INITIAL).boxes().flatMap(box -> box.fold().stream()).collect(Collectors.toSet());
        ClusterDiagram diagram = diagram(facts, new ClusterChoices(ClusterChoices.GroupBy.RACK, folds, Set.of()));
        List<Rect> boxes = diagram.layout().spots().stream().map(ClusterLayout.Spot::bounds).toList();

        assertThat(diagram.layout().rows()).hasSize(rows);
        assertThat(unfolded(diagram)).hasSize(remotes).doesNotHaveDuplicates();
        assertThat(boxes).allMatch(box -> diagram.bounds().contains(box) && boxes.stream().filter(box::overlaps).count() == 1);
        assertThat(new ClusterDrawing(diagram, Set.of()).withLegend("").groups()).extracting(Group::id).doesNotHaveDuplicates();
    }

    @Test
    void devicesWithoutLevelsAreCountedIfTheirNamesDoNotFit() {
        ClusterDiagram diagram = diagram(Designs.cluster().nodes(2).fenceEach()
                .fenceAt("a-power-switch-with-a-long-name", "fence_apc_snmp", "node1", "node2"));

        assertThat(new ClusterDrawing(diagram, Set.of()).withLegend("").groups().stream().flatMap(group -> group.shapes().stream())
                .filter(Shape.Text.class::isInstance).map(shape -> ((Shape.Text) shape).text())).contains("2 devices")
                .doesNotContain("device");
    }

    @Test
    void aNodeIsAtItsHolderOrNotConnected() {
        ClusterDiagram diagram = diagram(ClusterDesigns.of(2, 2).guest("vm", "guest").location("vm", "node1", "100")
                .location("remote1", "node2", "100").meta("remote2", "target-role", "Stopped"));

        assertThat(Stream.of("guest", "remote1", "remote2").map(name -> node(diagram, name).holder().orElse(""))).containsExactly("node1",
                "node2", "");
        assertThat(diagram.layout().captions()).anyMatch(caption -> caption.kind().isEmpty());
        assertThat(node(diagram, "remote2").activity()).isEqualTo(NodeActivity.DISABLED);
    }

    @Test
    void moreThanSixGuestsOrTwoRemoteNodesFold() {
        Designs designs = ClusterDesigns.of(1, 2);
        IntStream.range(0, 6).forEach(i -> designs.guest("vm" + i, "guest" + i));

        assertThat(unfolded(diagram(designs))).hasSize(8);
        assertThat(unfolded(diagram(designs.remote("third").guest("vm", "seventh")))).isEmpty();
    }

    @Test
    void aNodeLeavesItsFoldForAFindingThatTheOthersDoNotShare() {
        Facts facts = ClusterDesigns.of(1, 20).facts();
        List<ElementId> all = facts.nodes().of(Node.Kind.REMOTE).map(Node::element).toList();

        assertThat(unfolded(diagram(facts, ClusterChoices.INITIAL, new Finding("A", Severity.WARNING, "", all, List.of(), List.of()),
                new Finding("B", Severity.ERROR, "", all.subList(6, 7), List.of(), List.of())))).containsExactly("remote7");
    }

    @Test
    void aRowEndsBetweenRacks() {
        Designs designs = ClusterDesigns.of(10, 0).site("hall").rack("a", "hall").rack("b", "hall");
        List<Host> hosts = designs.design().topology().all(Host.class).toList();
        IntStream.range(0, 10).forEach(i -> designs.place(hosts.get(i).name(), i % 3 == 0 ? "a" : "b"));

        assertThat(diagram(designs).layout().rows()).extracting(row -> row.members().size()).containsExactly(4, 6);
        assertThat(diagram(designs.facts(), ClusterChoices.INITIAL.withGroupBy(ClusterChoices.GroupBy.SITE)).layout().frames())
                .extracting(frame -> frame.place().name()).containsOnly("hall");
    }

    @Test
    void shieldsMarkBrokenLevelsAndNodesWithoutFencing() {
        ClusterDiagram diagram = diagram(
                Designs.cluster().hosts(3).fenceAt("f", "fence_apc", "node1", "node2").level("node1", 1, "missing").level("node1", 2, "f"));
        Shield first = diagram.shield(node(diagram, "node1"));
        ClusterDiagram single = diagram(ClusterDesigns.of(1, 1));

        assertThat(first.levels()).extracting(Shield.Level::mark).containsExactly(Shield.Mark.BROKEN, Shield.Mark.PLAIN);
        assertThat(first.state()).isEqualTo(Shield.State.LIMITED);
        assertThat(diagram.shield(node(diagram, "node3")).state()).isEqualTo(Shield.State.NONE);
        assertThat(single.shield(node(single, "node1")).state()).isEqualTo(Shield.State.SINGLE);
    }

    @Test
    void aMemberWithoutAnAddressIsNotOnTheLink() {
        assertThat(diagram(ClusterDesigns.of(3, 0).addresses("node2", "10.0.0.2")).links()).extracting(link -> link.members().size())
                .containsExactly(3, 2);
    }

    @Test
    void aLineStandsForItsConnectionResourceOrNetwork() {
        ClusterDiagram diagram =
                diagram(ClusterDesigns.of(2, 0).guest("vm", "guest").network("ring", Network.Purpose.CLUSTER).link(0, "ring"));
        Point end = diagram.connected().findFirst().orElseThrow().wire().getLast();

        assertThat(diagram.at(end.x() - 4, end.y(), 3).orElseThrow().ids()).containsExactly(node(diagram, "guest").node().element());
        assertThat(diagram.at(ClusterLayout.LEFT, diagram.layout().rows().getFirst().firstLink(), 3).orElseThrow().ids())
                .containsExactly(Links.of(diagram.facts()).network(0).orElseThrow());
    }
}
