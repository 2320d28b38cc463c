package org.quorate.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.ProofSize;
import org.quorate.designfile.DesignText;
import org.quorate.drawing.scene.LinkSet;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.DisplayList;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.TextMeasure;
import org.quorate.drawing.shape.View;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Port;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.model.Topology;

/// Zoomed out, a reader who follows a bundle's line finds the switch of its cables, and its count is right.
/// No bundle, uplink, site link or name is missing.
class FoldedCablingLawTest {

    private static final TextMeasure FONTS = new BundledFonts();
    private static final String OPEN = "open";

    static LongStream seeds() {
        return LongStream.range(0, ProofSize.CURRENT.of(40));
    }

    static List<Path> samples() throws IOException {
        return CablingLawTest.samples();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void randomDesignsAreRightAndComplete(long seed) throws Exception {
        new Reading(randomScene(seed), seed % 4 < 2 ? 0.01 : 0.35).isRight().isComplete();
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("seeds")
    void randomDesignsAreRightAndCompleteAtEachZoom(long seed) throws Exception {
        Scene scene = randomScene(seed);
        for (double zoom : new double[] {0.01, 0.2, 0.29, 0.35}) {
            new Reading(scene, zoom).isRight().isComplete();
        }
    }

    private static Scene randomScene(long seed) throws Exception {
        return Scene.of(DesignText.parse("random.yaml", RandomCabling.design(seed)).design());
    }

    @ParameterizedTest
    @MethodSource("samples")
    void theSamplesAreRightAndComplete(Path file) throws Exception {
        Scene scene = Scene.of(DesignText.parse(file.toString(), Files.readString(file)).design());
        new Reading(scene, 0.29).isRight().isComplete();
        new Reading(scene, 0.01).isRight().isComplete();
    }

    /// The canvas is 1026 x 657 pixels in a window of 1600 x 1000.
    @ParameterizedTest
    @CsvSource({"TOP_OF_RACK, 50", "UNPLACED_SWITCHES, 8", "WITH_CORES, 8", "WITH_CORES, 50", "SHARED_SWITCHES, 50"})
    void largeDesignsAreCompleteWhenTheyFitTheWindow(RackRows kind, int racks) {
        Scene scene = Scene.of(kind.design(racks));
        Rect all = scene.arrangement().bounds();
        double fitted = Math.min(0.24, Math.min(1002 / all.width(), 633 / all.height()));
        for (double zoom : new double[] {fitted, fitted * 1.2}) {
            new Reading(scene, zoom).isRight().isComplete();
        }
    }

    private static final class Reading {
        private final Scene scene;
        private final Topology topology;
        private final double zoom;
        private final DisplayList list;
        private final LineReader reader;
        private final List<Placed> boxes;
        private final Map<BoxId, Group> groups = new HashMap<>();

        /// Below its least zoom, an overview only shrinks.
        Reading(Scene scene, double wanted) {
            this.scene = scene;
            zoom = scene.seen(View.at(wanted)).view().zoom();
            topology = scene.topology();
            list = new Drawing(scene, FONTS).list(View.at(zoom), LinkSet.NONE);
            reader = new LineReader(list);
            boxes = scene.seen(View.at(zoom)).boxes();
            list.groups().forEach(group -> groups.put(group.id(), group));
        }

        Reading isRight() {
            assertThat(reader.ambiguities()).as("at %s", zoom).isEmpty();
            assertThat(Legibility.faults(list, FONTS)).isEmpty();
            statedBundles()
                    .forEach((place, stated) -> assertThat(stated).as("%s at %s", place, zoom).containsAllEntriesOf(readBundles(place)));
            assertThat(statedUplinks()).as("at %s", zoom).containsAll(readUplinks());
            for (Placed box : boxes.stream().filter(box -> !box.box().isOpenPlace()).toList()) {
                assertThat(reader.lines()).as("lines through %s at %s", box.id(), zoom).noneMatch(box.bounds().grown(-0.5)::overlaps);
            }
            return this;
        }

        void isComplete() {
            statedBundles().forEach((place, stated) -> assertThat(readBundles(place)).as("%s at %s", place, zoom).isEqualTo(stated));
            assertThat(readUplinks()).as("at %s", zoom).isEqualTo(statedUplinks());
            for (SiteLink link : topology.all(SiteLink.class).toList()) {
                Rect label = scene.seen(View.at(zoom)).show(link.id()).orElseThrow().bounds();
                assertThat(reached(reader.from(label.grown(0.5)))).as(link.name()).contains(BoxId.of(link.from()), BoxId.of(link.to()));
            }
            for (Placed box : scene.arrangement().boxes()) {
                if (Set.of(Kind.SITE, Kind.RACK, Kind.SWITCH, Kind.SITE_LINK).contains(box.kind())) {
                    String name = topology.find(box.id().element(), Element.class).orElseThrow().name();
                    assertThat(texts(box.id()).map(Shape.Text::text).collect(Collectors.joining())).as("at %s", zoom).startsWith(name);
                }
            }
        }

        private Stream<Shape.Text> texts(BoxId box) {
            return Stream.ofNullable(groups.get(box)).flatMap(group -> group.shapes().stream()).filter(Shape.Text.class::isInstance)
                    .map(Shape.Text.class::cast);
        }

        private BoxId shown(ElementId id) {
            return scene.arrangement().show(id).orElseThrow().id();
        }

        /// For each place, the number of cables to each switch.
        private Map<BoxId, Map<String, Integer>> statedBundles() {
            Map<BoxId, Map<String, Integer>> stated = new HashMap<>();
            for (Element element : topology.all(Element.class).toList()) {
                for (Optional<Port> port : CablingLawTest.ports(element)) {
                    Placed card = scene.arrangement().show(element.id()).orElseThrow();
                    Optional<ElementId> network = port.map(Port::network)
                            .filter(id -> topology.all(Switch.class).noneMatch(device -> device.carries(id)));
                    String target = port.flatMap(Port::through).or(() -> network).map(id -> shown(id).toString()).orElse(OPEN);
                    if (!target.equals(card.id().toString())) {
                        stated.computeIfAbsent(card.box().folded() ? card.id() : card.parent(), _ -> new HashMap<>()).merge(target, 1,
                                Integer::sum);
                    }
                }
            }
            return stated;
        }

        private Map<String, Integer> readBundles(BoxId place) {
            Map<String, Integer> read = new HashMap<>();
            for (Placed card : boxes.stream().filter(box -> box.id().equals(place.part("cables"))).toList()) {
                for (Shape shape : groups.get(card.id()).shapes()) {
                    if (shape instanceof Shape.Fill port && Math.abs(port.rect().centerX() - card.bounds().right()) < 0.01) {
                        Set<BoxId> reached = reached(reader.from(port.rect().grown(-1 / zoom)));
                        reached.removeIf(id -> id.equals(card.id()) || !isSwitchOrCollapsed(id));
                        assertThat(reached).as("switches of a bundle of %s at %s", place, zoom).hasSizeLessThan(2);
                        String label = texts(card.id()).filter(text -> Math.abs(text.baseline() - port.rect().bottom()) < 3 / zoom)
                                .findFirst().orElseThrow().text();
                        String target = reached.stream().map(BoxId::toString).findFirst().orElse(OPEN);
                        assertThat(read.put(target, Integer.parseInt(label.split(" ")[0]))).as("a second line to %s", target).isNull();
                    }
                }
            }
            return read;
        }

        private boolean isSwitchOrCollapsed(BoxId id) {
            return scene.arrangement().find(id).filter(box -> box.kind() == Kind.SWITCH || box.box().folded()).isPresent();
        }

        /// The boxes on whose borders some lines end.
        private Set<BoxId> reached(List<Rect> lines) {
            Set<BoxId> reached = new HashSet<>();
            List<Rect> ends = lines.stream().flatMap(line -> LineReader.ends(line).stream()).toList();
            for (Placed box : boxes) {
                Rect outside = box.bounds().grown(0.5);
                Rect inside = box.bounds().grown(-0.5);
                if (ends.stream().anyMatch(end -> outside.overlaps(end) && !inside.overlaps(end))) {
                    reached.add(box.id());
                }
            }
            return reached;
        }

        private Set<List<BoxId>> statedUplinks() {
            Set<List<BoxId>> stated = new HashSet<>();
            topology.all(Switch.class)
                    .forEach(device -> device.uplinks().forEach(to -> stated.add(List.of(shown(device.id()), shown(to)))));
            stated.removeIf(pair -> pair.getFirst().equals(pair.getLast()));
            return stated;
        }

        private Set<List<BoxId>> readUplinks() {
            Set<List<BoxId>> read = new HashSet<>();
            for (Shape shape : list.groups().stream().filter(group -> group.layer() == Group.Layer.LINKS)
                    .flatMap(group -> group.shapes().stream()).toList()) {
                if (shape instanceof Shape.Polygon arrow) {
                    Rect tip = new Rect(arrow.points().getFirst().x(), arrow.points().getFirst().y(), 0, 0);
                    BoxId target = reached(List.of(tip)).stream().filter(this::isSwitchOrCollapsed).findFirst().orElseThrow();
                    reached(reader.from(tip.grown(0.5))).stream().filter(id -> !id.equals(target) && isSwitchOrCollapsed(id))
                            .forEach(source -> read.add(List.of(source, target)));
                }
            }
            return read;
        }
    }
}
