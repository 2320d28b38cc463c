package org.quorate.drawing.link;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.drawing.scene.Captions;
import org.quorate.drawing.scene.LineParts;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.LinkKind;
import org.quorate.drawing.scene.ZoomedArrangement;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.shape.Font.Weight;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Ink;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.Shape.Anchor;
import org.quorate.drawing.shape.TextMeasure;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.shape.View;
import org.quorate.drawing.state.CableState;
import org.quorate.layout.Box;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.Diagram.Point;

/// How a link looks: its line, end marks and label.
public final class LinkLook {

    /// share of the colour of what steps back
    private static final double FAINT = 0.35;
    /// size of end marks seen from farther away
    private static final double SMALL = 0.8;
    /// what ends at a box inside of a machine
    private static final Set<LinkKind> INWARD = EnumSet.of(LinkKind.ORDER, LinkKind.COLOCATION, LinkKind.APART, LinkKind.LOCATION, LinkKind.MOVE);

    private static final Set<LinkKind> THIN = EnumSet.of(LinkKind.RING, LinkKind.CABLE, LinkKind.OPEN_PORT, LinkKind.TRUNK);
    private static final Set<Link.End> ALWAYS_MARKED = EnumSet.of(Link.End.JOINT, Link.End.QUESTION);
    /// the least size of a joint on the screen, as a share of its size at 100 %
    private static final double SMALLEST_MARK = 0.55;
    /// the size of the joint of a quiet cable, as a share of the usual one
    private static final double QUIET_JOINT = 0.67;
    /// half the gap at a crossing, in world units
    private static final double GAP = 4;
    /// the same at least, in pixels
    private static final double SMALLEST_GAP = 1.6;
    /// The size of the sign of a state, and its distance from the port, in world units.
    private static final double SIGN = 14;
    private static final double SIGN_DISTANCE = 14;
    /// In pixels: the width of a double line below the detailed level, and the space between its two lines.
    private static final double SMALL_DOUBLE = 4;
    private static final double STRIPE = 2;
    /// how much larger the end marks of a double line are
    private static final double DOUBLE_MARK = 1.5;

    private final TextMeasure measure;

    public LinkLook(TextMeasure measure) {
        this.measure = measure;
    }

    /// The line, and where it has one its label: apart, so that no line strikes a label through.
    public Stream<Group> draw(Link link, View view, ZoomedArrangement seen) {
        Optional<Group> label = view.isFull() && !link.faint() && !link.label().isBlank() ? Optional.of(label(link, view)) : Optional.empty();
        Group line = line(link, view);
        // From afar, the label of a site link leaves no room, and has the sign itself.
        boolean hasSign = link.kind() != LinkKind.TRUNK && (view.isFull() || link.kind() != LinkKind.SITES);
        if (link.state() != CableState.NORMAL && hasSign) {
            return Stream.concat(Stream.of(line, sign(link, view)), label.stream());
        }
        return Stream.concat(INWARD.contains(link.kind()) ? Stream.of(line, inner(link, line, view, seen)) : Stream.of(line), label.stream());
    }

    /// The sign of a cable's state is near the start of its line.
    private static Group sign(Link link, View view) {
        Point from = link.route().getFirst();
        Point to = link.route().get(1);
        double along = Math.min(SIGN_DISTANCE, Link.length(from, to) / 2);
        double side = Math.max(SIGN, SMALLEST_MARK * SIGN * view.unit());
        Rect square = new Rect(from.x() + Math.signum(to.x() - from.x()) * along, from.y() + Math.signum(to.y() - from.y()) * along, 0, 0)
                .grown(side / 2);
        BoxId id = link.id().part(link.id().part() + " state");
        return new Group(id, link.caption(), Group.Layer.MARKS, square, link.state().sign(square));
    }

    /// Lines run behind machines, so what leads to a service in one is painted again over it, with the marks that say which way it goes.
    private static Group inner(Link link, Group line, View view, ZoomedArrangement seen) {
        List<Shape> shapes = new ArrayList<>();
        List<Point> route = link.route();
        List<Placed> around = Stream.of(route.getFirst(), route.getLast())
                .flatMap(end -> seen.at(end.x(), end.y()).stream().filter(box -> box.bounds().grown(-0.5).contains(end.x(), end.y())))
                .filter(box -> Captions.layer(box.kind()) == Group.Layer.ELEMENTS).distinct().toList();
        LineParts.parts(route).forEach(part -> inside(link, part, around, seen, shapes));
        if (seen.detail().names(Box.Kind.HOST)) {
            double unit = view.isFull() ? 1 : SMALL * view.unit();
            end(link.start(), route.get(1), route.getFirst(), ink(link), unit, shapes);
            end(link.end(), route.get(route.size() - 2), route.getLast(), ink(link), unit, shapes);
        }
        return new Group(link.id().part((link.id().part() + " ends").strip()), link.caption(), Group.Layer.ELEMENTS, line.bounds(), shapes);
    }

