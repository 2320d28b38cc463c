package org.quorate.drawing.link;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.fencing.availability.FencingMatrix;
import org.quorate.analysis.fencing.availability.FencingMatrix.Way;
import org.quorate.drawing.look.Chips;
import org.quorate.drawing.scene.Directory;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.LinkKind;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.scene.Statement;
import org.quorate.drawing.scene.ZoomedArrangement;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.TextMeasure;
import org.quorate.drawing.shape.View;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.Diagram.Point;
import org.quorate.model.FencingLevel;
import org.quorate.simulate.sweep.NodeFenceability;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Fencing: from a chip beside each machine through the gutter of its rack and the corridor below to what switches it off. Each link
/// has a lane of its own, and lanes are ordered so that those of a rack do not cross.
final class FenceLinks {

    private static final double LANE = 7;
    /// lanes that are closer cannot be told apart, in pixels
    private static final double CLOSEST = 3.5;

    private final Scene scene;
    private final Directory directory;
    private final TextMeasure measure;

    FenceLinks(Scene scene, Directory directory, TextMeasure measure) {
        this.scene = scene;
        this.directory = directory;
        this.measure = measure;
    }

    /// One way to fence a machine with what does it.
    ///
    /// @param stated   the level of the design; empty: the device names its targets itself
    /// @param end      a device, or the frame around several that must all succeed
    private record Wire(String node, Placed machine, Rect chip, int level, Optional<FencingLevel> stated, Placed end,
            List<String> devices, String line) {
    }

    /// Where an end is entered: x on its upper edge.
    private record Entry(Wire wire, double x) {
    }

    /// The machines that some levels fence.
    List<BoxId> targets(Set<BoxId> levels) {
        return rows()
                .filter(row -> row.ways().stream().flatMap(way -> way.level().stream())
                        .anyMatch(level -> levels.contains(BoxId.of(level.id()))))
                .flatMap(row -> scene.arrangement().show(directory.box(row.node())).stream()).map(Placed::id).toList();
    }

    /// @param strong  whose links are wanted also where lanes lie so close that a bundle of them says nothing; their chips say the rest
    List<Link> links(View view, Set<BoxId> strong) {
        if (scene.arrangement().boxes().stream().noneMatch(placed -> placed.kind() == Kind.FENCE_DEVICE)) {
            return List.of();
        }
        ZoomedArrangement seen = scene.seen(view);
        Chips chips = new Chips(measure, seen, view);
        Map<BoxId, List<Wire>> groups = new LinkedHashMap<>();
        rows().forEach(row -> machine(row, seen).ifPresent(machine -> {
            for (int i = 0; i < row.ways().size(); i++) {
                Rect chip = machine.isClosed() ? new Rect(machine.bounds().x(), machine.bounds().y() + 10 * view.unit(), 0, 0)
                        : chips.place(machine, i, row.ways().size());
                int level = i + 1;
                Optional<FencingLevel> stated = row.ways().get(i).level();
                BoxId group = isFoldedPlace(machine) ? machine.id() : gutter(machine, seen);
                int[] count = new int[1];
                ends(row.ways().get(i), seen).forEach((end, devices) -> groups.computeIfAbsent(group, _ -> new ArrayList<>())
                        .add(new Wire(row.node().name(), machine, chip, level, stated, end, devices,
                                "fencing " + level + (count[0]++ == 0 ? "" : " " + count[0]))));
            }
        }));
        // lines in only some of the racks would say that the others have none
        boolean crowded = groups.values().stream()
                .anyMatch(wires -> !isFoldedPlace(wires.getFirst().machine) && isCrowded(wires, seen, view));
        return groups.values().stream()
                .flatMap(wires -> isFoldedPlace(wires.getFirst().machine) ? together(wires).stream()
                        : laid(wires.stream().filter(wire -> !crowded || ends(wire).stream().anyMatch(strong::contains)).toList(), seen,
                                view).stream())
                .toList();
    }

    /// Racks above each other share their lanes. The uppermost one stands for them.
    private static BoxId gutter(Placed machine, ZoomedArrangement seen) {
        Optional<Placed> rack = seen.find(machine.parent()).filter(parent -> parent.kind() == Kind.RACK);
        return rack.flatMap(own -> seen.beside(own).stream()
                .filter(other -> other.kind() == Kind.RACK && other.bounds().x() == own.bounds().x()).findFirst()).map(Placed::id)
                .orElse(machine.parent());
    }

    private static boolean isFoldedPlace(Placed placed) {
        return placed.isClosed() && (placed.kind() == Kind.RACK || placed.kind() == Kind.SITE);
    }

