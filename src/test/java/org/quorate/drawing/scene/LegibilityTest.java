package org.quorate.drawing.scene;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.analysis.Facts;
import org.quorate.drawing.Drawing;
import org.quorate.drawing.FencingOverlay;
import org.quorate.drawing.Legibility;
import org.quorate.drawing.look.Badge;
import org.quorate.drawing.look.SearchMark;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.DisplayList;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Pen;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.TextMeasure;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.shape.View;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.layout.Box;
import org.quorate.layout.Containment;
import org.quorate.layout.Packing;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.simulate.Placement;
import org.quorate.template.Template;
import org.quorate.template.Templates;

public class LegibilityTest {

    private static final TextMeasure FONTS = new BundledFonts();
    public static final List<Double> ZOOMS =
            List.of(2.0, 1.3, 1.0, 0.93, 0.8, 0.75, 0.74, 0.6, 0.5, 0.49, 0.39, 0.36, 0.35, 0.32, 0.3, 0.298, 0.29, 0.2, 0.15, 0.14, 0.1,
                    0.05);

    static Stream<String> samples() {
        return Templates.all().stream().map(Template::name);
    }

    private static Set<String> faults(String sample, boolean marked, LinkSet links) {
        Design design = Templates.named(sample).orElseThrow().create(Map.of());
        Facts facts = Facts.of(design.topology());
        List<Finding> findings = !marked ? List.of() : design.topology().elements().stream()
                .map(element -> new Finding("A", Severity.ERROR, "", List.of(element.id()), List.of(), List.of())).toList();
        Drawing drawing = new Drawing(new Scene(design, facts,
                Packing.arrange(Containment.of(design, facts, Placement.estimate(facts)), design.diagram()), findings), FONTS);
        Set<String> faults = new LinkedHashSet<>();
        ZOOMS.forEach(zoom -> faults.addAll(Legibility.faults(drawing.list(View.at(zoom), links), FONTS)));
        return faults;
    }

