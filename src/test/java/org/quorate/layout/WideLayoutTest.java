package org.quorate.layout;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Designs;
import org.quorate.compose.Offer;
import org.quorate.compose.copying.Copying;
import org.quorate.designfile.DesignText;
import org.quorate.drawing.RandomCabling;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.Font;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.cables.CableLine;
import org.quorate.layout.cables.CableRouter;
import org.quorate.model.Design;
import org.quorate.model.Diagram;
import org.quorate.model.ElementId;
import org.quorate.model.Switch;

/// The automatic layout fills a wide screen, shows the tiers of switches, and keeps stored and copied arrangements.
class WideLayoutTest {

    private static final Path RESOURCES = Path.of("src/test/resources");
    private static final BundledFonts FONTS = new BundledFonts();

    private static Design parse(String text) throws Exception {
        return DesignText.parse("design.yaml", text).design();
    }

    private static Design read(String name) throws Exception {
        return parse(Files.readString(RESOURCES.resolve("cases").resolve(name)));
    }

    private static Rect bounds(Arrangement arrangement, String name) {
        return arrangement.bounds(ElementId.of(name)).orElseThrow();
    }

    static LongStream seeds() {
        return LongStream.range(0, 200);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void randomDesignsHaveCoresAboveAndRoomsSideBySide(long seed) throws Exception {
        Design design = parse(RandomCabling.design(seed));
        Arrangement arrangement = Layouts.pack(design);

        assertNothingTouches(arrangement);
        assertNothingTouches(LabelledLayout.of(arrangement, design.diagram(), design.topology()));
        for (Switch device : design.topology().all(Switch.class).toList()) {
            Placed lower = arrangement.show(device.id()).orElseThrow();
            for (ElementId uplink : device.uplinks()) {
                Placed upper = arrangement.show(uplink).orElseThrow();
                boolean isAround = arrangement.find(upper.parent()).orElseThrow().box().all().anyMatch(box -> box.id().equals(lower.id()));
                if (upper.kind() == Kind.SWITCH && isAround) {
                    assertThat(upper.bounds().bottom()).as("%s above %s", upper.id(), lower.id()).isLessThan(lower.bounds().y());
                }
            }
        }
        List<Placed> sites = arrangement.boxes().stream().filter(box -> box.kind() == Kind.SITE).toList();
        if (sites.size() == 2 && sites.stream().allMatch(site -> site.box().count(Kind.HOST) > 0)) {
            assertThat(sites.getLast().bounds().y()).isEqualTo(sites.getFirst().bounds().y());
        }
    }

    private static void assertNothingTouches(Arrangement arrangement) {
        for (Placed place : arrangement.boxes().stream().filter(box -> box.box().isOpenPlace()).toList()) {
            List<Placed> boxes = arrangement.children(place.id()).stream().filter(box -> box.kind() != Kind.NOTE).toList();
            for (int i = 0; i < boxes.size(); i++) {
                Placed box = boxes.get(i);
                assertThat(place.kind() == Kind.ROOT || place.bounds().contains(box.bounds())).as("%s is in its place", box.id()).isTrue();
                assertThat(boxes.subList(0, i).stream().filter(other -> other.bounds().overlaps(box.bounds().grown(1))).map(Placed::id))
                        .as("boxes that touch %s", box.id()).isEmpty();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"cases/window-ship/ship.yaml", "cases/window-ship/shop-switch.yaml", "cases/window-look/by-hand.yaml",
            "cases/window/r-with-map.yaml", "cases/window/rooms-final.yaml", "cases/window/rooms-overfull.yaml", "canvas/drawn.yaml",
            "releases/697840f/format-2-keys.yaml", "cases/meeting/full.yaml", "cases/meeting/cheap.yaml", "cases/meeting/two-racks.yaml",
            "cases/agreement/after-plan.yaml", "cases/window-ship/two-buildings-one-array.yaml", "paths/many-remotes.yaml"})
    void releasedDesignsOpenWithoutOverlaps(String file) throws Exception {
        Design design = parse(Files.readString(RESOURCES.resolve(file)));
        Arrangement plain = Layouts.pack(design);

        assertNothingTouches(plain);
        assertNothingTouches(LabelledLayout.of(plain, design.diagram(), design.topology()));
    }

    @Test
    void hostsOfOneRoleAreEquallyWide() throws Exception {
        Arrangement school = Layouts.pack(read("meeting/full.yaml"));

        assertThat(Stream.of("node1", "node2", "node3").map(name -> bounds(school, name).width()).distinct()).singleElement()
                .matches(width -> width > 2 * Sizes.VM_WIDTH);
        assertThat(bounds(school, "remote1").width()).isEqualTo(Sizes.HOST_WIDTH);
    }

    @Test
    void aNoteGivesWayToTheLabelsOfPorts() throws Exception {
        Design design = parse("""
                quorate: 6
                topology:
                  networks: [{name: lan, purpose: cluster}]
                  switches: [{name: sw}]
                  hosts: [{name: a, ports: [{network: lan, through: sw}]}]
                  notes: [{name: memo, text: Ask the caretaker}]
                diagram: {a: {at: [0, 200]}, memo: {at: [300, 200]}}
                """);
        Arrangement labelled = LabelledLayout.of(Layouts.pack(design), design.diagram(), design.topology());

        assertThat(bounds(labelled, "memo").x()).isGreaterThan(bounds(labelled, "a").right()).isGreaterThan(300);
    }

    @Test
    void threeSitesFillAWideScreen() throws Exception {
        Design design = read("window-look/three-sites.yaml");
        Arrangement plain = Layouts.pack(design);
        Rect all = plain.showing(Set.of(), true).bounds();
        Rect labelled = LabelledLayout.of(plain, design.diagram(), design.topology()).showing(Set.of(), true).bounds();

        assertThat(all.width() / all.height()).isBetween(1.58, 2.0);
        assertThat(all.height()).isLessThan(1030);
        assertThat(labelled.width() / labelled.height()).isBetween(1.6, 2.0);
        assertThat(labelled.height()).isLessThan(1030);
    }

    @Test
    void theArrayAndTheOfficeOfTheReferenceAddNoRowOfTheirOwn() throws Exception {
        Arrangement arrangement = Layouts.pack(parse(Files.readString(Path.of("samples/scale-out-16-64-64.yaml"))));

        assertThat(bounds(arrangement, "san-1").y()).isEqualTo(bounds(arrangement, "sw-1").y());
        assertThat(bounds(arrangement, "ring0").bottom()).isEqualTo(bounds(arrangement, "office").bottom());
    }

    @Test
    void aSecondRoomIsAddedBesideTheFirstHoweverWideThatIs() {
        Designs designs = Designs.cluster().site("north");
        List.of("a", "b", "c", "d").forEach(rack -> designs.rack(rack, "north"));
        PreviousPositions shown = PreviousPositions.NONE.after(Layouts.pack(designs.design()), Diagram.EMPTY);

        Arrangement arrangement = Packing.arrange(Layouts.tree(designs.site("south").design()), Diagram.EMPTY, shown);

        assertThat(bounds(arrangement, "south").y()).isEqualTo(bounds(arrangement, "north").y());
    }

    @ParameterizedTest
    @ValueSource(strings = {"window-ship/ship.yaml site1", "window-look/three-sites.yaml harbour", "window-look/three-sites.yaml rack-h2"})
    void aDuplicateHasTheArrangementOfItsOriginal(String fileAndPlace) throws Exception {
        Design design = read(fileAndPlace.split(" ")[0]);
        List<ElementId> original = List.of(ElementId.of(fileAndPlace.split(" ")[1]));
        Arrangement before = Layouts.pack(design);

        Offer copy = Copying.duplicate(design.withDiagram(StoredPositions.inside(original, before, design.diagram())), original, design)
                .orElseThrow();
        Design doubled = copy.edit().apply(design);
        Arrangement after =
                Packing.arrange(Layouts.tree(doubled), doubled.diagram(), PreviousPositions.NONE.after(before, design.diagram()));

        assertNothingTouches(after);
        assertThat(positions(after, BoxId.of(copy.shows().getFirst()))).isEqualTo(positions(before, BoxId.of(original.getFirst())));
    }

    private static List<Diagram.Point> positions(Arrangement arrangement, BoxId place) {
        List<Diagram.Point> positions = new ArrayList<>();
        for (Placed box : arrangement.children(place)) {
            if (box.kind() == Kind.RACK || box.kind() == Kind.HOST) {
                positions.add(arrangement.relative(box));
                positions.addAll(positions(arrangement, box.id()));
            }
        }
        return positions;
    }

    @Test
    void switchesThatNameEachOtherShareATier() throws Exception {
        Arrangement arrangement = Layouts.pack(parse("""
                quorate: 4
                topology:
                  switches: [{name: one, uplinks: [two]}, {name: two, uplinks: [one]}, {name: access, uplinks: [one]}]
                """));

        assertThat(bounds(arrangement, "two").y()).isEqualTo(bounds(arrangement, "one").y()).isLessThan(bounds(arrangement, "access").y());
    }

    @ParameterizedTest
    @ValueSource(ints = {3, Cabling.MOST_SEPARATE_UPLINKS, Cabling.MOST_SEPARATE_UPLINKS + 1})
    void uplinksShareATrunkOnlyBeyondTheLimit(int racks) throws Exception {
        StringBuilder text = new StringBuilder("quorate: 4\ntopology:\n  sites: [{name: hall}]\n");
        text.append("  racks: [{name: rack1..rack%d, site: hall}]\n".formatted(racks));
        text.append("  switches:\n    - {name: core1, place: hall}\n    - {name: core2, place: hall}\n");
        for (int i = 1; i <= racks; i++) {
            text.append("    - {name: top%d, place: rack%d, uplinks: [core1, core2]}\n".formatted(i, i));
        }
        Arrangement arrangement = Layouts.pack(parse(text.toString()));
        int lines = racks > Cabling.MOST_SEPARATE_UPLINKS ? 2 : 2 * racks;

        List<CableLine> routed = CableRouter.route(List.copyOf(arrangement.boxes()), Cabling.TRACK);

        assertThat(routed.size()).isEqualTo(2 * racks);
        Rect hall = bounds(arrangement, "hall");
        assertThat(routed.stream().filter(_ -> racks <= Cabling.MOST_SEPARATE_UPLINKS).flatMap(line -> line.points().stream()))
                .allMatch(corner -> hall.contains(corner.x(), corner.y()));
        assertThat(routed.stream().filter(line -> line.joined().isEmpty()).count()).isEqualTo(lines);
        assertThat(arrangement.show(ElementId.of("hall")).orElseThrow().box().cabling().tracks()).isEqualTo(lines);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "tor-h11", "WWW-MMM", "fritillary-1111", "the-second-core-switch-in-the-harbour-hall"})
    void namesOfSwitchesAndSiteLinksFitAtHalfZoom(String name) throws Exception {
        Arrangement arrangement = Layouts.pack(parse("""
                quorate: 4
                topology:
                  sites: [{name: north}, {name: south}]
                  siteLinks: [{name: %1$s2, from: north, to: south}]
                  switches: [{name: %1$s1}]
                """.formatted(name)));

        for (String box : List.of(name + 1, name + 2)) {
            assertThat(bounds(arrangement, box).width() / 2)
                    .isGreaterThanOrEqualTo(FONTS.width(box, Font.text(10, Font.Weight.SEMI_BOLD)) + 16);
        }
    }
}
