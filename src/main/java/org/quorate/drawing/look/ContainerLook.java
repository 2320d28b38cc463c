package org.quorate.drawing.look;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.CloudZones;
import org.quorate.analysis.Node;
import org.quorate.drawing.scene.Directory;
import org.quorate.drawing.scene.NameSizes;
import org.quorate.drawing.scene.PlaceHead;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.scene.Summary;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.shape.Font.Weight;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Level;
import org.quorate.drawing.shape.Pen;
import org.quorate.drawing.shape.Pixels;
import org.quorate.drawing.shape.Token;
import org.quorate.layout.Box;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.layout.Sizes;
import org.quorate.model.ElementId;
import org.quorate.model.PowerFeed;
import org.quorate.model.Term;

/// A site or a rack.
public final class ContainerLook implements Look {

    private final Scene scene;
    /// the same at each zoom, and dear to count in a large site
    private final Map<Box, List<String>> tallies = Collections.synchronizedMap(new IdentityHashMap<>());
    private final Directory directory;
    private final BoxNames names;

    public ContainerLook(Scene scene, Directory directory, BoxNames names) {
        this.scene = scene;
        this.directory = directory;
        this.names = names;
    }

    @Override
    public void draw(Placed placed, Pen pen) {
        boolean site = placed.kind() == Kind.SITE;
        pen.ground(site ? Token.SITE : Token.RACK, site ? Token.SITE_LINE : Token.RACK_LINE);
        if (pen.view().isFull()) {
            heading(placed, pen);
        } else {
            scene.seen(pen.view()).title(placed).ifPresentOrElse(title -> folded(placed, title, pen), () -> tile(placed, names.of(placed), pen));
        }
    }

    private void heading(Placed placed, Pen pen) {
        boolean folded = placed.box().folded();
        pen.icon(6, 6, 16, folded ? Icon.FOLDED : Icon.UNFOLDED, Token.MUTED);
        pen.icon(24, 6, 16, icon(placed), Token.MUTED);
        double right = Math.min(pen.width() - 10, Sizes.TITLE);
        if (folded) {
            right = votes(placed.box(), pen);
            pen.parts(12, Sizes.HEADER + 13, tally(placed.box()), Font.text(11, Weight.REGULAR), Token.MUTED, pen.width() - 8 - CardPorts.room(placed));
        }
        double x = names.write(placed, 46, 18.5, Font.text(placed.kind() == Kind.SITE ? 14 : 12.5, Weight.SEMI_BOLD), right, pen);
        if (!folded) {
            List<String> parts = new ArrayList<>(placed.kind() == Kind.SITE ? List.of(siteTerm(placed)) : List.of());
            parts.addAll(scene.arrangement().isExcerpt() ? List.of() : places(placed.box()));
            pen.parts(x + 8, 18.2, parts, Font.text(11, Weight.REGULAR), Token.MUTED, right);
        }
    }

    private static Icon icon(Placed placed) {
        return placed.kind() == Kind.SITE ? Icon.SITE : Icon.RACK;
    }

    /// The name has all the room that the lines leave free.
    private void folded(Placed placed, Rect title, Pen pen) {
        double left = PlaceHead.BESIDE_TITLE;
        double right = title.width() / pen.view().unit();
        if (pen.height() >= Pixels.LINE - 0.5 && !names.writeInTwoRows(placed, left, right - left, title.height() / pen.view().unit(), pen)) {
            names.write(placed, left, Summary.ROW - 0.5, NameSizes.NAME, right, pen);
        }
    }

