package org.quorate.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.ProofSize;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.DesignText;
import org.quorate.drawing.scene.LinkSet;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.DisplayList;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Ink;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.TextMeasure;
import org.quorate.drawing.shape.View;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.layout.cables.CableLine;
import org.quorate.layout.cables.LineGaps;
import org.quorate.model.Design;
import org.quorate.model.Diagram.Spot;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Pdu;
import org.quorate.model.Port;
import org.quorate.model.SharedStorage;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.model.Topology;

/// A reader who follows only lines and dots finds exactly the cables of the design.
class CablingLawTest {

    private static final TextMeasure FONTS = new BundledFonts();
    private static final String OPEN = "open";

    /// Seed 867 once failed in the long proof.
    static LongStream seeds() {
        return LongStream.concat(LongStream.range(0, 100), LongStream.of(867));
    }

    static LongStream moreSeeds() {
        return LongStream.range(100, 100 + ProofSize.CURRENT.of(900));
    }

    static List<Path> samples() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("samples"))) {
            return files.filter(file -> file.toString().endsWith(".yaml")).sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void holdsForRandomDesigns(long seed) throws Exception {
        Scene plain = Scene.of(DesignText.parse("random.yaml", RandomCabling.design(seed)).design());
        new Reading(plain).check();
        new Reading(plain.withPortLabels()).check();
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("moreSeeds")
    void holdsForMoreRandomDesigns(long seed) throws Exception {
        holdsForRandomDesigns(seed);
    }

    @ParameterizedTest
    @MethodSource("samples")
    void holdsForTheSamples(Path file) throws Exception {
        Scene plain = Scene.of(DesignText.parse(file.toString(), Files.readString(file)).design());
        new Reading(plain).check();
        new Reading(plain.withPortLabels()).check();
    }

    /// The switches of a school were dragged left, and its filer above the nodes. The trunk to the second rack passes the filer's cables.
    @ParameterizedTest
    @CsvSource({"396, 125, 234, 258, 624, 44", "363, 107, 217, 267, 591, 29", "406, 119, 207, 239, 684, 42"})
    void aTrunkNeverCrossesItself(int firstSwitch, int filer, int node, int rack, int secondSwitch, int secondSwitchTop) throws Exception {
        Design school = DesignFile.read(Path.of("src/test/resources/cases/meeting/full.yaml")).design();
        Map<ElementId, Spot> dragged = new HashMap<>();
        Map.of("sw-1", Spot.at(firstSwitch, 20), "sw-1-2", Spot.at(secondSwitch, secondSwitchTop), "san-1", Spot.at(46, filer), "node1",
                Spot.at(46, node), "node2", Spot.at(46, 460), "node3", Spot.at(46, 720), "rack-2", Spot.at(984, rack))
                .forEach((id, spot) -> dragged.put(ElementId.of(id), spot));
        Scene scene = Scene.of(school.withDiagram(school.diagram().with(dragged)));

        List<CableLine> trunk = scene.seen(View.at(1)).cables().stream()
                .filter(line -> line.kind() == CableLine.Kind.TRUNK && line.lead().switchName().equals(Optional.of("sw-1"))).toList();
        LineGaps crossings = new LineGaps(trunk);
        assertThat(trunk).isNotEmpty().allSatisfy(line -> assertThat(crossings.in(line.points())).isEmpty());
        new Reading(scene).check();
    }

    /// Returns the ports of an object from the top. A BMC may have none.
    static List<Optional<Port>> ports(Element element) {
        List<Optional<Port>> ports = new ArrayList<>();
        if (element instanceof Host host) {
            host.ports().forEach(port -> ports.add(Optional.of(port)));
            host.controller().ifPresent(controller -> ports.add(controller.port()));
        } else if (element instanceof SharedStorage storage) {
            storage.ports().forEach(port -> ports.add(Optional.of(port)));
        } else if (element instanceof Pdu pdu && pdu.port().isPresent()) {
            ports.add(pdu.port());
        }
        return ports;
    }

    private static final class Reading {

        private final Topology topology;
        private final Scene scene;
        private final DisplayList list;
        private final LineReader reader;
        private final List<Placed> boxes;

        Reading(Scene scene) {
            this.scene = scene;
            topology = scene.topology();
            list = new Drawing(scene, FONTS).list(View.at(1), LinkSet.NONE);
            reader = new LineReader(list);
            boxes = scene.seen(View.at(1)).boxes();
        }

        void check() {
            assertThat(reader.ambiguities()).isEmpty();
            boxes.forEach(this::portsLeadToTheirSwitches);
            linksJoinTheirEnds();
            uplinksAreSeparateLines();
            reader.lines().forEach(this::crossesNoOtherBox);
            assertThat(Legibility.faults(list, FONTS)).isEmpty();
        }

        private Placed shown(ElementId id) {
            return scene.arrangement().show(id).orElseThrow();
        }

        private Group group(Placed box) {
            return list.groups().stream().filter(group -> group.id().equals(box.id())).findFirst().orElseThrow();
        }

        private List<Rect> portSquares(Placed box) {
            List<Rect> squares = new ArrayList<>();
            for (Shape shape : group(box).shapes()) {
                if (shape instanceof Shape.Fill(Rect rect, Ink _, double _) && rect.centerX() == box.bounds().right()) {
                    squares.add(rect);
                }
            }
            squares.sort(Comparator.comparingDouble(Rect::y));
            return squares;
        }

        /// The boxes at whose borders some lines end, other than at a port.
        private Set<BoxId> reached(List<Rect> lines) {
            Set<BoxId> reached = new HashSet<>();
            for (Rect end : lines.stream().flatMap(line -> LineReader.ends(line).stream()).toList()) {
                for (Placed box : boxes) {
                    boolean isOnBorder = box.bounds().grown(0.5).overlaps(end) && !box.bounds().grown(-0.5).overlaps(end);
                    boolean isPassing = box.box().isOpenPlace() && box.kind() == Kind.RACK;
                    if (isOnBorder && !isPassing && portSquares(box).stream().noneMatch(end::overlaps)) {
                        reached.add(box.id());
                    }
                }
            }
            return reached;
        }

        private String target(Optional<Port> port) {
            Optional<ElementId> network = port.map(Port::network)
                    .filter(id -> topology.all(Switch.class).noneMatch(device -> device.carries(id)));
            return port.flatMap(Port::through).or(() -> network).map(id -> shown(id).id().toString()).orElse(OPEN);
        }

        private List<String> statedTargets(Element element) {
            return ports(element).stream().map(this::target).toList();
        }

        private void portsLeadToTheirSwitches(Placed box) {
            List<String> read = new ArrayList<>();
            for (Rect square : portSquares(box)) {
                Set<BoxId> reached = reached(reader.from(square));
                reached.removeIf(id -> scene.arrangement().find(id).orElseThrow().box().isOpenPlace());
                assertThat(reached).as("switches of a port of %s", box.id()).hasSizeLessThan(2);
                String target = reached.stream().map(BoxId::toString).findFirst().orElse(OPEN);
                reached.forEach(id -> topology.find(id.element(), Switch.class).filter(_ -> scene.arrangement().labelsPorts())
                        .ifPresent(device -> assertThat(label(box, square)).endsWith(" → " + device.name())));
                for (int i = 0; i < count(box, square); i++) {
                    read.add(target);
                }
            }
            List<String> stated = topology.all(Element.class)
                    .filter(element -> scene.arrangement().show(element.id()).equals(Optional.of(box)))
                    .flatMap(element -> statedTargets(element).stream()).filter(target -> !target.equals(box.id().toString())).toList();
            // Only its label says how many cables a line of a collapsed box stands for.
            boolean isCounted = scene.arrangement().labelsPorts() || !box.isClosed();
            assertThat(read).as("cables of %s", box.id()).containsExactlyInAnyOrderElementsOf(isCounted ? stated : Set.copyOf(stated));
            if (!box.isClosed()) {
                assertThat(read).as("ports of %s from the top", box.id()).isEqualTo(stated);
            }
        }

        private int count(Placed box, Rect square) {
            String label = label(box, square);
            return label.matches("\\d+ cables?\\b.*") ? Integer.parseInt(label.split(" ")[0]) : 1;
        }

        private String label(Placed box, Rect square) {
            for (Shape shape : group(box).shapes()) {
                if (shape instanceof Shape.Text text && Math.abs(text.baseline() - square.bottom()) < 4
                        && text.x() >= box.bounds().right() - box.box().labelWidth()) {
                    return text.text();
                }
            }
            return "";
        }

        /// The arrow of an uplink points at the switch that it leads to.
        private void linksJoinTheirEnds() {
            Set<List<BoxId>> read = new HashSet<>();
            for (Shape shape : list.groups().stream().filter(group -> group.layer() == Group.Layer.LINKS)
                    .flatMap(group -> group.shapes().stream()).toList()) {
                if (shape instanceof Shape.Polygon arrow) {
                    Rect tip = new Rect(arrow.points().getFirst().x(), arrow.points().getFirst().y(), 0, 0);
                    Set<BoxId> target = reached(List.of(tip));
                    assertThat(target).hasSize(1);
                    reached(reader.from(tip.grown(0.5))).stream().filter(id -> !target.contains(id) && !isSite(id))
                            .forEach(source -> read.add(List.of(source, target.iterator().next())));
                }
            }
            Set<List<BoxId>> stated = new HashSet<>();
            topology.all(Switch.class)
                    .forEach(device -> device.uplinks().forEach(to -> stated.add(List.of(shown(device.id()).id(), shown(to).id()))));
            stated.removeIf(pair -> pair.getFirst().equals(pair.getLast()));
            assertThat(read).as("uplinks").isEqualTo(stated);
            for (SiteLink link : topology.all(SiteLink.class).toList()) {
                assertThat(reached(reader.from(shown(link.id()).bounds().grown(0.5)))).as(link.name())
                        .containsExactlyInAnyOrder(BoxId.of(link.id()), BoxId.of(link.from()), BoxId.of(link.to()));
            }
        }

        /// A line that reaches more than two switches would seem to join the wrong ones. A line between sites is wider than any other.
        private void uplinksAreSeparateLines() {
            for (Group group : list.groups().stream().filter(group -> group.layer() == Group.Layer.LINKS).toList()) {
                if (group.shapes().getLast() instanceof Shape.Polygon arrow) {
                    Rect tip = new Rect(arrow.points().getFirst().x(), arrow.points().getFirst().y(), 0, 0);
                    List<BoxId> ends = reached(reader.from(tip.grown(0.5))).stream().filter(id -> !isSite(id)).toList();
                    assertThat(ends).as("ends of %s", group.id()).hasSize(2);
                    boolean isDouble = group.shapes().stream().anyMatch(shape -> shape instanceof Shape.Line line && line.px() > 3);
                    assertThat(isDouble).as("%s is a double line", group.id())
                            .isEqualTo(ends.stream().flatMap(this::siteAround).distinct().count() == 2);
                }
            }
        }

        private Stream<BoxId> siteAround(BoxId id) {
            Rect box = scene.arrangement().find(id).orElseThrow().bounds();
            return boxes.stream().filter(site -> site.kind() == Kind.SITE && site.bounds().contains(box)).map(Placed::id);
        }

        private boolean isSite(BoxId id) {
            return scene.arrangement().find(id).orElseThrow().kind() == Kind.SITE;
        }

        private void crossesNoOtherBox(Rect line) {
            for (Placed box : boxes) {
                if (box.bounds().grown(-0.5).overlaps(line)) {
                    assertThat(box.box().isOpenPlace()).as("%s crosses %s", line, box.id()).isTrue();
                    assertThat(hasEndIn(reader.from(line.grown(0.1)), box)).as("%s has an end in %s", line, box.id()).isTrue();
                }
            }
        }

        private boolean hasEndIn(List<Rect> lines, Placed place) {
            return boxes.stream().filter(box -> !box.box().isOpenPlace() && place.bounds().contains(box.bounds()))
                    .anyMatch(box -> lines.stream().anyMatch(box.bounds().grown(0.5)::overlaps));
        }
    }
}
