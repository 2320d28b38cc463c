package org.quorate.drawing.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.Designs;
import org.quorate.FixedDesigns;
import org.quorate.drawing.Drawing;
import org.quorate.drawing.FencingOverlay;
import org.quorate.drawing.InstanceDrawingTest;
import org.quorate.drawing.scene.Detail;
import org.quorate.drawing.scene.LinkKind;
import org.quorate.drawing.scene.LinkSet;
import org.quorate.drawing.scene.Prospect;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.DisplayList;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.TextMeasure;
import org.quorate.drawing.shape.View;
import org.quorate.layout.Arrangement;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.ScenarioRun;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.UnclearEventException;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.playback.Snapshot;

/// Checks where a what-if draws resources.
class InstanceBoxesTest {

    private static final TextMeasure FONTS = new BundledFonts();
    private static final long SETTLED = 10_000_000;

    private static Scene sample(String name) {
        return Scene.of(FixedDesigns.named(name));
    }

    private static Snapshot step(Scene scene, long millis, String... events) throws UnclearEventException {
        List<Outcome> outcomes = ScenarioRun.play(WhatIf.of(scene.facts()), Stream.of(events).map(List::of).toList());
        return Snapshot.of(scene.facts(), outcomes, millis);
    }

    private static Drawing drawing(Scene normal, Snapshot step) {
        Scene scene = normal.at(step);
        return new Drawing(scene, FONTS, new Prospect(StandingsReading.at(scene.arrangement(), step), Optional.empty()));
    }

    private static Placed box(Arrangement arrangement, String name) {
        return arrangement.show(Designs.id(name)).orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({"three-node-remotes-guests, rack-b", "scale-out-16-64-64, rack-b"})
    void recoveredResourcesAreOnTheirNewNodesAndNoHostMoves(String sample, String failed) throws UnclearEventException {
        Scene normal = sample(sample);
        Snapshot step = step(normal, SETTLED, failed);
        Drawing drawing = drawing(normal, step);
        Arrangement after = drawing.scene().arrangement();
        InstanceBoxes boxes = new InstanceBoxes(after, step);

        assertThat(step.outcome().fates(Turn.MOVED).filter(fate -> boxes.of(fate).isPresent())).isNotEmpty()
                .allMatch(fate -> boxes.isOn(boxes.of(fate).orElseThrow(), fate.to().orElseThrow()));
        assertThat(normal.arrangement().boxes()).filteredOn(placed -> !List.of(Kind.VM, Kind.GROUP, Kind.SERVICE).contains(placed.kind()))
                .allSatisfy(placed -> assertThat(after.find(placed.id()).map(Placed::bounds)).contains(placed.bounds()));
        assertThat(fenceDevices(drawing.scene())).isEqualTo(fenceDevices(normal));
        assertThat(after.boxes()).filteredOn(placed -> placed.kind() == Kind.HOST).allSatisfy(host -> assertThat(after.children(host.id()))
                .allMatch(child -> host.bounds().contains(child.bounds()) && after.children(host.id()).stream()
                        .noneMatch(other -> !other.equals(child) && other.bounds().overlaps(child.bounds()))));
        assertThat(drawing.lines(View.at(1), LinkSet.NONE)).anyMatch(link -> link.kind() == LinkKind.MOVE);
    }

    private static List<Placed> fenceDevices(Scene scene) {
        return scene.showing(FencingOverlay.LINKS).seen(View.at(1)).boxes().stream().filter(placed -> placed.kind() == Kind.FENCE_DEVICE)
                .toList();
    }

    @Test
    void recoveredGuestsKeepTheirNamesAtTheFittedZoom() throws UnclearEventException {
        Scene normal = sample("scale-out-16-64-64");
        DisplayList list = drawing(normal, step(normal, SETTLED, "rack-b")).list(View.at(0.36), LinkSet.NONE);
        assertThat(list.groups().stream().flatMap(group -> group.shapes().stream())
                .flatMap(shape -> shape instanceof Shape.Text text ? Stream.of(text.text()) : Stream.empty()))
                .containsAll(IntStream.rangeClosed(1, 64).mapToObj("guest%02d"::formatted).toList());
    }

    @Test
    void aResourceThatIsDownStaysWhereItLastRan() throws UnclearEventException {
        Scene normal = Scene.of(Designs.cluster().nodes(5).fenceEach().resource("ip").location("ip", "node1", "200")
                .location("ip", "node2", "100").design());
        Arrangement arrangement = normal.at(step(normal, 0, "node1", "node2")).arrangement();
        assertThat(box(arrangement, "ip").parent()).isEqualTo(box(arrangement, "node2").id());
    }

    @Test
    void theCrownGoesToTheNewlyPromotedInstance() throws UnclearEventException {
        Scene normal = Scene.of(InstanceDrawingTest.promoted("node2", "node1").design());
        assertThat(crownedHosts(drawing(normal, step(normal, 0, "node2")))).isEmpty();
        Snapshot settled = step(normal, SETTLED, "node2");
        String promoted = settled.runs().stream().filter(Snapshot.Run::isPromoted).findFirst().flatMap(Snapshot.Run::node).orElseThrow();
        assertThat(crownedHosts(drawing(normal, settled))).containsExactly(box(normal.arrangement(), promoted).id());
    }

    private static Stream<BoxId> crownedHosts(Drawing drawing) {
        return drawing.list(View.at(1), LinkSet.NONE).groups().stream()
                .filter(group -> group.shapes().stream()
                        .anyMatch(shape -> shape instanceof Shape.Glyph glyph && glyph.icon() == Icon.PROMOTED))
                .map(group -> drawing.scene().arrangement().find(group.id()).orElseThrow().parent());
    }

    @Test
    void aTightOverviewNamesWhatAHostHasReceivedAndCountsTheOthers() throws UnclearEventException {
        Designs designs = Designs.cluster().nodes(3).fenceEach().resource("stays").location("stays", "node3", "100").resource("comes")
                .location("comes", "node1", "200").location("comes", "node3", "100");
        IntStream.range(0, 8).mapToObj(i -> "r" + i)
                .forEach(name -> designs.resource(name).location(name, "node1", "200").location(name, "node2", "100"));
        Scene normal = Scene.of(designs.design());
        Drawing drawing = drawing(normal, step(normal, SETTLED, "node1"));

        View tight = IntStream.range(5, 100).mapToObj(percent -> View.at(percent / 100.0))
                .filter(view -> drawing.scene().seen(view).detail().changes() == Detail.Changes.RECEIVED).findFirst().orElseThrow();

        assertThat(drawing.list(tight, LinkSet.NONE).groups().stream().flatMap(group -> group.shapes().stream())
                .flatMap(shape -> shape instanceof Shape.Text text ? Stream.of(text.text()) : Stream.empty()))
                .contains("r0, r1 +6 recovered", "1 other service");
    }

    @Test
    void aHostWithoutRoomListsWhatHasArrived() throws UnclearEventException {
        Designs designs = Designs.cluster().nodes(3).fenceEach();
        IntStream.range(0, 8).mapToObj(i -> "r" + i)
                .forEach(name -> designs.resource(name).location(name, "node1", "200").location(name, "node2", "100"));
        Design design = designs.design();
        Scene normal = Scene.of(design);
        Snapshot step = step(normal, SETTLED, "node1");
        Arrangement arrangement = normal.at(step).arrangement();
        ElementId first = Designs.id("r0");

        assertThat(arrangement.bounds(first)).isEqualTo(normal.arrangement().bounds(first));
        assertThat(StandingsReading.at(arrangement, step).arrivals().get(box(arrangement, "node2").id())).hasSize(8);
    }
}
