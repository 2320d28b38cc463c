package org.quorate.drawing.scene;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.quorate.analysis.nodes.MachineRole;
import org.quorate.analysis.nodes.Node;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.shape.Font.Weight;
import org.quorate.drawing.shape.Pixels;
import org.quorate.layout.Arrangement;
import org.quorate.layout.Box;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.BoxId;
import org.quorate.layout.Lead;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.Term;
import org.quorate.text.Count;

/// Sizes the boxes in places, and lays out their contents, for one [Detail] below the detailed level. Sizes are in pixels.
final class Cards {
    private static final Font HOST_NAME = Font.text(11, Weight.SEMI_BOLD);
    private static final Font PLACE_NAME = Font.text(10.5, Weight.SEMI_BOLD);
    /// The space beside a name that has no icon or mark.
    private static final double BESIDE_NAME = 4;
    private static final double BEFORE_NAME = Pixels.PADDING + Pixels.SLOT;
    private static final double INNER_PADDING = 2;
    /// With large names: the name of a host, the space before and after it, the height of its row, and the padding of its contents.
    private static final Font LARGE_HOST_NAME = Font.text(13.5, Weight.SEMI_BOLD);
    private static final double LARGE_BEFORE = 29;
    private static final double LARGE_AFTER = 2 * Pixels.SLOT + 9;
    private static final double LARGE_HOST_HEADER = 23;
    private static final double LARGE_PADDING = 5;
    /// What a row gains for a large name.
    private static final double LARGE_ROW = 3;
    /// The contents of a box grow to at most this multiple of their least height.
    private static final double MOST_GROWTH = 1.4;

    private final Arrangement arrangement;
    private final Directory directory;
    private final ChangedBoxes changed;
    private final Detail detail;
    private final Map<BoxId, Optional<Block>> contents = new ConcurrentHashMap<>();

    Cards(Arrangement arrangement, Directory directory, ChangedBoxes changed, Detail detail) {
        this.arrangement = arrangement;
        this.directory = directory;
        this.changed = switch (detail.changes()) {
            case EXPLAINED -> changed;
            case RECEIVED -> changed.withTagsOf(changed.receivers());
            case NAMED -> changed.withTagsOf(Set.of());
            case MARKED -> ChangedBoxes.NONE;
        };
        this.detail = detail;
    }

    Detail detail() {
        return detail;
    }

    ChangedBoxes changed() {
        return changed;
    }

    boolean isNamed(Box box) {
        return detail.names(box.kind()) || changed.named().contains(box.id());
    }

    String name(Box box) {
        return directory.name(box);
    }

    String noteText(Placed note) {
        return NoteSpace.text(directory.noteText(note.box()), detail);
    }

    Optional<MachineRole> role(Placed card) {
        return card.id().element().filter(_ -> card.kind() == Kind.HOST).map(id -> directory.role(id));
    }

    Heading heading(Placed box) {
        Heading plain = isLarge() ? large(box, small(box)) : small(box);
        if (detail.has(Detail.Extra.OTHER_ROLES) && (box.kind() == Kind.STORAGE || box.kind() == Kind.QUORUM_DEVICE)) {
            return plain.withRole(box.kind() == Kind.STORAGE ? "storage" : Directory.voteWords(directory.deviceVotes()));
        }
        boolean isMachine = box.kind() == Kind.HOST || (box.kind() == Kind.VM && changed.move(box.id()).isEmpty());
        return isMachine && detail.statesVotes() ? withRole(box, plain) : plain;
    }

    private Heading withRole(Placed machine, Heading plain) {
        Optional<Node> node = directory.fencedNode(machine.box());
        if (machine.kind() == Kind.VM && node.isEmpty()) {
            MachineRole role = directory.role(machine.box());
            return detail.has(Detail.Extra.OTHER_ROLES) ? plain.withRole(isLarge() ? role.term() : Directory.shortTerm(role)) : plain;
        }
        // A VM that is a node has a shield, unless it is only one row.
        Heading first = machine.kind() == Kind.HOST || machine.compact() ? plain
                : new Heading(plain.name(), plain.font(), plain.remark(), plain.left(), 2 * Pixels.SLOT + 2, Pixels.HOST_HEADER + 1);
        if (detail.has(Detail.Extra.VOTES) || machine.compact()) {
            return first.withRole(node.map(directory::voteWords).orElse(""));
        }
        return first.withRoleLine(directory.roleLine(machine.box(), detail.has(Detail.Extra.SHORT_ROLES)));
    }

    private boolean isLarge() {
        return detail.has(Detail.Extra.LARGE_NAMES);
    }

