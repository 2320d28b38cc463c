package org.quorate.app.view.canvas.gesture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.designfile.DesignFile;
import org.quorate.finding.UnusableFileException;
import org.quorate.layout.Arrangement;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.layout.Sizes;
import org.quorate.model.Diagram.Point;
import org.quorate.model.ElementId;

/// A site, rack or host stays where it is dropped, from the palette or from elsewhere in the picture, and nothing overlaps afterwards.
class DropLawTest {

    private static final List<String> DESIGNS = List.of("src/test/resources/cases/canvas/second-room.yaml",
            "samples/three-node-remotes-guests.yaml", "samples/stretched-two-site.yaml", "samples/two-node-qdevice.yaml");
    private static final Set<Kind> DROPPED = Set.of(Kind.SITE, Kind.RACK, Kind.HOST);
    private static final int SEEDS = 40;
    private static final int DROPS = 6;
    /// An object may line up with a neighbour that it grazes. Snapping to the grid adds to that.
    private static final double TOLERANCE = 48 + Snap.GRID;

    private final List<String> faults = new ArrayList<>();
    private int checked;

    @Test
    void anObjectStaysWhereItIsDropped() throws IOException, UnusableFileException {
        for (int seed = 0; seed < SEEDS; seed++) {
            Bench bench = Bench.of(DesignFile.read(Path.of(DESIGNS.get(seed % DESIGNS.size()))).design());
            bench.model.look(bench.model.viewport().resized(20_000, 20_000).panned(5000, 5000));
            Random random = new Random(seed * 7919L);
            for (int i = 0; i < DROPS; i++) {
                dropSomething(bench, random, "seed " + seed + ", drop " + i);
            }
        }
        assertThat(checked).isGreaterThan(SEEDS * DROPS / 2);
        assertThat(faults).as("%d of %d drops", faults.size(), checked).isEmpty();
    }

    private void dropSomething(Bench bench, Random random, String story) {
        Arrangement before = bench.model.picture().arrangement();
        Kind kind = List.of(Kind.SITE, Kind.RACK, Kind.HOST).get(random.nextInt(3));
        List<Placed> candidates = before.boxes().stream().filter(box -> box.kind() == kind).toList();
        Optional<Placed> moved = candidates.isEmpty() || random.nextBoolean() ? Optional.empty()
                : Optional.of(candidates.get(random.nextInt(candidates.size())));
        Placed container = container(before, kind, random);
        Optional<Point> free = freePoint(before, container, random);
        if (free.isEmpty()) {
            return;
        }
        Point point = free.get();
        Pointer pointer = Bench.with(bench.at(point), false, true, false);
        int steps = bench.model.session().steps().size();
        if (moved.isPresent()) {
            Rect from = moved.get().bounds();
            bench.model.selection().set(moved.get().id().element().orElseThrow());
            Gesture gesture = new MoveGesture(bench.model, bench, bench.at(new Point(from.x(), from.y())));
            gesture.drag(pointer);
            gesture.finish(Bench.later(pointer, 500));
        } else {
            PaletteItem item = kind == Kind.SITE ? PaletteItem.SITE : kind == Kind.RACK ? PaletteItem.RACK : PaletteItem.CLUSTER_NODE;
            new PaletteGesture(bench.model, bench, item, () -> {}).finish(pointer);
        }
        if (bench.model.session().steps().size() > steps) {
            ElementId dropped = moved.flatMap(box -> box.id().element()).or(bench.model.selection()::primary).orElseThrow();
            Point inContainer = new Point(point.x() - container.bounds().x(), point.y() - container.bounds().y());
            check(bench.model.picture().arrangement(), dropped, inContainer, story + ", " + bench.model.session().steps().getLast());
        }
    }

    private static Placed container(Arrangement arrangement, Kind dropped, Random random) {
        List<Placed> containers = arrangement.boxes().stream().filter(box -> box.kind() == Kind.ROOT
                || (box.kind() == Kind.SITE && dropped != Kind.SITE) || (box.kind() == Kind.RACK && dropped == Kind.HOST)).toList();
        return containers.get(random.nextInt(containers.size()));
    }

    /// Returns a point of a container's own ground, below its switches.
    private static Optional<Point> freePoint(Arrangement arrangement, Placed container, Random random) {
        Rect area = container.kind() == Kind.ROOT ? arrangement.bounds().grown(200) : arrangement.inner(container.id());
        for (int attempt = 0; attempt < 50; attempt++) {
            double x = Math.rint(area.x() + random.nextDouble() * area.width());
            double y = Math.rint(area.y() + random.nextDouble() * area.height());
            if (arrangement.children(container.id()).stream().noneMatch(box -> box.bounds().grown(Sizes.PADDING).contains(x, y))) {
                return Optional.of(new Point(x, y));
            }
        }
        return Optional.empty();
    }

    /// The container itself may have made room, and its row of switches may have grown.
    private void check(Arrangement after, ElementId dropped, Point inContainer, String story) {
        checked++;
        Placed box = after.show(dropped).orElseThrow();
        Rect container = after.find(box.parent()).orElseThrow().bounds();
        double x = container.x() + inContainer.x();
        double y = Math.max(container.y() + inContainer.y(), after.inner(box.parent()).y());
        Rect heading = new Rect(box.bounds().x(), box.bounds().y(), box.footprint().width(), Sizes.HEADER);
        if (!heading.grown(TOLERANCE).contains(x, y)) {
            faults.add(story + ": dropped at " + x + ", " + y + ", but is at " + box.bounds());
        }
        for (Placed one : after.boxes()) {
            if (DROPPED.contains(one.kind()) && overlapsNeighbour(after, one)) {
                faults.add(story + ": " + one.id() + " overlaps a neighbour");
            }
        }
    }

    private static boolean overlapsNeighbour(Arrangement arrangement, Placed box) {
        BoxId container = box.parent();
        return arrangement.children(container).stream()
                .anyMatch(other -> !other.id().equals(box.id()) && other.kind() != Kind.NOTE && other.bounds().overlaps(box.bounds()));
    }
}
