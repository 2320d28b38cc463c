package org.quorate.layout;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.Laid.Child;
import org.quorate.model.Diagram;
import org.quorate.model.Diagram.Point;

/// Lays out the switches at the top of a rack, a site or the canvas, and reserves the tracks for trunks below them.
///
/// Each tier of switches is above the tiers that it serves. Beside a single column of cards, each switch is right of the ports, so that its
/// trunk is straight. Above racks, storage arrays fill the spare width of the row. A switch that the user has moved below the row is an
/// ordinary box of its place.
final class SwitchRow {

    private static final int MOST_STRAIGHT = 5;
    private static final double WIDEST = 1800;
    /// One track fits between two switches.
    private static final double GAP = 26;
    /// The lowest stored position that still belongs to a row without uplinks.
    private static final double LOWEST = 48;

    private final Box place;
    private final RowArrays arrays;
    private final List<Box> automatic = new ArrayList<>();
    private final List<Child> pinned = new ArrayList<>();
    private final List<Box> elsewhere = new ArrayList<>();

    /// How the other contents of the place are arranged.
    enum Form {
        COLUMN_OF_CARDS,
        COLUMN_OF_PLACES,
        WIDE
    }

    SwitchRow(Box place, Diagram diagram, RowArrays arrays) {
        this.place = place;
        this.arrays = arrays;
        pinned.addAll(arrays.pinned());
        for (Box device : place.children(Kind.SWITCH).toList()) {
            Optional<Point> stored = device.id().element().filter(_ -> device.id().isElement()).flatMap(diagram::spot)
                    .flatMap(Diagram.Spot::at);
            if (stored.isEmpty()) {
                automatic.add(device);
            } else if (place.kind() != Kind.ROOT && stored.get().y() <= lowest(place)) {
                pinned.add(inside(laid(device), stored.get()));
            } else {
                elsewhere.add(device);
            }
        }
        pinned.sort(Comparator.comparingDouble(Child::x));
        for (int i = 1; i < pinned.size(); i++) {
            pinned.set(i, rightOf(pinned.subList(0, i), pinned.get(i)));
        }
    }

    /// Moves a box to the right until it touches none of some others.
    private static Child rightOf(List<Child> others, Child box) {
        Child moved = box;
        for (Child other : others.stream().sorted(Comparator.comparingDouble(Child::x)).toList()) {
            if (moved.rect().grown(1).overlaps(other.rect())) {
                moved = new Child(box.laid(), other.right() + GAP, box.y());
            }
        }
        return moved;
    }

    /// Keeps a stored position within the border of the place, and clear of its title.
    static Child inside(Laid box, Point stored) {
        double x = Math.max(Sizes.PADDING, stored.x());
        return new Child(box, x, Math.max(x < Sizes.TITLE ? Sizes.HEADER : Sizes.PADDING, stored.y()));
    }

    boolean holds(Box box) {
        return arrays.contains(box);
    }

    /// Whether the arrays leave the place as narrow as its racks.
    boolean hasRoomForArrays(Contents below, double header) {
        double right = below.boxes.stream().mapToDouble(Child::right).max().orElse(0);
        return arrays.automatic().isEmpty() || (below.form == Form.WIDE && above(below, 0, header).stream()
                .allMatch(box -> pinned.contains(box) || (box.right() <= right && box.y() <= lowest(place))));
    }

    private boolean hasPlaces() {
        return place.children().stream().anyMatch(child -> child.kind() == Kind.SITE || child.kind() == Kind.RACK);
    }

    static Laid laid(Box device) {
        return Laid.leaf(device, device.cabling().width(), NetworkBoxes.switchHeight(device));
    }

    static double lowest(Box place) {
        List<Box> switches = place.children(Kind.SWITCH).toList();
        List<List<Box>> tiers = tiers(switches);
        // Releases up to 0.4.0 kept a track for each target of an uplink above the row.
        long targets = switches.stream().flatMap(device -> device.cabling().links().stream()).map(Lead::to).distinct().count();
        double lowest = LOWEST + (targets == 0 ? 0 : (targets + 1) * Cabling.TRACK);
        for (int i = 1; i < tiers.size(); i++) {
            lowest += height(tiers.get(i - 1)) + gapBelow(tiers.get(i - 1));
        }
        return lowest;
    }

    /// Groups switches by their tier, from the top.
    private static List<List<Box>> tiers(List<Box> switches) {
        Map<Integer, List<Box>> tiers = new TreeMap<>(Comparator.reverseOrder());
        for (Box device : switches) {
            tiers.computeIfAbsent(device.cabling().tier(), _ -> new ArrayList<>()).add(device);
        }
        return List.copyOf(tiers.values());
    }

    private static double height(List<Box> tier) {
        return tier.stream().mapToDouble(NetworkBoxes::switchHeight).max().orElse(0);
    }

    private static double width(List<Box> tier) {
        return Math.min(WIDEST, tier.stream().mapToDouble(device -> device.cabling().width() + GAP).sum() - GAP);
    }

    /// The lines that end at a tier arrive from the left and from the right, so two of them share a track.
    private static double gapBelow(List<Box> tier) {
        int lines = tier.stream().mapToInt(device -> device.cabling().linkTracks() + device.cabling().tracks()).sum();
        return (lines / 2 + 2) * Cabling.TRACK;
    }

    /// Returns where a dropped switch or array lands. Above the other contents of a site or rack, it joins the row.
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
    /// @param top where they begin
    record Contents(List<Child> boxes, double top, Form form) {

