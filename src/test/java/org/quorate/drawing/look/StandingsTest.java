package org.quorate.drawing.look;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.FixedDesigns;
import org.quorate.analysis.Facts;
import org.quorate.compose.Assumption;
import org.quorate.drawing.Contrast;
import org.quorate.drawing.Drawing;
import org.quorate.drawing.FencingOverlay;
import org.quorate.drawing.Legibility;
import org.quorate.drawing.scene.LinkSet;
import org.quorate.drawing.scene.Prospect;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.scene.ZoomedArrangement;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.DisplayList;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Ink;
import org.quorate.drawing.shape.Palette;
import org.quorate.drawing.shape.Pixels;
import org.quorate.drawing.shape.Rgb;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.TextMeasure;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.shape.View;
import org.quorate.drawing.state.Standing;
import org.quorate.drawing.state.Standings;
import org.quorate.drawing.state.StandingsReading;
import org.quorate.layout.Arrangement;
import org.quorate.layout.Box;
import org.quorate.layout.Containment;
import org.quorate.layout.Packing;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.lesson.Lessons;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Names;
import org.quorate.model.Primitive;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.Placement;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.ScenarioRun;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.UnclearEventException;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.placement.Turn;
import org.quorate.simulate.whatif.playback.Snapshot;
import org.quorate.simulate.whatif.timeline.TimelineStep;

class StandingsTest {

    private static final TextMeasure FONTS = new BundledFonts();
    private static Design design;
    private static Facts facts;
    private static Arrangement arrangement;
    private static WhatIf whatIf;

    @BeforeAll
    static void prepare() {
        // with a disk sbd leaves nodes without quorum alone
        design = Assumption.SBD_DEVICE.of("/dev/sdb").apply(FixedDesigns.named("three-node-remotes-guests"));
        facts = Facts.of(design.topology());
        arrangement = Packing.arrange(Containment.of(design, facts, Placement.estimate(facts)), design.diagram());
        whatIf = WhatIf.of(facts);
    }

    private static List<Outcome> play(String... steps) throws UnclearEventException {
        return ScenarioRun.play(whatIf, Stream.of(steps).map(List::of).toList());
    }

    private static Standings at(List<Outcome> outcomes, long millis) {
        return StandingsReading.at(arrangement, Snapshot.of(facts, outcomes, millis));
    }

    private static long time(Outcome outcome, TimelineStep.Kind kind) {
        return outcome.timeline().stream().filter(step -> step.kind() == kind).mapToLong(TimelineStep::typical).max().orElseThrow();
    }

    private static Placed box(String name) {
        ElementId id = Names.of(design.topology().elements()).find(name).getFirst().id();
        return arrangement.show(id).orElseThrow();
    }

    private static String says(Standings standings, String name) {
        return standings.of(box(name).id()).map(standing -> standing.state() + " " + standing.words()).orElse("as it was");
    }

    private static Group labelled(Standings standings, String name, double zoom) {
        Scene scene = new Scene(design, facts, arrangement, List.of()).withPortLabels();
        return new Drawing(scene, FONTS, new Prospect(standings, Optional.empty()))
                .group(scene.arrangement().find(box(name).id()).orElseThrow(), View.at(zoom));
    }

    private static Group drawn(Standings standings, String name, double zoom) {
        return new Drawing(new Scene(design, facts, arrangement, List.of()), FONTS, new Prospect(standings, Optional.empty())).group(box(name), View.at(zoom));
    }

    @Test
    void aNodeIsDeadThenFencedAndItsNeighboursAreAsTheyWere() throws UnclearEventException {
        List<Outcome> outcomes = play("host:node3");
        long fenced = time(outcomes.getLast(), TimelineStep.Kind.FENCING);
        assertThat(says(at(outcomes, 0), "host:node3")).isEqualTo("DEAD failed");
        assertThat(says(at(outcomes, fenced - 1), "host:node3")).isEqualTo("DEAD fencing pending");
        assertThat(says(at(outcomes, fenced), "host:node3")).startsWith("FENCED fenced by fence").contains(" at 0:");
        assertThat(says(at(outcomes, fenced), "host:node1")).isEqualTo("as it was");
    }

    @Test
    void aServiceStaysStoppedAfterALaterEvent() throws UnclearEventException {
        assertThat(says(at(play("rack-b", "standby:guest1"), 0), "backup-2")).isEqualTo("LOST stopped");
    }

