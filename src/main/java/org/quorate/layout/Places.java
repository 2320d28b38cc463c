package org.quorate.layout;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Stream;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.Laid.Child;
import org.quorate.model.Diagram;
import org.quorate.model.Diagram.Size;

/// Lays out racks, sites and the whole drawing.
final class Places {

    private static final int MOST_COLUMNS = 24;
    private static final double FOOT = 10;

    /// The shapes that are tried for the sites, as multiples of the screen's.
    private static final List<Double> SITE_SHAPES = List.of(1.0, 2.0, 0.5, 0.33, 0.2);
    /// What a later shape of the sites must gain.
    private static final double SHAPE_PENALTY = 1.05;
    /// Cabled cards are easiest to read in one column. A column is full at so many cards, or at this height.
    private static final int CABLED_PER_COLUMN = 8;
    private static final double CABLED_HEIGHT = 700;
    /// What each further column of cabled cards must gain.
    private static final double COLUMN_PENALTY = 1.1;

    private final Pins pins;
    private final Machines machines;
    private final Map<BoxId, Laid> items = new HashMap<>();
    private final Map<RackPlan, Laid> racks = new HashMap<>();

    private record RackPlan(BoxId rack, int columns) {
    }

    Places(Diagram diagram, PreviousPositions seats, Containment containment) {
        pins = new Pins(diagram, seats, BoxId.ROOT, new Room(Double.NEGATIVE_INFINITY, Double.NEGATIVE_INFINITY, Sizes.SITE_GAP, Sizes.SITE_GAP));
        machines = Machines.of(pins, containment);
    }

    /// Gives the sites the shape with which the whole drawing fits a screen best.
    Laid root(Box root) {
        Frame frame = new Frame(0, 6, 0, Sizes.SITE_GAP, Screen.SHAPE);
        List<Box> sites = root.children(Kind.SITE).toList();
        List<Laid> best = sites(sites, 1);
        if (sites.size() > 1 && !pins.isShown()) {
            double least = Screen.heightFor(filled(root, frame).boxes);
            for (double shape : SITE_SHAPES.subList(1, SITE_SHAPES.size())) {
                List<Laid> tried = sites(sites, shape);
                double height = Screen.heightFor(filled(root, frame).boxes);
                if (height * SHAPE_PENALTY < least) {
                    least = height;
                    best = tried;
                }
            }
            best.forEach(site -> items.put(site.box().id(), site));
        }
        return container(root, frame);
    }

    private List<Laid> sites(List<Box> sites, double shape) {
        List<Laid> laid = sites.stream().map(site -> site(site, shape * Screen.SHAPE)).toList();
        laid.forEach(site -> items.put(site.box().id(), site));
        return laid;
    }

    private Laid site(Box site, double shape) {
        if (site.folded()) {
            return collapsed(site, Sizes.SITE_WIDTH);
        }
        Laid laid = container(site, new Frame(Sizes.PADDING, Sizes.HEADER + Sizes.PADDING, Sizes.PADDING, Sizes.RACK_GAP, shape));
        double least = site.children().isEmpty() ? Sizes.SITE_WIDTH : Sizes.SITE_NARROWEST;
        boolean hasOnlyQuorumDevice = site.children().size() == 1 && site.children().getFirst().kind() == Kind.QUORUM_DEVICE;
        Size size = pins.size(site, Math.max(least, laid.width()), Math.max(hasOnlyQuorumDevice ? 0 : Sizes.SITE_LEAST, laid.height()));
        return new Laid(site, size.width() + site.cabling().margin(), size.height(), laid.children(), false, laid.top());
    }

    private static Laid collapsed(Box place, double width) {
        return Laid.leaf(place, width + place.cabling().width() + place.cabling().margin(), Math.max(Sizes.FOLDED, place.cabling().height()));
    }

    /// @param left where the content begins
    /// @param top  where the content begins
    /// @param edge free at the right and at the foot
    /// @param gap  between blocks
    /// @param shape the wanted width to height
    private record Frame(double left, double top, double edge, double gap, double shape) {
    }

