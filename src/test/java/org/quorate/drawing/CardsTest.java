package org.quorate.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.quorate.Designs;
import org.quorate.FixedDesigns;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.LinkKind;
import org.quorate.drawing.scene.LinkSet;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.TextMeasure;
import org.quorate.drawing.shape.View;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.layout.Box;
import org.quorate.layout.Placed;
import org.quorate.layout.Sizes;
import org.quorate.model.Design;
import org.quorate.model.Diagram;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Network;
import org.quorate.model.Port;
import org.quorate.model.Primitive;
import org.quorate.model.SharedStorage;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Edit;
import org.quorate.template.Templates;

/// The cards of the Hardware view, and the fence devices behind their shields.
class CardsTest {

    private static final TextMeasure FONTS = new BundledFonts();
    private static final View FULL = View.at(1);

    private final Design sample = FixedDesigns.named("three-node-remotes-guests");
    private final Scene scene = Scene.of(sample);

    private static List<Shape> card(Drawing drawing, Class<? extends Element> type, String name) {
        ElementId id = drawing.scene().topology().named(type, name).orElseThrow().id();
        return drawing.group(drawing.scene().arrangement().show(id).orElseThrow(), FULL).shapes();
    }

    private static Drawing drawing(Design design) {
        return new Drawing(Scene.of(design), FONTS);
    }

    private static List<String> texts(List<Shape> shapes) {
        return shapes.stream().filter(Shape.Text.class::isInstance).map(shape -> ((Shape.Text) shape).text()).toList();
    }

    private static List<Icon> icons(List<Shape> shapes) {
        return shapes.stream().filter(Shape.Glyph.class::isInstance).map(shape -> ((Shape.Glyph) shape).icon()).toList();
    }

    private static List<String> devices(Scene shown) {
        return shown.arrangement().boxes().stream().filter(placed -> placed.kind() == Box.Kind.FENCE_DEVICE)
                .map(placed -> shown.topology().find(placed.id().element().orElseThrow()).orElseThrow().name()).toList();
    }

    private ElementId device(String name) {
        return sample.topology().named(Primitive.class, name).orElseThrow().id();
    }

    @Test
    void theShieldOfANodeThatCanBeFencedHasATickAndItsLevels() {
        List<Shape> card = card(drawing(sample), Host.class, "node1");
        assertThat(icons(card)).contains(Icon.FENCING_WORKS);
        assertThat(texts(card)).containsSequence("1", "2", "3");
    }

    @Test
    void aNodeThatCannotBeFencedSaysSo() {
        List<Shape> card = card(drawing(Designs.cluster().hosts(2).design()), Host.class, "host1");
        assertThat(icons(card)).contains(Icon.NO_FENCING);
        assertThat(texts(card)).contains("no fencing");
    }

    @Test
    void unknownFencingHasItsOwnShield() {
        List<Shape> card = card(drawing(Designs.cluster().hosts(2).fenceAt("any", "fence_apc_snmp").design()), Host.class, "host1");
        assertThat(icons(card)).contains(Icon.FENCING_UNKNOWN).doesNotContain(Icon.FENCING_WORKS);
        assertThat(texts(card)).contains("unknown");
    }

    @Test
    void anEmptyHostIsOnlyItsHeading() {
        assertThat(Scene.of(Designs.cluster().nodes(2).fenceEach().design()).arrangement().boxes())
                .filteredOn(placed -> placed.kind() == Box.Kind.HOST).hasSize(2)
                .allMatch(host -> host.bounds().height() <= Sizes.FOLDED + 1);
    }

    @Test
    void aVmNamesItsPorts() {
        VirtualMachine guest = sample.topology().named(VirtualMachine.class, "guest2").orElseThrow();
        ElementId network = sample.topology().named(Network.class, "ring1").orElseThrow().id();
        Design design = Edit.put("", guest.withPorts(List.of(new Port(network, Optional.empty(), Optional.empty())))).apply(sample);
        assertThat(texts(card(new Drawing(Scene.of(design).withPortLabels(), FONTS), VirtualMachine.class, "guest2"))).contains("ring1");
        assertThat(texts(card(drawing(design), VirtualMachine.class, "guest2"))).doesNotContain("ring1");
    }

    @Test
    void bothArraysNameAMirroredVolume() {
        Drawing drawing = drawing(Templates.named("stretched-two-site").orElseThrow().create(Map.of()));
        assertThat(texts(card(drawing, SharedStorage.class, "san-n"))).contains("lun-web", "mirrored on san-s");
        assertThat(texts(card(drawing, SharedStorage.class, "san-s"))).containsSequence("lun-web", "mirror of san-n");
    }

    @Test
    void theOverlayBringsOutAllDevicesAndMovesNothing() {
        Scene overlay = scene.showing(FencingOverlay.LINKS);
        assertThat(devices(scene)).isEmpty();
        assertThat(devices(overlay)).hasSize(12);
        assertThat(overlay.arrangement().bounds().height()).isGreaterThan(scene.arrangement().bounds().height());
        assertThat(scene.arrangement().boxes()).filteredOn(placed -> placed.kind() != Box.Kind.NETWORK)
                .allSatisfy(placed -> assertThat(overlay.arrangement().find(placed.id())).contains(placed));
    }

    @Test
    void aSelectedDeviceAppearsWithItsPartnerAndItsLines() {
        LinkSet selected = LinkSet.of(Set.of(device("fence-pdu-a1")));
        Drawing drawing = new Drawing(scene, FONTS).showing(selected);
        assertThat(devices(drawing.scene())).containsExactly("fence-pdu-a1", "fence-pdu-a2");
        assertThat(drawing.lines(FULL, selected)).filteredOn(link -> link.kind() == LinkKind.FENCING).hasSize(2).noneMatch(Link::faint);
    }

    @Test
    void aDeviceWithAFindingAppearsWithItsLine() {
        Finding finding = new Finding("A", Severity.ERROR, "", List.of(device("fence-node2")), List.of(), List.of());
        Drawing plain = new Drawing(scene, FONTS);
        Drawing marked = plain.marking(List.of(finding));
        assertThat(devices(marked.scene())).containsExactly("fence-node2");
        assertThat(marked.lines(FULL, LinkSet.NONE)).filteredOn(link -> link.kind() == LinkKind.FENCING).hasSize(1);
        assertThat(marked.hasBoxesOf(plain)).isFalse();
    }

    @Test
    void aDeviceWithoutATargetIsAlwaysShown() {
        Design design = Designs.cluster().hosts(2).fenceEach().fence("stray", "fence_ipmilan", "nobody").design();
        assertThat(devices(Scene.of(design))).containsExactly("stray");
    }

    @Test
    void aDeviceWithAStoredPositionAppearsThere() {
        ElementId id = device("fence-node1");
        Scene placed = Scene.of(sample.withDiagram(new Diagram(Map.of(id, Diagram.Spot.at(700, 900)))));
        assertThat(devices(placed)).isEmpty();
        Scene shown = placed.showing(LinkSet.of(Set.of(id)));
        Optional<Placed> box = shown.arrangement().show(id);
        assertThat(box.map(shown.arrangement()::relative)).contains(new Diagram.Point(700, 900));
    }
}
