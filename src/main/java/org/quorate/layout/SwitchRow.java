package org.quorate.layout;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.Laid.Child;
import org.quorate.model.Diagram;
import org.quorate.model.Diagram.Point;

/// Lays out the switches at the top of a rack, a site or the canvas, and reserves the tracks for trunks below them.
///
/// Beside a single column of cards, each switch is right of the column, so that its trunk is straight. A switch that the user has moved
/// below the row is an ordinary box of its place.
final class SwitchRow {

    private static final int MOST_STRAIGHT = 5;
    private static final double WIDEST = 1800;
    /// Above racks there is space for switches that keep their names when the view is zoomed out.
    private static final double ABOVE_RACKS = 126;
    /// One track fits between two switches.
    private static final double GAP = 26;
    /// The lowest stored position that still belongs to a row without uplinks.
    private static final double LOWEST = 48;

    private final Box place;
    private final List<Box> automatic = new ArrayList<>();
    private final List<Child> pinned = new ArrayList<>();
    private final List<Box> elsewhere = new ArrayList<>();

    SwitchRow(Box place, Diagram diagram) {
        this.place = place;
        for (Box device : place.children(Kind.SWITCH).toList()) {
            Optional<Point> stored = device.id().element().filter(_ -> device.id().isElement()).flatMap(diagram::spot)
                    .flatMap(Diagram.Spot::at);
            if (stored.isEmpty()) {
                automatic.add(device);
            } else if (place.kind() != Kind.ROOT && stored.get().y() <= lowest(place)) {
                double x = Math.max(Sizes.PADDING, stored.get().x());
                Laid laid = Laid.leaf(device, width(device), NetworkBoxes.switchHeight(device));
                pinned.add(new Child(laid, x, Math.max(x < Sizes.TITLE ? Sizes.HEADER : Sizes.PADDING, stored.get().y())));
            } else {
                elsewhere.add(device);
            }
        }
        pinned.sort(Comparator.comparingDouble(Child::x));
        for (int i = 1; i < pinned.size(); i++) {
            Child device = pinned.get(i);
            pinned.set(i, new Child(device.laid(), Math.max(device.x(), pinned.get(i - 1).right()), device.y()));
        }
    }

    private double width(Box device) {
        return hasPlaces() ? Math.max(ABOVE_RACKS, device.cabling().width()) : device.cabling().width();
    }

    private boolean hasPlaces() {
        return place.children().stream().anyMatch(child -> child.kind() == Kind.SITE || child.kind() == Kind.RACK);
    }

    static Laid laid(Box device) {
        return Laid.leaf(device, device.cabling().width(), NetworkBoxes.switchHeight(device));
    }

    private static double lowest(Box place) {
        return LOWEST + headroom(place.children(Kind.SWITCH).toList());
    }

    /// Returns where a dropped switch lands. Above the other contents of a site or rack, it joins the row, beside the switches there.
    static Rect landing(Rect wanted, Placed place, Room contents, List<Rect> taken) {
        Rect border = place.bounds();
        double lowest = border.y() + lowest(place.box());
        if (place.kind() == Kind.ROOT || wanted.y() > Math.max(lowest, contents.top() - 1)) {
            return contents.near(wanted, taken);
        }
        List<Double> choices = new ArrayList<>(List.of(Math.max(wanted.x(), border.x() + Sizes.PADDING)));
        for (Rect other : taken) {
            choices.addAll(List.of(other.right() + GAP, other.x() - GAP - wanted.width()));
        }
        choices.sort(Comparator.comparingDouble(x -> Math.abs(x - wanted.x())));
        for (double x : choices) {
            double highest = border.y() + (x - border.x() < Sizes.TITLE ? Sizes.HEADER : Sizes.PADDING);
            Rect inRow = new Rect(x, Math.clamp(wanted.y(), highest, lowest), wanted.width(), wanted.height());
            // The other contents move down for the row.
            if (x >= border.x() + Sizes.PADDING && taken.stream().noneMatch(other -> other.y() < contents.top() && other.overlaps(inRow))) {
                return inRow;
            }
        }
        return contents.near(wanted, taken);
    }

    /// The switches that are not in the row.
    List<Box> elsewhere() {
        return elsewhere;
    }

    /// The other contents of the place.
    ///
    /// @param top        where they begin
    /// @param isStraight whether their cards form one column, beside which the switches are
    record Contents(List<Child> boxes, double top, boolean isStraight) {

        /// The PDUs of a rack belong to its first column.
        Contents withPdus(List<Box> pdus, double width) {
            List<Child> all = new ArrayList<>(boxes);
            pdus.forEach(pdu -> all.add(new Child(Laid.leaf(pdu, width, Sizes.BAR), Sizes.GUTTER, top)));
            return new Contents(all, top, isStraight);
        }
    }

