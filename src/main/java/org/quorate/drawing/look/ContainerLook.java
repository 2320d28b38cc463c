package org.quorate.drawing.look;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.domains.CloudZones;
import org.quorate.analysis.nodes.Node;
import org.quorate.drawing.scene.Directory;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.shape.Font.Weight;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Pen;
import org.quorate.drawing.shape.Token;
import org.quorate.layout.Box;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.Placed;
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
            parts.addAll(scene.arrangement().isExcerpt()
                    ? Stream.of(directory.omittedHosts(placed.box())).filter(words -> !words.isEmpty()).toList() : places(placed.box()));
            pen.parts(x + 8, 18.2, parts, Font.text(11, Weight.REGULAR), Token.MUTED, right);
        }
    }

    private static Icon icon(Placed placed) {
        return placed.kind() == Kind.SITE ? Icon.SITE : Icon.RACK;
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