    /// Seen from farther away: name, then what is inside, as far as the free strip at the head has room.
    private void tile(Placed placed, String name, Pen pen) {
        double unit = pen.view().unit();
        List<Placed> inside = scene.seen(pen.view()).children(placed);
        double free = inside.stream().filter(child -> child.bounds().x() < placed.bounds().x() + Sizes.TITLE)
                .mapToDouble(child -> child.bounds().y() - placed.bounds().y()).min().orElse(placed.bounds().height()) / unit;
        if (free < 11) {
            return;
        }
        double baseline = Math.min(free, 21) / 2 + 3.8;
        double right = pen.view().level().compareTo(Level.NAMES) < 0 || placed.isClosed() ? pen.right() - 6 : Math.min(pen.right() - 6, Sizes.TITLE / unit);
        Font font = Font.text(free < 15 || pen.view().level() == Level.MAP ? 10 : 11.5, Weight.SEMI_BOLD);
        // The gutter of a rack stays free for the lines of networks.
        double gutter = placed.kind() == Kind.RACK && !inside.isEmpty() && pen.view().level() != Level.MAP ? Sizes.GUTTER / unit : 0;
        double left = Math.max(5, gutter);
        if (pen.view().level().compareTo(Level.NAMES) >= 0 && Math.max(34, gutter + 18) + pen.textWidth(name, font) <= right) {
            boolean folds = pen.view().level() == Level.OVERVIEW;
            if (folds) {
                pen.icon(1, baseline - 11, 14, placed.box().folded() ? Icon.FOLDED : Icon.UNFOLDED, Token.MUTED);
            }
            double icon = Math.max(gutter, folds ? 15 : 6);
            pen.icon(icon, baseline - 11, 14, icon(placed), Token.MUTED);
            left = icon + 18;
        }
        double x = names.write(placed, left, baseline, font, right, pen);
        List<String> tally = tally(placed.box());
        if (pen.view().level().compareTo(Level.NAMES) >= 0) {
            pen.parts(x + 8, baseline, tally, Font.text(10, Weight.REGULAR), Token.MUTED, right);
        }
    }

    /// The votes inside a folded container.
    private double votes(Box box, Pen pen) {
        int votes = box.all().map(Box::id).filter(id -> id.isElement()).flatMap(id -> directory.node(id.element().orElseThrow()).stream())
                .filter(Node::isClusterNode).mapToInt(directory::votes).sum();
        if (votes == 0) {
            return pen.width() - 10;
        }
        pen.block(pen.width() - 34, 5, 22, 18, Token.MEMBER, Integer.toString(votes), 11, Token.HOST);
        return pen.width() - 40;
    }

    /// "2 racks · 2 power feeds", "3 hosts · 2 PDUs"
    private List<String> places(Box box) {
        List<String> parts = new ArrayList<>();
        count(parts, box.children(Kind.RACK).count(), Term.RACK);
        count(parts, box.children(Kind.HOST).count(), Term.HOST);
        count(parts, box.children(Kind.PDU).count(), Term.PDU);
        count(parts, feeds(box), Term.POWER_FEED);
        return parts;
    }

    private long feeds(Box box) {
        Optional<ElementId> site = box.kind() == Kind.SITE ? box.id().element() : Optional.empty();
        return site.isEmpty() ? 0 : scene.topology().all(PowerFeed.class).filter(feed -> feed.site().equals(site)).count();
    }

    /// "3 hosts", "4 virtual machines", "5 services": all that is inside. An excerpt would give wrong numbers.
    private List<String> tally(Box box) {
        return scene.arrangement().isExcerpt() ? List.of() : tallies.computeIfAbsent(box, ContainerLook::counted);
    }

    private static List<String> counted(Box box) {
        List<String> parts = new ArrayList<>();
        count(parts, box.count(Kind.HOST), Term.HOST);
        count(parts, box.count(Kind.VM), Term.VM);
        // The instances of a clone are one service.
        count(parts, box.all().filter(each -> each.kind() == Kind.SERVICE).map(each -> each.id().element()).distinct().count(), Term.SERVICE);
        return box.children().isEmpty() ? List.of("empty") : parts;
    }

    private static void count(List<String> parts, long count, Term what) {
        if (count > 0) {
            parts.add(what.counted(count));
        }
    }

    private String siteTerm(Placed site) {
        return site.id().element().filter(id -> CloudZones.isZone(scene.facts(), id)).isPresent() ? "cloud zone" : Term.SITE.one();
    }
}
