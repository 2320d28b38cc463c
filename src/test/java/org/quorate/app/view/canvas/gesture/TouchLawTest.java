package org.quorate.app.view.canvas.gesture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.ProofSize;
import org.quorate.app.view.canvas.state.CanvasModel;
import org.quorate.app.view.canvas.state.Handles;
import org.quorate.app.view.canvas.state.Viewport;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.designfile.DesignFile;
import org.quorate.drawing.RackRows;
import org.quorate.drawing.scene.Overlay;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.View;
import org.quorate.finding.UnusableFileException;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.Design;
import org.quorate.model.Diagram.Point;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Note;
import org.quorate.model.PlaceTree;
import org.quorate.model.edit.Edit;

/// What you see is what you touch: on random designs at random zooms, each gesture acts on the boxes as they are painted.
class TouchLawTest {

    /// The canvas of a window of 1366 by 768 pixels.
    private static final double WIDTH = 848;
    private static final double HEIGHT = 582;
    private static final List<String> WORDS = List.of("Buy", "the", "second", "switch", "now.", "Stromversorgungseinheit", "WWW", "a\n",
            "42");

    private final List<String> faults = new ArrayList<>();
    private Random random;
    private Bench bench;
    private CanvasModel model;

    @ParameterizedTest
    @ValueSource(longs = {3, 4, 6, 10})
    void gesturesActOnWhatIsPainted(long seed) throws IOException, UnusableFileException {
        random = new Random(seed * 7919);
        bench = Bench.of(start(seed));
        model = bench.model;
        RandomUser user = new RandomUser(seed, bench);
        for (int i = random.nextInt(4); i > 0; i--) {
            user.act();
        }
        addNote();
        model.overlay(List.of(Overlay.NONE, Overlay.NONE, Overlay.NETWORK, Overlay.FENCING).get(random.nextInt(4)));
        model.resize(WIDTH, HEIGHT);
        for (double least : new double[] {0.1, 0.2, 0.4, 0.7}) {
            Viewport viewport = model.viewport().zoomedTo(least * (1 + random.nextDouble()));
            List<Runnable> laws = List.of(this::click, this::band, this::grabByName, this::dropOnHeader, this::moveToAnotherRack,
                    this::resize, this::follow, this::readNotes);
            for (Runnable law : laws) {
                Design before = bench.design();
                model.selection().clear();
                model.look(viewport);
                law.run();
                while (bench.design() != before) {
                    model.session().undo();
                }
            }
        }
        model.fit();
        for (int i = 0; i < 5; i++) {
            editAtFit(user);
        }
        assertThat(faults).as("seed %d", seed).isEmpty();
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("manySeeds")
    void soTheyDoOnManyDesigns(long seed) throws IOException, UnusableFileException {
        gesturesActOnWhatIsPainted(seed);
    }

    static LongStream manySeeds() {
        return LongStream.range(0, ProofSize.CURRENT.of(240));
    }

    private static Design start(long seed) throws IOException, UnusableFileException {
        return switch ((int) (seed % 12)) {
            case 10 -> DesignFile.read(Path.of("src/test/resources/cases/canvas/farm.yaml")).design();
            case 11 -> RackRows.TOP_OF_RACK.design(3);
            default -> EditingLawTest.start(seed / 12 * 10 + seed % 12);
        };
    }

    private void addNote() {
        String text = random.ints(1 + random.nextInt(25), 0, WORDS.size()).mapToObj(WORDS::get).collect(Collectors.joining(" "));
        ElementId id = ElementId.of("remark");
        model.session().commit(Edit.put("Add", new Note(id, "remark", text)));
        if (random.nextBoolean()) {
            Point to = in(model.picture().arrangement().bounds());
            Rect from = bench.bounds(id);
            model.session().commit(Movable.move(model.picture(), List.of(id), to.x() - from.x(), to.y() - from.y()));
        }
    }

    private void check(boolean holds, String law, Object detail) {
        if (!holds) {
            faults.add("%s at zoom %.3f: %s".formatted(law, model.viewport().zoom(), detail));
        }
    }

    private Point in(Rect area) {
        return new Point(area.x() + random.nextDouble() * area.width(), area.y() + random.nextDouble() * area.height());
    }

    private List<Placed> some(List<Placed> boxes, int most) {
        List<Placed> shuffled = new ArrayList<>(boxes);
        Collections.shuffle(shuffled, random);
        return shuffled.subList(0, Math.min(most, shuffled.size()));
    }

    private static ElementId id(Placed box) {
        return box.id().element().orElseThrow();
    }

    /// Returns the foot of the first letter of a place's name, unless another box covers it.
    private static Optional<Point> name(Placed place, Painted painted) {
        return painted.texts(place).stream().filter(text -> text.anchor() == Shape.Anchor.START)
                .min(Comparator.comparingDouble(Shape.Text::baseline))
                .map(text -> new Point(text.x() + text.font().size() / 2, text.baseline() - 1))
                .filter(at -> painted.topmost(at.x(), at.y()).equals(Optional.of(place)));
    }

    private void click() {
        Painted painted = Painted.of(model);
        for (Placed box : some(painted.objects(), 20)) {
            Point at = in(box.bounds());
            Pointer pointer = bench.at(at);
            Optional<Placed> touched = model.hit(pointer.x(), pointer.y()).stream().findFirst();
            check(touched.map(Placed::id).equals(painted.topmost(at.x(), at.y()).map(Placed::id)), "CLICK", box.id());
        }
    }

    private void band() {
        for (Placed box : some(Painted.of(model).objects(), 5)) {
            model.selection().clear();
            Painted painted = Painted.of(model);
            Rect area = box.bounds().grown((1 + random.nextInt(60)) / model.viewport().zoom());
            List<Placed> inside = painted.objects().stream().filter(each -> area.contains(each.bounds())).toList();
            Set<BoxId> outer = inside.stream().map(Placed::id).collect(Collectors.toSet());
            Set<ElementId> expected =
                    inside.stream().filter(each -> !outer.contains(each.parent())).map(TouchLawTest::id).collect(Collectors.toSet());
            new RubberBand(model, bench.at(new Point(area.x(), area.y()))).finish(bench.at(new Point(area.right(), area.bottom())));
            check(new HashSet<>(model.selection().ids()).equals(expected), "BAND", box.id());
        }
    }

    private void grabByName() {
        Painted painted = Painted.of(model);
        for (Placed place : some(painted.boxes().stream().filter(box -> box.box().isOpenPlace()).toList(), 2)) {
            name(place, painted).ifPresent(at -> {
                model.selection().clear();
                Gesture drag = bench.drag(bench.at(at), Bench.moved(bench.at(at), 9, 9));
                check(model.feedback().dragged().equals(Set.of(place.id())), "GRAB", place.id());
                drag.cancel();
            });
        }
    }

    /// The header is near the upper edge of the canvas, as it is at Fit.
    private void dropOnHeader() {
        Painted painted = Painted.of(model);
        for (Placed site : some(painted.of(Kind.SITE), 1)) {
            name(site, painted).ifPresent(at -> {
                model.look(model.viewport().panned(WIDTH / 2 - bench.at(at).x(), 22 - bench.at(at).y()));
                check(!EdgePull.at(model, bench.at(at)).moves(), "SCROLL", site.id());
                PaletteItem item = List.of(PaletteItem.RACK, PaletteItem.HOST, PaletteItem.CLUSTER_NODE).get(random.nextInt(3));
                new PaletteGesture(model, bench, item, () -> {}).finish(bench.at(at));
                check(model.selection().ids().stream().anyMatch(added -> isIn(added, id(site))), "HEADER", item + " on " + site.id());
            });
        }
    }

    private boolean isIn(ElementId id, ElementId place) {
        return PlaceTree.of(bench.design().topology()).around(model.element(id).orElseThrow()).stream()
                .anyMatch(around -> around.id().equals(place));
    }

    /// The pointer does not rest, because a host that has left its rack needs no rest.
    private void moveToAnotherRack() {
        Painted painted = Painted.of(model);
        List<Placed> racks = some(painted.of(Kind.RACK), 2);
        if (racks.size() < 2) {
            return;
        }
        List<Placed> hosts = painted.of(Kind.HOST).stream().filter(host -> host.parent().equals(racks.getFirst().id())).toList();
        Placed target = racks.getLast();
        for (Placed host : some(hosts, 1)) {
            Point to = in(target.bounds());
            if (painted.topmost(to.x(), to.y()).filter(box -> box.equals(target) || box.kind() == Kind.HOST).isPresent()) {
                model.selection().set(id(host));
                new MoveGesture(model, bench, bench.at(in(host.bounds()))).finish(bench.at(to));
                check(model.element(id(host)).orElseThrow() instanceof Host && isIn(id(host), id(target)), "MOVE", host.id());
            }
        }
    }

    /// A place grows by the way of its handle, whatever size it is painted with.
    private void resize() {
        for (Placed site : some(Painted.of(model).of(Kind.SITE).stream().filter(box -> !box.isClosed()).toList(), 1)) {
            model.selection().set(id(site));
            Rect before = model.layout().arrangement().bounds(id(site)).orElseThrow();
            Handles.Handle corner = Handles.of(model).stream().filter(handle -> handle.across() > 0 && handle.down() > 0).findFirst()
                    .orElseThrow();
            double way = 100 * model.viewport().zoom();
            new ResizeGesture(model, id(site), corner, Bench.pointer(0, 0)).finish(Bench.pointer(way, way));
            Rect after = model.layout().arrangement().bounds(id(site)).orElseThrow();
            check(Math.abs(after.height() - before.height() - 100) <= Snap.GRID, "RESIZE", before + " to " + after);
        }
    }

    private void follow() {
        Painted painted = Painted.of(model);
        for (Placed host : some(painted.of(Kind.HOST), 3)) {
            model.look(model.viewport().panned(5000, -5000));
            model.follow(List.of(id(host)));
            Rect onScreen = model.viewport().screen(host.bounds());
            check(onScreen.width() > WIDTH || onScreen.height() > HEIGHT || model.shows(host.bounds()), "FOLLOW", host.id());
        }
    }

    /// A note has all its words while hosts have their names, and covers no host that it leaves free at 100 %.
    private void readNotes() {
        Painted painted = Painted.of(model);
        for (Placed note : model.seen().detail().names(Kind.HOST) ? painted.of(Kind.NOTE) : List.<Placed>of()) {
            Note written = (Note) model.element(id(note)).orElseThrow();
            List<Shape.Text> lines = painted.texts(note);
            String letters = lines.stream().map(Shape.Text::text).collect(Collectors.joining()).replace(" ", "");
            check(letters.equals((written.text().isBlank() ? written.name() : written.text()).replaceAll("\\s", "")), "NOTE", letters);
            check(lines.stream().allMatch(line -> note.bounds().contains(line.x(), line.baseline())), "NOTE", "outside");
            for (Placed host : painted.of(Kind.HOST)) {
                check(!host.bounds().overlaps(note.bounds()) || bench.bounds(id(host)).overlaps(bench.bounds(id(note))), "COVER", host
                        .id());
            }
        }
    }

    private void editAtFit(RandomUser user) {
        Viewport before = model.viewport();
        View view = model.view();
        Design unedited = bench.design();
        String done = user.act();
        model.resize(WIDTH, HEIGHT);
        if (model.viewport().zoom() != before.zoom()) {
            check(Painted.of(model, view).all().filter(all -> !before.visible().contains(all)).isPresent(), "ZOOM", done);
        }
        // Selecting a fence device shows it, but does not move the view.
        check(bench.design() == unedited || !model.isFitted() || Painted.of(model).all().filter(all -> !model.shows(all)).isEmpty(),
                "LEAVES", done);
    }
}
