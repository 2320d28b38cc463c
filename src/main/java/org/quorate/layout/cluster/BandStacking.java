package org.quorate.layout.cluster;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.nodes.Node;
import org.quorate.layout.Rect;
import org.quorate.layout.cluster.ClusterLayout.Caption;
import org.quorate.layout.cluster.ClusterLayout.Frame;
import org.quorate.layout.cluster.ClusterLayout.Row;
import org.quorate.layout.cluster.ClusterLayout.Spot;
import org.quorate.layout.cluster.ClusterOutline.Column;
import org.quorate.model.Diagram.Point;

/// Computes a [ClusterLayout]. In each band, the members, guest nodes and remote nodes are stacked outwards from the links.
final class BandStacking {

    private static final double MEMBER = 58;
    private static final double GAP = 8;
    private static final double PADDING = 10;
    private static final double TITLE = 28;
    private static final double TO_LINKS = 42;
    private static final double BETWEEN_BANDS = 28;
    /// A longer stack continues beside itself.
    private static final int STACK = 9;
    private static final Tier GUESTS = new Tier(26, 31, 14, 23);
    private static final Tier REMOTES = new Tier(46, 58, 7, 14);

    private final int links;
    private final double width;
    private final List<Spot> spots = new ArrayList<>();
    private final List<Row> rows = new ArrayList<>();
    private final List<Frame> frames = new ArrayList<>();
    private final List<Caption> captions = new ArrayList<>();

    /// @param trunk  the distance of the connections from the member's left edge
    /// @param indent the same for the boxes
    private record Tier(double height, double pitch, double trunk, double indent) {

        static final double LEAD = 18;

        double depth(Stream<List<NodeBox>> stacks) {
            int most = stacks.mapToInt(BandStacking::length).max().orElse(0);
            return most == 0 ? 0 : LEAD + (most - 1) * pitch + height;
        }
    }

    /// The distances from the members' inner edge at which the parts of a row end.
    private record Depths(double guests, double frame, double remotes) {

        static Depths of(List<Column> row) {
            double guests = MEMBER + GUESTS.depth(row.stream().map(Column::guests));
            double frame = guests + (row.getFirst().place().isPresent() ? TITLE + 6 : 0);
            return new Depths(guests, frame, frame + REMOTES.depth(row.stream().map(Column::remotes)));
        }
    }

    /// Converts distances from the members' inner edge to positions.
    private record Side(double edge, boolean above) {

        double y(double distance) {
            return above ? edge - distance : edge + distance;
        }

        Rect rect(double x, double distance, double across, double height) {
            return new Rect(x, y(above ? distance + height : distance), across, height);
        }
    }

    BandStacking(int links, double width) {
        this.links = links;
        this.width = width;
    }

    private static int breadth(List<NodeBox> stack) {
        return Math.clamp(Math.ceilDiv(stack.size(), STACK), 1, ClusterOutline.MOST_PER_ROW);
    }

    private static int length(List<NodeBox> stack) {
        return Math.ceilDiv(stack.size(), breadth(stack));
    }

    ClusterLayout layout(ClusterOutline outline) {
        List<Double> cuts = new ArrayList<>();
        double y = outline.rows().isEmpty() ? 0 : -Depths.of(outline.rows().getFirst()).remotes();
        for (int i = 0; i < outline.rows().size(); i += 2) {
            cuts.add(y);
            y = band(outline.rows().subList(i, Math.min(i + 2, outline.rows().size())), y) + BETWEEN_BANDS;
        }
        if (!outline.notConnected().isEmpty()) {
            cuts.add(y);
            y = notConnected(outline.notConnected(), y) + BETWEEN_BANDS;
        }
        cuts.add(y);
        double right = spots.stream().mapToDouble(spot -> spot.bounds().right()).max().orElse(0) + PADDING;
        List<Rect> bands = IntStream.range(1, cuts.size())
                .mapToObj(i -> new Rect(0, cuts.get(i - 1) - BETWEEN_BANDS / 2, right, cuts.get(i) - cuts.get(i - 1))).toList();
        return new ClusterLayout(List.copyOf(spots), List.copyOf(rows), List.copyOf(frames), List.copyOf(captions), bands, right);
    }

    /// Returns where the band ends.
    private double band(List<List<Column>> pair, double top) {
        double[] lefts = lefts(pair);
        double edge = top + Depths.of(pair.getFirst()).remotes();
        double lastLink = edge + TO_LINKS + (links - 1) * ClusterLayout.LINK_PITCH;
        row(pair.getFirst(), lefts, new Side(edge, true), edge + TO_LINKS);
        if (pair.size() == 1) {
            // The quorum device needs this room beside a single link.
            return Math.max(lastLink + PADDING, edge + 2 * TO_LINKS);
        }
        row(pair.getLast(), lefts, new Side(lastLink + TO_LINKS, false), edge + TO_LINKS);
        return lastLink + TO_LINKS + Depths.of(pair.getLast()).remotes();
    }

