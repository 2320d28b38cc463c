package org.quorate.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.FixedDesigns;
import org.quorate.analysis.hardware.Part;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.DesignText;
import org.quorate.drawing.look.PortTags;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.LinkKind;
import org.quorate.drawing.scene.LinkSet;
import org.quorate.drawing.scene.NetworkColours;
import org.quorate.drawing.scene.Overlay;
import org.quorate.drawing.scene.Prospect;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.DisplayList;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Level;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.TextMeasure;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.shape.View;
import org.quorate.drawing.state.CableState;
import org.quorate.drawing.state.Standings;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.BoxId;
import org.quorate.layout.Lead;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.ElementId;
import org.quorate.simulate.whatif.ScenarioRun;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.playback.Snapshot;
import org.quorate.template.Templates;

/// The picture shows roles, votes and fencing. Ports have their labels and colours only where they are asked for.
class NodesFirstTest {
    private static final TextMeasure FONTS = new BundledFonts();
    private static final Scene SAMPLE = Scene.of(FixedDesigns.named("three-node-remotes-guests"));

    private static List<Shape> shapes(DisplayList list, String box) {
        return list.groups().stream().filter(group -> group.id().equals(BoxId.of(ElementId.of(box))))
                .flatMap(group -> group.shapes().stream()).toList();
    }

    private static List<String> texts(List<Shape> shapes) {
        return shapes.stream().flatMap(shape -> shape instanceof Shape.Text text ? Stream.of(text.text()) : Stream.empty()).toList();
    }

    private static DisplayList at(Scene scene, double zoom) {
        return new Drawing(scene, FONTS).list(View.at(zoom), LinkSet.NONE);
    }

    /// Fits the canvas of a window of 1366x768 that shows the legend.
    private static DisplayList onALaptop(Scene scene) {
        Rect all = scene.arrangement().bounds();
        return new Drawing(scene, FONTS).list(View.at(Math.min(824 / all.width(), 562 / all.height())).in(824.0 / 562), LinkSet.NONE);
    }

    private static void assertShowsVotesAndFencing(List<Shape> card, String votes) {
        assertThat(texts(card)).anyMatch(text -> text.contains(votes));
        assertThat(card).anyMatch(shape -> shape instanceof Shape.Glyph glyph && glyph.icon() == Icon.FENCING_WORKS);
    }

    @ParameterizedTest
    @ValueSource(doubles = {1, 0.66, 0.5, 0.42})
    void aHostHasItsColourItsVotesAndItsShield(double zoom) {
        DisplayList list = at(SAMPLE, zoom);

        assertShowsVotesAndFencing(shapes(list, "node1"), "1 vote");
        assertShowsVotesAndFencing(shapes(list, "remote1"), "no vote");
        assertThat(shapes(list, "node1")).extracting(Shape::ink).contains(Token.MEMBER_SOFT);
        assertThat(shapes(list, "remote1")).extracting(Shape::ink).contains(Token.REMOTE_SOFT);
    }

    @Test
    void aVmThatIsAClusterNodeHasItsVoteAndItsShield() throws Exception {
        DisplayList list = at(Scene.of(DesignFile.read(Path.of("samples/three-roles-of-a-vm.yaml")).design()), 0.66);

        assertThat(texts(shapes(list, "node3"))).contains("cluster node · 1 vote");
        assertThat(shapes(list, "node3")).anyMatch(shape -> shape instanceof Shape.Glyph glyph && glyph.icon() == Icon.FENCING_LIMITED);
        assertThat(texts(shapes(list, "mail"))).contains("managed VM");
    }

    @ParameterizedTest
    @ValueSource(doubles = {1, 0.66, 0.3})
    void networksHaveNoColourAndCablesAreThin(double zoom) {
        List<Shape> all = at(SAMPLE, zoom).groups().stream().flatMap(group -> group.shapes().stream()).toList();

        assertThat(all).noneMatch(shape -> shape.ink() instanceof Token token && NetworkColours.isOfNetwork(token));
        assertThat(texts(all)).noneMatch(text -> text.contains("ring0 →"));
        assertThat(all).filteredOn(shape -> shape instanceof Shape.Line && shape.ink() == Token.CABLE).isNotEmpty()
                .allMatch(line -> ((Shape.Line) line).px() == 1);
    }

    @Test
    void aFailedNodeMovesNoHost() throws Exception {
        Snapshot end = Snapshot.of(SAMPLE.facts(), ScenarioRun.play(WhatIf.of(SAMPLE.facts()), List.of(List.of("host:node3"))),
                Long.MAX_VALUE);

        assertThat(SAMPLE.at(end).seen(View.at(0.62)).detail().level()).isEqualTo(Level.NAMES);
    }

    @Test
    void theTagsOfTheLastRackStayInViewAndLeaveItsPortsFree() {
        Placed host = SAMPLE.arrangement().show(ElementId.of("node3")).orElseThrow();
        Rect visible = SAMPLE.arrangement().bounds().grown(12);

        Rect tags = new PortTags(SAMPLE, FONTS).of(host.id(), _ -> true, View.at(0.66), visible).orElseThrow().bounds();

        assertThat(visible.grown(4).contains(tags)).isTrue();
        assertThat(tags.overlaps(host.footprint())).isFalse();
    }

    @Test
    void sixHostsInTwoSitesCanBeReadOnALaptop() {
        Scene scene = Scene.of(Templates.named("stretched-two-site").orElseThrow().create(Map.of("nodes", 3)));
        DisplayList plain = onALaptop(scene);
        DisplayList overlay = onALaptop(scene.withPortsFirst());

        List<Placed> hosts = scene.arrangement().boxes().stream().filter(box -> box.kind() == Kind.HOST).toList();
        assertThat(hosts).hasSize(6);
        for (Placed host : hosts) {
            assertShowsVotesAndFencing(shapes(plain, host.id().toString()), "1 vote");
            assertThat(texts(shapes(overlay, host.id().toString())))
                    .containsSubsequence(host.box().cabling().ports().stream().map((Lead port) -> port.label(host.id())).toList());
        }
    }

    @ParameterizedTest
    @EnumSource(Overlay.class)
    void noOverlayDimsAFailedOrMissingCable(Overlay overlay) throws Exception {
        Scene scene = Scene.of(DesignText.parse("two-ports.yaml", """
                quorate: 6
                topology:
                  networks: [{name: lan, purpose: cluster}]
                  switches: [{name: sw}]
                  hosts: [{name: a, ports: [{network: lan, through: sw}, {network: lan}]}]
                """).design());
        Standings failed = new Standings(Map.of(), Map.of(), List.of(), Set.of(Part.port(ElementId.of("a"), 1)));
        Drawing drawing = new Drawing(scene, FONTS, new Prospect(failed, Optional.empty()));

        assertThat(drawing.lighting(drawing.lit(overlay)).lines(View.at(1), new LinkSet(Set.of(), overlay.kinds())))
                .filteredOn(link -> link.kind() == LinkKind.OPEN_PORT || link.state() == CableState.FAILED).hasSize(2)
                .noneMatch(Link::faint);
    }
}
