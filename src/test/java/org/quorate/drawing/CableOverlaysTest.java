package org.quorate.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.FixedDesigns;
import org.quorate.analysis.paths.CabledDesigns;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.LinkKind;
import org.quorate.drawing.scene.LinkSet;
import org.quorate.drawing.scene.Overlay;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.View;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.model.Design;
import org.quorate.model.ElementId;

/// Checks the overlays of the 16/64/64 sample at the zooms that fit it into a large and a small window.
class CableOverlaysTest {

    private static final Drawing DRAWING =
            new Drawing(Scene.of(FixedDesigns.named("scale-out-16-64-64")), new BundledFonts());

    private static List<Link> lines(Overlay overlay, double zoom, String... selected) {
        return DRAWING.lines(View.at(zoom),
                new LinkSet(Stream.of(selected).map(ElementId::of).collect(Collectors.toSet()), overlay.kinds()));
    }

    private static List<Placed> boxes(Kind kind, double zoom) {
        return DRAWING.scene().seen(View.at(zoom)).boxes().stream().filter(placed -> placed.kind() == kind).toList();
    }

    private static BoxId id(String name) {
        return BoxId.of(ElementId.of(name));
    }

    private static Stream<Link> of(BoxId box, List<Link> links) {
        return links.stream().filter(link -> link.ends().contains(box));
    }

    /// The x of the last vertical part.
    private static double lane(Link link) {
        return link.route().get(link.route().size() - 2).x();
    }

    @ParameterizedTest
    @ValueSource(doubles = {1, 0.55, 0.38})
    void theQuorumOverlayDimsTheCablesThatCarryNoVotes(double zoom) {
        assertThat(lines(Overlay.NETWORK, zoom)).noneMatch(Link::faint).extracting(Link::kind).contains(LinkKind.RING, LinkKind.CABLE);
        assertThat(lines(Overlay.QUORUM, zoom)).allMatch(link -> link.faint() == (link.kind() == LinkKind.CABLE));
    }

    @ParameterizedTest
    @ValueSource(doubles = {1, 0.55, 0.38, 0.23})
    void eachPduHasOneLaneToTheHostsOfItsRack(double zoom) {
        List<Link> links = lines(Overlay.POWER, zoom).stream().filter(link -> Overlay.POWER.kinds().contains(link.kind())).toList();
        assertThat(boxes(Kind.PDU, zoom)).hasSize(8).allSatisfy(pdu -> {
            assertThat(of(pdu.id(), links)).hasSize(4).noneMatch(Link::faint);
            assertThat(of(pdu.id(), links).map(CableOverlaysTest::lane).distinct()).hasSize(1);
        });
    }

    @Test
    void eachSupplyHasItsOutletOnABranchOfItsOwn() {
        List<Group> outlets = DRAWING.links(View.at(1), new LinkSet(Set.of(), Overlay.POWER.kinds())).stream()
                .filter(group -> group.id().part().matches("power . label")).toList();

        assertThat(outlets).hasSize(2 * 16).allSatisfy(outlet -> {
            assertThat(outlets).filteredOn(other -> other.bounds().overlaps(outlet.bounds())).containsExactly(outlet);
            assertThat(boxes(Kind.HOST, 1)).noneMatch(host -> host.bounds().overlaps(outlet.bounds()));
        });
    }

    @Test
    void aSwitchNamesItsPduAndStorageHasALineToIt() {
        Design design = CabledDesigns.design("mirrored-rooms", "  storage:\n", """
                  racks: [{name: r1, site: room-a}]
                  pdus: [{name: pdu1, rack: r1}]
                  storage:
                    - {name: shelf, place: r1, supplies: [{source: pdu1, outlet: "4"}]}
                """, "name: sw-a,", "name: sw-a, supplies: [{source: pdu1, outlet: \"3\"}],");
        List<Group> groups =
                new Drawing(Scene.of(design), new BundledFonts()).links(View.at(1), new LinkSet(Set.of(), Overlay.POWER.kinds()));

        assertThat(groups).extracting(Group::name).contains("power supply 1 of shelf", "4", "power supply 1: pdu1");
        assertThat(groups.stream().flatMap(group -> group.shapes().stream()))
                .anyMatch(shape -> shape instanceof Shape.Text text && text.text().equals("pdu1 · 3"));
    }

    @Test
    void theQuorumDeviceAndTheStorageAreConnectedToTheirUsers() {
        List<Link> links = lines(Overlay.NETWORK, 0.38);
        assertThat(of(boxes(Kind.QUORUM_DEVICE, 0.38).getFirst().id(), links)).singleElement()
                .matches(link -> link.ends().contains(id("hall-1")));
        assertThat(of(id("san-1"), links).flatMap(link -> link.ends().stream()))
                .containsOnly(id("san-1"), id("rack-a"), id("rack-b"), id("rack-c"), id("rack-d"));
    }

    @Test
    void aSiteLinkStandsForTheLineToTheQuorumDevice() {
        Drawing drawing = new Drawing(Scene.of(FixedDesigns.named("stretched-two-site")), new BundledFonts());

        assertThat(drawing.lines(View.at(1), new LinkSet(Set.of(), Overlay.QUORUM.kinds()))).filteredOn(link -> !link.faint())
                .extracting(Link::kind).contains(LinkKind.SITES).doesNotContain(LinkKind.QUORUM_DEVICE);
    }

    @Test
    void cablesAreDimmedWithTheirCards() {
        assertThat(DRAWING.lighting(Optional.of(Set.of(id("node06")))).lines(View.at(1), LinkSet.NONE)).filteredOn(link -> !link.faint())
                .isNotEmpty().allMatch(link -> link.ends().contains(id("node06")));
    }

    @Test
    void aSupplyWithoutALineShowsItsFeed() {
        assertThat(DRAWING.links(View.at(0.38), new LinkSet(Set.of(), Overlay.POWER.kinds())))
                .extracting(Group::id).filteredOn(id -> id.part().startsWith("feed "))
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(boxes(Kind.SWITCH, 0.38).stream().map(Placed::id), Stream.of(id("san-1")))
                                .flatMap(box -> Stream.of(box.part("feed 1"), box.part("feed 2"))).toList());
    }

    @Test
    void aSelectedHostDimsTheOtherCablesButARackDoesNot() {
        assertThat(lines(Overlay.POWER, 0.38, "node06")).filteredOn(link -> !link.faint()).hasSize(2)
                .allMatch(link -> link.ends().contains(id("node06")));
        assertThat(lines(Overlay.NETWORK, 0.38, "rack-a")).noneMatch(Link::faint);
    }

    @ParameterizedTest
    @CsvSource({"0.38, false", "0.3, false", "0.25, true"})
    void thePlacementOverlayPinsEachDatabase(double zoom, boolean hasPortLabels) {
        Drawing drawing = hasPortLabels ? new Drawing(DRAWING.scene().withPortLabels(), new BundledFonts()) : DRAWING;
        assertThat(drawing.links(View.at(zoom), new LinkSet(Set.of(), Overlay.PLACEMENT.kinds())))
                .filteredOn(group -> group.id().part().endsWith("pin")).hasSize(32);
    }
}