    @Test
    void aColdStartShowsWhatStaysDown() throws UnclearEventException {
        List<String> events = List.of("cold-start-without:host:node3", "host:node2");
        Standings standings = at(ScenarioRun.play(whatIf, List.of(events)), 1_000_000);

        assertThat(says(standings, "host:node3")).isEqualTo("DEAD failed");
        assertThat(says(standings, "backup-2")).isEqualTo("LOST stopped");
    }

    @Test
    void timesCountFromTheFirstEvents() throws UnclearEventException {
        List<Outcome> outcomes = play("host:remote1", "host:node3");
        long fenced = time(outcomes.getLast(), TimelineStep.Kind.FENCING);
        assertThat(says(at(outcomes, fenced), "host:node3")).endsWith(" at " + StandingsReading.clock(outcomes.getFirst().settled() + fenced));
    }

    @Test
    void whatMovesStartsOverThereAndIsGoneFromHere() throws UnclearEventException {
        List<Outcome> outcomes = play("host:node3");
        Outcome outcome = outcomes.getLast();
        Fate moved = outcome.fates(Turn.MOVED).filter(fate -> fate.instance().startsWith("vm-") || fate.instance().startsWith("guest"))
                .findFirst().orElseThrow();
        Placed machine = arrangement.show(facts.resources().find(moved.instance()).orElseThrow().id()).orElseThrow();
        long plan = time(outcome, TimelineStep.Kind.FENCING);
        assertThat(at(outcomes, plan).moves()).isEmpty();
        long up = outcome.timeline().getLast().typical();
        assertThat(at(outcomes, plan + 1).of(machine.id())).hasValueSatisfying(standing -> assertThat(standing.state()).isEqualTo(Standing.State.STARTING));
        assertThat(at(outcomes, up).of(machine.id())).contains(new Standing(Standing.State.MOVED, "on " + moved.to().orElseThrow()));
        assertThat(at(outcomes, up).arrivals().get(box("host:" + moved.to().orElseThrow()).id())).extracting(Standings.Arrival::name).contains(moved.instance().replace("vm-", ""));
        assertThat(at(outcomes, up).moves()).extracting(Standings.Move::name).contains(moved.instance());
    }

    @Test
    void whatRanOnALostNodeIsDownWithItUntilItStartsElsewhere() throws UnclearEventException {
        List<Outcome> outcomes = play("host:node3");
        Outcome outcome = outcomes.getLast();
        Fate moved = outcome.fates(Turn.MOVED).filter(fate -> fate.instance().startsWith("vm-")).findFirst().orElseThrow();
        String guest = facts.resources().find(moved.instance()).map(Primitive.class::cast).flatMap(Primitive::guestNode).orElseThrow();
        Fate inside = outcome.fates().stream().filter(fate -> fate.from().equals(Optional.of(guest)) && !fate.instance().equals(guest))
                .findFirst().orElseThrow();
        Standings waiting = at(outcomes, time(outcome, TimelineStep.Kind.FENCING) - 1);
        assertThat(says(waiting, inside.instance())).isEqualTo("DEAD may still run");
        assertThat(waiting.of(arrangement.show(facts.resources().find(moved.instance()).orElseThrow().id()).orElseThrow().id()))
                .contains(new Standing(Standing.State.DEAD, "down with node3", "down"));
    }

    @Test
    void aHostWithoutPowerSaysSo() throws UnclearEventException {
        assertThat(says(at(ScenarioRun.play(whatIf, List.of(List.of("pdu-a1", "pdu-a2"))), 0), "host:node1")).isEqualTo("DEAD no power");
        assertThat(says(at(ScenarioRun.play(whatIf, List.of(List.of("pdu-a1", "node1/psu2"))), 0), "host:node1"))
                .isEqualTo("DEAD no power from pdu-a1");
    }

    @Test
    void aHostKeepsItsFeedLettersBelowTheDetailedLevel() throws Exception {
        Design hall = Lessons.named("7").orElseThrow().start();
        Facts known = Facts.of(hall.topology());
        Arrangement arranged = Packing.arrange(Containment.of(hall, known, Placement.estimate(known)), hall.diagram());
        Drawing drawing = new Drawing(new Scene(hall, known, arranged, List.of()), FONTS, new Prospect(Standings.NONE, Optional.empty()));
        Group host = drawing.group(arranged.show(ElementId.of("node1")).orElseThrow(), View.at(0.65));
        assertThat(host.shapes()).filteredOn(Shape.Text.class::isInstance)
                .extracting(shape -> ((Shape.Text) shape).text()).contains("A", "B");
    }