    static boolean isInward(LinkKind kind) {
        return INWARD.contains(kind);
    }

    /// What of a part lies in a box around an end, but not behind what else stands there.
    private static void inside(Link link, Rect part, List<Placed> around, ZoomedArrangement seen, List<Shape> shapes) {
        boolean level = part.height() == 0;
        for (Placed outer : around) {
            Rect room = outer.bounds();
            if (!room.overlaps(part) || around.stream().anyMatch(other -> other.id().equals(outer.parent()))) {
                continue;
            }
            double from = level ? Math.max(part.x(), room.x()) : Math.max(part.y(), room.y());
            double out = level ? Math.min(part.right(), room.right()) : Math.min(part.bottom(), room.bottom());
            List<Rect> boxes = seen.tree(outer).stream().filter(box -> box.bounds().overlaps(part) && !around.contains(box)).map(Placed::bounds)
                    .sorted(Comparator.comparingDouble(level ? Rect::x : Rect::y)).toList();
            for (Rect box : Stream.concat(boxes.stream(), Stream.of(new Rect(out, out, 0, 0))).toList()) {
                double to = level ? box.x() : box.y();
                if (to > from) {
                    shapes.add(new Shape.Line(level ? from : part.x(), level ? part.y() : from, level ? to : part.x(), level ? part.y() : to,
                            ink(link), link.kind().px(), link.kind().dash(), 0));
                }
                from = Math.max(from, level ? box.right() : box.bottom());
            }
        }
    }

    private static Ink ink(Link link) {
        return link.faint() ? faint(isQuiet(link) ? Token.TRUNK : link.ink()) : link.ink();
    }

    private static boolean isQuiet(Link link) {
        return link.ink() == Token.CABLE;
    }

    private static Group line(Link link, View view) {
        List<Shape> shapes = new ArrayList<>();
        Ink ink = ink(link);
        // Bundles run through gaps of a few pixels.
        boolean isDouble = link.look() == LinkKind.SITES;
        double px = view.isFull() ? link.look().px() - (isQuiet(link) && !isDouble ? 1 : 0) : isDouble ? SMALL_DOUBLE : THIN.contains(link.kind()) ? link.kind().px() - 1 : Math.min(2, link.kind().px());
        Shape.Dash dash = link.state().dash(link.kind().dash());
        double phase = 0;
        int gap = 0;
        double half = Math.max(isQuiet(link) && !isDouble ? GAP / 2 : GAP, SMALLEST_GAP * view.unit());
        List<Point> route = link.route();
        for (int i = 1; i < route.size(); i++) {
            Point from = route.get(i - 1);
            Point to = route.get(i);
            for (; gap < link.gaps().size() && isOn(link.gaps().get(gap), from, to); gap++) {
                double down = Math.signum(to.y() - from.y());
                double y = link.gaps().get(gap).y();
                if ((y - from.y()) * down > half) {
                    shapes.add(new Shape.Line(from.x(), from.y(), from.x(), y - down * half, ink, px, dash, 0));
                }
                from = new Point(from.x(), y + down * Math.min(half, Math.abs(to.y() - y)));
            }
            shapes.add(new Shape.Line(from.x(), from.y(), to.x(), to.y(), ink, px, dash, phase));
            phase += Link.length(from, to) * view.zoom();
        }
        if (isDouble) {
            split(shapes, route.subList(1, route.size() - 1), ink, px, view.zoom());
        }
        if (!INWARD.contains(link.kind()) && (view.isFull() || ALWAYS_MARKED.contains(link.end()) || link.kind() == LinkKind.UPLINK)) {
            double size = (view.isFull() ? 1 : Math.max(1, SMALLEST_MARK * view.unit())) * (isDouble ? DOUBLE_MARK : 1);
            if (isQuiet(link) && link.end() == Link.End.JOINT && !isDouble) {
                size = Math.max(QUIET_JOINT, QUIET_JOINT * view.unit() * View.LEAST_FULL);
            }
            end(link.start(), route.get(1), route.getFirst(), ink, size, shapes);
            end(link.end(), route.get(route.size() - 2), route.getLast(), ink, size, shapes);
        }
        if (isPower(link) && route.size() > 2 && view.isFull()) {
            // The branch to a supply leaves the lane of its PDU.
            end(Link.End.JOINT, route.getLast(), route.get(route.size() - 2), ink, 1, shapes);
        }
        return new Group(link.id(), link.caption(), Group.Layer.LINKS, link.bounds(), shapes);
    }

