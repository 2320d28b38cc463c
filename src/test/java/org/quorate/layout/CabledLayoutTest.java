package org.quorate.layout;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.FixedDesigns;
import org.quorate.designfile.DesignText;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.cables.CableLine;
import org.quorate.layout.cables.CableRouter;
import org.quorate.model.Design;
import org.quorate.model.Diagram.Point;
import org.quorate.model.ElementId;

class CabledLayoutTest {

    private static final String RACK = """
            quorate: 2
            topology:
              racks: [{name: rack}]
              networks: [{name: ring, purpose: cluster}, {name: clients, purpose: service}, {name: spare, purpose: service}]
              switches: [{name: top, place: rack, networks: [ring]}]
              hosts:
                - {name: ash, place: rack, ports: [{network: ring, through: top}, {network: clients}]}
                - {name: elm, place: rack, ports: [{network: ring, through: top}]}
                - {name: fir, place: rack, ports: [{network: ring, through: top}]}
                - {name: oak, place: rack, ports: [{network: ring}]}
            """;

    private static Design design(String text) throws Exception {
        return DesignText.parse("design.yaml", text).design();
    }

    private static Placed box(Arrangement arrangement, String name) {
        return arrangement.show(ElementId.of(name)).orElseThrow();
    }

    private static List<CableLine> lines(Arrangement arrangement, CableLine.Kind kind) {
        return CableRouter.route(List.copyOf(arrangement.boxes()), Cabling.TRACK).stream().filter(line -> line.kind() == kind).toList();
    }

    @Test
    void theTrunkOfARackSwitchIsOneStraightLine() throws Exception {
        Arrangement arrangement = Layouts.pack(design(RACK));
        assertThat(lines(arrangement, CableLine.Kind.TRUNK)).hasSize(2).allSatisfy(trunk -> assertThat(trunk.points()).hasSize(2));
    }

    @Test
    void inARowOfRacksEveryTrunkRunsUpwardsToItsSwitch() {
        assertThat(lines(Layouts.pack(FixedDesigns.named("scale-out-16-64-64")), CableLine.Kind.TRUNK)).hasSize(16)
                .allSatisfy(trunk -> assertThat(trunk.points()).map(point -> -point.y()).isSorted());
    }

    @Test
    void onlyAUsedNetworkWithoutSwitchesHasABoxInTheirStead() throws Exception {
        Arrangement arrangement = Layouts.pack(design(RACK));
        assertThat(box(arrangement, "clients").kind()).isEqualTo(Kind.SWITCH);
        assertThat(box(arrangement, "clients").parent()).isEqualTo(box(arrangement, "rack").id());
        assertThat(List.of(box(arrangement, "ring"), box(arrangement, "spare"))).extracting(Placed::kind).containsOnly(Kind.NETWORK);
        assertThat(lines(arrangement, CableLine.Kind.OPEN)).extracting(CableLine::from).containsExactly(box(arrangement, "oak").id());
    }

    @Test
    void positionsStoredForSmallerCardsKeepTheirRowsAndColumns() throws Exception {
        Arrangement arrangement = Layouts.pack(design(RACK + """
                diagram:
                  oak: {at: [74, 40]}
                  fir: {at: [334, 40]}
                  elm: {at: [74, 158]}
                  ash: {at: [334, 158]}
                """));
        Placed oak = box(arrangement, "oak");
        Rect fir = box(arrangement, "fir").bounds();
        Rect elm = box(arrangement, "elm").bounds();
        Rect ash = box(arrangement, "ash").bounds();
        assertThat(fir.x()).isGreaterThanOrEqualTo(oak.footprint().right()).isEqualTo(ash.x());
        assertThat(fir.y()).isEqualTo(oak.bounds().y()).isGreaterThan(box(arrangement, "top").bounds().bottom());
        assertThat(elm.x()).isEqualTo(oak.bounds().x());
        assertThat(elm.y()).isGreaterThan(oak.bounds().bottom()).isEqualTo(ash.y());
    }

    @Test
    void aSwitchKeepsItsStoredPosition() throws Exception {
        for (Point at : List.of(new Point(500, 20), new Point(900, 400))) {
            Design design = design(RACK + "diagram:\n  top: {at: [%s, %s]}\n".formatted(at.x(), at.y()));
            Arrangement arrangement = Layouts.pack(design);
            assertThat(arrangement.relative(box(arrangement, "top"))).isEqualTo(at);
        }
    }

    @Test
    void aSwitchThatIsDroppedAboveTheCardsStaysInTheRow() throws Exception {
        Arrangement arrangement = Layouts.pack(design(RACK));
        Placed top = box(arrangement, "top");
        Rect neighbour = box(arrangement, "clients").bounds();
        for (Point by : List.of(new Point(-200, 55), new Point(neighbour.x() - top.bounds().x() + 20, 10))) {
            Landing landing = Landing.of(arrangement, top.parent(), List.of(top), by.x(), by.y(), _ -> false);
            assertThat(landing.places().get(top.id())).satisfies(place -> {
                assertThat(place.y()).isLessThan(box(arrangement, "ash").bounds().y() - 30);
                assertThat(place.overlaps(neighbour)).isFalse();
            });
        }
    }

    @Test
    void aQuorumDeviceIsInsideItsHostWhateverPositionItHadInTheRack() throws Exception {
        Arrangement arrangement = Layouts.pack(design(RACK + """
                cluster:
                  quorumDevices: [{name: qnetd, id: qnetd, place: oak}]
                diagram:
                  qnetd: {at: [74, 900]}
                """));
        assertThat(box(arrangement, "qnetd").parent()).isEqualTo(box(arrangement, "oak").id());
        assertThat(box(arrangement, "oak").bounds().height()).isLessThan(200);
    }

    @Test
    void boxesFarApartAreStillConnected() throws Exception {
        Arrangement arrangement = Layouts.pack(design(RACK + "diagram:\n  top: {at: [9000000, 9000000]}\n"));
        Rect top = box(arrangement, "top").bounds().grown(1);
        assertThat(lines(arrangement, CableLine.Kind.CABLE)).map(line -> line.wholeRoute().getLast())
                .filteredOn(end -> top.contains(end.x(), end.y())).hasSize(3);
    }
}