    @Test
    void aServiceGoesWithItsGuestAndIsNotDrawnAsRunningInTheDeadOne() throws UnclearEventException {
        List<Outcome> outcomes = play("rack-b");
        Standings settled = at(outcomes, 1_000_000);
        assertThat(says(settled, "db-3")).isEqualTo("MOVED with guest3");
        assertThat(outcomes.getLast().fate("vm-guest3").flatMap(Fate::to)).contains("node3");
        assertThat(settled.arrivals().get(box("host:node3").id())).extracting(Standings.Arrival::name).containsExactly("guest3");
        assertThat(settled.arrivals()).as("nothing comes to a machine that is not there any more").containsOnlyKeys(box("host:node3").id());
    }

    @Test
    void whatComesBackIsAsBefore() throws UnclearEventException {
        List<Outcome> outcomes = play("host:node3", "return:host:node3");
        assertThat(says(at(outcomes, 1_000_000), "host:node3")).isEqualTo("as it was");
    }

    @Test
    void aNodeWithoutQuorumSaysItsVotes() throws UnclearEventException {
        List<Outcome> outcomes = play("host:node3", "host:node2");
        assertThat(says(at(outcomes, 1_000_000), "host:node1")).isEqualTo("UNQUORATE no quorum: 1 vote, needs 2");
    }

    @Test
    void plannedEventsAreTold() throws UnclearEventException {
        assertThat(says(at(play("standby:node1"), 0), "host:node1")).isEqualTo("RESTING standby");
        assertThat(says(at(play("shutdown:node1"), 0), "host:node1")).isEqualTo("RESTING shut down");
    }

