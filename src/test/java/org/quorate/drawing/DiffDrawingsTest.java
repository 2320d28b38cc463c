package org.quorate.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.FixedDesigns;
import org.quorate.RandomShop;
import org.quorate.analysis.paths.CabledDesigns;
import org.quorate.designfile.DesignFile;
import org.quorate.drawing.scene.LegibilityTest;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.LinkSet;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.View;
import org.quorate.drawing.state.CableState;
import org.quorate.export.change.Differences;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Primitive;
import org.quorate.model.Rack;
import org.quorate.model.edit.Edit;
import org.quorate.template.Template;
import org.quorate.template.Templates;

/// Two designs in one drawing.
class DiffDrawingsTest {

    private static final ElementId NODE = ElementId.of("node3");

    private static Design before() {
        return FixedDesigns.named("three-node-remotes-guests");
    }

    private static DiffDrawings drawn(Design before, Design after) {
        List<ElementId> changed = Differences.between(before, after).stream().flatMap(change -> change.element().stream()).toList();
        return DiffDrawings.of(Scene.of(before), Scene.of(after), changed, new BundledFonts());
    }

    private static List<String> names(Drawing drawing) {
        return drawing.list(View.at(1), LinkSet.NONE).groups().stream().map(Group::name).toList();
    }

    @Test
    void whatIsGoneStandsWhereItWas() {
        Design before = before();
        ElementId rack = before.topology().find(NODE, Host.class).orElseThrow().place().orElseThrow();
        ElementId other = before.topology().all(Rack.class).map(Rack::id).filter(id -> !id.equals(rack)).findFirst().orElseThrow();
        Design moved = Edit.put("", before.topology().find(NODE, Host.class).orElseThrow().withPlace(Optional.of(other))).apply(before);
        DiffDrawings over = drawn(before, Edit.remove("", List.of(rack)).apply(moved));

        assertThat(names(over.over())).anyMatch(name -> name.contains("rack-c, removed")).contains("node3 was here");
        assertThat(names(over.over())).anyMatch(name -> name.contains("node3") && name.endsWith(", moved"));
        Rect was = Scene.of(before).arrangement().bounds(rack).orElseThrow();
        assertThat(over.over().scene().arrangement().bounds(rack).orElseThrow()).isEqualTo(was);
        assertThat(over.before().scene().arrangement().bounds(rack).orElseThrow()).isEqualTo(was);
    }

    private static List<String> changedLines(Drawing drawing) {
        return drawing.lines(View.at(1), LinkSet.NONE).stream().filter(link -> link.state() != CableState.NORMAL).map(Link::caption)
                .toList();
    }

    @Test
    void aMovedCableIsDrawnToBothSwitches() {
        DiffDrawings drawn = drawn(CabledDesigns.design("mirrored-rooms"),
                CabledDesigns.design("mirrored-rooms", "public, through: sw-a", "public, through: san-a"));

        assertThat(changedLines(drawn.over())).containsExactlyInAnyOrder("n1/port2 on public to sw-a, removed",
                "n1/port2 on public to san-a, moved");
        assertThat(changedLines(drawn.before())).containsExactly("n1/port2 on public to sw-a, removed");
        assertThat(changedLines(drawn.after())).containsExactly("n1/port2 on public to san-a, moved");
        assertThat(drawn.over().list(View.at(1), LinkSet.NONE).groups()).extracting(Group::id).doesNotHaveDuplicates();
    }

    @Test
    void portsAfterARemovedOneAreUnchanged() {
        Design before = CabledDesigns.design("mirrored-rooms");
        Design after = CabledDesigns.design("mirrored-rooms", "{network: public, through: sw-b}, ", "");

        assertThat(changedLines(drawn(before, after).over())).containsExactly("n2/port2 on public to sw-b, removed");
        assertThat(changedLines(drawn(after, before).over())).containsExactly("n2/port2 on public to sw-b, added");
    }

    @Test
    void removedUplinksSwitchesAndSiteLinksStayVisible() {
        Design before = CabledDesigns.design("mirrored-rooms", "  switches:\n", "  switches:\n    - {name: spare, place: room-a}\n");
        Design after = CabledDesigns.design("mirrored-rooms", ", uplinks: [san-a]", "",
                "    - {name: out-of-band, from: room-a, to: room-b, networks: [bmc]}\n", "");
        Drawing over = drawn(before, after).over();

        assertThat(names(over)).contains("switch spare, removed", "site link out-of-band, removed");
        assertThat(changedLines(over)).containsExactlyInAnyOrder("uplink from san-b to san-a, removed",
                "site link out-of-band to room-a, removed", "site link out-of-band to room-b, removed");
    }

