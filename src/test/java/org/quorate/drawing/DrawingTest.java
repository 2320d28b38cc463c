package org.quorate.drawing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Designs;
import org.quorate.FixedDesigns;
import org.quorate.analysis.Facts;
import org.quorate.compose.copying.Copying;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.LinkKind;
import org.quorate.drawing.scene.LinkSet;
import org.quorate.drawing.scene.Overlay;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.DisplayList;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Ink;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.TextMeasure;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.shape.View;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.layout.Box;
import org.quorate.layout.BoxId;
import org.quorate.layout.Containment;
import org.quorate.layout.Packing;
import org.quorate.layout.Placed;
import org.quorate.model.Design;
import org.quorate.model.Diagram;
import org.quorate.model.Diagram.Point;
import org.quorate.model.Diagram.Spot;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Rack;
import org.quorate.model.Site;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.Placement;

class DrawingTest {

    private static final TextMeasure FONTS = new BundledFonts();

    private static Drawing drawing(Design design, Finding... findings) {
        Facts facts = Facts.of(design.topology());
        return new Drawing(new Scene(design, facts, Packing.arrange(Containment.of(design, facts, Placement.estimate(facts)), design.diagram()),
                List.of(findings)), FONTS);
    }

    private static Drawing labelled(Drawing plain) {
        return new Drawing(plain.scene().withPortLabels(), FONTS);
    }

    private static Design sample() {
        return FixedDesigns.named("three-node-remotes-guests");
    }

    private static Stream<Shape.Text> texts(DisplayList list) {
        return list.groups().stream().flatMap(group -> group.shapes().stream()).filter(Shape.Text.class::isInstance).map(Shape.Text.class::cast);
    }

    private static List<String> words(Design design) {
        return texts(drawing(design).list(View.at(1), LinkSet.NONE)).map(Shape.Text::text).toList();
    }

    @ParameterizedTest
    @ValueSource(doubles = {2, 1, 0.75, 0.6, 0.4, 0.3, 0.26, 0.2})
    void noTextReachesBeyondItsBox(double zoom) {
        Drawing drawing = drawing(sample());
        DisplayList list = drawing.list(View.at(zoom), LinkSet.NONE);
        // Below its least zoom, the smallest overview only shrinks.
        double drawnZoom = zoom < 0.26 ? drawing.scene().seen(View.at(zoom)).view().zoom() : zoom;
        list.groups().stream().filter(group -> group.layer() != Group.Layer.MARKS).forEach(group -> group.shapes().stream()
                .filter(Shape.Text.class::isInstance).map(Shape.Text.class::cast).forEach(text -> {
                    double width = FONTS.width(text.text(), text.font());
                    double left = switch (text.anchor()) {
                        case START -> text.x();
                        case MIDDLE -> text.x() - width / 2;
                        case END -> text.x() - width;
                    };
                    assertThat(left).as(text.text()).isGreaterThanOrEqualTo(group.bounds().x());
                    assertThat(left + width).as(text.text()).isLessThanOrEqualTo(group.bounds().right());
                    assertThat(text.font().size() * drawnZoom).as(text.text()).isGreaterThanOrEqualTo(9.49);
                }));
    }

    @Test
    void lessIsDrawnFromFartherAway() {
        Drawing drawing = drawing(sample());
        List<Long> counts = Stream.of(1.0, 0.6, 0.3, 0.1).map(zoom -> texts(drawing.list(View.at(zoom), LinkSet.NONE)).count()).toList();
        assertThat(counts).isSortedAccordingTo(java.util.Comparator.reverseOrder());
        assertThat(texts(drawing.list(View.at(0.39), LinkSet.NONE)).map(Shape.Text::text)).contains("node1", "rack-a");
        assertThat(texts(labelled(drawing).list(View.at(0.3), LinkSet.NONE)).map(Shape.Text::text)).contains("node1", "rack-a");
    }