        /// The PDUs of a rack belong to its first column.
        Contents withPdus(List<Box> pdus, double width) {
            List<Child> all = new ArrayList<>(boxes);
            pdus.forEach(pdu -> all.add(new Child(Laid.leaf(pdu, width, Sizes.BAR), Sizes.GUTTER, top)));
            return new Contents(all, top, form);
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
        Form narrow = hasPlaces() ? Form.COLUMN_OF_PLACES : Form.COLUMN_OF_CARDS;
        Top top = top(header, narrow);
        Top wide = top(header, Form.WIDE);
        List<Child> boxes = below.apply(top);
        if (automatic.size() <= MOST_STRAIGHT && isOneColumn(boxes)) {
            return new Contents(boxes, top.least, narrow);
        }
        return new Contents(wide.equals(top) ? boxes : below.apply(wide), wide.least, Form.WIDE);
    }

    private static boolean isOneColumn(List<Child> contents) {
        List<Child> cards = contents.stream()
                .filter(child -> child.laid().box().cabling().margin() > 0 || child.laid().box().isOpenPlace()).toList();
        return cards.stream().allMatch(card -> card.x() < cards.getFirst().right() && cards.getFirst().x() < card.right());
    }

    private Top top(double header, Form form) {
        Corridors corridors = new Corridors(place);
        double band = form == Form.WIDE ? corridors.above() : corridors.aboveColumn();
        double belowTrunks = header + band;
        double least = belowTrunks;
        for (Child device : arranged(new Rect(0, header, 0, 0), form)) {
            double below = device.bottom() + Cabling.TRACK + Sizes.PADDING + band;
            belowTrunks = Math.max(belowTrunks, below);
            least = Math.max(least, pinned.contains(device) ? device.bottom() + Sizes.PADDING : below);
        }
        return new Top(belowTrunks, least);
    }

    /// Returns the boxes of the row.
    ///
    /// @param top where the contents would begin without switches and trunks
    List<Child> above(Contents below, double left, double top) {
        double start = below.boxes.stream().mapToDouble(Child::x).min().orElse(left);
        double end = start;
        for (Child child : below.boxes) {
            end = Math.max(end, child.right() - (below.form == Form.COLUMN_OF_CARDS ? child.laid().box().cabling().margin() : 0));
        }
        return arranged(new Rect(start, top, end - start, 0), below.form);
    }

    /// Returns the right edge of the trunks beside a column of cards. Those of other places' switches pass right of the row.
    ///
    /// @param all the boxes of the place, with those of the row
    double trunksEnd(Contents below, List<Child> all) {
        Set<BoxId> passing = new HashSet<>();
        double edge = 0;
        for (Child child : all) {
            for (Lead lead : child.laid().box().cabling().ports()) {
                lead.to().filter(_ -> !lead.isDirect()).ifPresent(passing::add);
            }
            edge = automatic.contains(child.laid().box()) ? Math.max(edge, child.right()) : edge;
        }
        automatic.forEach(device -> passing.remove(device.id()));
        return below.form != Form.COLUMN_OF_CARDS || passing.isEmpty() ? 0 : edge + (passing.size() + 1) * Cabling.TRACK;
    }

    /// @param span the width of the other contents, and where they would begin without switches and trunks
    private List<Child> arranged(Rect span, Form form) {
        List<Child> row = new ArrayList<>(pinned);
        List<List<Box>> tiers = tiers(automatic);
        boolean isBesideTitle = place.kind() != Kind.ROOT && (form == Form.COLUMN_OF_CARDS || tiers.size() > 1);
        double y = isBesideTitle ? Sizes.PADDING : span.y();
        for (int i = 0; i < tiers.size(); i++) {
            List<Box> tier = tiers.get(i);
            double x = left(tiers, i, span, form);
            if (isBesideTitle && i == 0) {
                x = Math.max(x, Sizes.TITLE);
            }
            if (i == tiers.size() - 1) {
                x = Math.max(x, addArrays(y, row));
            }
            y = addTier(tier, x, y, row) + gapBelow(tier);
        }
        if (tiers.isEmpty()) {
            addArrays(y, row);
        }
        return row;
    }

    private double left(List<List<Box>> tiers, int index, Rect span, Form form) {
        if (form != Form.COLUMN_OF_CARDS) {
            return span.x() + Math.floor(Math.max(0, span.width() - width(tiers.get(index))) / 2);
        }
        // The lowest tier is nearest to the ports. Each higher one is further right, so that its trunks pass the lower ones.
        double firstTrunk = span.right() + Cabling.STUB + Cabling.TRACK / 2;
        double x = Math.ceil(firstTrunk - tiers.getLast().getFirst().cabling().width() / 2);
        x = Math.max(x, place.kind() == Kind.ROOT ? span.x() : Sizes.TITLE);
        for (List<Box> lower : tiers.subList(index + 1, tiers.size())) {
            x += width(lower) + GAP;
        }
        return x;
    }

    /// Returns where the space right of the arrays begins. They start at the site's edge, so they stay when a rack is moved or deleted.
    private double addArrays(double y, List<Child> row) {
        double x = Sizes.PADDING;
        for (Laid array : arrays.automatic()) {
            Child placed = rightOf(pinned, new Child(array, x, y));
            row.add(placed);
            x = placed.right() + GAP;
        }
        return x;
    }

    /// Returns the lower edge of the tier.
    private double addTier(List<Box> tier, double left, double top, List<Child> row) {
        double height = height(tier);
        double x = left;
        double y = top;
        double used = 0;
        for (Box device : tier) {
            double width = device.cabling().width();
            if (used > 0 && used + width > WIDEST) {
                x = left;
                y += height + (place.cabling().tracks() + 2) * Cabling.TRACK;
                used = 0;
            }
            Child placed = rightOf(pinned, new Child(Laid.leaf(device, width, height), x, y));
            row.add(placed);
            x = placed.right() + GAP;
            used += width + GAP;
        }
        return y + height;
    }
}
