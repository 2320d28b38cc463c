package org.quorate.drawing.look;

import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.analysis.nodes.MachineRole;
import org.quorate.drawing.scene.Summary;
import org.quorate.drawing.scene.ZoomedArrangement;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.shape.Font.Weight;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Pen;
import org.quorate.drawing.shape.Pixels;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.Shape.Anchor;
import org.quorate.drawing.shape.TextMeasure;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.shape.View;
import org.quorate.drawing.state.Standing;
import org.quorate.layout.Box;
import org.quorate.layout.NetworkBoxes;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.layout.Sizes;

/// The tags of a what-if: each has the sign of a state and says in words what is so. They lie over what the state makes pointless, never over a name.
public final class StandingTags {

    /// of a state without words, in pixels
    static final double SIGN = 13;
    /// The side of the sign on a box that has moved, at the detailed level.
    static final double MOVE_SIGN = 18;
    /// The space before and after the name of a site or rack, in pixels.
    private static final double HEADING_INDENT = 54;

    private final TextMeasure measure;
    private final Function<Placed, String> names;
    private final Predicate<Placed> isRemote;

    StandingTags(TextMeasure measure, Function<Placed, String> names, Predicate<Placed> isRemote) {
        this.isRemote = isRemote;
        this.measure = measure;
        this.names = names;
    }

    /// How a tag is drawn.
    enum Style {
        /// it is so
        SOLID,
        /// it would be so: only outlined
        OUTLINED
    }

    /// The tag of what is so of a thing.
    Group state(Placed placed, Standing standing, Style style, ZoomedArrangement seen) {
        return tag(placed, standing, place(placed, seen, standing), "state", style, seen.view());
    }

    /// The tag of what has come to a machine.
    Group arrived(Placed placed, Standing standing, Style style, ZoomedArrangement seen) {
        Rect room = seen.view().isFull() ? row(placed, seen) : place(placed, seen, standing);
        return tag(placed, standing, room, "arrived", style, seen.view());
    }

    private Group tag(Placed placed, Standing standing, Rect room, String part, Style style, View view) {
        Pen pen = new Pen(view, measure, room);
        Standing.State state = standing.state();
        Token ground = style == Style.SOLID ? state.ground() : Token.HOST;
        if (room.width() < Math.min(3 * room.height(), wanted(standing, view)) || pen.height() < view.text(10) * 1.2) {
            double side = Math.min(pen.width(), pen.height());
            pen.pill(pen.width() - side, 0, side, pen.height(), pen.radius() / 2, ground);
            pen.icon(pen.width() - side, (pen.height() - side) / 2, side, state.icon(), state.ink());
        } else {
            // a bar or a fence device is so low that it is the ground and the frame of its words itself
            boolean bare = placed.kind() == Box.Kind.PDU || placed.kind() == Box.Kind.NETWORK || placed.kind() == Box.Kind.FENCE_DEVICE;
            if (!bare) {
                pen.fill(0, 0, pen.width(), pen.height(), ground);
            }
            double icon = Math.min(pen.height() - (bare ? 5 : 2), 14);
            // a frame would meet the text, above all where borders are thick
            if (!bare && pen.height() >= view.text(10) * 1.4 && view.isFull()) {
                frame(pen, style, state.ink());
            }
            pen.icon(4, (pen.height() - icon) / 2, icon, state.icon(), state.ink());
            String words = Stream.of(standing.words(), standing.brief())
                    .filter(each -> pen.textWidth(each, Font.text(10, Weight.SEMI_BOLD)) <= pen.width() - icon - 12).findFirst().orElse(standing.least());
            pen.text(icon + 8, pen.height() / 2 + view.text(10) * 0.36, words, Font.text(10, Weight.SEMI_BOLD), state.ink(), pen.width() - 4);
        }
        return new Group(placed.id().part((placed.id().part() + " " + part).strip()), standing.words(), Group.Layer.MARKS, room, pen.shapes());
    }

    /// the width of a tag that holds all of its words, in world units
    private double wanted(Standing standing, View view) {
        return (measure.width(standing.words(), Font.text(view.text(10), Weight.SEMI_BOLD)) + 29) * view.unit();
    }

    private static void frame(Pen pen, Style style, Token ink) {
        if (style == Style.SOLID) {
            pen.frame(0, 0, pen.width(), pen.height(), ink, 1);
        } else {
            pen.dashedFrame(ink, 1);
        }
    }

    /// Where the tag of a state lies: over what the state makes pointless, never over the name.
    private Rect place(Placed placed, ZoomedArrangement seen, Standing standing) {
        View view = seen.view();
        if (!view.isFull()) {
            return hasRow(placed, seen) ? row(placed, seen) : seen.markArea(placed);
        }
        Rect box = withoutPorts(placed);
        if (seen.changed().move(placed.id()).isPresent()) {
            double header = Math.min(box.height(), placed.kind() == Box.Kind.GROUP ? Sizes.GROUP_HEADER : Sizes.COMPACT);
            return new Rect(box.right() - MOVE_SIGN - 4, box.y() + (header - MOVE_SIGN) / 2, MOVE_SIGN, MOVE_SIGN);
        }
        double words = wanted(standing, view);
        return switch (placed.kind()) {
            case HOST -> afterRole(placed, row(placed, seen), view);
            case SITE, RACK -> inHeading(placed, beside(placed, words, 5, 18), view);
            case VM -> beside(placed, words, placed.compact() ? 5 : 3, Math.min(18, box.height() - 2));
            case SERVICE, GROUP -> afterName(placed, beside(placed, words, 4, Math.min(18, box.height() - 4)), standing, view);
            case PDU -> beside(placed, words, 0, box.height()).moved(box.right() - placed.bounds().right(), 0);
            case NETWORK -> afterName(placed, beside(placed, words, 0, box.height()), standing, view);
            case FENCE_DEVICE -> new Rect(box.x() + 9, box.bottom() - 21, box.width() - 11, 18);
            case SWITCH -> new Rect(box.x() + 4, box.bottom() - 23, box.width() - 8, 18);
            case SITE_LINK -> new Rect(box.x() + 4, box.bottom() - 19, box.width() - 8, 16);
            case STORAGE, QUORUM_DEVICE -> new Rect(box.x() + 6, box.bottom() - 21, box.width() - 10, 18);
            case ROOT, FENCE_STRIP, TRAY, NOTE -> new Rect(box.right() - 18, box.y(), 18, 18);
        };
    }