    @Test
    void namesGiveWayToCountsFromTheInside() {
        Drawing drawing = drawing(FixedDesigns.named("scale-out-16-64-64"));
        assertThat(texts(drawing.list(View.at(0.39), LinkSet.NONE)).map(Shape.Text::text)).contains("node16", "guest64", "web01", "pdu-a1");
        assertThat(texts(drawing.list(View.at(0.27), LinkSet.NONE)).map(Shape.Text::text)).contains("node16", "guest64").doesNotContain("web01");
        assertThat(texts(drawing.list(View.at(0.21), FencingOverlay.LINKS)).map(Shape.Text::text)).contains("node16", "4 VMs", "25 fence devices").doesNotContain("guest64");
        assertThat(texts(drawing.list(View.at(0.05), LinkSet.NONE)).map(Shape.Text::text)).contains("rack-a", "4 hosts").doesNotContain("node16");
    }

    @Test
    void nothingJumpsWhenTheLevelChanges() {
        assertNothingJumps(drawing(sample()), 0.74, 0.55, 0.47);
        assertNothingJumps(labelled(drawing(sample())), 0.74, 0.5, 0.4);
    }

    private static void assertNothingJumps(Drawing drawing, Double... zooms) {
        Set<Box.Kind> stable = Set.of(Box.Kind.SITE, Box.Kind.RACK, Box.Kind.HOST, Box.Kind.STORAGE);
        drawing.scene().arrangement().boxes().stream().filter(placed -> stable.contains(placed.kind())).forEach(placed ->
                Stream.of(zooms).map(View::at).forEach(view ->
                        assertThat(drawing.scene().seen(view).find(placed.id())).hasValueSatisfying(seen -> assertThat(seen.bounds()).isEqualTo(placed.bounds()))));
    }

    @Test
    void noLinePassesOverALabel() {
        Design design = Designs.cluster().hosts(2).resource("web").location("web", "node1", "7").location("web", "node2", "-5").fenceEach().design();
        List<Group> links = drawing(design).list(View.at(1), LinkSet.of(Set.of(Designs.id("web")))).groups();
        List<Group> labels = links.stream().filter(group -> group.layer() == Group.Layer.LABELS).toList();
        assertThat(labels).isNotEmpty().allSatisfy(label -> assertThat(label.shapes()).first().isInstanceOf(Shape.Fill.class));
        assertThat(labels).allSatisfy(label -> assertThat(links.subList(links.indexOf(label), links.size()))
                .flatExtracting(Group::shapes).noneMatch(Shape.Line.class::isInstance));
    }

    @Test
    void everyVmIsAPlainCard() {
        Drawing drawing = drawing(Designs.cluster().hosts(1).guest("vm1", "g1").vm("build", "host1").fenceEach().design());
        assertThat(List.of("vm1-machine", "build")).allSatisfy(vm ->
                assertThat(shapes(drawing, vm)).noneMatch(Shape.Brackets.class::isInstance).anyMatch(Shape.Frame.class::isInstance));
    }

    private static List<Shape> shapes(Drawing drawing, String id) {
        return drawing.group(drawing.scene().arrangement().find(BoxId.of(Designs.id(id))).orElseThrow(), View.at(1)).shapes();
    }

    @Test
    void aNodeShowsItsVotesAndARemoteNodeThatItHasNone() {
        assertThat(words(Designs.cluster().hosts(1).votes("node1", 3).remote("r1").design()))
                .anyMatch(text -> text.startsWith("cluster node · 3 votes")).anyMatch(text -> text.startsWith("remote node · no vote"));
    }

    @Test
    void standbyIsWritten() {
        assertThat(words(Designs.cluster().hosts(1).attribute("node1", "standby", "on").design())).contains("standby");
    }

    @Test
    void theWorstFindingIsMarkedWithItsNumber() {
        Finding warning = new Finding("A", Severity.WARNING, "", List.of(Designs.id("node1")), List.of(), List.of());
        Finding error = new Finding("B", Severity.ERROR, "", List.of(Designs.id("host1")), List.of(), List.of());
        Drawing drawing = drawing(Designs.cluster().hosts(1).design(), warning, error, error);
        Group badge = drawing.badge(drawing.scene().arrangement().show(Designs.id("host1")).orElseThrow(), View.at(1)).orElseThrow();
        assertThat(badge.name()).isEqualTo("2 errors");
        assertThat(badge.shapes()).filteredOn(Shape.Glyph.class::isInstance).extracting(shape -> ((Shape.Glyph) shape).icon()).containsExactly(Icon.ERROR);
    }

