package org.quorate.layout;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.Designs;
import org.quorate.layout.Box.Kind;
import org.quorate.model.Design;
import org.quorate.model.Diagram.Point;

/// Checks that an edit moves no unrelated box inside a host, and no unrelated fence device.
class StableLayoutTest {

    private PreviousPositions seats = PreviousPositions.NONE;

    private Arrangement show(Designs designs) {
        Design design = designs.design();
        Arrangement arrangement = Packing.arrange(Layouts.tree(design), design.diagram(), seats);
        seats = seats.after(arrangement, design.diagram());
        return arrangement;
    }

    private static Designs rack() {
        Designs designs = Designs.cluster().hosts(3).fenceEach().rack("rack");
        IntStream.rangeClosed(1, 3).forEach(i -> designs.place("host" + i, "rack"));
        return designs;
    }

    @Test
    void aFifthServiceDoesNotWidenItsHost() {
        Designs designs = rack();
        IntStream.range(0, 4).forEach(i -> designs.resource("r" + i).confine("r" + i, "node1"));
        Rect before = show(designs).bounds(Designs.id("host1")).orElseThrow();
        Rect after = show(designs.resource("ip").confine("ip", "node1")).bounds(Designs.id("host1")).orElseThrow();
        assertThat(after.width()).isEqualTo(before.width());
    }

    @Test
    void resourcesKeepTheirPlacesInTheTray() {
        Arrangement before = show(unplaced("a", "b", "c", "d", "e"));
        Arrangement removed = show(unplaced("b", "c", "d", "e"));
        Arrangement added = show(unplaced("new", "newer", "b", "c", "d", "e"));
        for (String name : List.of("b", "c", "d", "e")) {
            assertThat(List.of(removed, added)).extracting(after -> after.bounds(Designs.id(name)))
                    .containsOnly(before.bounds(Designs.id(name)));
        }
        assertThat(added.bounds(Designs.id("new"))).isEqualTo(before.bounds(Designs.id("a")));
    }

    private static Designs unplaced(String... names) {
        Designs designs = rack();
        List.of(names).forEach(name -> designs.resource(name).meta(name, "target-role", "Stopped"));
        return designs;
    }

    @Test
    void aLevelFramesNeighbouringDevicesWhereTheyAre() {
        Designs designs = Designs.cluster().nodes(4).fence("a", "fence_apc", "node1").fence("b", "fence_apc", "node1").fenceEach();
        List<Placed> before = devices(show(designs));
        Arrangement after = show(designs.level("node1", 1, "a", "b"));
        assertThat(devices(after)).extracting(Placed::bounds)
                .containsExactlyInAnyOrderElementsOf(before.stream().map(Placed::bounds).toList());
        assertThat(after.boxes()).filteredOn(FenceBand::isFrame).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void anEditMovesNoUnrelatedBox(long seed) {
        Random random = new Random(seed);
        Designs designs = rack().fence("pdu0", "fence_apc", "node1");
        Arrangement before = show(designs);
        String device = "pdu0";
        for (int step = 1; step <= 24; step++) {
            String node = "node" + (random.nextBoolean() ? 1 : 1 + random.nextInt(3));
            String name = "r" + step;
            List<String> level = List.of();
            switch (random.nextInt(6)) {
                case 0 -> designs.opaque(name).confine(name, node);
                case 1 -> designs.resource(name).resource(name + "b").group(name + "g", name, name + "b").confine(name + "g", node);
                case 2 -> {
                    device = "pdu" + step;
                    designs.fence(device, "fence_apc", node);
                }
                case 3 -> {
                    level = List.of(device, "fence-" + node);
                    designs.level(node, step, level.toArray(String[]::new));
                }
                default -> designs.resource(name).confine(name, node);
            }
            Arrangement after = show(designs);
            assertStill(before, after, level, "step " + step);
            before = after;
        }
    }

    private static void assertStill(Arrangement before, Arrangement after, List<String> level, String step) {
        List<Placed> boxes = after.boxes().stream().filter(placed -> isSeated(after, placed)).toList();
        for (Placed now : boxes) {
            assertThat(boxes).as(step).noneMatch(other -> !other.equals(now) && other.bounds().overlaps(now.bounds()));
            if (now.id().element().filter(id -> level.contains(id.value())).isEmpty()) {
                before.find(now.id())
                        .ifPresent(old -> assertThat(place(after, now)).as("%s: %s", step, now.id()).isEqualTo(place(before, old)));
            }
        }
    }

    private static List<Placed> devices(Arrangement arrangement) {
        return arrangement.boxes().stream().filter(placed -> placed.kind() == Kind.FENCE_DEVICE).toList();
    }

    private static boolean isSeated(Arrangement arrangement, Placed placed) {
        return placed.kind() == Kind.FENCE_DEVICE || arrangement.find(placed.parent()).orElseThrow().kind() == Kind.HOST;
    }

    /// Relative to the host, or to the fence devices of the rack.
    private static Point place(Arrangement arrangement, Placed placed) {
        Optional<Placed> parent = arrangement.find(placed.parent());
        Rect around = parent.filter(FenceBand::isFrame).flatMap(frame -> arrangement.find(frame.parent())).or(() -> parent).orElseThrow()
                .bounds();
        return new Point(placed.bounds().x() - around.x(), placed.bounds().y() - around.y());
    }
}