    /// A place without what is at its foot.
    ///
    /// @param top   where the contents below its switches begin
    /// @param right where these contents and their lines end
    private record Filled(List<Child> boxes, double top, double right) {
    }

    private Filled filled(Box box, Frame frame) {
        RowArrays arrays = RowArrays.of(box, box.children(Kind.STORAGE).map(this::item).toList(), pins);
        return filled(box, frame, arrays).or(() -> filled(box, frame, arrays.withoutAutomatic())).orElseThrow();
    }

    /// @param arrays are put beside the switches; the result is empty if they have no room there
    private Optional<Filled> filled(Box box, Frame frame, RowArrays arrays) {
        SwitchRow row = new SwitchRow(box, pins.diagram(), arrays);
        SwitchRow.Contents contents = row.contents(frame.top, top -> blocks(box, row, frame, top));
        if (!row.hasRoomForArrays(contents, frame.top)) {
            return Optional.empty();
        }
        List<Child> children = new ArrayList<>(contents.boxes());
        boolean canvas = box.kind() == Kind.ROOT;
        double top = canvas ? children.stream().mapToDouble(Child::y).min().orElse(contents.top()) : contents.top();
        double right = children.stream().mapToDouble(Child::right).max().orElse(frame.left + 256) + (canvas ? 0 : new Corridors(box).beside(children));
        children.addAll(row.above(contents, frame.left, frame.top + top - contents.top()));
        right = Math.max(right, row.trunksEnd(contents, children));
        children.addAll(SiteLinkLabels.of(box, children));
        return Optional.of(new Filled(children, top, right));
    }

    /// Switches on top (of the canvas, where anything can stand anywhere, above all else), then racks (or sites) side by side and what
    /// stands beside them, then the tray, the list of networks, notes and fence devices.
    private Laid container(Box box, Frame frame) {
        Filled filled = filled(box, frame);
        List<Child> children = new ArrayList<>(filled.boxes);
        boolean canvas = box.kind() == Kind.ROOT;
        double top = filled.top;
        double left = canvas ? children.stream().mapToDouble(Child::x).min().orElse(frame.left) : frame.left;
        double right = Math.max(children.stream().mapToDouble(Child::right).reduce(filled.right, Math::max), pins.size(box, 0, 0).width() - frame.edge);
        double width = right - left;
        double bottom = children.stream().mapToDouble(Child::bottom).max().orElse(top);
        for (Box strip : box.children(Kind.TRAY).toList()) {
            Child child = new Child(strip(strip, width), left, bottom + FOOT);
            children.add(child);
            bottom = child.bottom();
        }
        for (Child network : NetworkList.of(box, new Rect(left, bottom, width, 0), children)) {
            children.add(network);
            bottom = Math.max(bottom, network.bottom());
        }
        bottom = addNotes(box, frame, bottom, children);
        for (Box band : box.children(Kind.FENCE_STRIP).toList()) {
            double lowest = children.stream().mapToDouble(Child::bottom).reduce(bottom, Math::max);
            children.add(new Child(FenceBand.of(band, left, width, children, pins.seats()), left, lowest + FOOT));
        }
        return new Laid(box, right + frame.edge, bottom + frame.edge, children, false, top);
    }

    private double addNotes(Box box, Frame frame, double bottom, List<Child> children) {
        List<Laid> notes = box.children(Kind.NOTE).map(this::item).toList();
        children.addAll(pins.loose(notes));
        double x = frame.left;
        double y = bottom + 20;
        double lowest = bottom;
        for (Laid note : pins.free(notes)) {
            children.add(new Child(note, x, y));
            x += note.width() + Sizes.HOST_GAP_X;
            lowest = Math.max(lowest, y + note.height());
        }
        return lowest;
    }