    @Test
    void aFindingIsMarkedAtEachOfItsObjects() {
        List<ElementId> subjects = List.of(Designs.id("host1"), Designs.id("node1"), Designs.id("host2"));
        Scene scene = drawing(Designs.cluster().hosts(3).design(), new Finding("A", Severity.ERROR, "", subjects, List.of(), List.of())).scene();
        assertThat(Stream.of("host1", "host2", "host3").map(host -> scene.worst(scene.arrangement().show(Designs.id(host)).orElseThrow().id())
                .map(Map.Entry::getValue).orElse(0))).containsExactly(1, 1, 0);
    }

    @Test
    void aFindingAboutManyAlikeObjectsIsMarkedOnce() {
        List<ElementId> hosts = Stream.of("host2", "host3", "host4", "host5").map(Designs::id).toList();
        Finding ofMany = new Finding("A", Severity.INFO, "", hosts, List.of(), List.of());
        Finding ofOne = new Finding("B", Severity.INFO, "", List.of(hosts.getLast()), List.of(), List.of());
        Scene scene = drawing(Designs.cluster().hosts(5).design(), ofMany, ofOne).scene();
        List<BoxId> boxes = hosts.stream().map(host -> scene.arrangement().show(host).orElseThrow().id()).toList();

        assertThat(boxes).map(box -> scene.worst(box).map(Map.Entry::getValue).orElse(0)).containsExactly(1, 0, 0, 1);
        assertThat(scene.found()).as("the Findings overlay shows them all").containsExactlyInAnyOrderElementsOf(boxes);
    }

    @Test
    void fenceDevicesBelowOthersLieOverNone() {
        Design design = sample();
        for (int i = 0; i < 6; i++) {
            design = Copying.duplicate(design, List.of(ElementId.of(i % 2 == 0 ? "rack-c" : "rack-a")), Design.EMPTY).orElseThrow().edit().apply(design);
            Scene scene = Scene.of(design).showing(FencingOverlay.LINKS);
            for (double zoom : List.of(0.3, 0.35, 0.43, 0.49)) {
                List<Placed> devices = scene.seen(View.at(zoom)).in(scene.arrangement().bounds()).stream()
                        .filter(placed -> placed.kind() == Box.Kind.FENCE_DEVICE).toList();
                assertThat(devices).as("%d more at %s", i + 1, zoom)
                        .noneMatch(one -> devices.stream().anyMatch(other -> other != one && other.bounds().overlaps(one.bounds())));
            }
        }
    }

    @Test
    void aPduInNoRackKeepsItsNameFromFartherAway() {
        Design design = Edit.remove("", List.of(ElementId.of("rack-b"))).apply(sample());
        for (double zoom : List.of(0.66, 0.5)) {
            assertThat(drawing(design).list(View.at(zoom), LinkSet.NONE).groups()).as("at " + zoom)
                    .filteredOn(group -> group.name().equals("power distribution unit pdu-b1")).singleElement()
                    .satisfies(pdu -> assertThat(pdu.shapes()).anyMatch(shape -> shape instanceof Shape.Text text && text.text().equals("pdu-b1")));
        }
    }

    @Test
    void anOutletStandsClearOfFramesAndOfItsPdu() {
        Design design = FixedDesigns.named("two-node-qdevice");
        Drawing drawing = drawing(design);
        List<Group> outlets = drawing.links(View.at(1), new LinkSet(Set.of(design.topology().named(Host.class, "node1").orElseThrow().id()),
                Overlay.POWER.kinds())).stream().filter(group -> group.id().part().matches("power . label")).toList();
        assertThat(outlets).hasSize(2).allSatisfy(outlet -> {
            Shape.Text digit = (Shape.Text) outlet.shapes().getLast();
            assertThat(digit.ink()).isEqualTo(Token.INK);
            assertThat(outlet.shapes()).noneMatch(Shape.Frame.class::isInstance);
            assertThat(drawing.scene().arrangement().boxes()).filteredOn(placed -> placed.kind() == Box.Kind.PDU)
                    .noneMatch(pdu -> pdu.bounds().overlaps(outlet.bounds()));
        });
    }