    /// Both rows share their columns, so that their lines to the links never coincide.
    private double[] lefts(List<List<Column>> pair) {
        double[] lefts = new double[ClusterOutline.MOST_PER_ROW + 1];
        lefts[0] = ClusterLayout.LEFT + PADDING;
        for (int i = 0; i < ClusterOutline.MOST_PER_ROW; i++) {
            for (List<Column> row : pair) {
                if (i < row.size()) {
                    double gap = i + 1 < row.size() && endsPlace(row, i) ? GAP + 2 * PADDING : GAP;
                    lefts[i + 1] = Math.max(lefts[i + 1], lefts[i] + span(row.get(i)) + gap);
                }
            }
        }
        return lefts;
    }

    private double span(Column column) {
        return Math.max(breadth(column.guests()), breadth(column.remotes())) * (width + GAP) - GAP;
    }

    private static boolean endsPlace(List<Column> row, int index) {
        return index + 1 == row.size() || !row.get(index).place().equals(row.get(index + 1).place());
    }

    private void row(List<Column> row, double[] lefts, Side side, double firstLink) {
        Depths depths = Depths.of(row);
        List<Spot> members = new ArrayList<>();
        double start = lefts[0];
        for (int i = 0; i < row.size(); i++) {
            Column column = row.get(i);
            members.add(new Spot(column.member(), side.rect(lefts[i], 0, width, MEMBER), List.of()));
            spots.add(members.getLast());
            stack(column.guests(), GUESTS, lefts[i], MEMBER, side);
            stack(column.remotes(), REMOTES, lefts[i], depths.frame(), side);
            if (column.place().isPresent() && endsPlace(row, i)) {
                Rect bounds = side.rect(start - PADDING, -PADDING, lefts[i] + span(column) - start + 2 * PADDING, depths.frame() + PADDING);
                frames.add(new Frame(column.place().get(), bounds, side.rect(start + 18, depths.frame() - TITLE, width - 12, TITLE)));
                start = lefts[i + 1];
            }
        }
        rows.add(new Row(List.copyOf(members), side.above(), firstLink));
        caption(Node.Kind.CLUSTER, 0, MEMBER, side);
        caption(Node.Kind.GUEST, MEMBER + Tier.LEAD, depths.guests(), side);
        caption(Node.Kind.REMOTE, depths.frame() + Tier.LEAD, depths.remotes(), side);
    }

    private void caption(Node.Kind kind, double from, double to, Side side) {
        if (to > from) {
            captions.add(new Caption(Optional.of(kind), side.y((from + to) / 2)));
        }
    }

    private void stack(List<NodeBox> boxes, Tier tier, double left, double base, Side side) {
        Point origin = new Point(left + tier.trunk(), side.y(MEMBER));
        if (boxes.size() == 1 && tier.equals(REMOTES)) {
            spots.add(new Spot(boxes.getFirst(), side.rect(left, base + Tier.LEAD, width, tier.height()),
                    List.of(origin, new Point(origin.x(), side.y(base + Tier.LEAD)))));
            return;
        }
        int length = length(boxes);
        for (int first = 0; first < boxes.size(); first += length) {
            double x = left + Math.floorDiv(first, length) * (width + GAP);
            List<NodeBox> outwards = outwards(boxes.subList(first, Math.min(first + length, boxes.size())), side);
            for (int i = 0; i < outwards.size(); i++) {
                Rect bounds = side.rect(x + tier.indent(), base + Tier.LEAD + i * tier.pitch(), width - tier.indent(), tier.height());
                double fork = side.y(base + GAP);
                spots.add(new Spot(outwards.get(i), bounds, Stream.of(origin, new Point(origin.x(), fork),
                        new Point(x + tier.trunk(), fork),
                        new Point(x + tier.trunk(), bounds.centerY()), new Point(bounds.x(), bounds.centerY())).distinct().toList()));
            }
        }
    }

    /// Names read downwards on both sides. Arrivals and folds are next to the member, where they stay in view.
    private static List<NodeBox> outwards(List<NodeBox> boxes, Side side) {
        Set<NodeActivity> arriving = EnumSet.of(NodeActivity.STARTING, NodeActivity.ARRIVED, NodeActivity.RECONNECTED);
        return (side.above() ? boxes.reversed() : boxes).stream()
                .sorted(Comparator.comparing((NodeBox box) -> !arriving.contains(box.first().activity()))
                        .thenComparing(box -> !box.isFold()))
                .toList();
    }

    /// Returns where the row ends.
    private double notConnected(List<NodeBox> boxes, double top) {
        captions.add(new Caption(Optional.empty(), top + REMOTES.height() / 2));
        int across = Math.max(ClusterOutline.MOST_PER_ROW / 2, rows.stream().mapToInt(row -> row.members().size()).max().orElse(0));
        for (int i = 0; i < boxes.size(); i++) {
            double height = (boxes.get(i).kind() == Node.Kind.GUEST ? GUESTS : REMOTES).height();
            spots.add(new Spot(boxes.get(i), new Rect(ClusterLayout.LEFT + PADDING + i % across * (width + GAP),
                    top + Math.floorDiv(i, across) * REMOTES.pitch() + (REMOTES.height() - height) / 2, width, height), List.of()));
        }
        return spots.getLast().bounds().centerY() + REMOTES.height() / 2;
    }
}
