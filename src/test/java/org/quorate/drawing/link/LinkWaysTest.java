package org.quorate.drawing.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Designs;
import org.quorate.EveryKind;
import org.quorate.drawing.Contrast;
import org.quorate.drawing.Drawing;
import org.quorate.drawing.FencingOverlay;
import org.quorate.drawing.look.StandingTags;
import org.quorate.drawing.scene.LineParts;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.LinkKind;
import org.quorate.drawing.scene.LinkSet;
import org.quorate.drawing.scene.Overlay;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.scene.ZoomedArrangement;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.Palette;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.shape.View;
import org.quorate.drawing.state.Standings;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.Design;
import org.quorate.model.Diagram.Point;
import org.quorate.model.ElementId;
import org.quorate.model.FencingLevel;
import org.quorate.model.Host;
import org.quorate.template.Templates;

/// Where links run, and that they can be told from what they pass.
class LinkWaysTest {

    private static final String THREE = "three-node-remotes-guests";
    private static final Set<Kind> PASSED = Set.of(Kind.SITE, Kind.RACK, Kind.NETWORK, Kind.FENCE_STRIP);

    private static Drawing drawing(String sample) {
        Design design = sample.equals("every kind") ? EveryKind.design() : Templates.named(sample).orElseThrow().create(Map.of());
        return new Drawing(Scene.of(design), new BundledFonts());
    }

    private static ElementId host(Drawing drawing, String name) {
        return drawing.scene().topology().named(Host.class, name).orElseThrow().id();
    }

    /// The boxes that a link crosses although none of its ends is in them.
    private static Stream<String> crossed(Link link, ZoomedArrangement seen) {
        List<Rect> ends = link.ends().stream().flatMap(id -> seen.find(id).stream()).map(Placed::bounds).toList();
        return LineParts.parts(link.route()).flatMap(part -> seen.in(part).stream().filter(box -> box.bounds().overlaps(part)))
                .filter(box -> !PASSED.contains(box.kind()) && ends.stream().noneMatch(box.bounds().grown(0.5)::contains))
                .map(box -> link.caption() + " crosses " + box.id());
    }