    /// Sites or racks, then everything that stands beside them as one more block.
    private List<Child> blocks(Box box, SwitchRow row, Frame frame, SwitchRow.Top below) {
        List<Box> containers = box.children().stream().filter(child -> child.kind() == Kind.SITE || child.kind() == Kind.RACK).toList();
        List<Laid> loose = Stream.concat(row.elsewhere().stream(), box.children().stream().filter(child -> standsBeside(child) && !row.holds(child)))
                .map(this::item).toList();
        Pins within = box.kind() == Kind.ROOT ? pins : pins.within(box.id(), new Room(frame.left, below.least(), frame.gap, frame.gap));
        List<Laid> sites = box.children(Kind.SITE).map(this::item).toList();
        boolean isTrio = SiteTrio.isOn(box) && !within.isShown() && within.free(sites).size() == sites.size();
        List<Child> trio = isTrio ? SiteTrio.place(box, sites, below.automatic()) : List.of();
        List<Box> inRows = containers.stream().filter(child -> !isTrio || child.kind() != Kind.SITE).toList();
        double top = trio.stream().mapToDouble(site -> site.bottom() + rows(box, frame, 1).rowGap()).max().orElse(below.automatic());
        List<Box> unplanned = inRows.stream().filter(child -> !pins.seats().knows(child.id())).toList();
        Plan plan = plan(box, unplanned, within.free(loose), frame, width -> top + strips(box, width));
        List<Laid> laid = inRows.stream().map(child -> block(child, plan.columns)).toList();
        List<Child> fixed = within.fixed(Stream.concat(laid.stream(), loose.stream()).toList());
        if (within.isShown()) {
            return within.join(fixed, within.free(Stream.concat(laid.stream(), loose.stream()).toList()), new Size(pins.size(box, 0, 0).width() - frame.edge, 0), false);
        }
        List<Child> placed = rows(box, frame, plan.perRow).place(within.free(laid), within.free(loose), columns(plan.columns), frame.left, top, fixed, this::stretched);
        trio.forEach(site -> placed.add(Columns.clear(site, placed)));
        return placed;
    }

    private static Rows rows(Box place, Frame frame, int perRow) {
        return new Rows(perRow, frame.gap + SiteLinkLabels.missingMargin(place), frame.gap + SiteLinkLabels.betweenRows(place) + new Corridors(place).betweenRows(perRow));
    }

    /// Two sites are two rooms, unless only one of them has hosts.
    private static boolean hasTwoRooms(Box place) {
        List<Box> sites = place.children(Kind.SITE).toList();
        return sites.size() == 2 && (sites.getFirst().count(Kind.HOST) == 0) == (sites.getLast().count(Kind.HOST) == 0);
    }

    private static boolean standsBeside(Box child) {
        return switch (child.kind()) {
            case HOST, VM, GROUP, SERVICE, STORAGE, QUORUM_DEVICE, PDU, FENCE_DEVICE -> true;
            case ROOT, SWITCH, SITE_LINK, NETWORK, SITE, RACK, FENCE_STRIP, TRAY, NOTE -> false;
        };
    }

    /// About how high the strips at the foot become at a width.
    private static double strips(Box box, double width) {
        return box.children(Kind.TRAY).mapToDouble(strip -> {
            double perRow = Math.max(1, Math.floor(width / Sizes.VM_WIDTH));
            return Sizes.STRIP_HEADER + FOOT + Math.ceil(strip.children().size() / perRow) * 36;
        }).sum();
    }

    private record Plan(int columns, int perRow, double cost) {
    }

