package org.quorate.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.FixedDesigns;
import org.quorate.ProofSize;
import org.quorate.cases.Farm;
import org.quorate.designfile.DesignText;
import org.quorate.drawing.scene.Detail;
import org.quorate.drawing.scene.Directory;
import org.quorate.drawing.scene.LinkSet;
import org.quorate.drawing.scene.Prospect;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.scene.Summary;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.DisplayList;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Ink;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.TextMeasure;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.shape.View;
import org.quorate.drawing.state.Standings;
import org.quorate.drawing.state.StandingsReading;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.simulate.schedule.KnownDifferences;
import org.quorate.simulate.whatif.ScenarioRun;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.UnclearEventException;
import org.quorate.simulate.whatif.playback.Snapshot;
import org.quorate.template.Parameter;
import org.quorate.template.Template;
import org.quorate.template.Templates;

/// A fitted picture cuts and covers no name, and shows all objects of a kind alike, except for those that have failed or moved.
class PictureLawTest {
    private static final TextMeasure FONTS = new BundledFonts();
    /// The area for the diagram in windows of 1280x720, 1366x768 and 1920x1080: while editing, and in a what-if.
    private static final List<Rect> EDITING = List.of(canvas(766, 534), canvas(852, 582), canvas(1406, 894));
    private static final List<Rect> WHAT_IF = List.of(canvas(856, 370), canvas(942, 418), canvas(1496, 730));
    private static final Set<Kind> ALWAYS_NAMED = Set.of(Kind.SITE, Kind.RACK, Kind.SWITCH, Kind.SITE_LINK, Kind.STORAGE);
    private static final Set<Kind> COUNTABLE = Set.of(Kind.HOST, Kind.VM, Kind.GROUP, Kind.SERVICE, Kind.PDU);
    /// With seed 46, 23 objects move. An arrow finds no free route, and its plain route crosses the names of two racks.
    private static final String ILLEGIBLE_CLUSTERS = "known-failures/pictures";

    private static Rect canvas(double width, double height) {
        return new Rect(0, 0, width, height);
    }

    static Stream<Path> samples() throws IOException {
        return Stream.concat(CablingLawTest.samples().stream(), Stream.of("window-look/three-sites.yaml", "window-ship/ship.yaml")
                .map(name -> Path.of("src/test/resources/cases", name)));
    }

    static LongStream seeds() {
        return LongStream.range(0, 8);
    }

    static LongStream moreSeeds() {
        return LongStream.range(8, 8 + ProofSize.CURRENT.of(52));
    }