    @ParameterizedTest
    @EnumSource(Standing.State.class)
    void everyStateHasASignOfItsOwnAndKeepsTheName(Standing.State state) {
        Standings standings = new Standings(Map.of(box("host:node3").id(), new Standing(state, "words")), Map.of(), List.of(), Set.of());
        Drawing drawing = new Drawing(new Scene(design, facts, arrangement, List.of()), FONTS, new Prospect(standings, Optional.empty()));
        List<Shape> shapes = new ArrayList<>(drawing.group(box("host:node3"), View.at(1)).shapes());
        drawing.marks(box("host:node3"), View.at(1)).forEach(mark -> shapes.addAll(mark.shapes()));
        assertThat(shapes).anySatisfy(shape -> assertThat(shape).isInstanceOfSatisfying(Shape.Glyph.class, glyph -> assertThat(glyph.icon()).isEqualTo(state.icon())));
        assertThat(shapes).filteredOn(Shape.Text.class::isInstance).map(shape -> (Shape.Text) shape)
                .anySatisfy(text -> {
                    assertThat(text.text()).isEqualTo("node3");
                    assertThat(text.ink()).isEqualTo(Token.INK);
                }).anySatisfy(text -> assertThat(text.text()).isEqualTo("words"));
        assertThat(Stream.of(Standing.State.values()).map(Standing.State::icon)).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @ValueSource(doubles = {1, 0.6, 0.3})
    void whatIsDeadIsGreyAndHatchedAndFramed(double zoom) {
        Standings standings = new Standings(Map.of(box("host:node3").id(), new Standing(Standing.State.DEAD, "failed")), Map.of(), List.of(), Set.of());
        Group dead = drawn(standings, "host:node3", zoom);
        double radius = zoom == 1 ? 6 : zoom == 0.6 ? 4 * (1 / zoom) : 0;
        assertThat(dead.name()).isEqualTo("cluster node node3, failed");
        assertThat(dead.shapes()).contains(new Shape.Fill(box("host:node3").bounds(), Token.FAILED, radius),
                new Shape.Frame(box("host:node3").bounds(), Token.ERROR, 2, radius));
        assertThat(dead.shapes().stream().filter(shape -> shape.ink() == Token.MEMBER)).isEmpty();
        assertThat(dead.shapes().stream().filter(shape -> shape.ink() instanceof Ink.Blend).count() > 3).as("hatched").isEqualTo(zoom == 1);
    }

    @ParameterizedTest
    @ValueSource(doubles = {1, 0.6, 0.3})
    void whatOneEventMoreWouldDoIsOnlyOutlined(double zoom) throws UnclearEventException {
        Prospect prospect = new Prospect(Standings.NONE, Optional.of(at(play("rack-b"), 1_000_000)));
        Drawing asked = new Drawing(new Scene(design, facts, arrangement, List.of()), FONTS, prospect);
        Group would = asked.group(box("host:node2"), View.at(zoom));
        List<Shape> plain = drawn(Standings.NONE, "host:node2", zoom).shapes();
        assertThat(would.name()).startsWith("cluster node node2, predicted: fenced by ");
        assertThat(plain).as("nothing fades, and only texts under tags are left out").containsAll(would.shapes().subList(0, would.shapes().size() - 4));
        assertThat(would.shapes().subList(would.shapes().size() - 4, would.shapes().size())).allSatisfy(shape ->
                assertThat(shape).isInstanceOfSatisfying(Shape.Line.class, line -> assertThat(line.dash().isSolid()).isFalse()));
        assertThat(asked.marks(box("host:node2"), View.at(zoom))).singleElement().satisfies(tag -> {
            assertThat(tag.name()).startsWith("fenced by ");
            assertThat(tag.shapes()).noneMatch(shape -> shape.ink() == Token.WARNING_SOFT || shape instanceof Shape.Frame)
                    .anyMatch(shape -> shape instanceof Shape.Glyph glyph && glyph.icon() == Icon.FENCED);
        });
        assertThat(asked.group(box("host:node1"), View.at(zoom))).isEqualTo(drawn(Standings.NONE, "host:node1", zoom));
        assertThat(asked.list(View.at(zoom), LinkSet.NONE).groups()).noneMatch(group -> group.name().endsWith(" moves"));
    }

    @ParameterizedTest
    @ValueSource(doubles = {1, 0.6, 0.4, 0.27})
    void aTagHasAFrameOnlyWhereItsWordsHaveRoomInIt(double zoom) throws UnclearEventException {
        View view = View.at(zoom);
        Drawing drawing = new Drawing(new Scene(design, facts, arrangement, List.of()), FONTS, new Prospect(at(play("rack-b"), 1_000_000), Optional.empty()));
        List<Group> tags = Stream.of("rack-b", "host:node2", "pdu-b1", "backup-2").map(StandingsTest::box).flatMap(box -> drawing.marks(box, view)).toList();
        assertThat(tags).isNotEmpty().filteredOn(tag -> tag.shapes().stream().anyMatch(Shape.Frame.class::isInstance) && tag.shapes().stream().anyMatch(Shape.Text.class::isInstance))
                .allSatisfy(tag -> assertThat(tag.bounds().height() * zoom).isGreaterThanOrEqualTo(9.5 * 1.4));
        assertThat(says(at(play("rack-b"), 1_000_000), "backup-2")).isEqualTo("LOST stopped");
        assertThat(drawing.marks(box("backup-2"), View.at(1))).as("short words have room").anySatisfy(tag -> assertThat(tag.shapes()).anyMatch(Shape.Text.class::isInstance));
    }

    @ParameterizedTest
    @ValueSource(doubles = {1, 0.6, 0.27})
    void noTagLiesOverTheNameOfTheStorage(double zoom) throws UnclearEventException {
        View view = View.at(zoom);
        Drawing drawing = new Drawing(new Scene(design, facts, arrangement, List.of()), FONTS, new Prospect(at(play("san-1"), 1_000_000), Optional.empty()));
        Placed storage = box("san-1");
        Shape.Text name = drawing.group(storage, view).shapes().stream().filter(Shape.Text.class::isInstance).map(Shape.Text.class::cast)
                .filter(text -> text.text().equals("san-1")).findFirst().orElseThrow();
        Rect area = new Rect(name.x(), name.baseline() - name.font().size() * 0.7, FONTS.width(name.text(), name.font()), name.font().size() * 0.7);
        assertThat(drawing.marks(storage, view)).isNotEmpty().noneMatch(tag -> tag.bounds().overlaps(area));
    }

    @Test
    void whatIsSoAlreadyIsNotOutlinedAgain() throws UnclearEventException {
        Standings now = at(play("rack-b"), 1_000_000);
        Prospect prospect = new Prospect(now, Optional.of(at(play("rack-b", "host:node1"), 1_000_000)));
        assertThat(prospect.wouldBe(box("rack-b").id())).isEmpty();
        assertThat(prospect.wouldBe(box("host:node2").id())).as("it stays fenced, though its tag tells no time any more").isEmpty();
        assertThat(prospect.wouldBe(box("host:node3").id())).hasValueSatisfying(standing -> assertThat(standing.state()).isEqualTo(Standing.State.UNQUORATE));
        Standings lost = at(play("guest1"), 1_000_000);
        assertThat(new Prospect(lost, Optional.of(at(play("guest1", "rack-c"), 1_000_000))).wouldBe(box("guest1").id())).as("it is lost already").isEmpty();
        Standings moved = new Standings(Map.of(box("backup-2").id(), new Standing(Standing.State.MOVED, "on node1")), Map.of(), List.of(), Set.of());
        Standings again = new Standings(Map.of(box("backup-2").id(), new Standing(Standing.State.MOVED, "on node3")), Map.of(), List.of(), Set.of());
        assertThat(new Prospect(moved, Optional.of(again)).wouldBe(box("backup-2").id())).as("to another place").isPresent();
    }

    @Test
    void nothingMoves() throws UnclearEventException {
        Standings standings = at(play("site:hall-1"), 1_000_000);
        DisplayList before = new Drawing(new Scene(design, facts, arrangement, List.of()), FONTS).list(View.at(1), LinkSet.NONE);
        DisplayList after = new Drawing(new Scene(design, facts, arrangement, List.of()), FONTS, new Prospect(standings, Optional.empty())).list(View.at(1), LinkSet.NONE);
        Map<Object, Object> places = new java.util.HashMap<>();
        after.groups().forEach(group -> places.put(group.id(), group.bounds()));
        assertThat(before.groups()).allSatisfy(group -> assertThat(places).containsEntry(group.id(), group.bounds()));
    }

    @Test
    void theTagOfALowHostHidesNothingThatRunsOnIt() throws UnclearEventException {
        List<Outcome> outcomes = play("host:remote1");
        Standing standing = at(outcomes, 0).of(box("host:remote1").id()).orElseThrow();
        View view = View.at(0.45).withSpare(true);
        ZoomedArrangement seen = ZoomedArrangement.of(arrangement, design.topology(), facts).at(view);
        Placed host = seen.find(box("host:remote1").id()).orElseThrow();
        Group tag = new StandingTags(FONTS, _ -> "remote1", _ -> false).state(host, standing, StandingTags.Style.SOLID, seen);
        assertThat(seen.children(host)).isNotEmpty().noneMatch(child -> child.bounds().overlaps(tag.bounds()));
    }

    @Test
    void aNodeBeyondACutLivesUntilItIsFenced() throws UnclearEventException {
        List<Outcome> outcomes = play("split:node1+node2/node3");
        long fenced = time(outcomes.getLast(), TimelineStep.Kind.FENCING);
        assertThat(says(at(outcomes, 0), "host:node1")).isEqualTo("CUT_OFF cannot reach node3");
        assertThat(says(at(outcomes, fenced - 1), "host:node3")).isEqualTo("CUT_OFF unreachable, not fenced yet");
        assertThat(at(outcomes, fenced - 1).states().values()).extracting(Standing::words).contains("may still run").doesNotContain("down with node3");
        assertThat(says(at(outcomes, fenced), "host:node3")).startsWith("FENCED");
    }

    @Test
    void aControllerOutlivesACrashButNotItsRack() throws UnclearEventException {
        assertThat(controller("host:node3")).isEqualTo(Token.NET_ORANGE);
        assertThat(controller("rack-c")).isEqualTo(Token.FAILED_MARK);
    }

    private static Ink controller(String failed) throws UnclearEventException {
        return labelled(at(play(failed), 0), "host:node3", 1).shapes().stream().filter(Shape.Text.class::isInstance).map(Shape.Text.class::cast)
                .filter(text -> text.text().startsWith("BMC → ")).findFirst().orElseThrow().ink();
    }

    @Test
    void powerUnitsCanBeHitAsLongAsHostsHaveNames() {
        Design large = FixedDesigns.named("scale-out-16-64-64");
        Facts known = Facts.of(large.topology());
        ZoomedArrangement all = Scene.of(large, known, Placement.estimate(known)).seen(View.at(1));
        for (double zoom : new double[] {0.30, 0.31, 0.32, 0.33}) {
            assertThat(all.at(View.at(zoom)).boxes()).filteredOn(placed -> placed.kind() == Box.Kind.PDU).hasSize(8)
                    .allSatisfy(pdu -> assertThat(pdu.bounds().height() * zoom).isGreaterThanOrEqualTo(Pixels.ROW - 0.01));
        }
    }

    private static DisplayList settled(String failed, double zoom) throws UnclearEventException {
        return settled(new Scene(design, facts, arrangement, List.of()), failed, zoom);
    }

    private static DisplayList settled(Scene scene, String failed, double zoom) throws UnclearEventException {
        return new Drawing(scene, FONTS, new Prospect(at(play(failed), 1_000_000), Optional.empty()))
                .showing(FencingOverlay.LINKS)
                .list(View.at(zoom), LinkSet.NONE);
    }

    private static List<String> texts(Stream<Group> groups) {
        return groups.flatMap(group -> group.shapes().stream()).filter(Shape.Text.class::isInstance).map(shape -> ((Shape.Text) shape).text()).toList();
    }

    @Test
    void fenceDevicesCannotWorkWithoutWhatIsBehindThem() throws UnclearEventException {
        Standings rack = at(play("rack-a"), 0);
        assertThat(Stream.of("fence-node1", "fence-remote1", "fence-pdu-a1", "fence-pdu-a2").map(name -> says(rack, name))).containsOnly("DEAD cannot work");
        assertThat(Stream.of("fence-node2", "fence-pdu-b1").map(name -> says(rack, name))).containsOnly("as it was");
        assertThat(says(at(play("host:node1"), 0), "fence-node1")).as("its controller lives").isEqualTo("as it was");
        assertThat(says(at(play("rack-a", "return:rack-a"), 0), "fence-node1")).isEqualTo("as it was");
    }

    @Test
    void aMachineWithoutASizeIsNotCountedAsEmpty() {
        Design unsized = Edit.put("", design.topology().all(VirtualMachine.class)
                .map(vm -> Components.with(vm, "memory", Optional.empty())).toList()).apply(design);
        Scene scene = new Scene(unsized, Facts.of(unsized.topology()), arrangement, List.of());
        assertThat(texts(Stream.of(new Drawing(scene, FONTS).group(box("host:node1"), View.at(1))))).contains("? / 64 GiB");
    }

    @Test
    void anUnknownSizeGoesWithTheGuest() throws UnclearEventException {
        Standings settled = at(play("rack-a"), 1_000_000);
        Design unsized = Edit.put("", Components.with(design.topology().named(VirtualMachine.class, "guest2").orElseThrow(), "memory",
                Optional.empty())).apply(design);
        Scene scene = new Scene(unsized, Facts.of(unsized.topology()), arrangement, List.of());
        Drawing drawing = new Drawing(scene, FONTS, new Prospect(settled, Optional.empty()));
        assertThat(texts(Stream.of("host:node2", "host:node1").map(host -> drawing.group(box(host), View.at(1)))))
                .contains("8+? / 64 GiB", "0 / 64 GiB");
    }

    @Test
    void memoryGoesWithTheGuest() throws UnclearEventException {
        Standings settled = at(play("rack-a"), 1_000_000);
        assertThat(texts(Stream.of(drawn(settled, "host:node2", 1)))).contains("16 / 64 GiB");
        assertThat(texts(Stream.of(drawn(settled, "host:node1", 1)))).contains("0 / 64 GiB");
    }

    @ParameterizedTest
    @ValueSource(doubles = {1, 0.82, 0.75})
    void aDeadRackSaysWhatIsSoAndKeepsItsPorts(double zoom) throws UnclearEventException {
        List<Group> groups = settled("rack-a", zoom).groups();
        assertThat(texts(groups.stream())).filteredOn("no power"::equals).hasSize(2);
        assertThat(texts(groups.stream())).filteredOn("cannot work"::equals).hasSize(4);
        assertThat(Legibility.faults(settled("rack-a", zoom), FONTS)).isEmpty();
        Rect host = box("host:remote1").bounds();
        Rect ports = new Rect(host.x(), host.bottom() - 15, host.width(), 15);
        assertThat(groups).filteredOn(group -> group.name().startsWith("fenced by")).hasSize(2).noneMatch(tag -> tag.bounds().overlaps(ports));
    }

    @Test
    void theSignOfAStateLeavesAFenceDeviceItsName() throws UnclearEventException {
        assertThat(texts(settled("rack-a", 0.5).groups().stream().filter(group -> group.name().startsWith("fence device"))))
                .contains("fence-remote1", "fence-pdu-a1").hasSize(13).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @EnumSource(Palette.class)
    void theNameOfAFailedPduIsReadableWhenZoomedOut(Palette palette) throws UnclearEventException {
        double zoom = 0.6;
        List<Shape> shapes = drawn(at(play("pdu:pdu-a1"), 0), "pdu:pdu-a1", zoom).shapes();
        Rgb ground = palette.color(shapes.getFirst().ink());

        assertThat(shapes).filteredOn(shape -> shape instanceof Shape.Text text && text.text().equals("pdu-a1")).isNotEmpty()
                .allSatisfy(text -> assertThat(Contrast.of(palette.color(text.ink()), ground)).isGreaterThanOrEqualTo(4.5));
    }

    @Test
    void aDeadVoteIsNotTheBrightestInHighContrast() throws UnclearEventException {
        assertThat(drawn(at(play("rack-a"), 0), "host:node1", 1).shapes()).filteredOn(Shape.Fill.class::isInstance)
                .noneMatch(shape -> Palette.HIGH_CONTRAST.color(shape.ink()).equals(Palette.HIGH_CONTRAST.color(Token.INK)));
    }

    @Test
    void signsLieOnTheirFenceDevicesAndNoFrameCutsAGuest() throws UnclearEventException {
        assertSignsOnDevices(settled("rack-a", 0.56));
        assertSignsOnDevices(settled(new Scene(design, facts, arrangement, List.of()).withPortLabels(), "rack-a", 0.43));
    }

    private static void assertSignsOnDevices(DisplayList list) {
        assertThat(Legibility.faults(list, FONTS)).noneMatch(fault -> fault.contains("guest2") || fault.contains("pdu-a1"));
        List<Rect> cells = list.groups().stream().filter(group -> group.name().startsWith("fence device")).flatMap(group -> group.shapes().stream().limit(1))
                .filter(Shape.Fill.class::isInstance).map(ground -> ((Shape.Fill) ground).rect()).toList();
        assertThat(list.groups()).filteredOn(group -> group.name().equals("cannot work")).hasSize(4)
                .allMatch(sign -> cells.stream().anyMatch(sign.bounds()::overlaps));
    }

    @Test
    void aTagLeavesTheNameOfAResourceFree() throws UnclearEventException {
        Placed service = box("backup-1");
        Standing standing = at(play("host:remote1"), Long.MAX_VALUE).of(service.id()).orElseThrow();
        for (String name = "a"; ; name += "a") {
            String shown = name;
            double end = service.bounds().x() + ServiceLook.NAME_INDENT + FONTS.width(name, Font.text(11.5, Font.Weight.MEDIUM));
            if (end > service.bounds().right() - 23) {
                break;
            }
            assertThat(new StandingTags(FONTS, _ -> shown, _ -> false).state(service, standing, StandingTags.Style.SOLID, ZoomedArrangement.of(arrangement, design.topology(), facts)).bounds().x()).isGreaterThan(end);
        }
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.6, 0.75, 1, 2})
    void badgesStayClearOfTheThickBorderOfAFailedHost(double zoom) {
        List<Shape> shapes = labelled(Standings.NONE, "host:node1", zoom).shapes();
        Rect inside = ((Shape.Fill) shapes.getFirst()).rect().grown(-2.5 / zoom);
        Stream<Rect> badges = shapes.stream().flatMap(shape -> switch (shape) {
            case Shape.Fill(Rect rect, Ink ink, double _) when ink == Token.POWER -> Stream.of(rect);
            case Shape.Frame frame when frame.ink() == Token.POWER -> Stream.of(frame.rect());
            default -> Stream.empty();
        });

        assertThat(badges).hasSizeGreaterThan(1).allMatch(inside::contains);
    }
}
