package org.quorate.drawing.look;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Node;
import org.quorate.drawing.scene.Directory;
import org.quorate.drawing.scene.FeedLetter;
import org.quorate.drawing.scene.NameSizes;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.shape.Font.Weight;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Level;
import org.quorate.drawing.shape.Pen;
import org.quorate.drawing.shape.Pixels;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.shape.View;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.Host;
import org.quorate.model.PowerSupply;

/// A machine seen from farther away than 100 %: name, vote and shield, and as far as there is room its supplies.
final class HostTile {

    private static final double VOTE = 16;
    private static final double SHIELD = 15;
    /// the narrowest heading that has a shield beside the vote
    private static final double WITH_SHIELD = 100;

    private final Scene scene;
    private final Directory directory;
    private final BoxNames names;
    private final boolean hasShields;

    HostTile(Scene scene, Directory directory, BoxNames names, boolean hasShields) {
        this.hasShields = hasShields;
        this.scene = scene;
        this.directory = directory;
        this.names = names;
    }

    void draw(Placed placed, Token kind, Optional<Node> node, Pen pen) {
        if (pen.view().level() == Level.MAP) {
            line(placed, kind, pen);
            return;
        }
        double right = pen.right() - signs(placed, node, pen.view()) - 4;
        vote(placed, node, kind, pen);
        double left = 8;
        String name = names.of(placed);
        if (pen.view().level() != Level.SQUARES && 26 + pen.textWidth(name, Font.text(11.5, Weight.SEMI_BOLD)) <= right) {
            pen.icon(left, 4, 14, kind == Token.REMOTE ? Icon.REMOTE_HOST : Icon.HOST, kind);
            left = 26;
        } else {
            pen.bar(3, kind);
        }
        boolean far = pen.view().level() == Level.SQUARES;
        Font font = Font.text(far ? 10.5 : 11.5, Weight.SEMI_BOLD);
        if (pen.whole(left, 15.5, name, font, Token.INK, right) == left
                && (far || pen.whole(6, 15.5, name, Font.text(10, Weight.SEMI_BOLD), Token.INK, right + 4) == 6)
                && (pen.height() < Pixels.ROOMY || names.write(placed, left, 15.5, Font.text(10, Weight.SEMI_BOLD), right, pen) == left)) {
            pen.icon(left, 4, 12, kind == Token.REMOTE ? Icon.REMOTE_HOST : Icon.HOST, kind);
        }
        List<Placed> inside = scene.seen(pen.view()).children(placed);
        role(placed, node, pen);
        more(placed, inside, pen);
        supplies(placed, inside, pen);
    }

    /// The rack is what is seen; in it a machine is a line with a dot for each guest.
    private static void line(Placed placed, Token kind, Pen pen) {
        pen.frame(0, 0, pen.width(), pen.height(), kind, 1);
        double y = pen.height() / 2 - 2;
        long guests = placed.box().children(Kind.VM).count();
        for (int i = 0; i < guests && 10 + i * 6 < pen.right() && y >= 2; i++) {
            pen.fill(5 + i * 6, y, 4, 4, Token.GUEST);
        }
    }

    /// An empty card has room for its role below the name, except for the signs of a what-if.
    private void role(Placed placed, Optional<Node> node, Pen pen) {
        double foot = placed.box().hasFoot() ? Pixels.SUPPLIES : 0;
        if (placed.box().children().isEmpty() && !pen.view().spare() && pen.view().level() == Level.OVERVIEW && pen.height() - foot >= 38) {
            pen.parts(8, 31, node.map(directory::roleAndVotes).orElse(List.of("not in the cluster")), Font.text(10, Weight.REGULAR),
                    Token.MUTED, pen.width() - NameSizes.smallLabels(placed, pen.view()) - 3);
        }
    }

    /// The width that the vote and the shield take at the right edge, in pixels.
    double signs(Placed placed, Optional<Node> node, View view) {
        return vote(placed, node, view) + (hasShield(placed, node, view) ? SHIELD : 0);
    }

    private boolean hasShield(Placed placed, Optional<Node> node, View view) {
        return hasShields && hasRoomForShield(placed, node, view);
    }

    static boolean hasRoomForShield(Placed placed, Optional<Node> node, View view) {
        return placed.kind() == Kind.HOST && vote(placed, node, view) > 0 && !placed.compact()
                && placed.bounds().width() > (WITH_SHIELD + NameSizes.smallLabels(placed, view)) * view.unit();
    }

