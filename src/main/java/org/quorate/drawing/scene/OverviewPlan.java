package org.quorate.drawing.scene;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.nodes.MachineRole;
import org.quorate.drawing.shape.Pixels;
import org.quorate.drawing.state.ChangeList;
import org.quorate.layout.Arrangement;
import org.quorate.layout.Box;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;

/// Plans the overview for one [Detail]: the least size of each site and rack, with room for all names and lines. Sizes are in pixels.
///
/// A place has its name at the top, then its switches, then its contents as they lie at the detailed level. The cables of its cards end
/// on one bundle card above or beside them.
final class OverviewPlan {
    static final BoxId CHANGES = BoxId.ROOT.part("changes");
    /// The space between the places and the list of changes, through which trunks and arrows pass.
    private static final double BEFORE_CHANGES = 16;
    private static final double PADDING = 3;
    /// The space left of the hosts for power lines, fencing lines and the arrows of a what-if.
    private static final double GUTTER = 18;
    /// The visible part of a site link beside its label.
    private static final double LEG = 3 * Pixels.TRACK;
    /// The contents of a place grow to at most this multiple of their natural size.
    private static final double MOST_GROWTH = 1.3;
    /// The lines of a place seldom all pass one point. If they do, the router narrows the tracks.
    private static final int MOST_TRACKS = 10;

    private final Arrangement arrangement;
    private final Cards cards;
    private final Summary summary;
    private final boolean isNarrow;
    private final boolean isLow;
    private final Optional<Block> root;
    /// The size of the list of changes, which is to the right of everything.
    private final Optional<Rect> list;

    /// @param isLow whether bundle cards are beside the cards, which saves height and costs width
    /// @param changes empty if the picture has no such list
    OverviewPlan(Arrangement arrangement, Cards cards, boolean isLow, ChangeList changes) {
        this.isLow = isLow;
        this.arrangement = arrangement;
        this.cards = cards;
        summary = new Summary(cards);
        isNarrow = cards.detail().depth() == Detail.Depth.RACKS;
        root = arrangement.find(BoxId.ROOT).flatMap(this::contents);
        list = changes.isEmpty() ? Optional.empty() : Optional.of(new Rect(0, 0, changes.width(), changes.height()));
    }

    Arrangement arrangement() {
        return arrangement;
    }

    Cards cards() {
        return cards;
    }

    /// Returns the least zoom at which the plan fits a canvas into which the detailed layout just fits.
    ///
    /// @param shape the ratio of the canvas's width to its height
    double leastZoom(double shape) {
        Rect all = arrangement.bounds();
        double width = Math.max(all.width(), all.height() * shape);
        double height = Math.max(all.height(), all.width() / shape);
        return root.map(block -> Math.max(width(block) / width, height(block) / height)).orElse(0.0);
    }

    private double width(Block places) {
        return places.width() + besidePlaces();
    }

    private double height(Block places) {
        return Math.max(places.height(), list.map(Rect::height).orElse(0.0));
    }

    private double besidePlaces() {
        return list.map(size -> BEFORE_CHANGES + size.width()).orElse(0.0);
    }

    /// Whether its height, and not its width, sets its least zoom.
    boolean isTallerThan(double shape) {
        return root.filter(block -> width(block) < shape * block.height()).isPresent();
    }

    /// Returns the boxes directly in places, each after the box around it.
    List<Placed> boxes(double zoom) {
        List<Placed> boxes = new ArrayList<>();
        Rect all = arrangement.bounds().scaled(zoom);
        root.ifPresent(block -> {
            double width = Math.max(width(block), all.width());
            double height = Math.max(block.height(), all.height());
            double left = all.centerX() - width / 2;
            block.fill(new Rect(left, all.centerY() - height / 2, width - besidePlaces(), height), boxes);
            list.map(size -> size.moved(left + width - size.width(), all.centerY() - size.height() / 2))
                    .ifPresent(bounds -> boxes.add(new Placed(new Box(CHANGES, Kind.TRAY, List.of(), 0, true), bounds, BoxId.ROOT, true)));
        });
        return boxes;
    }

    private static double corridor(int tracks) {
        return tracks == 0 ? 0 : (Math.min(tracks, MOST_TRACKS) + 1) * Pixels.TRACK;
    }

