package org.quorate.layout;

import java.util.ArrayList;
import java.util.Comparator;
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

    private final Proportions proportions;
    private final Pins pins;
    private final Machines machines;
    private final Map<BoxId, Laid> items = new HashMap<>();

    Places(Diagram diagram, PreviousPositions seats, Proportions proportions) {
        this.proportions = proportions;
        pins = new Pins(diagram, seats, BoxId.ROOT, new Room(Double.NEGATIVE_INFINITY, Double.NEGATIVE_INFINITY, Sizes.SITE_GAP, Sizes.SITE_GAP));
        machines = new Machines(pins);
    }

    Laid root(Box root) {
        long largeSites = root.children(Kind.SITE).filter(site -> site.count(Kind.HOST) > 1).count();
        root.children(Kind.SITE).forEach(site -> items.put(site.id(), site(site, proportions.shape() / Math.clamp(largeSites, 1, 2))));
        return container(root, new Frame(0, 6, 0, Sizes.SITE_GAP, proportions.shape()));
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

    /// Switches on top (of the canvas, where anything can stand anywhere, above all else), then racks (or sites) side by side and what
    /// stands beside them, then the tray, the list of networks, notes and fence devices.
    private Laid container(Box box, Frame frame) {
        SwitchRow row = new SwitchRow(box, pins.diagram());
        SwitchRow.Contents contents = row.contents(frame.top, top -> blocks(box, row.elsewhere(), frame, top));
        List<Child> children = new ArrayList<>(contents.boxes());
        boolean canvas = box.kind() == Kind.ROOT;
        double top = canvas ? children.stream().mapToDouble(Child::y).min().orElse(contents.top()) : contents.top();
        boolean hasRows = children.stream().anyMatch(child -> child.y() > top && child.laid().box().kind() == Kind.RACK);
        double corridor = hasRows && !canvas ? box.cabling().tracks() * Cabling.TRACK : 0;
        double contentsRight = children.stream().mapToDouble(Child::right).max().orElse(frame.left + 256) + corridor;
        children.addAll(row.above(contents, frame.left, frame.top + top - contents.top()));
        children.addAll(SiteLinkLabels.of(box, children));
        double left = canvas ? children.stream().mapToDouble(Child::x).min().orElse(frame.left) : frame.left;
        double right = Math.max(children.stream().mapToDouble(Child::right).reduce(contentsRight, Math::max), pins.size(box, 0, 0).width() - frame.edge);
        double width = right - left;
        double bottom = children.stream().mapToDouble(Child::bottom).max().orElse(top);
        for (Box strip : box.children(Kind.TRAY).toList()) {
            Child child = new Child(strip(strip, width), left, bottom + FOOT);
            children.add(child);
            bottom = child.bottom();
        }
        for (Child network : NetworkList.of(box, new Rect(left, bottom + 2 * FOOT, width, 0))) {
            children.add(network);
            bottom = network.bottom();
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
    private List<Child> blocks(Box box, List<Box> switches, Frame frame, SwitchRow.Top below) {
        double top = below.automatic();
        List<Box> containers = box.children().stream().filter(child -> child.kind() == Kind.SITE || child.kind() == Kind.RACK).toList();
        List<Laid> loose = Stream.concat(switches.stream(), box.children().stream().filter(Places::standsBeside)).map(this::item).toList();
        Pins within = box.kind() == Kind.ROOT ? pins : pins.within(box.id(), new Room(frame.left, below.least(), frame.gap, frame.gap));
        Optional<Box> upper = upperSite(box).filter(site -> !within.isShown() && !within.free(List.of(item(site))).isEmpty());
        List<Box> inRows = containers.stream().filter(child -> upper.filter(site -> site.id().equals(child.id())).isEmpty()).toList();
        double labels = box.children(Kind.SITE_LINK).findAny().isPresent() ? NetworkBoxes.SITE_LINK_HEIGHT + CablingPlan.SITE_LINK_LEG : 0;
        double rowGap = frame.gap + labels + box.cabling().tracks() * Cabling.TRACK;
        double rowsTop = top + upper.map(site -> item(site).height() + frame.gap).orElse(0.0);
        List<Box> unplanned = inRows.stream().filter(child -> !pins.seats().knows(child.id())).toList();
        Plan plan = plan(unplanned, within.free(loose), frame, rowGap, width -> rowsTop + strips(box, width));
        List<Laid> laid = inRows.stream().map(child -> block(child, plan.columns)).toList();
        List<Child> fixed = within.fixed(Stream.concat(laid.stream(), loose.stream()).toList());
        if (within.isShown()) {
            return within.join(fixed, within.free(Stream.concat(laid.stream(), loose.stream()).toList()), new Size(pins.size(box, 0, 0).width() - frame.edge, 0), false);
        }
        List<Child> placed = new Rows(upper.isPresent() ? Math.max(2, plan.perRow) : plan.perRow, frame.gap, rowGap)
                .place(within.free(laid), within.free(loose), columns(plan.columns), frame.left, rowsTop, fixed, this::stretched);
        upper.ifPresent(site -> placed.add(Columns.clear(aboveTheGap(item(site), placed, top), placed)));
        return placed;
    }

    /// Of three linked sites, the smallest is above the two others, so that each pair faces the other.
    private static Optional<Box> upperSite(Box place) {
        List<Box> sites = place.children(Kind.SITE).toList();
        return sites.size() == 3 && place.children(Kind.SITE_LINK).findAny().isPresent()
                ? sites.reversed().stream().min(Comparator.comparingInt(site -> site.count(Kind.HOST))) : Optional.empty();
    }

    private static Child aboveTheGap(Laid site, List<Child> others, double top) {
        Child first = others.stream().filter(child -> child.laid().box().kind() == Kind.SITE).findFirst().orElseThrow();
        double gap = first.right() + (Sizes.SITE_GAP - first.laid().box().cabling().margin()) / 2;
        return new Child(site, Math.floor(gap - (site.width() - site.box().cabling().margin()) / 2), top);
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

    /// Tries columns of hosts and blocks in a row, and takes what comes nearest to the shape of a screen.
    private Plan plan(List<Box> containers, List<Laid> loose, Frame frame, double rowGap, DoubleUnaryOperator extra) {
        int most = Math.max(mostColumns(loose.stream().map(Laid::box).toList()),
                containers.stream().filter(box -> !box.folded()).mapToInt(rack -> mostColumns(rack.children())).max().orElse(1));
        Plan best = new Plan(1, 1, Double.POSITIVE_INFINITY);
        for (int columns = 1; columns <= Math.clamp(most, 1, MOST_COLUMNS); columns++) {
            List<Size> sizes = new ArrayList<>();
            for (Box container : containers) {
                Laid block = block(container, columns);
                sizes.add(new Size(block.width(), block.height()));
            }
            if (!loose.isEmpty()) {
                sizes.add(columns(columns).size(loose));
            }
            for (int perRow = 1; perRow <= Math.max(1, sizes.size()); perRow++) {
                double cost = new Rows(perRow, frame.gap, rowGap).cost(sizes, extra, frame.shape);
                best = cost < best.cost - 1e-9 ? new Plan(columns, perRow, cost) : best;
            }
        }
        return best;
    }

    private int mostColumns(List<Box> boxes) {
        boolean isCabled = boxes.stream().anyMatch(box -> box.cabling().ports().stream().anyMatch(lead -> lead.to().isPresent()));
        return isCabled ? Math.ceilDiv((int) boxes.stream().filter(box -> box.kind() == Kind.HOST).count(), proportions.cabledPerColumn())
                : boxes.size();
    }

    private static Columns columns(int count) {
        return new Columns(count, Sizes.HOST_GAP_X, Sizes.HOST_GAP_Y);
    }

    private Laid block(Box box, int columns) {
        return box.kind() == Kind.RACK ? rack(box, columns) : item(box);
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
        SwitchRow row = new SwitchRow(rack, pins.diagram());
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
        double right = children.stream().mapToDouble(Child::right).reduce(edge, Math::max);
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
            case NOTE -> Laid.leaf(box, 184, Math.max(60, 32 + box.rows() * Sizes.NOTE_LINE));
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
