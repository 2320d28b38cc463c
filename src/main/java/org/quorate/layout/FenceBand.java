package org.quorate.layout;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.Laid.Child;

/// The band of fence devices below the diagram: a corridor for links, below it the devices, each below the rack of what it
/// fences, and a heading. Nothing is below the band, so hiding devices moves nothing and leaves no gap.
final class FenceBand {

    static final BoxId ID = BoxId.ROOT.part("fence devices");

    private static final double DEVICE_WIDTH = 118;
    private static final double WIDEST = 146;
    private static final double DEVICE_HEIGHT = 42;
    /// between devices: links run there
    private static final double GAP = 12;
    private static final double INSET = 5;

    private FenceBand() {
    }

    /// @param left  x of the band
    /// @param above what stands on the canvas
    static Laid of(Box band, double left, double width, List<Child> above, PreviousPositions seats) {
        List<Child> groups = new ArrayList<>();
        double right = 0;
        Map<BoxId, Rect> places = new HashMap<>();
        collect(above, -left, 0, places);
        Function<Box, Optional<Rect>> place = group -> group.id().element().map(BoxId::of).map(places::get);
        // The devices of racks come before those of a whole site, and upper racks before lower ones.
        Comparator<Box> order = Comparator.comparingDouble(group -> place.apply(group).map(Rect::bottom).orElse(Double.MAX_VALUE));
        for (Box group : band.children().stream().sorted(order).toList()) {
            Rect over = place.apply(group).orElse(new Rect(0, 0, width, 0));
            double x = over.x();
            Laid laid = group(group, Math.max(DEVICE_WIDTH + GAP, over.width()), seats);
            groups.add(below(new Child(laid, x, Sizes.CORRIDOR), groups));
            right = Math.max(right, x + laid.width());
        }
        double bottom = groups.stream().mapToDouble(Child::bottom).max().orElse(Sizes.CORRIDOR);
        return new Laid(band, Math.max(width, right), bottom + Sizes.STRIP_HEADER, groups, false);
    }

    /// Finds the sites and racks. A rack in a collapsed site is where that site is.
    private static void collect(List<Child> boxes, double x, double y, Map<BoxId, Rect> places) {
        for (Child child : boxes) {
            Box box = child.laid().box();
            if (box.kind() == Kind.SITE || box.kind() == Kind.RACK) {
                Rect bounds = child.rect().moved(x, y);
                places.put(box.id(), bounds);
                box.children(Kind.RACK).forEach(rack -> places.put(rack.id(), bounds));
                collect(child.laid().children(), bounds.x(), bounds.y(), places);
            }
        }
    }

    private static Child below(Child group, List<Child> others) {
        double y = others.stream().filter(other -> other.x() < group.right() && group.x() < other.right())
                .mapToDouble(other -> other.bottom() + GAP).max().orElse(group.y());
        return new Child(group.laid(), group.x(), y);
    }

    /// Whether a box is the frame around devices that must all succeed.
    static boolean isFrame(Placed placed) {
        return placed.id().part().startsWith("together");
    }