    private Block place(Placed place) {
        Heading heading = cards.heading(place);
        Optional<Block> contents = contents(place);
        double padding = isNarrow ? PADDING - 1 : PADDING;
        boolean hasGutter = cards.detail().names(Kind.HOST) || cards.changed().named().contains(place.id());
        double left = hasGutter && place.box().children(Kind.HOST).findAny().isPresent() ? GUTTER : padding;
        int tracks = place.box().cabling().tracks();
        boolean hasUplinks = place.box().children(Kind.SWITCH).anyMatch(device -> !device.cabling().links().isEmpty());
        double top = heading.height() + (hasUplinks && !isNarrow ? Pixels.TRACK : 0);
        double width = Math.max(heading.width() + corridor(leaving(place)), contents.map(Block::width).orElse(0.0) + left + padding);
        double height = top + contents.map(Block::height).orElse(0.0) + padding;
        return new Block(place.bounds(), width, height, tracks > 0 ? Block.Spacing.CABLES : Block.Spacing.NONE, (area, boxes) -> {
            boxes.add(place.at(area));
            Rect inner = new Rect(area.x() + left, area.y() + top, area.width() - left - padding, area.height() - top - padding);
            contents.ifPresent(block -> {
                Rect natural = block.world().mapped(place.bounds(), area);
                block.fill(new Rect(inner.x(), inner.y(), limited(inner.width(), block.width(), natural.width()),
                        limited(inner.height(), block.height(), natural.height())), boxes);
            });
        });
    }

    private static double limited(double room, double least, double natural) {
        return Math.min(room, Math.max(least, natural) * MOST_GROWTH);
    }

    /// Returns the number of tracks that pass the name of a place. The trunks of its own switches stay inside.
    private static int leaving(Placed place) {
        long own = place.box().children(Kind.SWITCH).filter(device -> device.cabling().tracks() == 0).count();
        return (int) Math.max(0, place.box().cabling().tracks() - own);
    }

    private Optional<Block> contents(Placed place) {
        double corridor = corridor(place.box().cabling().tracks());
        List<Placed> switches = new ArrayList<>();
        List<Placed> loose = new ArrayList<>();
        List<Block> blocks = new ArrayList<>();
        for (Placed box : arrangement.children(place.id())) {
            switch (box.kind()) {
                case SWITCH -> switches.add(box);
                case HOST, STORAGE, PDU -> loose.add(box);
                case SITE, RACK -> blocks.add(box.isClosed() ? withBundles(box.id(), List.of(box), row(withoutPorts(box))) : place(box));
                case SITE_LINK -> blocks.add(cards.block(box).limited(Pixels.SLOT, 2).with(Block.Spacing.SITE_LINK));
                case NETWORK -> blocks.add(cards.block(box).limited(Double.MAX_VALUE, 1));
                case QUORUM_DEVICE -> blocks.add(row(box));
                case NOTE -> {
                    if (NoteSpace.ground(box, arrangement).isEmpty()) {
                        blocks.add(cards.block(box));
                    }
                }
                default -> blocks.add(cards.block(box));
            }
        }
        boolean hasPlaces = blocks.stream().anyMatch(block -> block.spacing() == Block.Spacing.CABLES);
        if (!loose.isEmpty()) {
            blocks.add(withBundles(place.id(), loose, cards(loose)));
        }
        Optional<Block> body = blocks.isEmpty() ? Optional.empty() : Optional.of(body(place, blocks, corridor));
        if (switches.isEmpty()) {
            // Trunks between the racks pass above them.
            return body.map(block -> hasPlaces && place.kind() != Kind.ROOT ? block.below(corridor) : block);
        }
        Block head = switches(switches, body.map(Block::world), corridor, hasPlaces);
        return Optional.of(body.map(block -> head.above(block, isNarrow && !hasPlaces ? Pixels.TRACK : corridor + 2)).orElse(head));
    }