    /// Where the shield is, in world units.
    static Rect shieldArea(Placed placed, View view) {
        double unit = view.unit();
        double left = placed.bounds().right() - (NameSizes.smallLabels(placed, view) + VOTE + 6 + SHIELD) * unit;
        return new Rect(left, placed.bounds().y() + 4 * unit, SHIELD * unit, SHIELD * unit);
    }

    private static double vote(Placed placed, Optional<Node> node, View view) {
        boolean shown = node.isPresent() && (view.level() == Level.OVERVIEW || view.level() == Level.NAMES)
                && placed.bounds().width() > (90 + NameSizes.smallLabels(placed, view)) * view.unit();
        return shown ? VOTE + 4 : 0;
    }

    private void vote(Placed placed, Optional<Node> node, Token kind, Pen pen) {
        if (vote(placed, node, pen.view()) == 0) {
            return;
        }
        double x = pen.width() - NameSizes.smallLabels(placed, pen.view()) - VOTE - 5;
        if (hasShield(placed, node, pen.view())) {
            NodeShield.of(placed, node.orElseThrow(), scene.facts(), directory::fencing)
                    .ifPresent(shield -> shield.sign(x - SHIELD - 1, 4, SHIELD - 1, pen));
        }
        if (node.orElseThrow().isClusterNode()) {
            pen.block(x, 4, VOTE, 15, kind, Integer.toString(directory.votes(node.get())), 10.5, Token.HOST);
        } else {
            pen.outlined(x, 4, VOTE, 15, Token.DIM, "0", 10.5, Token.MUTED);
        }
    }

    /// "+3" after the squares of guests when there are more.
    private void more(Placed placed, List<Placed> inside, Pen pen) {
        int hidden = placed.isClosed() ? 0 : placed.box().children().size() - inside.size();
        if (hidden == 0) {
            return;
        }
        double unit = pen.view().unit();
        double x = inside.isEmpty() ? Pixels.INSET : (inside.getLast().bounds().right() - placed.bounds().x()) / unit + 4;
        double y = inside.isEmpty() ? Pixels.HOST_HEADER - 3 : (inside.getLast().bounds().y() - placed.bounds().y()) / unit;
        // above the border, or the edge in the colours of the feeds
        double baseline = Math.min(y + 9, pen.height() - (pen.view().level() == Level.NAMES ? 1 : 3) - 2.5);
        if (inside.isEmpty() && hidden == 1 && baseline >= y + 7) {
            scene.arrangement().find(placed.box().children().getFirst().id())
                    .ifPresent(only -> names.write(only, x, baseline, Font.text(10, Weight.REGULAR),
                            pen.width() - NameSizes.smallLabels(placed, pen.view()) - 3, pen));
        } else if (y + Pixels.SQUARE <= pen.height()) {
            pen.whole(x, y + 11.8, "+" + hidden, Font.text(10.5, Weight.SEMI_BOLD), Token.MUTED, pen.width() - 3);
        }
    }

    /// A letter for each feed where the foot is free, else an edge in its colour.
    private void supplies(Placed placed, List<Placed> inside, Pen pen) {
        List<PowerSupply> supplies = scene.topology().find(placed.id().element(), Host.class).map(Host::supplies).orElse(List.of());
        if (supplies.isEmpty() || pen.view().level() == Level.NAMES) {
            return;
        }
        double unit = pen.view().unit();
        double lowest =
                inside.stream().mapToDouble(child -> child.bounds().bottom() - placed.bounds().y()).max().orElse(Pixels.HOST_HEADER * unit)
                        / unit;
        boolean letters = pen.view().level() == Level.OVERVIEW && pen.height() - lowest >= Pixels.SUPPLIES;
        double part = (pen.width() - 3) / supplies.size();
        for (int i = 0; i < supplies.size(); i++) {
            FeedLetter feed = FeedLetter.of(directory.feed(supplies.get(i).source()));
            if (letters) {
                feed.draw(8 + i * 19, pen.height() - Pixels.SUPPLIES, 16, Pixels.SUPPLIES - Pixels.BADGE_MARGIN, pen);
            } else if (pen.height() - lowest >= 3) {
                pen.fill(3 + i * part, pen.height() - 3, part, 3, feed.isFilled() ? Token.POWER : Token.LINE_STRONG);
            }
        }
    }
}
