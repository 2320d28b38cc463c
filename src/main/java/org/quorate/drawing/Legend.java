package org.quorate.drawing;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.nodes.MachineRole;
import org.quorate.analysis.nodes.Node;
import org.quorate.drawing.link.CableLinks;
import org.quorate.drawing.link.LinkLook;
import org.quorate.drawing.look.Badge;
import org.quorate.drawing.look.Chips;
import org.quorate.drawing.look.Crowns;
import org.quorate.drawing.look.NodeShield;
import org.quorate.drawing.scene.FeedLetter;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.LinkKind;
import org.quorate.drawing.scene.Overlay;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.DisplayList;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Ink;
import org.quorate.drawing.shape.Pen;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.TextMeasure;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.shape.View;
import org.quorate.drawing.state.Shield;
import org.quorate.finding.Severity;
import org.quorate.layout.Lead;
import org.quorate.layout.Rect;
import org.quorate.model.Diagram.Point;
import org.quorate.model.PowerFeed;
import org.quorate.model.Primitive;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.model.Topology;
import org.quorate.model.VirtualMachine;
import org.quorate.simulate.sweep.Assurance;

/// What the signs of a drawing mean.
///
/// @param remark what the whole speaks of
public record Legend(String title, String remark, List<Entry> entries) {

    public static final double WIDTH = 40;
    public static final double HEIGHT = 18;

    private static final TextMeasure FONTS = new BundledFonts();

    public Legend {
        entries = List.copyOf(entries);
    }

    /// @param sample the sign, drawn in a rectangle of [#WIDTH] by [#HEIGHT]
    public record Entry(List<Shape> sample, String text) {

        public Entry {
            sample = List.copyOf(sample);
        }
    }

    /// The legend of an overlay.
    public static Legend of(Overlay overlay) {
        return switch (overlay) {
            case NONE -> general();
            case POWER -> power();
            case NETWORK -> network();
            case FENCING -> fencing();
            case QUORUM -> quorum();
            case PLACEMENT -> placement();
            case SERVICES -> services();
            case FINDINGS -> findings();
        };
    }

    /// What is drawn whatever the drawing speaks of.
    public static Legend general() {
        return general(kind -> kind != Kind.VOTES && kind != Kind.SERVICE_KIND && kind != Kind.SHIELD_GAP);
    }

    /// The same without the signs of what a design does not have.
    public static Legend general(Scene scene, boolean isMarked) {
        Topology topology = scene.topology();
        return general(kind -> switch (kind) {
            case CLUSTER_NODE, VOTES -> scene.facts().nodes().of(Node.Kind.CLUSTER).findAny().isPresent();
            case REMOTE_NODE -> scene.facts().nodes().of(Node.Kind.REMOTE).findAny().isPresent();
            case GUEST_NODE -> scene.facts().nodes().of(Node.Kind.GUEST).findAny().isPresent();
            case MANAGED_VM -> topology.all(VirtualMachine.class).anyMatch(vm -> scene.facts().nodes().role(vm.id()) == MachineRole.OPAQUE);
            case CABLE -> hasPort(scene, lead -> lead.to().isPresent());
            case OPEN_PORT -> hasPort(scene, lead -> lead.to().isEmpty());
            case UPLINK -> topology.all(Switch.class).anyMatch(device -> !device.uplinks().isEmpty());
            case BETWEEN_SITES -> hasLineBetweenSites(topology);
            case SERVICE, SERVICE_KIND -> topology.all(Primitive.class).anyMatch(topology::isService);
            case PROMOTED -> scene.arrangement().boxes().stream().anyMatch(placed -> scene.arrangement().isPromoted(placed.id()));
            case SHIELD, SHIELD_GAP -> scene.facts().nodes().all().stream().anyMatch(node -> node.kind() != Node.Kind.GUEST);
            case FEED -> topology.all(PowerFeed.class).findAny().isPresent();
            case ERROR -> isMarked;
        });
    }

    /// The same without the icons and vote blocks that a picture does not have. These depend on its zoom.
    public Legend limitedTo(DisplayList picture) {
        List<Shape> drawn = picture.groups().stream().flatMap(group -> group.shapes().stream()).toList();
        Set<Icon> icons = icons(drawn);
        boolean hasVotes = hasVoteBlock(drawn);
        return new Legend(title, remark,
                entries.stream().filter(entry -> icons.containsAll(icons(entry.sample())) && (hasVotes || !hasVoteBlock(entry.sample())))
                        .toList());
    }

    private static Set<Icon> icons(List<Shape> shapes) {
        return shapes.stream().filter(Shape.Glyph.class::isInstance).map(shape -> ((Shape.Glyph) shape).icon()).collect(Collectors.toSet());
    }

    /// The other areas in the colour of cluster nodes are squares.
    private static boolean hasVoteBlock(List<Shape> shapes) {
        return shapes.stream().anyMatch(
                shape -> shape instanceof Shape.Fill(Rect area, Ink ink, double _) && ink == Token.MEMBER
                        && area.width() > 1.05 * area.height());
    }