    /// One link with a number stands for all that lead into a folded place.
    private static Optional<Link> together(List<Wire> wires) {
        Placed place = wires.getFirst().machine;
        return wires.stream().map(Wire::end).filter(end -> !end.equals(place) && end.bounds().y() > place.bounds().bottom())
                .min(Comparator.comparingDouble((Placed end) -> end.bounds().y())
                        .thenComparingDouble(end -> Math.abs(end.bounds().centerX() - place.bounds().centerX())))
                .map(end -> {
                    double x = Math.floor(end.bounds().centerX());
                    double start = Math.floor(Math.clamp(x, place.bounds().x(), place.bounds().right()));
                    double above = end.bounds().y() - Math.min(16, (end.bounds().y() - place.bounds().bottom()) / 2);
                    List<Point> route = Stream.of(new Point(start, place.bounds().bottom()), new Point(start, above), new Point(x, above),
                            new Point(x, end.bounds().y())).distinct().toList();
                    Set<BoxId> ends = wires.stream().flatMap(wire -> ends(wire).stream()).collect(Collectors.toSet());
                    String caption = Count.of(wires.size(), "fencing connection") + " to the nodes inside";
                    return new Link(place.id().part("fenced"), LinkKind.FENCING, caption, ends,
                            new Statement.Consequence(place.id().element()), route, Link.End.BAR, Link.End.SQUARE,
                            Integer.toString(wires.size()));
                });
    }

    private Stream<FencingMatrix.ByDevice> rows() {
        return NodeFenceability.matrix(scene.facts()).byDevice();
    }

    private Optional<Placed> machine(FencingMatrix.ByDevice row, ZoomedArrangement seen) {
        return seen.show(directory.box(row.node()));
    }

    /// What is in the node itself, its watchdog, has no line.
    private Map<Placed, List<String>> ends(Way way, ZoomedArrangement seen) {
        Map<Placed, List<String>> ends = new LinkedHashMap<>();
        for (FencingMatrix.Cell cell : way.cells()) {
            scene.facts().fencing().device(cell.device()).filter(device -> !device.name().equals(
                    org.quorate.analysis.fencing.Fencing.WATCHDOG))
                    .flatMap(device -> seen.show(device.primitive().id()))
                    .map(placed -> way.cells().size() > 1 ? frame(placed, seen) : placed)
                    .ifPresent(end -> ends.computeIfAbsent(end, _ -> new ArrayList<>()).add(cell.device()));
        }
        return ends;
    }

    private static Placed frame(Placed device, ZoomedArrangement seen) {
        return seen.find(device.parent()).filter(parent -> parent.id().part().startsWith("together")).orElse(device);
    }

    private List<Link> laid(List<Wire> wires, ZoomedArrangement seen, View view) {
        List<Wire> ordered = wires.stream().filter(wire -> !wire.end.equals(wire.machine))
                .sorted(Comparator.comparingDouble(wire -> wire.chip.centerY())).toList();
        List<Entry> entries = new ArrayList<>();
        for (Wire wire : ordered) {
            entries.add(new Entry(wire, entry(wire, entries.stream().map(Entry::x).toList(), seen, view)));
        }
        List<Link> links = new ArrayList<>();
        for (int i = 0; i < entries.size(); i++) {
            Wire wire = entries.get(i).wire;
            links.add(new Link(wire.machine.id().part(wire.line), LinkKind.FENCING,
                    Names.listed(wire.devices) + (wire.devices.size() == 1 ? " fences " : " fence ") + wire.node
                            + (wire.stated.isPresent() ? ", level " + wire.level : ""),
                    ends(wire), states(wire), route(entries.get(i), i, entries.size(), seen, view), Link.End.NONE,
                    Link.End.SQUARE, ""));
        }
        return links;
    }

    private static boolean isCrowded(List<Wire> wires, ZoomedArrangement seen, View view) {
        return wires.stream().anyMatch(wire -> pitch(wire, left(wire, seen, view), wires.size(), view) < CLOSEST / view.zoom());
    }

    private static double left(Wire wire, ZoomedArrangement seen, View view) {
        return rack(wire, seen).map(Rect::x).orElse(wire.chip.x() - 16 * view.unit()) + (view.isFull() ? 4 : 3) * view.unit();
    }

    private static Optional<Rect> rack(Wire wire, ZoomedArrangement seen) {
        return seen.find(wire.machine.parent()).filter(parent -> parent.kind() == Kind.RACK).map(Placed::bounds);
    }

    /// From one lane to the next.
    private static double pitch(Wire wire, double left, int count, View view) {
        return Math.min(LANE * view.unit(),
                Math.max(0, wire.chip.x() - 4 * view.unit() - left) / Math.max(1, count - 1));
    }

    private static Set<BoxId> ends(Wire wire) {
        Set<BoxId> ends = new HashSet<>(List.of(wire.machine.id(), wire.end.id()));
        wire.end.box().children(Kind.FENCE_DEVICE).forEach(device -> ends.add(device.id()));
        wire.stated.ifPresent(level -> ends.add(BoxId.of(level.id())));
        return ends;
    }

    private static Statement states(Wire wire) {
        return wire.stated.<Statement>map(level -> new Statement.Whole(level.id()))
                .orElseGet(() -> new Statement.Consequence(wire.end.id().element()));
    }

