package org.quorate.drawing.link;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.drawing.link.OrthogonalRouter.Door;
import org.quorate.drawing.look.StandingTags;
import org.quorate.drawing.scene.Captions;
import org.quorate.drawing.scene.LineParts;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.ZoomedArrangement;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.View;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.layout.Sizes;
import org.quorate.model.Diagram.Point;

/// Leads links round boxes and cables: one that passes behind a box seems to end there. The work for one view is bounded, so
/// where there are very many links, the later ones keep their plain ways.
final class Detours {

    /// so many links are looked at
    private static final int MOST_LINKS = 120;
    /// so many crossings are searched in all
    private static final int MOST_CROSSINGS = 20_000;
    /// how far a way may lead beyond its ends, in pixels
    private static final double AROUND = 32;
    /// before a bend, in pixels
    private static final double STRAIGHT = 8;
    /// the same with the head of an arrow
    private static final double ARROW = STRAIGHT + 9;
    /// a diamond and the gap after it
    private static final double DIAMOND = 12;
    /// A line that is nearer to a cable seems to be one, in pixels.
    private static final double BESIDE_CABLE = 4;

    private final ZoomedArrangement seen;
    private final View view;
    private int left = MOST_CROSSINGS;

    Detours(ZoomedArrangement seen, View view) {
        this.seen = seen;
        this.view = view;
    }

    /// The same links, those that pass behind a box on another way.
    List<Link> round(List<Link> links) {
        List<Link> all = new ArrayList<>(links);
        IntStream.range(0, links.size()).filter(i -> links.size() <= MOST_LINKS || !links.get(i).faint()).limit(MOST_LINKS)
                .forEach(i -> round(all.get(i), all).ifPresent(route -> all.set(i, all.get(i).withRoute(route))));
        return all;
    }

    private Optional<List<Point>> round(Link link, List<Link> all) {
        List<Point> route = link.route();
        Placed from = nearest(link, route.getFirst()).orElse(null);
        Placed to = nearest(link, route.getLast()).orElse(null);
        if (from == null || to == null || from.equals(to)) {
            return Optional.empty();
        }
        Set<BoxId> around = around(from, to);
        boolean inward = LinkLook.isInward(link.kind());
        boolean crossesAnEnd = inward && LineParts.parts(route)
                .anyMatch(part -> Stream.of(from, to).anyMatch(end -> end.kind() == Kind.SERVICE && end.bounds().grown(-2).overlaps(part)));
        // racks and sites hide nothing
        if (!crossesAnEnd && !meetsCables(route)
                && LineParts.parts(route).noneMatch(part -> seen.in(part).stream().anyMatch(box -> isWall(box, around)
                        && Captions.layer(box.kind()) == Group.Layer.ELEMENTS
                        && !box.equals(from) && !box.equals(to) && box.bounds().overlaps(part)))) {
            return Optional.empty();
        }
        List<Door> starts = inward ? sides(from.bounds(), from.bounds().centerY(), true, STRAIGHT) : port(from.bounds(), route);
        List<Door> ends = sides(to.bounds(), to.bounds().centerY(), true, inward ? ARROW : 2);
        return way(from, starts, to, link.end() == Link.End.DIAMOND ? roomy(ends, to, around) : ends,
                all.stream().filter(other -> other != link).toList());
    }

    private boolean meetsCables(List<Point> route) {
        double near = BESIDE_CABLE * view.unit();
        CableSpace space = CableSpace.in(LineParts.parts(route).reduce(Rect::union).orElseThrow().grown(near), seen);
        return LineParts.parts(route).anyMatch(part -> space.isFollowedBy(part, near)
                || seen.in(part).stream().anyMatch(box -> CableSpace.ports(box, seen).filter(part::overlaps).isPresent()));
    }

    /// The doors at which a diamond touches no other box; all where there is none.
    private List<Door> roomy(List<Door> doors, Placed to, Set<BoxId> around) {
        List<Door> roomy = doors.stream().filter(door -> {
            Point at = door.at();
            Rect head = LineParts.part(at, new Point(at.x() + Math.signum(door.porch().x() - at.x()) * DIAMOND * view.unit(),
                    at.y() + Math.signum(door.porch().y() - at.y()) * DIAMOND * view.unit()));
            return seen.in(head).stream().noneMatch(box -> !box.equals(to) && isWall(box, around) && box.bounds().overlaps(head));
        }).toList();
        return roomy.isEmpty() ? doors : roomy;
    }

    /// Where a line leaves its machine; from a chip in the lowest row, below that.
    private List<Door> port(Rect machine, List<Point> route) {
        Point at = route.getFirst();
        return (machine.grown(-view.unit()).contains(at.x(), at.y())
                ? doors(new Point(at.x() + 8 * view.unit(), machine.bottom()), 0, 1, 0, 2)
                : doors(at, Math.signum(route.get(1).x() - at.x()), Math.signum(route.get(1).y() - at.y()), 0, 2)).toList();
    }

    /// The way of an arrow between the sides of two boxes that face each other.
    ///
    /// @param row the height at which it must arrive
    Optional<List<Point>> arrow(Placed from, Placed to, Optional<Double> row, List<Link> others) {
        return way(from, sides(from.bounds(), from.bounds().centerY(), row.isEmpty(), STRAIGHT), to,
                sides(to.bounds(), row.orElse(to.bounds().centerY()), row.isEmpty(), ARROW), others);
    }