    /// What was shown stays where it is. Of the rest, devices on their own come first, then the frames.
    private static Laid group(Box group, double width, PreviousPositions seats) {
        Function<Box, Optional<Rect>> seat =
                device -> seats.stay(device.id(), group.id(), Optional.empty()).filter(at -> at.right() <= width);
        List<Box> single = group.children(Kind.FENCE_DEVICE).toList();
        List<Box> teams = group.children(Kind.FENCE_STRIP).toList();
        List<Child> children = new ArrayList<>();
        single.forEach(device -> seat.apply(device)
                .ifPresent(at -> children.add(new Child(Laid.leaf(device, at.width(), at.height()), at.x(), at.y()))));
        List<Box> unseated = new ArrayList<>();
        teams.forEach(team -> framed(team, seat).filter(frame -> isFree(frame.rect(), children)).ifPresentOrElse(children::add,
                () -> unseated.add(team)));
        int perRow = Math.clamp((int) (width / (DEVICE_WIDTH + GAP)), 1, Math.max(1, single.size()));
        double cell = children.stream().filter(child -> child.laid().box().kind() == Kind.FENCE_DEVICE)
                .mapToDouble(child -> child.laid().width()).min()
                .orElse(Math.clamp(Math.floor(width / perRow - GAP), DEVICE_WIDTH, WIDEST));
        single.stream().filter(device -> seat.apply(device).isEmpty())
                .forEach(device -> children.add(firstFree(Laid.leaf(device, cell, DEVICE_HEIGHT), width, children)));
        for (Box team : unseated) {
            children.add(new Child(team(team, width, children.stream().mapToDouble(child -> child.right() + GAP).max().orElse(0)), 0,
                    children.stream().mapToDouble(child -> child.bottom() + GAP).max().orElse(0)));
        }
        children.sort(Comparator.comparingDouble(Child::y).thenComparingDouble(Child::x));
        return new Laid(group, Math.max(width, children.stream().mapToDouble(Child::right).max().orElse(0)),
                children.stream().mapToDouble(Child::bottom).max().orElse(0), children, false);
    }

    /// The first free cell, row by row.
    private static Child firstFree(Laid device, double width, List<Child> taken) {
        int perRow = Math.max(1, (int) (width / (device.width() + GAP)));
        return IntStream.iterate(0, i -> i + 1)
                .mapToObj(i -> new Child(device, i % perRow * (device.width() + GAP), Math.floorDiv(i, perRow) * (DEVICE_HEIGHT + GAP)))
                .filter(child -> isFree(child.rect(), taken)).findFirst().orElseThrow();
    }

    private static boolean isFree(Rect place, List<Child> taken) {
        return taken.stream().noneMatch(other -> other.rect().overlaps(place));
    }

    /// A frame around devices that stay where they are; empty unless all of them were shown.
    private static Optional<Child> framed(Box team, Function<Box, Optional<Rect>> seat) {
        List<Rect> places = team.children().stream().flatMap(device -> seat.apply(device).stream()).toList();
        return places.stream().reduce(Rect::union).filter(_ -> places.size() == team.children().size()).map(all -> all.grown(INSET))
                .map(frame -> {
                    List<Child> devices = IntStream.range(0, places.size())
                            .mapToObj(i -> new Child(Laid.leaf(team.children().get(i), places.get(i).width(), DEVICE_HEIGHT),
                                    places.get(i).x() - frame.x(), places.get(i).y() - frame.y())).toList();
                    return new Child(new Laid(team, frame.width(), frame.height(), devices, false), frame.x(), frame.y());
                });
    }

    /// The frame around devices that must all succeed, with room for a sign between them.
    ///
    /// @param above width of the devices above it; it is as wide, so that links come to it between them
    private static Laid team(Box team, double width, double above) {
        int perRow = Math.clamp((int) ((width - 2 * INSET + GAP + 6) / (DEVICE_WIDTH + GAP + 6)), 1, team.children().size());
        double signs = 2 * INSET + (perRow - 1) * (GAP + 6);
        double cell = Math.max(DEVICE_WIDTH, Math.floor((Math.min(width, Math.max(above, signs + perRow * WIDEST)) - signs) / perRow));
        double step = cell + GAP + 6;
        List<Child> devices = new ArrayList<>();
        for (Box device : team.children()) {
            int i = devices.size();
            devices.add(new Child(Laid.leaf(device, cell, DEVICE_HEIGHT), INSET + i % perRow * step,
                    INSET + Math.floorDiv(i, perRow) * (DEVICE_HEIGHT + INSET)));
        }
        return new Laid(team, (perRow - 1) * step + cell + 2 * INSET, devices.getLast().bottom() + INSET, devices, false);
    }
}
