package org.quorate.drawing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.LinkKind;
import org.quorate.drawing.scene.LinkSet;
import org.quorate.drawing.scene.NetworkColours;
import org.quorate.drawing.scene.Prospect;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Ink;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.TextMeasure;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.shape.View;
import org.quorate.drawing.state.Standing;
import org.quorate.drawing.state.Standings;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.layout.Box;
import org.quorate.layout.Placed;
import org.quorate.model.Element;
import org.quorate.model.ElementId;

/// What remains readable below 100 %.
class ZoomedOutTest {

    private static final TextMeasure FONTS = new BundledFonts();
    private static final View FAR = View.at(0.145);

    private static final Scene SCENE = Scene.of(RackRows.TOP_OF_RACK.design(50));
    private static final Scene LABELLED = SCENE.withPortsFirst();

    private ElementId id(String name) {
        return SCENE.topology().all(Element.class).filter(element -> element.name().equals(name)).findFirst().orElseThrow().id();
    }

    private static List<String> texts(Stream<Group> groups) {
        return groups.flatMap(group -> group.shapes().stream()).filter(Shape.Text.class::isInstance).map(text -> ((Shape.Text) text).text())
                .toList();
    }

    private List<String> texts(String name, double zoom) {
        Placed box = LABELLED.seen(View.at(zoom)).show(id(name)).orElseThrow();
        return texts(Stream.of(new Drawing(LABELLED, FONTS).group(box, View.at(zoom))));
    }

    @Test
    void portsNameTheirSwitchesAndSwitchesTheirNetworks() {
        for (double zoom : new double[] {0.74, 0.6, 0.5}) {
            assertThat(texts("r1n1", zoom)).as("at %s", zoom).contains("r1n1", "ring0 → sw1", "BMC → swm1");
            assertThat(texts("swm1", zoom)).as("at %s", zoom).containsExactly("swm1", "mgmt");
        }
    }

    @Test
    void alikeHostsAreAStackWithCountedCables() {
        assertThat(texts(new Drawing(SCENE, FONTS).list(FAR, LinkSet.NONE).groups().stream()))
                .contains("rack2", "sw2", "swm2", "r2n1…20", "20 → sw2", "20 → swm2").doesNotContain("r2n2");
    }

    @Test
    void aFindingIsMarkedOnTheCellOfItsHost() {
        Finding finding = new Finding("A", Severity.ERROR, "", List.of(id("r2n7")), List.of(), List.of());
        Placed cell = SCENE.seen(FAR).show(id("r2n7")).orElseThrow();
        Drawing drawing = new Drawing(SCENE.marking(List.of(finding)), FONTS);
        assertThat(drawing.badge(cell, FAR).orElseThrow().bounds().centerX()).isCloseTo(cell.bounds().centerX(), within(0.01));
        assertThat(drawing.badge(SCENE.seen(FAR).show(id("r2n8")).orElseThrow(), FAR)).isEmpty();
    }

    @Test
    void aSelectedHostOfAStackKeepsItsName() {
        assertThat(texts(new Drawing(SCENE, FONTS).list(FAR, LinkSet.of(Set.of(id("r2n7")))).groups().stream())).contains("r2n7")
                .doesNotContain("r2n8");
    }

    @Test
    void aFailedHostHasItsSignOnItsCell() {
        Placed cell = SCENE.seen(FAR).show(id("r2n7")).orElseThrow();
        Standings failed = new Standings(Map.of(cell.id(), new Standing(Standing.State.DEAD, "down")), Map.of(), List.of(), Set.of());
        assertThat(new Drawing(SCENE, FONTS, new Prospect(failed, Optional.empty())).marks(cell, FAR)).singleElement()
                .matches(sign -> sign.bounds().equals(cell.bounds()) && sign.shapes().stream().anyMatch(Shape.Glyph.class::isInstance));
    }

    @Test
    void aSelectedHostHighlightsTheBundlesOfItsCables() {
        assertThat(new Drawing(SCENE, FONTS).lines(FAR, LinkSet.of(Set.of(id("r2n7")))))
                .filteredOn(link -> link.kind() == LinkKind.CABLE_ROUTE && link.ink() == Token.INK)
                .extracting(Link::caption).containsExactly("20 cables of rack2 to sw2", "20 cables of rack2 to swm2");
    }

    @Test
    void aHighlightedCableHasTheColourOfItsNetworkOnlyUpToTheTrunk() {
        assertThat(new Drawing(LABELLED, FONTS).lines(View.at(1), LinkSet.of(Set.of(id("r2n7")))))
                .filteredOn(link -> link.kind() == LinkKind.CABLE_ROUTE && NetworkColours.isOfNetwork(link.ink())).hasSize(2)
                .allSatisfy(link -> assertThat(link.route()).hasSize(2));
    }

    @Test
    void theCellOfAHostIsFilledWithItsRole() {
        Placed cell = SCENE.seen(FAR).show(id("r2n8")).orElseThrow();

        assertThat(new Drawing(SCENE, new BundledFonts()).group(cell, FAR).shapes()).extracting(Shape::ink)
                .containsAnyOf(Token.MEMBER_SOFT, Token.REMOTE_SOFT, Token.OPAQUE_SOFT);
    }

    @Test
    void aLargeHostHasABarForEachServiceThatItOnlyCounts() {
        Designs designs = Designs.cluster().hosts(3).fenceEach();
        IntStream.range(0, 90).forEach(number -> designs.resource("a-service-with-a-long-name-" + number));
        Scene scene = Scene.of(designs.design());
        View view = View.at(0.3);
        Placed host = scene.seen(view).boxes().stream().filter(box -> box.kind() == Box.Kind.HOST).findFirst().orElseThrow();
        Group drawn = new Drawing(scene, FONTS).group(host, view);

        assertThat(texts(Stream.of(drawn))).contains("30 services");
        assertThat(drawn.shapes()).filteredOn(shape -> shape instanceof Shape.Fill fill && fill.ink() instanceof Ink.Blend).hasSize(30);
    }
}