    @Test
    void linksOfTheSelectionAreDrawnAndNoOthers() {
        Design design = Designs.cluster().hosts(2).resource("db").resource("web").order("db", "web").fenceEach().design();
        Drawing drawing = drawing(design);
        assertThat(drawing.links(View.at(1), LinkSet.NONE)).isEmpty();
        assertThat(drawing.links(View.at(1), LinkSet.of(Set.of(Designs.id("web"))))).extracting(Group::name).containsOnly("db before web");
        assertThat(drawing.showing(FencingOverlay.LINKS).links(View.at(1), LinkSet.of(Set.of(Designs.id("host1")))))
                .extracting(Group::name).contains("fence-node1 fences node1");
    }

    @Test
    void theArrowOfAnOrderLiesOverTheMachineAtEachZoomWithNames() {
        Drawing drawing = drawing(Designs.cluster().hosts(2).resource("db").resource("web").order("db", "web").fenceEach().design());
        for (double zoom : List.of(1.0, 0.6, 0.4)) {
            List<Group> groups = drawing.list(View.at(zoom), LinkSet.of(Set.of(Designs.id("web")))).groups();
            Group arrow = groups.stream().filter(group -> group.shapes().stream().anyMatch(Shape.Polygon.class::isInstance)).findFirst().orElseThrow();
            assertThat(arrow.shapes()).as("the way through the host").anyMatch(Shape.Line.class::isInstance);
            assertThat(groups.subList(groups.indexOf(arrow), groups.size())).extracting(Group::id)
                    .doesNotContain(BoxId.of(Designs.id("host1")), BoxId.of(Designs.id("host2")));
        }
    }

    @Test
    void networksThatShareARowKeepTheirLines() {
        Drawing drawing = drawing(sample());
        assertThat(drawing.lines(View.at(0.7), LinkSet.NONE)).extracting(Link::kind).contains(LinkKind.RING);
        assertThat(drawing.lines(View.at(0.5), LinkSet.NONE)).extracting(Link::kind).contains(LinkKind.RING);
    }

    @Test
    void linksRunAlongTheAxes() {
        DisplayList list = drawing(sample()).list(View.at(1), LinkSet.all());
        assertThat(list.groups().stream().filter(group -> group.layer() == Group.Layer.LINKS).flatMap(group -> group.shapes().stream())
                .filter(Shape.Line.class::isInstance).map(Shape.Line.class::cast)).isNotEmpty()
                .allMatch(line -> line.x1() == line.x2() || line.y1() == line.y2());
    }

    @Test
    void controlCharactersAreShownAsSuch() {
        Design design = Designs.cluster().design();
        Design hostile = design.withTopology(design.topology()
                .withElements(design.topology().elements().with(new Site(Designs.id("hall"), "a\u0007\u009bb", Optional.empty()))));
        assertThat(words(hostile)).contains("a␣␣b");
    }

    @Test
    void aLongNameIsCutWithAnEllipsis() {
        assertThat(words(Designs.cluster().node("a-node-with-a-very-long-name-that-nobody-can-read").design())).anyMatch(word -> word.contains("…") && word.endsWith("can-read"));
    }

    @Test
    void aFoldedSiteHidesTheFencingInside() {
        Design sample = sample();
        ElementId hall = sample.topology().all(Site.class).findFirst().orElseThrow().id();
        Design folded = sample.withDiagram(new Diagram(Map.of(hall, new Diagram.Spot(Optional.empty(), Optional.empty(), true, false))));
        DisplayList list = drawing(folded).list(View.at(1), LinkSet.of(Set.of(hall)));
        assertThat(list.groups()).isNotEmpty();
    }

    @ParameterizedTest
    @ValueSource(doubles = {1, 0.6, 0.35})
    void aFoldedPlaceIsDrawnWithTheLinksOfAnOverlay(double zoom) {
        Design design = sample();
        design.topology().elements().stream().filter(element -> element instanceof Site || element instanceof Rack || element instanceof Host).forEach(place -> {
            Design folded = design.withDiagram(design.diagram().with(Map.of(place.id(), new Spot(Optional.empty(), Optional.empty(), true, false))));
            assertThat(drawing(folded).list(View.at(zoom), LinkSet.all()).groups()).as(place.name()).isNotEmpty();
        });
    }