    @ParameterizedTest
    @ValueSource(strings = {THREE, "two-node-qdevice", "stretched-two-site", "scale-out-16-64-64", "every kind"})
    void aLinkCrossesNoBoxButThoseAroundItsEnds(String sample) {
        Drawing drawing = drawing(sample);
        List<LinkSet> sets = new ArrayList<>();
        Stream.of(Overlay.POWER, Overlay.NETWORK, Overlay.FENCING, Overlay.SERVICES)
                .forEach(overlay -> sets.add(new LinkSet(Set.of(), overlay.kinds())));
        drawing.scene().topology().all(Host.class).forEach(host -> sets.add(LinkSet.of(Set.of(host.id()))));
        assertThat(Stream.of(1.0, 0.65, 0.5, 0.36).map(View::at).flatMap(view -> sets.stream()
                .flatMap(set -> drawing.showing(set).lines(view, set).stream()
                        .flatMap(link -> crossed(link, drawing.showing(set).scene().seen(view))))
                .map(fault -> view.zoom() + ": " + fault)).distinct()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(doubles = {1, 0.8})
    void anArrowLeadsRoundThePortsToTheRowOfWhatHasArrived(double zoom) {
        Drawing drawing = drawing(THREE);
        View view = View.at(zoom).withSpare(true);
        ZoomedArrangement seen = drawing.scene().seen(view);
        Placed from = seen.children(seen.show(host(drawing, "node1")).orElseThrow()).getFirst();
        Placed to = seen.show(host(drawing, "node2")).orElseThrow();

        Link arrow = new MoveLinks(seen, view, true)
                .after(drawing.lines(view, LinkSet.NONE), List.of(new Standings.Move("guest", from.id(), to.id()))).getLast();

        List<Point> route = arrow.route();
        Rect host = seen.find(from.parent()).orElseThrow().bounds();
        assertThat(route.getFirst().x()).as("a guest that is walled in leaves from its host")
                .isIn(from.bounds().x(), from.bounds().right(), host.x());
        assertThat(route.getLast()).isEqualTo(new Point(to.bounds().x(), StandingTags.row(to, seen).centerY()));
        assertThat(route).hasSizeLessThanOrEqualTo(6);
        assertThat(Link.length(route.get(route.size() - 2), route.getLast()) / view.unit()).as("head and shaft").isGreaterThan(16.9);
        assertThat(crossed(arrow, seen)).isEmpty();
    }

    @Test
    void constraintsAndArrowsKeepOffCablesAndPortLabels() {
        Drawing drawing = drawing(THREE);
        View view = View.at(1);
        ZoomedArrangement seen = drawing.scene().seen(view);
        Placed guest = seen.children(seen.show(host(drawing, "node1")).orElseThrow()).getFirst();
        List<Link> constraints = drawing.lines(view, new LinkSet(Set.of(), Overlay.SERVICES.kinds()));
        List<Link> links = new MoveLinks(seen, view, true).after(constraints, Stream.of("node2", "node3")
                .map(to -> new Standings.Move("guest", guest.id(), BoxId.of(host(drawing, to)))).toList());
        CableSpace cables = CableSpace.in(drawing.scene().arrangement().bounds(), seen);
        List<Rect> ports = seen.boxes().stream().flatMap(box -> CableSpace.ports(box, seen).stream()).toList();

        assertThat(links).filteredOn(link -> LinkLook.isInward(link.kind())).hasSizeGreaterThan(1)
                .allSatisfy(link -> assertThat(LineParts.parts(link.route())).as(link.caption())
                        .noneMatch(part -> cables.isFollowedBy(part, 4) || ports.stream().anyMatch(part::overlaps)));
    }

    @Test
    void aLinkBetweenNeighboursCrossesNeither() {
        Design design = Designs.cluster().hosts(2).resource("web").resource("vip").colocation("vip", "web", "INFINITY").design();
        Drawing drawing = new Drawing(Scene.of(design), new BundledFonts());
        View view = View.at(1);
        Link link = drawing.lines(view, new LinkSet(Set.of(), Overlay.SERVICES.kinds())).stream()
                .filter(each -> each.kind() == LinkKind.COLOCATION).findFirst().orElseThrow();
        List<Rect> ends = link.ends().stream().flatMap(id -> drawing.scene().seen(view).find(id).stream()).map(Placed::bounds).toList();

        assertThat(ends).hasSize(2).allMatch(end -> end.y() == ends.getFirst().y())
                .allSatisfy(end -> assertThat(LineParts.parts(link.route())).noneMatch(end.grown(-2)::overlaps));
    }

    @Test
    void fencingLinksOfASmallDrawingHaveLanesOfTheirOwnInTheRack() {
        Drawing drawing = drawing(THREE).showing(FencingOverlay.LINKS);
        View view = View.at(0.36);
        ZoomedArrangement seen = drawing.scene().seen(view);
        Rect rack = seen.find(seen.show(host(drawing, "node1")).orElseThrow().parent()).orElseThrow().bounds();
        assertThat(drawing.lines(view, LinkSet.of(Set.of(host(drawing, "node1")))).stream().filter(link -> link.kind() == LinkKind.FENCING)
                .filter(link -> !link.faint()).map(link -> link.route().get(1).x())).hasSize(2).doesNotHaveDuplicates()
                .allMatch(x -> x > rack.x());
    }

    @Test
    void withOneLevelSelectedAllLinksOfItsNodeAreStrongAndTheOthersFaint() {
        Drawing drawing = drawing(THREE).showing(FencingOverlay.LINKS);
        ElementId level = drawing.scene().topology().named(FencingLevel.class, "fl-node1-2").orElseThrow().id();
        assertThat(drawing.lines(View.at(0.6), new LinkSet(Set.of(level), Overlay.FENCING.kinds())))
                .filteredOn(link -> link.kind() == LinkKind.FENCING).hasSize(10)
                .allMatch(link -> link.faint() != link.id().element().equals(Optional.of(host(drawing, "node1"))));
    }

    @Test
    void theNumberOfAnOutletCoversNoOtherLine() {
        Drawing drawing = drawing(THREE);
        LinkSet node = LinkSet.of(Set.of(host(drawing, "node1")));
        List<Link> links = drawing.lines(View.at(1), node);
        assertThat(drawing.links(View.at(1), node)).filteredOn(group -> group.id().part().matches("power . label")).hasSize(2)
                .allSatisfy(label -> assertThat(links.stream().filter(link -> !label.id().part().startsWith(link.id().part()))
                        .flatMap(link -> LineParts.parts(link.route()))).noneMatch(label.bounds()::overlaps));
    }

    @ParameterizedTest
    @EnumSource(LinkKind.class)
    void aFaintLineCanBeSeenInTheDark(LinkKind kind) {
        assertThat(List.of(Token.CANVAS, Token.SITE, Token.RACK)).allSatisfy(
                ground -> assertThat(Contrast.of(Palette.DARK.color(LinkLook.faint(kind.token())), Palette.DARK.color(ground)))
                        .isGreaterThanOrEqualTo(3));
    }

    @Test
    void aLinkBetweenSitesIsNotDrawnLikeTheirBorders() {
        assertThat(drawing("stretched-two-site").links(View.at(0.46), LinkSet.NONE).stream()
                .filter(group -> group.name().startsWith("site link"))
                .flatMap(group -> group.shapes().stream())).filteredOn(Shape.Line.class::isInstance)
                .isNotEmpty().allMatch(shape -> shape.ink() != Token.SITE_LINE && ((Shape.Line) shape).px() > 1);
    }
}