    /// Makes a double line of the segments of a wide one, by a stripe along their middle.
    public static void split(List<Shape> segments, List<Point> corners, Ink ink, double px, double zoom) {
        List<Shape> stripe = new ArrayList<>();
        for (Shape shape : segments) {
            if (shape instanceof Shape.Line line) {
                stripe.add(new Shape.Line(line.x1(), line.y1(), line.x2(), line.y2(), Token.CANVAS, STRIPE, Shape.Dash.SOLID, 0));
            }
        }
        for (Point corner : corners) {
            Rect at = new Rect(corner.x(), corner.y(), 0, 0);
            segments.add(new Shape.Fill(at.grown(px / 2 / zoom), ink));
            stripe.add(new Shape.Fill(at.grown(STRIPE / 2 / zoom), Token.CANVAS));
        }
        segments.addAll(stripe);
    }

    private static boolean isPower(Link link) {
        return link.kind() == LinkKind.POWER_A || link.kind() == LinkKind.POWER_B;
    }

    private static boolean isOn(Point gap, Point from, Point to) {
        return from.x() == to.x() && gap.x() == to.x() && (gap.y() - from.y()) * (to.y() - gap.y()) >= 0;
    }

    public static Ink faint(Token colour) {
        return Ink.faded(colour, Token.SITE, FAINT);
    }

    /// @param before where the last segment comes from
    public static void end(Link.End end, Point before, Point at, Ink ink, double unit, List<Shape> shapes) {
        mark(end, Math.signum(at.x() - before.x()), Math.signum(at.y() - before.y()), ink)
                .ifPresent(shape -> shapes.add(shape.placed(at.x(), at.y(), unit)));
    }

    /// At the origin, for a line that arrives in a direction.
    private static Optional<Shape> mark(Link.End end, double dx, double dy, Ink ink) {
        Point tip = new Point(0, 0);
        return switch (end) {
            case NONE -> Optional.empty();
            case SQUARE -> Optional.of(new Shape.Fill(new Rect(-3, -3, 6, 6), ink));
            case JOINT -> Optional.of(new Shape.Card(new Rect(-4, -4, 8, 8), 4, ink, ink, 0));
            case QUESTION -> Optional.of(new Shape.Glyph(-1, -8.5, 17, Icon.UNKNOWN, Token.WARNING));
            case HOLLOW -> Optional.of(new Shape.Frame(new Rect(-3, -3, 6, 6), ink, 1));
            case TRIANGLE -> Optional.of(new Shape.Polygon(List.of(tip, new Point(-9 * dx - 4 * dy, -9 * dy - 4 * dx),
                    new Point(-9 * dx + 4 * dy, -9 * dy + 4 * dx)), ink));
            case DIAMOND -> Optional.of(new Shape.Polygon(List.of(tip, new Point(-4 * dx - 4 * dy, -4 * dy - 4 * dx),
                    new Point(-8 * dx, -8 * dy), new Point(-4 * dx + 4 * dy, -4 * dy + 4 * dx)), ink));
            case BAR -> Optional.of(new Shape.Fill(dx != 0 ? new Rect(dx > 0 ? -4 : 0, -8, 4, 17) : new Rect(-8, dy > 0 ? -4 : 0, 17, 4), ink));
        };
    }

    /// In a small frame on the middle of the longest segment; the outlet of a supply stands where it is plugged in, without a
    /// frame, whose thick border in high contrast would run into a single digit.
    private Group label(Link link, View view) {
        Font font = Font.text(view.text(10), Weight.BOLD);
        Point from = link.route().getFirst();
        Point to = link.route().get(1);
        boolean outlet = isPower(link);
        for (int i = 2; i < link.route().size(); i++) {
            if (outlet || Link.length(link.route().get(i - 1), link.route().get(i)) > Link.length(from, to)) {
                from = link.route().get(i - 1);
                to = link.route().get(i);
            }
        }
        double width = measure.width(link.label(), font) + 6;
        boolean beside = outlet && from.y() == to.y() && from.x() < to.x();
        // An outlet without room on its branch reaches into the card.
        double x = Math.floor(beside ? Math.max(to.x() - width - 1, from.x() + 5) + width / 2 : (from.x() + to.x()) / 2);
        double y = Math.floor((from.y() + to.y()) / 2);
        Rect frame = new Rect(x - width / 2, y - 7, width, 14);
        Ink ink = link.kind().token();
        Shape ground = new Shape.Fill(frame, Token.HOST);
        Shape text = new Shape.Text(x, y + font.size() * 0.36, link.label(), font, outlet ? Token.INK : ink, Anchor.MIDDLE);
        return new Group(link.id().part((link.id().part() + " label").strip()), link.label(), Group.Layer.LABELS, frame,
                outlet ? List.of(ground, text) : List.of(ground, new Shape.Frame(frame, ink, 1), text));
    }
}