    private Block body(Placed place, List<Block> blocks, double corridor) {
        Block body = Slices.inRows(blocks, (first, second, isRow) -> {
            boolean hasLink = first.spacing() == Block.Spacing.SITE_LINK || second.spacing() == Block.Spacing.SITE_LINK;
            boolean hasTrunks = second.spacing() == Block.Spacing.CABLES && (!isRow || place.kind() == Kind.ROOT);
            return Math.max(hasLink ? LEG : Pixels.TRACK, hasTrunks ? corridor : 0);
        });
        // The trunks of a lower row pass the upper rows on the right.
        List<Rect> cabled = blocks.stream().filter(block -> block.spacing() == Block.Spacing.CABLES).map(Block::world).toList();
        double highestFoot = cabled.stream().mapToDouble(Rect::bottom).min().orElse(0);
        boolean hasRows = cabled.stream().anyMatch(bounds -> bounds.y() >= highestFoot);
        return hasRows && place.kind() != Kind.ROOT ? body.withCorridor(corridor) : body;
    }

    /// @param below the other contents of the place, above which the switches keep their position
    private Block switches(List<Placed> switches, Optional<Rect> below, double corridor, boolean hasPlaces) {
        List<Block> blocks = switches.stream().map(cards::block).toList();
        if (isNarrow && !hasPlaces) {
            return Slices.column(blocks, 1).withCorridor(corridor);
        }
        Block rows = Slices.inRows(blocks.stream().map(block -> block.limited(Pixels.SLOT, 0)).toList(),
                (_, _, isRow) -> isRow ? 3 * Pixels.TRACK : Math.max(corridor, Pixels.TRACK));
        Rect across = below.map(rows.world()::union).orElse(rows.world());
        Block head = new Block(rows.world(), rows.width(), rows.height(), Block.Spacing.NONE, (area, boxes) -> {
            Rect at = Slices.atLeast(rows, rows.world().mapped(across, area), area);
            rows.fill(new Rect(at.x(), area.y(), at.width(), area.height()), boxes);
        });
        return head.withCorridor(corridor);
    }

    private Block withBundles(BoxId owner, List<Placed> cabled, Block block) {
        return summary.bundles(owner.part("cables"), cabled)
                .map(card -> (isLow ? block.leftOf(card, 2) : card.above(block, 2)).with(Block.Spacing.CABLES)).orElse(block);
    }

    private static Placed withoutPorts(Placed box) {
        return new Placed(box.box().withoutPorts(), box.bounds(), box.parent(), box.compact());
    }

    private Block row(Placed box) {
        return cards.block(box).limited(Double.MAX_VALUE, 5);
    }

    /// The cards of a kind without names form a stack, below which those that have changed keep theirs.
    private Block cards(List<Placed> loose) {
        List<Block> blocks = new ArrayList<>();
        for (Kind kind : List.of(Kind.HOST, Kind.STORAGE, Kind.PDU)) {
            List<Placed> counted = new ArrayList<>();
            List<Block> named = new ArrayList<>();
            for (Placed card : loose.stream().filter(box -> box.kind() == kind).map(OverviewPlan::withoutPorts).toList()) {
                if (cards.isNamed(card.box())) {
                    named.add(kind == Kind.HOST ? cards.block(card) : row(card));
                } else {
                    counted.add(card);
                }
            }
            if (counted.isEmpty()) {
                blocks.addAll(named);
            } else {
                List<Block> rows = new ArrayList<>(stacks(counted));
                if (!named.isEmpty()) {
                    rows.add(Slices.inColumns(named, (_, _, _) -> 2));
                }
                blocks.add(Slices.column(rows, 2));
            }
        }
        return Slices.inColumns(blocks, (_, _, isRow) -> isRow ? Pixels.TRACK : 2);
    }

    /// Returns a stack for each role, with its members in the order of the design. Narrow racks have one for all roles.
    private List<Block> stacks(List<Placed> members) {
        Map<BoxId, Integer> order = new HashMap<>();
        arrangement.find(members.getFirst().parent()).orElseThrow().box().children().forEach(box -> order.put(box.id(), order.size()));
        Map<Optional<MachineRole>, List<Placed>> byRole = new LinkedHashMap<>();
        for (Placed card : members.stream().sorted(Comparator.comparingInt(each -> order.getOrDefault(each.id(), 0))).toList()) {
            byRole.computeIfAbsent(isNarrow ? Optional.empty() : cards.role(card), _ -> new ArrayList<>()).add(card);
        }
        return byRole.values().stream().map(summary::stack).toList();
    }
}
