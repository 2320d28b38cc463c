package org.quorate.drawing.look;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.drawing.look.StandingTags.Style;
import org.quorate.drawing.scene.NetworkColours;
import org.quorate.drawing.scene.Prospect;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.scene.ZoomedArrangement;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Ink;
import org.quorate.drawing.shape.Pen;
import org.quorate.drawing.shape.Pixels;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.TextMeasure;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.shape.View;
import org.quorate.drawing.state.Standing;
import org.quorate.layout.Box;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.layout.Sizes;

/// How the looks change with the state of a thing in a what-if: what does not work is grey, hatched and framed in red, and a tag
/// with a sign says what is so. What one event more would change has dashed outlines only. Nothing moves.
public final class StandingLook {

    private static final double HATCH_PX = 6;
    private static final Set<Token> KINDS = EnumSet.of(Token.MEMBER, Token.REMOTE, Token.GUEST, Token.OPAQUE, Token.FENCE, Token.QDEVICE, Token.STORAGE_K, Token.SVC,
            Token.STORAGE, Token.POWER, Token.MUTED, Token.OK,
            Token.SERVICE_LINE);

    private final Scene scene;
    private final Prospect prospect;
    private final StandingTags tags;
    private final TextMeasure measure;

    public StandingLook(Scene scene, Prospect prospect, TextMeasure measure, BoxNames names) {
        this.scene = scene;
        this.prospect = prospect;
        this.tags = new StandingTags(measure, names::of, names::isRemote);
        this.measure = measure;
    }

    /// The group of a box as it stands now, with a dashed frame where it would stand otherwise; texts under tags are left out.
    public Group of(Placed placed, Group group, View view) {
        Group standing = prospect.now().of(placed.id()).map(now -> standing(placed, group, now, view)).orElse(group);
        return tags.without(prospect.wouldBe(placed.id()).map(then -> outlined(placed, standing, then, view)).orElse(standing), tags(placed, view));
    }

    private Group standing(Placed placed, Group group, Standing now, View view) {
        Standing.State state = now.state();
        Pen pen = new Pen(view, measure, placed.bounds());
        for (Shape shape : group.shapes()) {
            pen.shapes().add(state.isOut() && !isOfLivePort(shape, placed) ? faded(shape, placed.bounds()) : grounded(shape, placed.bounds(), state));
        }
        switch (state) {
            case DEAD, FENCED, UNFENCEABLE -> {
                if (view.isFull() && scene.seen(view).departed(placed).isEmpty()) {
                    hatch(pen, placed);
                }
                pen.strongFrame(Token.ERROR);
            }
            case MOVED -> pen.border(Token.DIM);
            case WAITING, STARTING, RECOVERED -> {
                if (view.isFull() && scene.seen(view).changed().move(placed.id()).isEmpty()) {
                    pen.brackets(Token.RECOVER, Math.min(14, pen.height() / 2), 3);
                } else {
                    pen.strongFrame(Token.RECOVER);
                }
            }
            case UNQUORATE -> pen.fill(0, view.isFull() ? 0 : -1, pen.width(), pen.px(view.isFull() ? 6 : 3), Token.ERROR);
            case CUT_OFF, DEGRADED, RESTING -> pen.strongFrame(Token.WARNING);
            case BLOCKED, LOST, UNAVAILABLE -> pen.strongFrame(Token.ERROR);
        }
        return new Group(group.id(), group.name() + ", " + now.words(), group.layer(), group.bounds(), pen.shapes());
    }

    /// A port has the colour of its network only while its cable is up. A BMC outlives the crash of its host, which is fenced through it.
    private static boolean isOfLivePort(Shape shape, Placed placed) {
        return placed.kind() == Box.Kind.HOST && shape.ink() instanceof Token token && NetworkColours.isOfNetwork(token);
    }

    private Group outlined(Placed placed, Group group, Standing then, View view) {
        Pen pen = new Pen(view, measure, placed.bounds());
        pen.shapes().addAll(group.shapes());
        pen.dashedFrame(then.state().ink(), 2);
        return new Group(group.id(), group.name() + ", predicted: " + then.words(), group.layer(), group.bounds(), pen.shapes());
    }

    private static Shape grounded(Shape shape, Rect box, Standing.State state) {
        boolean gone = state == Standing.State.BLOCKED || state == Standing.State.LOST || state == Standing.State.UNAVAILABLE;
        return gone && shape.isGroundOf(box) ? shape.inked(_ -> Token.ERROR_SOFT) : shape;
    }

    /// A shape of something that is out of work.
    public static Shape faded(Shape shape, Rect box) {
        return shape.inked(ink -> shape.isGroundOf(box) || RoleLook.isFill(ink) ? Token.FAILED : faded(ink, shape));
    }

    private static Ink faded(Ink ink, Shape of) {
        Token grey = of instanceof Shape.Fill ? Token.FAILED_MARK : Token.FAILED_INK;
        return ink instanceof Token token && (KINDS.contains(token) || NetworkColours.isOfNetwork(token)) ? grey : ink;
    }

    /// lines between the heading and the foot of a host, which must be read
    private static void hatch(Pen pen, Placed placed) {
        double top = switch (placed.kind()) {
            case SITE, RACK -> Sizes.HEADER;
            case HOST, STORAGE -> Sizes.HOST_HEADER;
            case VM -> placed.compact() ? pen.height() : Sizes.VM_HEADER;
            case ROOT, SWITCH, SITE_LINK, NETWORK, GROUP, SERVICE, QUORUM_DEVICE, PDU, FENCE_STRIP, FENCE_DEVICE, TRAY, NOTE -> pen.height();
        };
        double step = Math.max(HATCH_PX, pen.px(HATCH_PX));
        double foot = placed.box().hasFoot() ? Sizes.PORT_ROW + pen.px(Pixels.BADGE_MARGIN) : 2;
        double right = pen.width() - CardPorts.room(placed) - pen.px(3);
        for (double y = top + step; y < pen.height() - foot; y += step) {
            pen.rule(pen.px(3), right, y, Ink.faded(Token.DIM, Token.FAILED, 0.45));
        }
    }

    /// What texts leave free for the sign of a state at the detailed level.
    public double room(Placed placed) {
        boolean told = prospect.now().of(placed.id()).isPresent() || prospect.wouldBe(placed.id()).isPresent();
        return told && (placed.kind() == Box.Kind.SERVICE || placed.kind() == Box.Kind.GROUP) ? StandingTags.SIGN + 2 : 0;
    }

    /// The tag that says the state, and on a machine the one that says what has come to it; outlined: what would be so.
    public List<Group> tags(Placed placed, View view) {
        List<Group> found = new ArrayList<>();
        ZoomedArrangement seen = scene.seen(view);
        Optional<Standing> now = prospect.now().of(placed.id());
        Optional<Standing> then = prospect.wouldBe(placed.id());
        then.map(standing -> tags.state(placed, standing, Style.OUTLINED, seen)).or(() -> now.map(standing -> tags.state(placed, standing, Style.SOLID, seen)))
                .ifPresent(found::add);
        if (then.or(() -> now).map(standing -> !standing.state().isOut()).orElse(true)) {
            prospect.wouldArrive(placed.id()).map(standing -> tags.arrived(placed, standing, Style.OUTLINED, seen))
                    .or(() -> prospect.now().arrived(placed.id()).map(standing -> tags.arrived(placed, standing, Style.SOLID, seen))).ifPresent(found::add);
        }
        return found;
    }
}
