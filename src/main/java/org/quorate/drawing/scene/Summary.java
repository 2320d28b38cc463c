package org.quorate.drawing.scene;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.drawing.shape.Pixels;
import org.quorate.layout.Box;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.BoxId;
import org.quorate.layout.Cable;
import org.quorate.layout.Cabling;
import org.quorate.layout.Lead;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.Term;
import org.quorate.text.Ranges;

/// Creates and recognises the boxes that exist only in the overview. Like the tray, they stand for no object of their own.
///
/// A stack counts alike cards, whose cells lie on it. A bundle card has one port for each switch to which some cards are cabled.
/// Sizes are in pixels.
public final class Summary {
    /// The height of a row of text.
    public static final double ROW = 11;
    public static final double INSET = 2;
    private static final int SMALLEST_CELL = 6;
    private static final int LARGEST_CELL = 13;
    /// The tracks that the mark of a port without a switch takes.
    private static final int OPEN_MARK = 3;

    private final Cards cards;

    Summary(Cards cards) {
        this.cards = cards;
    }

    public static boolean is(Placed placed) {
        return placed.kind() == Kind.TRAY && placed.compact();
    }

    /// Whether a card is reduced to a cell of a stack.
    public static boolean isCell(Placed placed) {
        return placed.compact() && (placed.kind() == Kind.HOST || placed.kind() == Kind.PDU);
    }

    /// Returns `r2n1…20`, or `20 hosts` if the names form no range or the racks are narrow.
    String stackLabel(List<Box> members) {
        List<String> names = members.stream().map(cards::name).toList();
        String count = (members.getFirst().kind() == Kind.HOST ? Term.HOST : Term.PDU).counted(members.size());
        if (cards.detail().depth() == Detail.Depth.RACKS) {
            return count;
        }
        return names.size() == 1 ? names.getFirst() : Ranges.range(names).orElse(count);
    }

    /// Returns `4 × ring0 → sw-1`, `4 → sw-1` or `4 ×`.
    String bundleLabel(Lead bundle) {
        int count = bundle.cables().size();
        String target = bundle.switchName().map(name -> " → " + name).orElse("");
        if (cards.detail().has(Detail.Extra.PORT_NETWORKS)) {
            return count + " × " + String.join(", ", bundle.cables().stream().map(Cable::label).distinct().toList()) + target;
        }
        return cards.detail().depth() == Detail.Depth.RACKS || target.isEmpty() ? count + " ×" : count + target;
    }

    /// @param members cards of one kind, in the order of the design
    Block stack(List<Placed> members) {
        Placed first = members.getFirst();
        List<Box> boxes = members.stream().map(Placed::box).toList();
        Rect world = members.stream().map(Placed::bounds).reduce(Rect::union).orElseThrow();
        double square = Math.ceil(Math.sqrt(members.size() * world.width() / world.height())) * SMALLEST_CELL;
        double width = Math.max(Heading.width(stackLabel(boxes), Heading.NAME), square) + 2 * INSET;
        Box stack = new Box(first.parent().part("stack of " + first.id()), Kind.TRAY, boxes, 1, true);
        return new Block(world, width, height(members.size(), width, SMALLEST_CELL), Block.Spacing.NONE, (area, placed) -> {
            int pitch = LARGEST_CELL;
            while (pitch > SMALLEST_CELL && height(members.size(), area.width(), pitch) > area.height()) {
                pitch--;
            }
            Rect bounds = new Rect(area.x(), area.y(), area.width(), height(members.size(), area.width(), pitch));
            placed.add(new Placed(stack, bounds, first.parent(), true));
            int columns = columns(area.width(), pitch);
            for (int i = 0; i < boxes.size(); i++) {
                double y = area.y() + ROW + 1 + Math.floorDiv(i, columns) * pitch;
                Rect cell = new Rect(area.x() + INSET + i % columns * pitch, y, pitch - 1, pitch - 1);
                placed.add(new Placed(boxes.get(i), cell, first.parent(), true));
            }
        });
    }

    private static int columns(double width, int pitch) {
        return Math.max(1, (int) ((width - 2 * INSET + 1.01) / pitch));
    }

    private static double height(int cells, double width, int pitch) {
        return ROW + 2 + (double) Math.ceilDiv(cells, columns(width, pitch)) * pitch;
    }

    /// Returns the bundle card of some boxes of one place, with the tracks of its trunks on the right. Empty if they have no ports.
    Optional<Block> bundles(BoxId id, List<Placed> cabled) {
        Map<Optional<BoxId>, List<Cable>> byTarget = new LinkedHashMap<>();
        for (Placed card : cabled) {
            for (Lead lead : card.box().cabling().ports()) {
                // A direct cable keeps its own line between its hosts.
                if (!lead.isDirect()) {
                    byTarget.computeIfAbsent(lead.to(), _ -> new ArrayList<>()).addAll(lead.cables());
                }
            }
        }
        if (byTarget.isEmpty()) {
            return Optional.empty();
        }
        List<Lead> bundles = new ArrayList<>();
        byTarget.forEach((to, cables) -> bundles.add(new Lead(to, cables)));
        // The mark of open ports is clear of the trunks only below them.
        bundles.sort(Comparator.comparing(bundle -> bundle.to().isEmpty()));
        double width = bundles.stream().mapToDouble(bundle -> Heading.width(bundleLabel(bundle), Heading.DETAIL)).max().orElseThrow() + 6;
        Box card = new Box(id, Kind.TRAY, List.of(), 0, true, new Cabling(bundles, List.of(), 0, 0, 0), false);
        Placed first = cabled.getFirst();
        Block block = new Block(first.bounds(), width, bundles.size() * ROW, Block.Spacing.NONE, (area, placed) -> placed
                .add(new Placed(card, new Rect(area.right() - width, area.y(), width, area.height()), first.parent(), true)));
        int tracks = byTarget.containsKey(Optional.<BoxId>empty()) ? Math.max(OPEN_MARK, bundles.size()) : bundles.size();
        return Optional.of(block.withCorridor((tracks + 1) * Pixels.TRACK));
    }
}