    private static Heading large(Placed box, Heading small) {
        return switch (box.kind()) {
            case HOST -> new Heading(small.name(), LARGE_HOST_NAME, small.remark(), LARGE_BEFORE, LARGE_AFTER, LARGE_HOST_HEADER);
            case ROOT, NOTE, TRAY, FENCE_STRIP, FENCE_DEVICE -> small;
            case SITE, RACK, VM, GROUP, SERVICE, STORAGE, QUORUM_DEVICE, PDU, NETWORK, SWITCH, SITE_LINK -> new Heading(small.name(),
                    small.font().withSize(Heading.LARGE), small.remark(), small.left() + 1, small.right(), small.height() + LARGE_ROW);
        };
    }

    private Heading small(Placed box) {
        String name = name(box.box());
        return switch (box.kind()) {
            case SITE, RACK -> {
                boolean isNarrow = detail.depth() == Detail.Depth.RACKS;
                double left = detail.isOverview() ? BESIDE_NAME : BEFORE_NAME;
                yield new Heading(name, isNarrow ? Heading.NAME : PLACE_NAME, counted(box), left, isNarrow ? 2 : Pixels.SLOT + 2,
                        Pixels.TITLE);
            }
            case HOST -> new Heading(name, HOST_NAME, counted(box), BEFORE_NAME + 1, (detail.hasShield(Kind.HOST) ? 2 : 1) * Pixels.SLOT
                    + 2,
                    Pixels.HOST_HEADER);
            case VM, GROUP, SERVICE -> changed.move(box.id())
                    .map(move -> new Heading(move.shortCaption(name), Heading.NAME, firstService(box), BESIDE_NAME, Pixels.SLOT + 1,
                            Pixels.ROW + 1.5))
                    .orElseGet(() -> row(name, box.kind() == Kind.SERVICE ? Heading.DETAIL : Heading.NAME, firstService(box)));
            case STORAGE, QUORUM_DEVICE -> new Heading(name, Heading.DETAIL, "", BEFORE_NAME, Pixels.SLOT, Pixels.ROW + 1);
            case PDU -> row(name, Heading.DETAIL, "");
            case NETWORK -> new Heading(name, Heading.DETAIL, "", BEFORE_NAME, 2, Pixels.ROW - 1);
            case SWITCH, SITE_LINK, FENCE_DEVICE -> new Heading(name, Heading.NAME, "", BESIDE_NAME, BESIDE_NAME, Pixels.ROW + 1);
            case TRAY -> new Heading(directory.unplaced().heading(box.box()), Heading.NAME, counted(box), 0, Pixels.SLOT, Pixels.TITLE);
            case FENCE_STRIP -> fenceDevices(box);
            case ROOT, NOTE -> new Heading("", Heading.NAME, "", BESIDE_NAME, BEFORE_NAME, Pixels.HOST_HEADER);
        };
    }

    /// Counts all devices of the design, and remarks on those that the band lacks.
    private Heading fenceDevices(Placed band) {
        long shown = band.box().count(Kind.FENCE_DEVICE);
        long all = Math.max(shown, directory.fenceDeviceCount());
        String remark = shown < all ? (all - shown) + " behind shields" : "";
        return new Heading(Term.FENCE_DEVICE.counted(all), Heading.NAME, remark, 0, Pixels.SLOT, Pixels.TITLE);
    }

    private static Heading row(String name, Font font, String remark) {
        return new Heading(name, font, remark, BEFORE_NAME, Pixels.SLOT, Pixels.ROW);
    }

    /// Returns `4 VMs`, or `4 other VMs` if others are shown.
    private String counted(Placed box) {
        List<String> counts = new ArrayList<>();
        if (box.kind() == Kind.SITE || box.kind() == Kind.RACK) {
            String omitted = arrangement.isExcerpt() ? directory.omittedHosts(box.box()) : "";
            return box.isClosed() ? Term.HOST.counted(box.box().count(Kind.HOST)) : omitted;
        }
        for (Kind kind : List.of(Kind.VM, Kind.SERVICE)) {
            List<Box> all = box.box().children().stream()
                    .flatMap(child -> child.kind() == Kind.GROUP ? child.children(kind) : Stream.of(child))
                    .filter(child -> child.kind() == kind).toList();
            long hidden = all.stream().filter(child -> box.isClosed() || !isNamed(child)).count();
            if (hidden > 0) {
                String noun = kind == Kind.VM ? "VM" : "service";
                counts.add(Count.of(hidden, hidden < all.size() ? "other " + noun : noun));
            }
        }
        return String.join(", ", counts);
    }