    private static boolean hasLineBetweenSites(Topology topology) {
        for (Switch device : topology.all(Switch.class).toList()) {
            if (device.uplinks().stream().anyMatch(to -> CableLinks.areInTwoSites(device.id(), to, topology))) {
                return true;
            }
        }
        return topology.all(SiteLink.class).findAny().isPresent();
    }

    private static boolean hasPort(Scene scene, Predicate<Lead> wanted) {
        return scene.arrangement().boxes().stream().flatMap(placed -> placed.box().cabling().ports().stream()).anyMatch(wanted);
    }

    private enum Kind {
        CLUSTER_NODE, VOTES, REMOTE_NODE, GUEST_NODE, MANAGED_VM, CABLE, OPEN_PORT, UPLINK, BETWEEN_SITES, SERVICE, SERVICE_KIND, PROMOTED,
        SHIELD,
        SHIELD_GAP, FEED,
        ERROR
    }

    private static Legend general(Predicate<Kind> isThere) {
        return new Legend("Legend", "", Stream.of(
                Map.entry(Kind.CLUSTER_NODE, entry(pen -> pen.icon(11, 0, 18, Icon.HOST, Token.MEMBER), "cluster node")),
                Map.entry(Kind.VOTES, block(Token.MEMBER, "1", "votes")),
                Map.entry(Kind.REMOTE_NODE, entry(pen -> pen.icon(11, 0, 18, Icon.REMOTE_HOST, Token.REMOTE), "remote node")),
                Map.entry(Kind.GUEST_NODE, entry(pen -> pen.icon(12, 1, 16, Icon.VM, Token.GUEST), "guest node")),
                Map.entry(Kind.MANAGED_VM, entry(pen -> pen.icon(12, 1, 16, Icon.OPAQUE_VM, Token.OPAQUE), "managed VM")),
                Map.entry(Kind.SERVICE, entry(pen -> pen.icon(12, 1, 16, Icon.SERVICE, Token.SVC), "service")),
                Map.entry(Kind.SERVICE_KIND, entry(pen -> pen.icon(12, 1, 16, Icon.WEB, Token.SVC), "web server")),
                Map.entry(Kind.SERVICE_KIND, entry(pen -> pen.icon(12, 1, 16, Icon.DATABASE, Token.SVC), "database")),
                Map.entry(Kind.PROMOTED, promoted()),
                Map.entry(Kind.CABLE, trunk()),
                Map.entry(Kind.OPEN_PORT, arrow(LinkKind.OPEN_PORT, Link.End.QUESTION, "switch not stated")),
                Map.entry(Kind.UPLINK, arrow(LinkKind.UPLINK, Link.End.TRIANGLE, "uplink")),
                Map.entry(Kind.BETWEEN_SITES, betweenSites()),
                Map.entry(Kind.SHIELD, shield(Shield.State.WORKS, "fencing levels")),
                Map.entry(Kind.SHIELD, shield(Shield.State.HAS_DEVICE, "has a fence device; power or cabling not specified")),
                Map.entry(Kind.SHIELD, shield(Shield.State.LIMITED, "fencing is limited")),
                Map.entry(Kind.SHIELD_GAP, shield(Shield.State.UNKNOWN, "fencing is unknown")),
                Map.entry(Kind.SHIELD_GAP, shield(Shield.State.NONE, "no fencing")),
                Map.entry(Kind.FEED, feed(new FeedLetter("A"), "power feed")), Map.entry(Kind.ERROR, finding(Severity.ERROR, "error")))
                .filter(each -> isThere.test(each.getKey())).map(Map.Entry::getValue).toList());
    }

    public static Legend power() {
        return new Legend("Power", "power sources of each host", List.of(
                feed(new FeedLetter("A"), "feed A"), feed(new FeedLetter("B"), "feed B; further feeds alternate"),
                feed(FeedLetter.UNKNOWN, "source unknown"),
                line(LinkKind.POWER_A, false, "connection to a PDU of feed A"), line(LinkKind.POWER_B, false, "of feed B"),
                line(LinkKind.POWER_A, true, "not selected")));
    }

    public static Legend network() {
        return new Legend("Network", "network connections", List.of(
                arrow(LinkKind.CABLE, Link.End.JOINT, "cable, joined to the trunk of its switch"),
                arrow(LinkKind.OPEN_PORT, Link.End.QUESTION, "switch not stated"), arrow(LinkKind.UPLINK, Link.End.TRIANGLE, "uplink"),
                betweenSites(), line(LinkKind.STORAGE, false, "use of storage"), line(LinkKind.QUORUM_DEVICE, false, "quorum device"),
                line(LinkKind.CABLE, true, "not selected")));
    }

    public static Legend fencing() {
        return new Legend("Fencing", "fence devices, their targets and status", List.of(
                chip(Assurance.WORKS, "works while the fence device is up"),
                chip(Assurance.HAS_DEVICE, "power or cabling not specified"),
                chip(Assurance.CONDITIONAL, "only if a condition holds, or unknown"), chip(Assurance.IMPOSSIBLE, "cannot fence"),
                line(LinkKind.FENCING, false, "line to the fence devices of a level"),
                line(LinkKind.FENCING, true, "not selected; drawn if space allows"),
                entry(pen -> pen.icon(12, 1, 16, Icon.VM, Token.GUEST), "guest nodes are fenced via their host")));
    }