    /// Whatever two designs have in common, they can be drawn over each other at every zoom, and nothing lies over its neighbour.
    @Test
    void anyTwoDesignsCanBeLaidOver() {
        for (int seed = 1; seed <= 25; seed++) {
            check("seed " + seed, RandomShop.of(seed), RandomShop.of(seed + 1000));
        }
        List<Template> templates = Templates.all();
        for (Template before : templates) {
            for (Template after : templates) {
                check(before.name() + " and " + after.name(), before.create(Map.of()), after.create(Map.of()));
            }
        }
    }

    private static void check(String name, Design before, Design after) {
        DiffDrawings over = drawn(before, after);
        for (Drawing drawing : List.of(over.over(), over.before(), over.after())) {
            for (double zoom : List.of(1.0, 0.6, 0.39, 0.2, 0.1)) {
                assertThat(drawing.list(View.at(zoom), LinkSet.all()).groups()).as(name).isNotEmpty();
            }
            assertThat(overlaps(drawing)).as(name).isEmpty();
        }
    }

    private static Stream<String> overlaps(Drawing drawing) {
        List<Placed> racks =
                drawing.scene().arrangement().boxes().stream().filter(placed -> placed.kind() == org.quorate.layout.Box.Kind.HOST
                        || placed.kind() == org.quorate.layout.Box.Kind.RACK).toList();
        return racks.stream().flatMap(one -> racks.stream().filter(other -> one != other && one.parent().equals(other.parent())
                && one.bounds().overlaps(other.bounds())).map(other -> one.id() + " lies over " + other.id()));
    }

    private static DiffDrawings withoutTwoDevicesAndOthersChanged(Function<Design, Scene> scene) {
        Design before = before();
        List<Primitive> devices = before.topology().all(Primitive.class).filter(before.topology()::isFenceDevice).toList();
        Design after =
                Edit.remove("", devices.stream().filter(device -> device.name().startsWith("fence-pdu-c")).map(Primitive::id).toList())
                        .apply(before);
        return DiffDrawings.of(scene.apply(before), scene.apply(after), devices.stream().map(Primitive::id).toList(), new BundledFonts());
    }

    @Test
    void devicesThatGoWithTheirFrameHaveAMinusAndEverySignCanBeRead() {
        assertSigns(withoutTwoDevicesAndOthersChanged(Scene::of), 1, 0.6, 0.5);
        assertSigns(withoutTwoDevicesAndOthersChanged(design -> Scene.of(design).withPortLabels()), 1, 0.6, 0.38);
    }

    private static void assertSigns(DiffDrawings over, double... zooms) {
        for (Drawing drawing : List.of(over.over(), over.before())) {
            for (double zoom : zooms) {
                List<Group> groups = drawing.list(View.at(zoom), LinkSet.NONE).groups();
                assertThat(groups).as("at " + zoom).filteredOn(group -> group.name().equals("removed")).hasSize(2);
                assertThat(groups).filteredOn(group -> group.layer() == Group.Layer.MARKS)
                        .allMatch(sign -> sign.shapes().stream().anyMatch(Shape.Glyph.class::isInstance));
            }
        }
    }

    @Test
    void framesAndSignsLeaveTheNamesAlone() {
        Drawing drawing = withoutTwoDevicesAndOthersChanged(Scene::of).over();
        assertThat(LegibilityTest.ZOOMS.stream()
                .flatMap(zoom -> Legibility.faults(drawing.list(View.at(zoom), LinkSet.NONE), new BundledFonts()).stream())).isEmpty();
    }

    private static DiffDrawings ofSchool() throws Exception {
        Path folder = Path.of("src/test/resources/cases/meeting");
        return drawn(DesignFile.read(folder.resolve("cheap.yaml")).design(), DesignFile.read(folder.resolve("full.yaml")).design());
    }

    @Test
    void bothSidesHaveOneLevelOfDetail() throws Exception {
        DiffDrawings school = ofSchool();
        for (int percent = 10; percent < 75; percent += 2) {
            View view = View.at(percent / 100.0).in(1.3);
            assertThat(school.before().scene().seen(view).detail()).as("at %d %%", percent)
                    .isEqualTo(school.after().scene().seen(view).detail());
        }
    }

    @Test
    void theCaptionCountsTheFenceDevicesBehindShieldsToo() throws Exception {
        DiffDrawings school = ofSchool();

        assertThat(textsFromAfar(school.before())).contains("4 fence devices", "3 behind shields");
        assertThat(textsFromAfar(school.after())).contains("6 fence devices", "3 behind shields");
    }

    private static List<String> textsFromAfar(Drawing drawing) {
        return drawing.list(View.at(0.24), LinkSet.NONE).groups().stream().flatMap(group -> group.shapes().stream())
                .filter(Shape.Text.class::isInstance).map(shape -> ((Shape.Text) shape).text()).toList();
    }
}