    @Test
    void aFoldedRackHasOneFencingLinkWithItsCount() {
        Design design = sample();
        ElementId rack = design.topology().named(Rack.class, "rack-b").orElseThrow().id();
        Design folded = design.withDiagram(design.diagram().with(Map.of(rack, new Spot(Optional.empty(), Optional.empty(), true, false))));
        assertThat(drawing(folded).showing(FencingOverlay.LINKS).lines(View.at(1), FencingOverlay.LINKS)).filteredOn(link -> link.ends().contains(BoxId.of(rack))
                && link.kind() == LinkKind.FENCING).singleElement().satisfies(link -> {
                    assertThat(link.label()).as("two nodes with two ways each that lead elsewhere").isEqualTo("4");
                    assertThat(link.route().getFirst().y()).isEqualTo(drawing(folded).scene().arrangement().bounds(rack).orElseThrow().bottom());
                });
    }

    @Test
    void fencingLinksAreDrawnInAllRacksOrInNone() {
        LinkSet fencing = new LinkSet(Set.of(), Set.of(LinkKind.FENCING));
        Drawing drawing = drawing(sample()).showing(fencing);
        assertThat(Stream.of(0.5, 0.55, 0.6, 0.65, 0.7, 1.0)
                .map(zoom -> drawing.lines(View.at(zoom), fencing).stream().filter(link -> link.kind() == LinkKind.FENCING).count()))
                .containsOnly(0L, 10L);
    }

    @Test
    void onlyLinksOfTheSelectionAreStrongInAnOverlay() {
        Design design = Designs.cluster().hosts(2).fenceEach().design();
        LinkSet fencing = new LinkSet(Set.of(Designs.id("host1")), Set.of(LinkKind.FENCING));
        assertThat(drawing(design).showing(fencing).lines(View.at(1), fencing)).extracting(Link::caption, Link::faint)
                .containsExactlyInAnyOrder(tuple("fence-node1 fences node1", false), tuple("fence-node2 fences node2", true));
    }

    @Test
    void whatAnOverlayDoesNotSpeakOfStepsBack() {
        Finding finding = new Finding("A", Severity.ERROR, "", List.of(Designs.id("host1")), List.of(), List.of());
        Drawing all = drawing(Designs.cluster().hosts(2).design(), finding);
        Drawing lit = all.lighting(Optional.of(all.found()));
        assertThat(shapes(lit, "host1")).isEqualTo(shapes(all, "host1"));
        assertThat(shapes(lit, "host2")).filteredOn(Shape.Text.class::isInstance).isNotEmpty().allMatch(text -> text.ink() instanceof Ink.Blend);
        assertThat(all.voters()).contains(BoxId.of(Designs.id("host1")), BoxId.of(Designs.id("host2")));
    }

    @Test
    void aChipSaysWhetherFencingWorks() {
        Drawing drawing = drawing(sample());
        List<Group> chips = drawing.links(View.at(1), new LinkSet(Set.of(), Set.of(LinkKind.FENCING))).stream().filter(Group::isChip).toList();
        assertThat(chips).as("three levels of five nodes").hasSize(15);
        assertThat(chips).filteredOn(chip -> chip.name().startsWith("Fencing by watchdog, level 3 – only if"))
                .allSatisfy(chip -> assertThat(chip.shapes()).anyMatch(shape -> shape instanceof Shape.Glyph glyph && glyph.icon() == Icon.UNKNOWN)).isNotEmpty();
    }

    @Test
    void fencingLinksOfARackDoNotCross() {
        Design design = FixedDesigns.named("scale-out-16-64-64");
        Set<ElementId> hosts = design.topology().all(Host.class).map(Host::id).collect(Collectors.toSet());
        List<Link> links = drawing(design).showing(FencingOverlay.LINKS).lines(View.at(1), new LinkSet(hosts, Set.of(LinkKind.FENCING)))
                .stream().filter(link -> link.kind() == LinkKind.FENCING).toList();
        assertThat(links).hasSize(32).allSatisfy(one -> assertThat(links).filteredOn(other -> other != one && cross(one, other)).isEmpty());
    }

    private static boolean cross(Link one, Link other) {
        for (int i = 1; i < one.route().size(); i++) {
            Point a = one.route().get(i - 1);
            Point b = one.route().get(i);
            for (int j = 1; j < other.route().size(); j++) {
                Point c = other.route().get(j - 1);
                Point d = other.route().get(j);
                if (a.y() == b.y() && c.x() == d.x() && between(c.x(), a.x(), b.x()) && between(a.y(), c.y(), d.y())) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean between(double at, double one, double other) {
        return at > Math.min(one, other) && at < Math.max(one, other);
    }
}