    private List<Point> route(Entry entry, int number, int count, ZoomedArrangement seen, View view) {
        Wire wire = entry.wire;
        double unit = view.unit();
        Optional<Rect> rack = rack(wire, seen);
        double left = left(wire, seen, view);
        double pitch = pitch(wire, left, count, view);
        double lane = Math.min(left + number * pitch, wire.chip.x() - 4 * unit);
        double below = bandTop(wire.end, seen).or(() -> rack.map(Rect::bottom)).orElse(wire.machine.bounds().bottom());
        double room = Math.max(6 * unit, wire.end.bounds().y() - below);
        double step = Math.min(LANE * unit, Math.min(room, 46 * unit) / (count + 1));
        double corridor = below + (count - number) * step;
        boolean above = wire.end.bounds().bottom() < corridor;
        double end = above ? wire.end.bounds().bottom() : wire.end.bounds().y();
        Optional<Double> gap = gap(wire, lane, seen, view);
        double x = gap.orElse(lane);
        List<Point> route =
                new ArrayList<>(List.of(new Point(gap.orElse(wire.chip.x()), wire.chip.centerY()), new Point(x, wire.chip.centerY())));
        Optional<Bypass> bypass = seen.find(wire.machine.parent()).filter(parent -> parent.kind() == Kind.RACK && gap.isEmpty())
                .filter(parent -> below > parent.bounds().bottom())
                .flatMap(parent -> Bypass.of(new Rect(left, parent.bounds().bottom(), count * pitch, below - parent.bounds().bottom()),
                        parent, seen));
        if (bypass.isPresent()) {
            double turn = bypass.get().top() - (count - number + 1) * pitch;
            route.add(new Point(x, turn));
            x -= bypass.get().shift();
            route.add(new Point(x, turn));
        }
        route.addAll(List.of(new Point(x, corridor), new Point(entry.x, corridor), new Point(entry.x, end)));
        return route.stream().map(point -> new Point(Math.floor(point.x()), Math.floor(point.y()))).distinct().toList();
    }

    /// Where the corridor above a device begins; empty if the device has a stored position.
    private static Optional<Double> bandTop(Placed end, ZoomedArrangement seen) {
        Optional<Placed> parent = seen.find(end.parent()).filter(around -> around.kind() == Kind.FENCE_STRIP);
        return parent.isPresent() ? bandTop(parent.get(), seen) : Optional.of(end.bounds().y()).filter(_ -> end.kind() == Kind.FENCE_STRIP);
    }

    /// A lane straight down from the chip, where the way to the gutter would lead behind another host and seem to come from that one.
    private static Optional<Double> gap(Wire wire, double lane, ZoomedArrangement seen, View view) {
        List<Rect> hosts = seen.beside(wire.machine).stream().filter(other -> other.kind() == Kind.HOST).map(Placed::bounds).toList();
        double y = wire.chip.centerY();
        double x = wire.chip.x() + Math.min(3 * wire.level - 1, 8) * view.unit();
        boolean isBlocked = hosts.stream().anyMatch(host -> host.right() > lane && host.right() < x && host.bottom() > y);
        return Optional.of(x)
                .filter(_ -> isBlocked && hosts.stream().noneMatch(host -> host.x() <= x && x <= host.right() && host.bottom() > y));
    }

    /// Straight down where nothing is in the way, else between what stands above the end.
    ///
    /// @param taken where the links before it end; next to the last one it crosses none of them
    private static double entry(Wire wire, List<Double> taken, ZoomedArrangement seen, View view) {
        Rect end = wire.end.bounds();
        double unit = view.unit();
        double last = taken.isEmpty() ? end.centerX() : taken.getLast();
        List<Rect> above = seen.find(wire.end.parent()).map(seen::children).orElse(List.of()).stream().map(Placed::bounds)
                .filter(other -> other.bottom() <= end.y() + 1 && other.right() > end.x() && other.x() < end.right()).toList();
        Stream<Double> wanted = above.isEmpty() ? Stream.of(4, 5, 3, 6, 2, 7, 1).map(part -> end.x() + end.width() * part / 8)
                : above.stream().flatMap(other -> Stream.of(6, 3, 9).map(gap -> other.right() + gap * unit))
                        .sorted(Comparator.comparingDouble(x -> x < last ? end.width() + last - x : x - last));
        return wanted.filter(at -> at > end.x() && at < end.right() && !taken.contains(at))
                .filter(at -> above.stream().noneMatch(other -> at > other.x() - unit && at < other.right() + unit)).findFirst()
                .orElse(end.centerX());
    }

    /// The chips of machines.
    ///
    /// @param wanted empty: all
    Stream<Group> chips(View view, Optional<Set<BoxId>> wanted) {
        ZoomedArrangement seen = scene.seen(view);
        Chips chips = new Chips(measure, seen, view);
        return rows().flatMap(row -> machine(row, seen).stream()
                .filter(machine -> !machine.isClosed() && (machine.kind() == Kind.HOST || machine.kind() == Kind.VM)
                        && chips.areShown(machine, row.ways().size()))
                .filter(machine -> wanted.map(boxes -> boxes.contains(machine.id())).orElse(true))
                .flatMap(
                        machine -> Stream.iterate(0, i -> i < row.ways().size(), i -> i + 1).map(i -> chips.draw(machine, row.ways(), i))));
    }
}