    @Test
    void listedSeedsFailAsListed() throws Exception {
        for (int seed : new KnownDifferences(ILLEGIBLE_CLUSTERS).seeds().toArray()) {
            moreRandomDesignsHaveOneLevel(seed);
        }
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("moreSeeds")
    void moreRandomDesignsHaveOneLevel(long seed) throws Exception {
        randomClustersHaveOneLevel(seed);
        randomHardwareHasOneLevel(seed);
    }

    @ParameterizedTest
    @MethodSource("samples")
    void theSamplesAreReadableAndNameWhatChanged(Path file) throws Exception {
        for (Reading reading : readings(DesignText.parse(file.toString(), Files.readString(file)).design(), new Random(1))) {
            reading.hasOneLevel().hasReadableSize().namesWhatChanged();
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void randomClustersHaveOneLevel(long seed) throws Exception {
        Random random = new Random(seed * 7919);
        Template template = Templates.all().get((int) seed % Templates.all().size());
        Map<String, Integer> values = new HashMap<>();
        for (Parameter parameter : template.parameters()) {
            // Steps of two keep a number of nodes even or odd.
            values.put(parameter.name(),
                    parameter.least() + 2 * random.nextInt(Math.min(12, (parameter.most() - parameter.least()) / 2 + 1)));
        }
        KnownDifferences known = new KnownDifferences(ILLEGIBLE_CLUSTERS);
        for (Reading reading : readings(template.create(values), random)) {
            known.add((int) seed, reading.canvasSize, reading.faultsWithoutPositions());
            reading.showsEachKindAlike();
        }
        known.verify();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void randomHardwareHasOneLevel(long seed) throws Exception {
        readings(DesignText.parse("random.yaml", RandomCabling.design(seed)).design(), new Random(seed)).forEach(Reading::hasOneLevel);
    }

    @Test
    void theReferenceNamesAllGuestsOnALaptopAndOutlinesThoseThatLeft() throws Exception {
        Scene scene = Scene.of(FixedDesigns.named("scale-out-16-64-64"));
        assertThat(new Reading(scene, Standings.NONE, EDITING.get(1)).visible).contains("guest01", "guest64", "pdu-d2", "qnetd-1");

        Reading failed = failing(scene, "host:node06", WHAT_IF.get(1));
        assertThat(failed.visible).contains("guest06 ← node06", "node01");
        assertThat(failed.texts(BoxId.of(ElementId.of("node06")))).contains("node06", "guest06", "guest22", "guest38", "guest54");
    }

    @Test
    void movedGuestsKeepTheirNamesWhenTheFailedHostsHaveNoRoomForWords() throws Exception {
        Reading failed = failing(Scene.of(FixedDesigns.named("scale-out-16-64-64")), "rack-b", canvas(856, 420));

        assertThat(failed.scene.seen(failed.list.view()).detail().changes()).isEqualTo(Detail.Changes.NAMED);
        failed.hasOneLevel().hasReadableSize().namesWhatChanged();
    }

    @Test
    void aLargeDesignSaysInWordsWhatStaysDownAndWhatMoved() throws Exception {
        Scene farm = Scene.of(Farm.design());
        for (Rect canvas : List.of(canvas(856, 474), canvas(942, 522), canvas(856, 300), canvas(640, 300))) {
            Reading failed = failing(farm, "rack-3", canvas).hasOneLevel().hasReadableSize();

            assertThat(failed.visible).as(failed.where).contains("Stays stopped", "pgsql, was on remote6");
            assertThat(failed.visible).as("in the list or on its box, " + failed.where)
                    .filteredOn(Set.of("mysql: remote18 → remote1", "mysql ← remote18")::contains).hasSize(1);
            assertThat(failed.visible).as("in the list or on its box, " + failed.where)
                    .filteredOn(Set.of("guest8 with web8: node3 → node5", "guest8 ← node3")::contains).hasSize(1);
        }
    }

    @Test
    void survivorsKeepTheirColoursAndAMovedGuestIsFilled() throws Exception {
        Reading failed = failing(Scene.of(FixedDesigns.named("three-node-remotes-guests")), "host:node3", EDITING.getLast());

        assertThat(failed.inks("remote1")).contains(Token.REMOTE).noneMatch(Ink.Blend.class::isInstance);
        assertThat(failed.inks("node3")).noneMatch(Ink.Blend.class::isInstance);
        assertThat(failed.inks("guest1")).contains(Token.RECOVER, Token.ON_FILL);
    }

    private static List<Reading> readings(Design design, Random random) throws UnclearEventException {
        Scene scene = Scene.of(design);
        List<Reading> readings = new ArrayList<>();
        EDITING.forEach(canvas -> readings.add(new Reading(scene, Standings.NONE, canvas)));
        List<Host> hosts = design.topology().all(Host.class).toList();
        for (Rect canvas : hosts.isEmpty() ? List.<Rect>of() : WHAT_IF) {
            readings.add(failing(scene, "host:" + hosts.get(random.nextInt(hosts.size())).name(), canvas));
        }
        return readings;
    }

    private static Reading failing(Scene normal, String event, Rect canvas) throws UnclearEventException {
        Snapshot end = Snapshot.of(normal.facts(), ScenarioRun.play(WhatIf.of(normal.facts()), List.of(List.of(event))), Long.MAX_VALUE);
        Scene scene = normal.at(end);
        return new Reading(scene, StandingsReading.at(scene.arrangement(), end), canvas);
    }

    private static final class Reading {
        private final Scene scene;
        private final Standings standings;
        private final Directory directory;
        private final DisplayList list;
        private final Map<BoxId, Group> groups = new HashMap<>();
        private final Set<String> visible;
        private final String canvasSize;
        private final String where;
        private final double zoom;

        Reading(Scene scene, Standings standings, Rect canvas) {
            this.scene = scene;
            this.standings = standings;
            directory = new Directory(scene.facts());
            Rect all = scene.arrangement().bounds();
            zoom = Math.min(1, Math.min(canvas.width() / all.width(), canvas.height() / all.height()));
            View view = View.at(zoom).in(canvas.width() / canvas.height());
            list = new Drawing(scene, FONTS, new Prospect(standings, Optional.empty())).list(view, LinkSet.NONE);
            list.groups().forEach(group -> groups.putIfAbsent(group.id(), group));
            visible = Legibility.visibleTexts(list, FONTS);
            canvasSize = "%.0f x %.0f".formatted(canvas.width(), canvas.height());
            where = "%s, %s, %d changed".formatted(canvasSize, scene.seen(view).detail(), standings.states().size());
        }

        Reading hasOneLevel() {
            assertThat(Legibility.faults(list, FONTS)).as(where).isEmpty();
            return showsEachKindAlike();
        }

        List<String> faultsWithoutPositions() {
            return Legibility.faults(list, FONTS).stream().map(fault -> fault.replaceAll("^[\\d.]+ | at [-\\d,]+$", "")).toList();
        }

        Reading showsEachKindAlike() {
            assertThat(boxes(ALWAYS_NAMED)).as(where).allMatch(this::isNamed);
            for (Kind kind : COUNTABLE) {
                Stream<Placed> unchanged = boxes(Set.of(kind)).stream().filter(box -> !isChanged(box));
                assertThat(unchanged.map(this::isNamed).distinct()).as("%s in %s", kind, where).hasSizeLessThan(2);
            }
            assertThat(boxes(Set.of(Kind.HOST))).as(where).allMatch(host -> isNamed(host) || isInCountedStack(host));
            Stream<Placed> cabled = boxes(Set.of(Kind.HOST)).stream()
                    .filter(host -> host.box().cabling().ports().stream().anyMatch(port -> port.switchName().isPresent()));
            assertThat(cabled.map(host -> texts(host.id()).stream().anyMatch(text -> text.contains("→ "))).distinct())
                    .as("port labels in " + where).hasSizeLessThan(2);
            return this;
        }

        Reading hasReadableSize() {
            assertThat(list.view().zoom()).as(where).isEqualTo(zoom);
            return this;
        }

        void namesWhatChanged() {
            assertThat(boxes(Set.of(Kind.HOST, Kind.VM))).as(where).filteredOn(box -> standings.of(box.id()).isPresent())
                    .allMatch(this::isNamed);
        }

        private List<Placed> boxes(Set<Kind> kinds) {
            return scene.arrangement().boxes().stream().filter(box -> kinds.contains(box.kind())).toList();
        }

        private boolean isChanged(Placed box) {
            return box.box().all().anyMatch(each -> standings.of(each.id()).isPresent() || standings.arrived(each.id()).isPresent());
        }

        private boolean isNamed(Placed box) {
            String name = directory.name(box.box());
            return texts(box.id()).stream().filter(visible::contains)
                    .anyMatch(text -> text.equals(name) || text.startsWith(name + ": ") || text.startsWith(name + " ← "));
        }

        private boolean isInCountedStack(Placed host) {
            return scene.seen(list.view()).boxes().stream()
                    .filter(box -> Summary.is(box) && box.box().children().contains(host.box().withoutPorts()))
                    .anyMatch(stack -> texts(stack.id()).stream().anyMatch(visible::contains));
        }

        private List<Shape> shapes(BoxId box) {
            return Stream.ofNullable(groups.get(box)).flatMap(group -> group.shapes().stream()).toList();
        }

        private List<String> texts(BoxId box) {
            return shapes(box).stream().flatMap(shape -> shape instanceof Shape.Text text ? Stream.of(text.text()) : Stream.empty())
                    .toList();
        }

        private List<Ink> inks(String name) {
            Placed box = boxes(COUNTABLE).stream().filter(each -> directory.name(each.box()).equals(name)).findFirst().orElseThrow();
            return shapes(box.id()).stream().map(Shape::ink).toList();
        }
    }
}