    /// Whether a box has a row for a tag with words.
    public static boolean hasRow(Placed placed, ZoomedArrangement seen) {
        return seen.view().isFull() || seen.changed().tagged().containsKey(placed.id()) && !Summary.isCell(placed);
    }

    /// the row that a machine keeps free; else the second line of a host, and the lowest row of a guest
    public static Rect row(Placed placed, ZoomedArrangement seen) {
        Rect box = placed.bounds();
        if (!seen.view().isFull()) {
            Rect at = box.scaled(seen.view().zoom());
            return new Rect(at.x() + 2, at.bottom() - Pixels.TAG_ROW, at.width() - seen.portLabelWidth(placed) - 4, Pixels.TAG_ROW - 2)
                    .scaled(seen.view().unit());
        }
        if (placed.kind() != Box.Kind.HOST) {
            double height = Math.min(18, box.height());
            return new Rect(box.x() + 8, box.bottom() - height - 2, box.width() - 16, height);
        }
        if (placed.isClosed() || placed.box().rows() == 0) {
            return new Rect(box.x() + 36, box.y() + Sizes.HOST_HEADER - 17.5, box.width() - CardPorts.room(placed) - 42, 17);
        }
        return new Rect(box.x() + 10, box.bottom() - Sizes.foot(placed.box()) - 28, box.width() - CardPorts.room(placed) - 20, 22);
    }

    /// A remote node has no row to spare, so its tag shares the line of its role.
    private Rect afterRole(Placed host, Rect row, View view) {
        if (!isRemote.test(host) || row.y() > host.bounds().y() + Sizes.HOST_HEADER) {
            return row;
        }
        double role = (measure.width(MachineRole.REMOTE.term(), Font.text(view.text(10.5), Weight.REGULAR)) + 9) * view.unit();
        return new Rect(row.x() + role, row.y(), row.width() - role, row.height());
    }

    /// Switches and trunks use the right end of a heading, so there the tag follows the name.
    private Rect inHeading(Placed place, Rect tag, View view) {
        if (place.box().cabling().tracks() == 0 && place.box().children(Box.Kind.SWITCH).findAny().isEmpty()) {
            return tag;
        }
        double name = measure.width(names.apply(place), Font.text(view.text(12.5), Weight.SEMI_BOLD));
        return tag.moved(Math.min(0, place.bounds().x() + (HEADING_INDENT + name) * view.unit() - tag.x()), 0);
    }

    /// Returns a box without the labels of its ports.
    private static Rect withoutPorts(Placed placed) {
        Rect box = placed.bounds();
        return new Rect(box.x(), box.y(), box.width() - CardPorts.room(placed), box.height());
    }

    /// Narrows a tag so that it leaves a resource's name free. Without room for words, the sign remains.
    private Rect afterName(Placed placed, Rect tag, Standing standing, View view) {
        double indent = placed.kind() == Box.Kind.NETWORK ? NetworkBoxes.SWATCH + 6 : ServiceLook.NAME_INDENT;
        double name = indent + measure.width(names.apply(placed), Font.text(view.text(11.5), Weight.SEMI_BOLD));
        double free = Math.min(tag.width(), tag.right() - placed.bounds().x() - name - 2);
        double width = free < measure.width(standing.least(), Font.text(view.text(10), Weight.SEMI_BOLD)) + 26 ? tag.height() : free;
        return new Rect(tag.right() - width, tag.y(), width, tag.height());
    }

    /// at the right of the name, as wide as there is room
    private static Rect beside(Placed placed, double wanted, double top, double height) {
        Rect box = placed.bounds();
        double width = Math.min(Math.max(wanted, height), box.width() * 0.58);
        if (width < wanted * 0.6) {
            width = height;
        }
        return new Rect(box.right() - width - 4, box.y() + top, width, height);
    }

    /// Texts that a tag would cover are left out: half a word says nothing.
    Group without(Group group, List<Group> tags) {
        List<Shape> kept = group.shapes().stream().filter(shape -> !(shape instanceof Shape.Text text) || isFree(text, tags)).toList();
        return new Group(group.id(), group.name(), group.layer(), group.bounds(), kept);
    }

    private boolean isFree(Shape.Text text, List<Group> tags) {
        boolean isName = text.font().weight() == Weight.SEMI_BOLD && text.ink() == Token.INK;
        if (isName || text.anchor() == Anchor.MIDDLE && text.text().length() < 3) {
            return true;
        }
        double width = measure.width(text.text(), text.font());
        double left = text.x() - (text.anchor() == Anchor.START ? 0 : text.anchor() == Anchor.END ? width : width / 2);
        Rect area = new Rect(left, text.baseline() - text.font().size() * 0.7, width, text.font().size() * 0.7);
        return tags.stream().noneMatch(tag -> tag.bounds().overlaps(area));
    }
}