    /// Tries columns of hosts and blocks in a row, and takes what fits the smallest frame of the wanted shape.
    private Plan plan(Box place, List<Box> containers, List<Laid> loose, Frame frame, DoubleUnaryOperator extra) {
        List<List<Box>> stacks = new ArrayList<>(List.of(loose.stream().map(Laid::box).toList()));
        containers.stream().filter(box -> box.kind() == Kind.RACK && !box.folded()).forEach(rack -> stacks.add(rack.children()));
        int usual = stacks.stream().mapToInt(Places::usualColumns).reduce(1, Math::max);
        int most = stacks.stream().mapToInt(this::columnsByHeight).reduce(usual, Math::max);
        int fewest = hasTwoRooms(place) ? 2 : 1;
        Plan best = new Plan(1, fewest, Double.POSITIVE_INFINITY);
        for (int columns = 1; columns <= Math.min(most, MOST_COLUMNS); columns++) {
            List<Size> sizes = new ArrayList<>();
            for (Box container : containers) {
                Laid block = block(container, columns);
                sizes.add(new Size(block.width(), block.height()));
            }
            if (!loose.isEmpty()) {
                sizes.add(columns(columns).size(loose));
            }
            double penalty = Math.pow(COLUMN_PENALTY, Math.max(0, columns - usual));
            for (int perRow = fewest; perRow <= Math.max(fewest, sizes.size()); perRow++) {
                double cost = rows(place, frame, perRow).cost(sizes, extra, frame.shape) * penalty;
                best = cost < best.cost - 1e-9 ? new Plan(columns, perRow, cost) : best;
            }
        }
        return best;
    }

    private static int usualColumns(List<Box> boxes) {
        boolean isCabled = boxes.stream().anyMatch(box -> box.cabling().ports().stream().anyMatch(lead -> lead.to().isPresent()));
        return isCabled ? Math.ceilDiv((int) boxes.stream().filter(box -> box.kind() == Kind.HOST).count(), CABLED_PER_COLUMN) : boxes.size();
    }

    private int columnsByHeight(List<Box> boxes) {
        return (int) Math.ceil(boxes.stream().filter(box -> box.kind() == Kind.HOST).mapToDouble(host -> item(host).height()).sum() / CABLED_HEIGHT);
    }

    private static Columns columns(int count) {
        return new Columns(count, Sizes.HOST_GAP_X, Sizes.HOST_GAP_Y);
    }

    private Laid block(Box box, int columns) {
        return box.kind() == Kind.RACK ? racks.computeIfAbsent(new RackPlan(box.id(), columns), _ -> rack(box, columns)) : item(box);
    }

    /// A rack made as high as its neighbours.
    private Laid stretched(Laid laid, double height) {
        if (laid.box().kind() != Kind.RACK || laid.box().folded() || height <= laid.height()) {
            return laid;
        }
        double down = height - laid.height();
        List<Child> children = laid.children().stream().map(child -> child.laid().box().kind() == Kind.PDU
                ? new Child(child.laid(), child.x(), child.y() + down) : child).toList();
        return new Laid(laid.box(), laid.width(), height, children, false, laid.top());
    }

    private Laid rack(Box rack, int columns) {
        if (rack.folded()) {
            return collapsed(rack, Sizes.RACK_WIDTH);
        }
        List<Box> feeds = rack.children(Kind.PDU).toList();
        SwitchRow row = new SwitchRow(rack, pins.diagram(), RowArrays.NONE);
        List<Laid> inside = Stream.concat(row.elsewhere().stream(),
                rack.children().stream().filter(child -> child.kind() != Kind.PDU && child.kind() != Kind.SWITCH)).map(this::item).toList();
        double foot = feeds.isEmpty() ? Sizes.PADDING : 16 + feeds.size() * (Sizes.BAR + Sizes.BAR_GAP) - Sizes.BAR_GAP + FOOT;
        double header = Sizes.HEADER + Sizes.PADDING;
        SwitchRow.Contents contents = row.contents(header, top -> {
            Pins within = pins.within(rack.id(), new Room(Sizes.GUTTER, top.least() == header ? Sizes.HEADER : top.least(), Sizes.HOST_GAP_X, Sizes.HOST_GAP_Y));
            List<Child> fixed = within.fixed(inside);
            Size shown = within.size(rack, 0, 0);
            return within.isShown() ? within.join(fixed, within.free(inside), new Size(shown.width() - Sizes.PADDING, shown.height() - foot), true)
                    : columns(columns).place(within.free(inside), Sizes.GUTTER, top.automatic(), fixed);
        });
        List<Child> children = new ArrayList<>(contents.boxes());
        double pduWidth = children.stream().filter(child -> child.x() < Sizes.GUTTER + Sizes.HOST_WIDTH).mapToDouble(child -> child.right() - Sizes.GUTTER)
                .reduce(feeds.stream().mapToDouble(feed -> item(feed).width()).max().orElse(0), Math::max);
        double bottom = children.stream().mapToDouble(Child::bottom).max().orElse(contents.top());
        double edge = feeds.isEmpty() ? 0 : Sizes.GUTTER + pduWidth;
        children.addAll(row.above(contents.withPdus(feeds, pduWidth), Sizes.GUTTER, header));
        double right = children.stream().mapToDouble(Child::right).reduce(Math.max(edge, row.trunksEnd(contents, children)), Math::max);
        Size size = pins.size(rack, Math.max(Sizes.RACK_WIDTH, right + Sizes.PADDING), Math.max(Sizes.RACK_LEAST, bottom + foot));
        double y = size.height() - foot + 16;
        for (Box feed : feeds) {
            children.add(new Child(Laid.leaf(feed, pduWidth, Sizes.BAR), Sizes.GUTTER, y));
            y += Sizes.BAR + Sizes.BAR_GAP;
        }
        return new Laid(rack, size.width(), size.height(), children, false, contents.top() == header ? Sizes.HEADER : contents.top());
    }

