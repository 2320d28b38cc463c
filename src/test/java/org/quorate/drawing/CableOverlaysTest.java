package org.quorate.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.FixedDesigns;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.model.Diagram.Point;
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
    @ValueSource(doubles = {0.55, 0.38, 0.23})
    void eachHostHasABranchFromTheLaneOfEachOfItsNetworks(double zoom) {
        List<Link> links = lines(Overlay.NETWORK, zoom);
        assertThat(boxes(Kind.HOST, zoom)).hasSize(16).allSatisfy(host -> assertThat(of(host.id(), links))
                .allMatch(link -> !link.faint() && link.route().getLast().x() == host.bounds().x()).extracting(Link::kind)
                .containsExactlyInAnyOrder(LinkKind.RING, LinkKind.CABLE));
        assertThat(boxes(Kind.HOST, zoom).stream().flatMap(host -> of(host.id(), links)).map(CableOverlaysTest::lane).distinct())
                .hasSize(4 * 3);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.55, 0.38, 0.23})
    void eachPduHasOneLaneToTheHostsOfItsRack(double zoom) {
        List<Link> links = lines(Overlay.POWER, zoom);
        assertThat(boxes(Kind.PDU, zoom)).hasSize(8).allSatisfy(pdu -> {
            assertThat(of(pdu.id(), links)).hasSize(4).noneMatch(Link::faint);
            assertThat(of(pdu.id(), links).map(CableOverlaysTest::lane).distinct()).hasSize(1);
        });
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.38, 0.23})
    void networksSideBySideHaveNamesAndLinesAcrossAllRacks(double zoom) {
        double right = boxes(Kind.RACK, zoom).getLast().bounds().right();
        assertThat(boxes(Kind.NETWORK, zoom)).hasSize(3).allSatisfy(network -> {
            assertThat(DRAWING.group(network, View.at(zoom)).shapes()).anyMatch(Shape.Text.class::isInstance);
            assertThat(of(network.id(), lines(Overlay.NONE, zoom)).map(link -> link.route().getLast()).map(Point::x))
                    .anyMatch(x -> x >= right);
        });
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
    void aSupplyWithoutALineShowsItsFeed() {
        assertThat(DRAWING.links(View.at(0.38), new LinkSet(Set.of(), Overlay.POWER.kinds())))
                .filteredOn(group -> group.layer() == Group.Layer.LABELS).extracting(Group::id)
                .containsExactly(id("san-1").part("feed 1"), id("san-1").part("feed 2"));
    }

    @Test
    void aSelectedHostDimsTheOtherCablesButARackDoesNot() {
        assertThat(lines(Overlay.POWER, 0.38, "node06")).filteredOn(link -> !link.faint()).hasSize(2)
                .allMatch(link -> link.ends().contains(id("node06")));
        assertThat(lines(Overlay.NETWORK, 0.38, "rack-a")).noneMatch(Link::faint);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.38, 0.23})
    void thePlacementOverlayPinsEachDatabase(double zoom) {
        assertThat(DRAWING.links(View.at(zoom), new LinkSet(Set.of(), Overlay.PLACEMENT.kinds())))
                .filteredOn(group -> group.id().part().endsWith("pin")).hasSize(32);
    }
}