    private Optional<List<Point>> way(Placed from, List<Door> starts, Placed to, List<Door> ends, List<Link> others) {
        if (left <= 0) {
            return Optional.empty();
        }
        Set<BoxId> around = around(from, to);
        Routes routes = new Routes(seen);
        Rect area = routes.outer(from).bounds().union(routes.outer(to).bounds()).grown(AROUND * view.unit());
        List<Rect> walls = new ArrayList<>();
        List<Rect> lines = new ArrayList<>();
        Set<BoxId> walled = new HashSet<>();
        for (Placed box : seen.in(area)) {
            CableSpace.ports(box, seen).ifPresent(walls::add);
            if (walled.contains(box.parent())) {
                walled.add(box.id());
            } else if (isWall(box, around) || box.equals(from) || box.equals(to)) {
                walled.add(box.id());
                walls.add(box.bounds());
            } else {
                lines.add(box.bounds());
                writing(box).forEach(walls::add);
                if (view.spare() && box.kind() == Kind.HOST && StandingTags.hasRow(box, seen)) {
                    walls.add(StandingTags.row(box, seen));
                }
            }
        }
        others.stream().flatMap(other -> LineParts.parts(other.route())).filter(area::overlaps).forEach(lines::add);
        OrthogonalRouter maze =
                new OrthogonalRouter(area, walls, lines, CableSpace.in(area, seen),
                        Stream.concat(starts.stream(), ends.stream()).toList(), view.unit());
        left -= maze.crossings() + lines.size() + walled.size();
        return left < 0 ? Optional.empty() : maze.way(open(starts, walls), open(ends, walls));
    }

    private List<Door> open(List<Door> doors, List<Rect> walls) {
        return doors.stream().filter(door -> walls.stream()
                .noneMatch(wall -> wall.grown(-view.unit() / 4).overlaps(LineParts.part(door.at(), door.porch())))).toList();
    }

    /// The rows of a box that a link may enter in which it has words.
    private Stream<Rect> writing(Placed box) {
        Rect all = box.bounds();
        if (box.kind() == Kind.FENCE_STRIP) {
            return Stream.empty();
        }
        double first = seen.children(box).stream().mapToDouble(child -> child.bounds().y()).min().orElse(all.bottom());
        Rect heading = new Rect(all.x(), all.y(), all.width(), Math.clamp(first - all.y(), 0, Sizes.HOST_HEADER * view.unit()));
        double foot = Sizes.foot(box.box()) * view.unit();
        Rect lastRow = new Rect(all.x(), all.bottom() - foot, all.width() - box.box().cabling().width(), foot);
        // Below the detailed level, the contents of a host can take the place of its foot.
        boolean hasFoot = box.kind() == Kind.HOST && !seen.detail().isOverview()
                && seen.children(box).stream().noneMatch(child -> child.bounds().overlaps(lastRow));
        return hasFoot ? Stream.of(heading, lastRow) : Stream.of(heading);
    }

    private static boolean isWall(Placed box, Set<BoxId> around) {
        return !around.contains(box.id())
                && (box.kind() != Kind.FENCE_STRIP || box.id().part().startsWith("together"));
    }

    private Set<BoxId> around(Placed from, Placed to) {
        Set<BoxId> around = new HashSet<>();
        for (Placed end : List.of(from, to)) {
            Optional<Placed> at = seen.find(end.parent());
            while (at.isPresent() && around.add(at.get().id())) {
                at = seen.find(at.get().parent());
            }
        }
        return around;
    }

    /// Of the boxes that a link belongs to, the one whose edge is nearest.
    private Optional<Placed> nearest(Link link, Point at) {
        return link.ends().stream().flatMap(id -> seen.find(id).stream()).min(Comparator.comparingDouble(box -> {
            Rect rect = box.bounds();
            return Math
                    .abs(Math.max(Math.max(rect.x() - at.x(), at.x() - rect.right()), Math.max(rect.y() - at.y(), at.y() - rect.bottom())));
        }));
    }

    /// @param upright whether also the upper and the lower one
    private List<Door> sides(Rect box, double y, boolean upright, double straight) {
        Stream<Door> level =
                Stream.concat(doors(new Point(box.x(), y), -1, 0, 0, straight), doors(new Point(box.right(), y), 1, 0, 0, straight));
        return Stream.concat(level, !upright ? Stream.empty()
                : Stream.concat(doors(new Point(box.centerX(), box.y()), 0, -1, 20, straight),
                        doors(new Point(box.centerX(), box.bottom()), 0, 1, 20, straight)))
                .toList();
    }

    /// With a straight piece before it, and where that has no room with shorter ones.
    private Stream<Door> doors(Point at, double dx, double dy, double toll, double straight) {
        return Stream.of(straight, STRAIGHT, 4.0, 2.0).filter(length -> length <= straight).distinct().map(length -> new Door(at,
                new Point(at.x() + dx * length * view.unit(), at.y() + dy * length * view.unit()), toll + (straight - length) * 8));
    }
}