    /// Returns the service that a VM names in place of its contents, if it is only one row.
    private String firstService(Placed vm) {
        List<Box> services = vm.box().children();
        if (!vm.isClosed() || services.isEmpty() || !detail.names(Kind.SERVICE)) {
            return "";
        }
        return name(services.getFirst()) + (services.size() > 1 ? " +" + (services.size() - 1) : "");
    }

    /// Returns a box with the least size for its heading and its contents.
    Block block(Placed box) {
        if (box.kind() == Kind.NOTE) {
            return NoteSpace.block(box, noteText(box));
        }
        Heading heading = heading(box);
        Optional<Block> inside = contents(box);
        double padding = padding(box);
        double tag = Optional.ofNullable(changed.tagged().get(box.id()))
                .map(words -> Heading.width(words, Heading.NAME) + 2 * BEFORE_NAME).orElse(0.0);
        double labels = listedPorts(box).stream().mapToDouble(port -> Heading.width(port.label(box.id()), Heading.DETAIL) + 2 * BESIDE_NAME)
                .max().orElse(0);
        double width = Math.max(Math.max(heading.width(), Math.max(tag, labels)), inside.map(block -> block.width() + 2 * padding).orElse(
                0.0));
        return Block.of(box, width, heading.height() + inside.map(block -> block.height() + padding).orElse(0.0) + foot(box));
    }

    private double padding(Placed box) {
        if (box.kind() == Kind.HOST) {
            return isLarge() ? LARGE_PADDING : Pixels.PADDING;
        }
        return box.kind() == Kind.TRAY ? 0 : isLarge() ? Pixels.PADDING : INNER_PADDING;
    }

    /// Returns the ports whose labels a card lists. The cables themselves end on a bundle card.
    List<Lead> listedPorts(Placed card) {
        boolean isListed = detail.has(Detail.Extra.PORT_ROWS) && card.kind() != Kind.SITE && card.kind() != Kind.RACK;
        return arrangement.find(card.id()).filter(_ -> isListed).map(whole -> whole.box().cabling().ports()).orElse(List.of());
    }

    private double foot(Placed box) {
        double tag = changed.tagged().containsKey(box.id()) ? Pixels.TAG_ROW : 0;
        int ports = listedPorts(box).size();
        if (tag > 0 || ports > 0) {
            return tag + (ports == 0 ? 0 : ports * Summary.ROW + 2);
        }
        return detail.has(Detail.Extra.FEEDS) && box.box().hasFoot() ? Pixels.FEEDS - Pixels.PADDING : 0;
    }

    /// Boxes that have moved here get rows of the full width below the others, because their captions are long.
    private Optional<Block> contents(Placed box) {
        Optional<Block> known = contents.get(box.id());
        if (known != null) {
            return known;
        }
        List<Block> staying = new ArrayList<>();
        List<Block> rows = new ArrayList<>();
        for (Placed child : box.kind() == Kind.FENCE_STRIP ? List.<Placed>of() : arrangement.children(box.id())) {
            if (isNamed(child.box())) {
                (changed.move(child.id()).isPresent() ? rows : staying).add(block(child));
            }
        }
        for (Placed seat : changed.departedFrom(box.id())) {
            staying.add(Block.of(seat, row(name(seat.box()), Heading.DETAIL, "").width(), Pixels.ROW));
        }
        double gap = box.kind() != Kind.HOST ? 1 : isLarge() ? LARGE_PADDING - 1 : 2;
        if (!staying.isEmpty()) {
            rows.addFirst(Slices.inColumns(staying, (_, _, isRow) -> isRow ? 2 : gap));
        }
        Optional<Block> block = rows.isEmpty() ? Optional.empty() : Optional.of(Slices.column(rows, 2));
        contents.put(box.id(), block);
        return block;
    }

    /// Returns the boxes in a box, and the former seats of those that have left it.
    ///
    /// @param box   at its place in the picture, in world units
    /// @param ports the width of the labels of its ports
    List<Placed> inside(Placed box, double zoom, double ports) {
        Placed original = arrangement.find(box.id()).orElse(box);
        List<Placed> boxes = new ArrayList<>();
        contents(original).ifPresent(block -> {
            Rect at = box.bounds().scaled(zoom);
            double padding = padding(box);
            double least = heading(original).height();
            double room = at.height() - least - padding - foot(box);
            double header = least + Math.clamp((room - block.height()) / 3, 0, box.kind() == Kind.HOST ? padding : Pixels.PADDING);
            double height = Math.min(room - (header - least), block.height() * (box.kind() == Kind.HOST ? MOST_GROWTH : 2));
            block.fill(new Rect(at.x() + padding, at.y() + header, at.width() - ports - 2 * padding, height), boxes);
        });
        return boxes.stream().map(child -> child.at(child.bounds().scaled(1 / zoom))).toList();
    }
}