    /// Where the other contents begin. A switch that the user has moved pushes aside only what it would cover.
    ///
    /// @param automatic for boxes without a position
    /// @param least     for boxes with one
    record Top(double automatic, double least) {}

    /// Lays out the other contents below the row.
    ///
    /// @param header where they would begin without switches and trunks
    /// @param below  lays them out from a given height
    Contents contents(double header, Function<Top, List<Child>> below) {
        if (!hasPlaces() && automatic.size() <= MOST_STRAIGHT) {
            Top top = top(header, true);
            List<Child> boxes = below.apply(top);
            if (isOneColumn(boxes)) {
                return new Contents(boxes, top.least, true);
            }
        }
        Top top = top(header, false);
        return new Contents(below.apply(top), top.least, false);
    }

    private static boolean isOneColumn(List<Child> contents) {
        List<Child> cards = contents.stream().filter(child -> child.laid().box().cabling().margin() > 0).toList();
        return cards.stream().allMatch(card -> card.x() < cards.getFirst().right() && cards.getFirst().x() < card.right());
    }

    private Top top(double header, boolean isStraight) {
        int tracks =
                isStraight ? place.children(Kind.SWITCH).mapToInt(device -> device.cabling().tracks()).sum() : place.cabling().tracks();
        double band = tracks == 0 ? 0 : (tracks + 1) * Cabling.TRACK;
        double belowTrunks = header + band;
        double least = belowTrunks;
        for (Child device : arranged(0, rowTop(header, isStraight), false)) {
            double below = device.bottom() + Cabling.TRACK + Sizes.PADDING + band;
            belowTrunks = Math.max(belowTrunks, below);
            least = Math.max(least, pinned.contains(device) ? device.bottom() + Sizes.PADDING : below);
        }
        return new Top(belowTrunks, least);
    }

    /// Returns the switches of the row.
    ///
    /// @param top where the contents would begin without switches and trunks
    List<Child> above(Contents below, double left, double top) {
        List<Child> contents = below.boxes;
        double start = contents.stream().mapToDouble(Child::x).min().orElse(left);
        if (below.isStraight) {
            return arranged(besideColumn(contents, left), rowTop(top, true), true);
        }
        double room = contents.stream().mapToDouble(Child::right).max().orElse(start) - start;
        double width = automatic.stream().mapToDouble(device -> width(device) + GAP).sum() - GAP;
        return arranged(start + Math.floor(Math.max(0, room - Math.min(width, WIDEST)) / 2), rowTop(top, false), true);
    }

    /// The trunks of other places' switches pass between the cards and the row.
    private double besideColumn(List<Child> contents, double left) {
        Set<BoxId> passing = new HashSet<>();
        double edge = place.kind() != Kind.ROOT ? Sizes.TITLE : contents.stream().mapToDouble(Child::x).min().orElse(left);
        for (Child child : contents) {
            Cabling cabling = child.laid().box().cabling();
            cabling.ports().forEach(lead -> lead.to().ifPresent(passing::add));
            edge = Math.max(edge, child.right() - cabling.margin());
        }
        automatic.forEach(device -> passing.remove(device.id()));
        return edge + (passing.isEmpty() ? Sizes.PADDING : Cabling.STUB + (passing.size() + 1) * Cabling.TRACK);
    }

    private double rowTop(double top, boolean isStraight) {
        boolean isBesideTitle = isStraight && place.kind() != Kind.ROOT;
        return (isBesideTitle ? Sizes.PADDING : top) + headroom(automatic);
    }

    /// Uplinks between the switches of the row pass above it.
    private static double headroom(List<Box> switches) {
        Set<BoxId> targets = new HashSet<>();
        for (Box device : switches) {
            device.cabling().links().forEach(lead -> lead.to().ifPresent(targets::add));
        }
        return targets.isEmpty() ? 0 : (targets.size() + 1) * Cabling.TRACK;
    }

    private List<Child> arranged(double left, double top, boolean avoidsPinned) {
        List<Child> row = new ArrayList<>(pinned);
        double height = automatic.stream().mapToDouble(NetworkBoxes::switchHeight).max().orElse(0);
        double x = left;
        double y = top;
        double used = 0;
        for (Box device : automatic) {
            double width = width(device);
            if (used > 0 && used + width > WIDEST) {
                x = left;
                y += height + (place.cabling().tracks() + 2) * Cabling.TRACK;
                used = 0;
            }
            for (Child other : avoidsPinned ? pinned : List.<Child>of()) {
                x = new Rect(x, y, width, height).overlaps(other.rect()) ? other.right() + GAP : x;
            }
            row.add(new Child(Laid.leaf(device, width, height), x, y));
            x += width + GAP;
            used += width + GAP;
        }
        return row;
    }
}