    /// What has one size, whatever stands beside it.
    private Laid item(Box box) {
        return items.computeIfAbsent(box.id(), _ -> lay(box));
    }

    private Laid lay(Box box) {
        return switch (box.kind()) {
            case HOST -> machines.host(box);
            case VM, GROUP, SERVICE -> Machines.inMachine(box, Sizes.VM_WIDTH, false);
            case STORAGE -> Machines.card(box, Sizes.STORAGE_HEADER + box.rows() * Sizes.LUN_ROW + 2);
            case QUORUM_DEVICE -> Laid.leaf(box, Sizes.VM_WIDTH, 48);
            case FENCE_DEVICE -> Laid.leaf(box, 134, 42);
            case PDU -> Laid.leaf(box, Machines.card(box, 0).width(), Sizes.BAR);
            case SWITCH -> SwitchRow.laid(box);
            case NOTE -> NoteLines.laid(box, pins.storedSize(box));
            case ROOT, SITE_LINK, NETWORK, SITE, RACK, FENCE_STRIP, TRAY -> throw new IllegalStateException(box.kind() + " takes its size from what is around it");
        };
    }

    private Laid strip(Box strip, double width) {
        double least = Sizes.VM_WIDTH;
        int perRow = Math.max(1, (int) ((width + 8) / (least + 8)));
        int count = Math.clamp(strip.children().size(), 1, perRow);
        Pins within = pins.within(strip.id(), new Room(0, Sizes.STRIP_HEADER, 8, 8));
        double cell = strip.children().stream().flatMap(child -> pins.seats().stay(child.id(), strip.id(), Optional.empty()).stream())
                .mapToDouble(Rect::width).findFirst().orElse(Math.clamp(Math.floor((width - (count - 1) * 8) / count), least, least + 26));
        List<Laid> cells = strip.children().stream().map(child -> Machines.inMachine(child, cell, true)).toList();
        List<Child> staying = within.fixed(cells.stream().filter(laid -> within.stay(laid).isPresent()).toList());
        List<Laid> newcomers = cells.stream().filter(laid -> within.stay(laid).isEmpty()).toList();
        List<Child> children = staying.isEmpty() ? new Columns(count, 8, 8).place(newcomers, 0, Sizes.STRIP_HEADER, List.of())
                : new Columns(Math.max(1, (int) ((width + 8) / (cell + 8))), 8, 8).join(staying, newcomers, Sizes.STRIP_HEADER);
        double bottom = children.stream().mapToDouble(Child::bottom).max().orElse(Sizes.STRIP_HEADER);
        return new Laid(strip, children.stream().mapToDouble(Child::right).reduce(width, Math::max), bottom, children, false);
    }
}