    public static Legend quorum() {
        return new Legend("Quorum", "votes per node", List.of(
                entry(pen -> pen.icon(11, 0, 18, Icon.HOST, Token.MEMBER), "cluster node: votes"),
                entry(pen -> pen.icon(11, 0, 18, Icon.REMOTE_HOST, Token.REMOTE), "remote node: no vote"),
                entry(pen -> pen.icon(11, 0, 18, Icon.QUORUM_DEVICE, Token.QDEVICE), "quorum device: breaks a tie")));
    }

    public static Legend placement() {
        return new Legend("Placement", "where resources start", List.of(
                entry(pen -> pen.icon(13, 2, 14, Icon.LOCATION, Token.MUTED), "prefers this node"),
                entry(pen -> pen.icon(13, 2, 14, Icon.CONFINED, Token.MUTED), "restricted to this node"),
                line(LinkKind.LOCATION, false, "prefers or avoids a node")));
    }

    public static Legend services() {
        return new Legend("Services", "dependencies between resources",
                List.of(arrow(LinkKind.ORDER, Link.End.TRIANGLE, "starts before"),
                        arrow(LinkKind.COLOCATION, Link.End.DIAMOND, "colocated with"),
                        line(LinkKind.APART, false, "never on the same node"), promoted()));
    }

    public static Legend findings() {
        return new Legend("Findings", "objects without findings are dimmed",
                List.of(finding(Severity.ERROR, "error"), finding(Severity.WARNING, "warning"),
                        finding(Severity.INFO, "info")));
    }

    private static Entry entry(Consumer<Pen> sample, String text) {
        Pen pen = new Pen(View.at(1), FONTS, new Rect(0, 0, WIDTH, HEIGHT));
        sample.accept(pen);
        return new Entry(pen.shapes(), text);
    }

    private static Entry shield(Shield.State state, String text) {
        return entry(pen -> pen.icon(12, 1, 16, NodeShield.icon(state), state.ink), text);
    }

    private static Entry trunk() {
        return entry(pen -> {
            Point dot = new Point(WIDTH - 8, HEIGHT / 2);
            pen.shapes().add(Shape.Line.solid(dot.x(), 0, dot.x(), HEIGHT, Token.CABLE, 1));
            pen.shapes().add(Shape.Line.solid(4, dot.y(), dot.x(), dot.y(), Token.CABLE, 1));
            pen.fill(1, dot.y() - 2.5, 5, 5, Token.CABLE);
            LinkLook.end(Link.End.JOINT, new Point(0, dot.y()), dot, Token.CABLE, 0.67, pen.shapes());
        }, "port, cabled to the trunk of a switch");
    }

    private static Entry betweenSites() {
        return entry(pen -> {
            pen.shapes().add(Shape.Line.solid(0, HEIGHT / 2, WIDTH, HEIGHT / 2, LinkKind.SITES.token(), LinkKind.SITES.px()));
            LinkLook.split(pen.shapes(), List.of(), LinkKind.SITES.token(), LinkKind.SITES.px(), 1);
        }, "link between sites");
    }

    private static Entry promoted() {
        return entry(pen -> Crowns.draw(12, 1, 16, pen), "promoted instance");
    }

    private static Entry feed(FeedLetter letter, String text) {
        return entry(pen -> letter.draw(11, 1, 18, 16, pen), text);
    }

    private static Entry block(Token ground, String sign, String text) {
        return entry(pen -> pen.block(11, 1, 18, 16, ground, sign, 10.5, Token.HOST), text);
    }

    private static Entry line(LinkKind kind, boolean faint, String text) {
        Ink ink = faint ? LinkLook.faint(kind.token()) : kind.token();
        return entry(pen -> pen.shapes().add(new Shape.Line(0, HEIGHT / 2, WIDTH, HEIGHT / 2, ink, kind.px(), kind.dash(), 0)), text);
    }

    private static Entry arrow(LinkKind kind, Link.End end, String text) {
        return entry(pen -> {
            double right = WIDTH - (end == Link.End.QUESTION ? 16 : 4);
            pen.shapes().add(new Shape.Line(0, HEIGHT / 2, right, HEIGHT / 2, kind.token(), kind.px(), kind.dash(), 0));
            LinkLook.end(end, new Point(0, HEIGHT / 2),
                    new Point(end == Link.End.QUESTION ? WIDTH - 16 : end == Link.End.JOINT ? WIDTH - 4 : WIDTH, HEIGHT / 2), kind.token(),
                    1, pen.shapes());
        }, text);
    }

    private static Entry chip(Assurance kind, String text) {
        return entry(pen -> Chips.sign(kind, "n", new Rect(9, 2, 22, 14), pen), text);
    }

    private static Entry finding(Severity severity, String text) {
        return entry(pen -> pen.icon(12, 1, 16, Badge.icon(severity), Badge.color(severity)), text);
    }
}