    @ParameterizedTest
    @MethodSource("samples")
    void everyTextCanBeReadAtEveryZoom(String sample) {
        assertThat(faults(sample, false, LinkSet.NONE)).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("samples")
    void soCanTheLabelsOfPorts(String sample) {
        Drawing drawing = new Drawing(Scene.of(Templates.named(sample).orElseThrow().create(Map.of())).withPortsFirst(), FONTS);
        for (double zoom : new double[] {1, 0.75, 0.6, 0.5, 0.39, 0.33, 0.2}) {
            assertThat(Legibility.faults(drawing.list(View.at(zoom), LinkSet.NONE), FONTS)).isEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("samples")
    void marksOfFindingsLeaveTheTextsAlone(String sample) {
        assertThat(faults(sample, true, LinkSet.NONE)).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("samples")
    void linksOfAnOverlayStrikeNoTextThrough(String sample) {
        Stream.of(Set.of(LinkKind.FENCING), Set.of(LinkKind.POWER_A, LinkKind.POWER_B),
                Set.of(LinkKind.RING, LinkKind.CABLE))
                .forEach(kinds -> assertThat(faults(sample, false, new LinkSet(Set.of(), kinds))).as(kinds.toString()).isEmpty());
    }

    /// The window at 1600x1000 leaves so much to the canvas.
    @Test
    void theReferenceDeploymentOpensWithAllItsNames() {
        Design design = Templates.named("scale-out-16-64-64").orElseThrow().create(Map.of());
        Facts facts = Facts.of(design.topology());
        Scene scene = new Scene(design, facts, Packing.arrange(Containment.of(design, facts, Placement.estimate(facts)), design.diagram()),
                List.of());
        Rect all = scene.arrangement().bounds();
        double zoom = Math.min(1026 / all.width(), 657 / all.height());
        assertThat(all.width() * zoom).isGreaterThan(0.85 * 1026);
        assertThat(all.height() * zoom).isGreaterThan(0.7 * 657);
        Set<String> texts =
                new Drawing(scene, FONTS).list(View.at(zoom), LinkSet.NONE).groups().stream().flatMap(group -> group.shapes().stream())
                        .filter(Shape.Text.class::isInstance).map(shape -> ((Shape.Text) shape).text()).collect(Collectors.toSet());
        assertThat(texts).contains("node16", "guest01", "guest64", "web32", "db64", "pdu-d2", "san-1", "qnetd-1");
    }

    @ParameterizedTest
    @MethodSource("samples")
    void linksOfAnyObjectStrikeNoTextThrough(String sample) {
        Design design = Templates.named(sample).orElseThrow().create(Map.of());
        List<org.quorate.model.Element> all = design.topology().elements().stream().toList();
        IntStream.range(0, 5).mapToObj(i -> all.get(i * all.size() / 5)).forEach(
                element -> assertThat(faults(sample, false, LinkSet.of(Set.of(element.id())))).as(element.name()).isEmpty());
    }

    /// Twelve ways to fence the hosts of a rack have no room beside each other: chips say whether they work, and one host has its lines.
    @Test
    void theReferenceHasNoBundleOfFencingLinks() {
        Design design = Templates.named("scale-out-16-64-64").orElseThrow().create(Map.of());
        Facts facts = Facts.of(design.topology());
        Drawing drawing = new Drawing(new Scene(design, facts,
                Packing.arrange(Containment.of(design, facts, Placement.estimate(facts)), design.diagram()), List.of()), FONTS);
        drawing = drawing.showing(FencingOverlay.LINKS);
        Set<LinkKind> fencing = Set.of(LinkKind.FENCING);
        assertThat(drawing.lines(View.at(0.6), new LinkSet(Set.of(), fencing))).noneMatch(link -> link.kind() == LinkKind.FENCING);
        ElementId host = design.topology().named(Host.class, "node06").orElseThrow().id();
        assertThat(drawing.lines(View.at(0.6), new LinkSet(Set.of(host), fencing))).filteredOn(link -> link.kind() == LinkKind.FENCING)
                .hasSize(2).allMatch(link -> link.caption().contains("node06") && !link.faint());
        assertThat(drawing.links(View.at(0.6), new LinkSet(Set.of(), fencing))).filteredOn(group -> group.id().part().startsWith("chip"))
                .hasSize(48);
    }

    @Test
    void fenceDevicesAreAllNamedOrNone() {
        Design design = Templates.named("scale-out-16-64-64").orElseThrow().create(Map.of());
        Facts facts = Facts.of(design.topology());
        Scene scene = new Scene(design, facts, Packing.arrange(Containment.of(design, facts, Placement.estimate(facts)), design.diagram()),
                List.of()).showing(FencingOverlay.LINKS);
        assertThat(IntStream.range(30, 50).mapToObj(percent -> scene.seen(View.at(percent / 100.0)).boxes().stream()
                .filter(placed -> placed.kind() == Box.Kind.FENCE_DEVICE).count()).distinct()).isSubsetOf(0L, 25L);
    }

    @Test
    void faultsAreFound() {
        Shape.Text text = new Shape.Text(10, 20, "words", Font.text(12, Font.Weight.REGULAR), Token.INK, Shape.Anchor.START);
        assertThat(faults(text, new Shape.Text(12, 22, "other", Font.text(9, Font.Weight.REGULAR), Token.INK, Shape.Anchor.START)))
                .hasSize(2);
        assertThat(faults(text, Shape.Line.solid(0, 16, 100, 16, Token.INK, 1))).singleElement().asString().contains("line through: words");
        assertThat(faults(text, new Shape.Fill(new Rect(20, 0, 100, 30), Token.HOST))).singleElement().asString().contains("cut: words");
        assertThat(faults(text, new Shape.Fill(new Rect(0, 0, 100, 30), Token.HOST))).as("hidden altogether").isEmpty();
        assertThat(faults(text, new Shape.Frame(new Rect(20, 0, 100, 30), Token.HOST, 1))).singleElement().asString()
                .contains("frame through: words");
        assertThat(faults(new Shape.Frame(new Rect(9, 0, 100, 30), Token.HOST, 1), text)).singleElement().asString()
                .contains("touches a frame: words");
    }

    private static Set<String> faults(Shape... shapes) {
        Group group = new Group(org.quorate.layout.BoxId.ROOT, "test", Group.Layer.ELEMENTS, new Rect(0, 0, 1, 1), List.of(shapes));
        return Legibility.faults(new DisplayList(View.at(1), group.bounds(), List.of(group)), FONTS);
    }

    private static Drawing drawing(String sample) {
        return new Drawing(Scene.of(Templates.named(sample).orElseThrow().create(Map.of())), FONTS);
    }

    @ParameterizedTest
    @ValueSource(doubles = {1, 0.6, 0.38})
    void theFrameOfWhatIsSoughtCutsNoName(double zoom) {
        Drawing drawing = drawing("scale-out-16-64-64");
        View view = View.at(zoom);
        DisplayList list = drawing.list(view, LinkSet.NONE);
        List<Shape> frames = drawing.scene().seen(view).boxes().stream().filter(placed -> placed.kind() == Box.Kind.SERVICE)
                .<Shape>map(placed -> SearchMark.frame(placed, view)).toList();
        Group sought = new Group(org.quorate.layout.BoxId.ROOT, "sought", Group.Layer.MARKS, list.bounds(), frames);
        assertThat(frames).hasSize(64);
        assertThat(Legibility
                .faults(new DisplayList(view, list.bounds(), Stream.concat(list.groups().stream(), Stream.of(sought)).toList()), FONTS))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0.4, false", "0.36, false", "0.32, true"})
    void aPowerUnitWithoutRoomForItsNameIsNoBlankBox(double zoom, boolean hasPortLabels) {
        Drawing plain = drawing("three-node-remotes-guests");
        Drawing drawing = hasPortLabels ? new Drawing(plain.scene().withPortLabels(), FONTS) : plain;
        View view = View.at(zoom);
        List<Placed> units = drawing.scene().seen(view).boxes().stream().filter(placed -> placed.kind() == Box.Kind.PDU).toList();
        assertThat(units.stream().flatMap(pdu -> drawing.group(pdu, view).shapes().stream()).filter(Shape.Text.class::isInstance)
                .map(shape -> ((Shape.Text) shape).text())).contains("pdu-a1", "pdu-a2", "pdu-b1", "pdu-b2", "pdu-c1", "pdu-c2");
    }

    @Test
    void fenceDevicesWithoutRoomAreCounted() {
        assertThat(drawing("scale-out-16-64-64").list(View.at(0.2), FencingOverlay.LINKS).groups())
                .filteredOn(group -> group.shapes().stream()
                        .anyMatch(shape -> shape instanceof Shape.Text text && text.text().equals("25 fence devices")))
                .hasSize(1);
    }

    /// The dot in the zero of the mono face makes it an eight.
    @Test
    void smallAddressesHavePlainZeros() {
        assertThat(drawing("three-node-remotes-guests").list(View.at(0.8), LinkSet.NONE).groups().stream()
                .flatMap(group -> group.shapes().stream())
                .filter(Shape.Text.class::isInstance).map(Shape.Text.class::cast).filter(text -> text.text().equals("10.0.2.102")))
                .singleElement().matches(text -> text.font().face() == Font.Face.TEXT);
    }

    @ParameterizedTest
    @EnumSource(Severity.class)
    void theMarkOfAFindingStandsOnNoPatch(Severity severity) {
        Rect square = new Rect(0, 0, 18, 18);
        Pen pen = new Pen(View.at(1), FONTS, square);
        Badge.draw(Map.entry(severity, 3), false, pen);
        assertThat(pen.shapes()).filteredOn(shape -> shape instanceof Shape.Fill && shape.ink() == Token.HOST).singleElement()
                .matches(shape -> ((Shape.Fill) shape).rect().union(square.grown(-3)).equals(square.grown(-3)));
    }

    @Test
    void freeMemoryIsHollow() {
        Drawing drawing = drawing("three-node-remotes-guests");
        List<Shape> shapes = drawing.group(drawing.scene().arrangement().show(ElementId.of("node1")).orElseThrow(), View.at(1)).shapes();
        assertThat(shapes).filteredOn(shape -> shape instanceof Shape.Frame frame && frame.rect().width() == 54).hasSize(1);
        assertThat(shapes).noneMatch(shape -> shape instanceof Shape.Fill fill && fill.rect().width() == 54);
    }

    @Test
    void countedObjectsKeepTheMarkOfTheirFindings() {
        Design design = Templates.named("scale-out-16-64-64").orElseThrow().create(Map.of());
        Scene plain = Scene.of(design).showing(FencingOverlay.LINKS);
        List<Finding> findings = plain.arrangement().boxes().stream().filter(placed -> placed.kind() == Box.Kind.FENCE_DEVICE).limit(2)
                .map(device -> new Finding("A", Severity.ERROR, "", device.id().element().stream().toList(), List.of(), List.of()))
                .toList();
        Drawing drawing = new Drawing(new Scene(design, plain.facts(), plain.arrangement(), findings), FONTS);
        assertThat(drawing.list(View.at(0.2), FencingOverlay.LINKS).groups()).anyMatch(group -> group.name().equals("2 errors"));

    }
}
