package org.quorate.drawing.look;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.nodes.Node;
import org.quorate.drawing.scene.Detail;
import org.quorate.drawing.scene.Directory;
import org.quorate.drawing.scene.FeedLetter;
import org.quorate.drawing.scene.Heading;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.scene.Summary;
import org.quorate.drawing.scene.ZoomedArrangement;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Pen;
import org.quorate.drawing.shape.Pixels;
import org.quorate.drawing.shape.Token;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.Lead;
import org.quorate.layout.NetworkBoxes;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Pdu;
import org.quorate.model.PowerSupply;
import org.quorate.model.Switch;
import org.quorate.text.Count;
import org.quorate.text.Ranges;

/// Draws every box below the detailed level. The layout has left room for all that the picture's [Detail] shows, so no box chooses.
public final class CompactLook implements Look {
    private static final double LARGE_ICON = 18;

    private final Scene scene;
    private final Directory directory;
    private final BoxNames names;
    private final Crowns crowns;

    public CompactLook(Scene scene, Directory directory, BoxNames names, Crowns crowns) {
        this.scene = scene;
        this.directory = directory;
        this.names = names;
        this.crowns = crowns;
    }

    @Override
    public void draw(Placed placed, Pen pen) {
        ZoomedArrangement seen = scene.seen(pen.view());
        if (Summary.is(placed)) {
            summary(placed, seen, pen);
            return;
        }
        if (Summary.isCell(placed)) {
            boolean isHost = placed.kind() == Kind.HOST;
            pen.ground(isHost ? role(placed).soft() : Token.HOST, isHost ? role(placed).ink() : Token.HOST_LINE);
            return;
        }
        double middle = seen.headingMiddle(placed);
        Heading heading = seen.heading(placed);
        switch (placed.kind()) {
            case SITE, RACK -> place(placed, seen, middle, pen);
            case HOST -> host(placed, seen, middle, pen);
            case VM -> {
                role(placed).drawVm(pen);
                icon(role(placed).vmIcon(), role(placed).ink(), placed, middle, pen);
                shield(placed, seen, pen);
            }
            case GROUP, SERVICE -> service(placed, middle, pen);
            case STORAGE -> card(Icon.STORAGE, Token.STORAGE_K, placed, middle, pen);
            case QUORUM_DEVICE -> card(Icon.QUORUM_DEVICE, Token.QDEVICE, placed, middle, pen);
            case PDU -> pdu(placed, middle, pen);
            case NETWORK -> {
                pen.ground(Token.CANVAS);
                NetworkLook.swatch(placed, new Rect(Pixels.PADDING, middle - 4, Pixels.ICON, 8), directory.colours(), pen);
            }
            case SWITCH, SITE_LINK, FENCE_DEVICE -> {
                label(placed, seen, pen);
                return;
            }
            case FENCE_STRIP -> {
                // Lines to devices that are only counted end behind the heading.
                pen.fill(0, pen.height() - heading.height(), heading.width(), heading.height(), Token.CANVAS);
                middle = pen.height() - heading.height() / 2;
            }
            case ROOT, TRAY, NOTE -> {
            }
        }
        write(placed, heading, middle, pen.width() - seen.portLabelWidth(placed), pen);
        listPorts(placed, seen, pen);
        if (placed.kind() == Kind.HOST || placed.kind() == Kind.TRAY) {
            CountedContents.draw(placed, seen, directory, pen);
        }
    }

    private void listPorts(Placed card, ZoomedArrangement seen, Pen pen) {
        List<Lead> ports = seen.listedPorts(card);
        double bottom = pen.height() - (seen.changed().tagged().containsKey(card.id()) ? Pixels.TAG_ROW : 0) - Pixels.PADDING - 1.5;
        for (int i = 0; i < ports.size(); i++) {
            Token colour = directory.colours().ofAll(ports.get(i).networks());
            double baseline = bottom - (ports.size() - 1 - i) * Summary.ROW;
            pen.whole(Pixels.PADDING + 1, baseline, ports.get(i).label(card.id()), Heading.DETAIL, colour, pen.width());
        }
    }

    /// Describes a stack or bundle card for a reader who does not see it.
    public String caption(Placed summary) {
        List<Lead> bundles = summary.box().cabling().ports();
        return bundles.isEmpty() ? "stack of " + Ranges.sorted(summary.box().children().stream().map(directory::name).toList())
                : Count.of(bundles.stream().mapToInt(bundle -> bundle.cables().size()).sum(), "cable");
    }

    private RoleLook role(Placed machine) {
        return RoleLook.of(machine.box(), directory);
    }

    private void write(Placed placed, Heading heading, double middle, double right, Pen pen) {
        double baseline = middle + heading.font().size() * 0.34;
        double room = placed.box().isOpenPlace() ? heading.nameWidth() : right - heading.right() - heading.afterName() - heading.left();
        Optional<String> name = pen.textWidth(heading.name(), heading.font()) <= room + 0.01 ? Optional.of(heading.name())
                : names.fitted(placed, heading.font(), room, pen);
        double end = pen.whole(heading.left(), baseline, name.orElse(""), heading.font(), Token.INK, right);
        pen.whole(end + Heading.BEFORE_REMARK, baseline, heading.remark(), Heading.REMARK, Token.MUTED, right);
        boolean isMachine = placed.kind() == Kind.HOST || placed.kind() == Kind.VM;
        Token ink = isMachine && !isAside(placed) ? role(placed).ink() : Token.MUTED;
        pen.textEnd(right - heading.right(), baseline, heading.role(), Heading.REMARK, ink, end);
        pen.whole(heading.roleLineLeft(), baseline + Heading.ROLE_LINE, heading.roleLine(), Heading.REMARK, ink, right);
    }

    private boolean isAside(Placed machine) {
        return directory.fencedNode(machine.box()).filter(node -> directory.isStandby(node) || directory.isInMaintenance(node)).isPresent();
    }

    private void shield(Placed machine, ZoomedArrangement seen, Pen pen) {
        Optional<Node> node = directory.fencedNode(machine.box()).filter(_ -> seen.detail().hasShield(machine.kind()));
        node.flatMap(present -> NodeShield.of(machine, present, scene.facts())).ifPresent(shield -> {
            Rect area = NodeShield.smallArea(machine, seen).moved(-machine.bounds().x(), -machine.bounds().y()).scaled(pen.view().zoom());
            shield.sign(area.x(), area.y(), area.width(), pen);
        });
    }

    /// A promoted instance, or the box that hides one, has a crown in place of its icon.
    private void icon(Icon icon, Token ink, Placed placed, double middle, Pen pen) {
        if (crowns.isOn(placed, pen.view())) {
            Crowns.draw(Pixels.PADDING, middle - Pixels.ICON / 2, Pixels.ICON, pen);
        } else {
            pen.icon(Pixels.PADDING, middle - Pixels.ICON / 2, Pixels.ICON, icon, ink);
        }
    }

    private static void place(Placed placed, ZoomedArrangement seen, double middle, Pen pen) {
        boolean isSite = placed.kind() == Kind.SITE;
        pen.ground(isSite ? Token.SITE : Token.RACK, isSite ? Token.SITE_LINE : Token.RACK_LINE);
        if (!seen.detail().isOverview()) {
            pen.icon(1, middle - 7, 14, placed.box().folded() ? Icon.FOLDED : Icon.UNFOLDED, Token.MUTED);
        }
    }

    private void card(Icon icon, Token ink, Placed placed, double middle, Pen pen) {
        pen.ground(Token.HOST, Token.HOST_LINE);
        icon(icon, ink, placed, middle, pen);
    }

    private void host(Placed placed, ZoomedArrangement seen, double middle, Pen pen) {
        RoleLook role = role(placed);
        Heading heading = seen.heading(placed);
        double header = heading.roleLine().isEmpty() ? Math.max(heading.height(), 2 * middle) - 1 : heading.height() - 1;
        role.drawHost(pen.width() - seen.portLabelWidth(placed) - (seen.portLabels().isPresent() ? 2 : 0), header, isAside(placed), pen);
        if (seen.detail().has(Detail.Extra.LARGE_NAMES)) {
            pen.icon((heading.left() - LARGE_ICON) / 2 + 1, (header - LARGE_ICON) / 2, LARGE_ICON, role.hostIcon(), role.ink());
        } else {
            pen.icon(Pixels.PADDING, middle - 6, 12, role.hostIcon(), role.ink());
        }
        shield(placed, seen, pen);
        if (seen.detail().has(Detail.Extra.FEEDS) && !seen.changed().tagged().containsKey(placed.id()) && !placed.isClosed()) {
            List<PowerSupply> supplies = scene.topology().find(placed.id().element(), Host.class).map(Host::supplies).orElse(List.of());
            for (int i = 0; i < supplies.size(); i++) {
                FeedLetter.of(directory.feed(supplies.get(i).source())).draw(Pixels.PADDING + i * Pixels.FEEDS,
                        pen.height() - Pixels.FEEDS + 1, Pixels.SLOT + 1, Pixels.ROW - 1, pen);
            }
        }
    }

    /// In a VM or group, a service has no border, so that its row can be low. In a VM, it has the colour of the VM.
    private void service(Placed placed, double middle, Pen pen) {
        Kind around = scene.arrangement().find(placed.parent()).map(Placed::kind).orElse(Kind.HOST);
        if (placed.kind() == Kind.GROUP || around != Kind.VM) {
            pen.ground(Token.SERVICE);
        }
        if (placed.kind() == Kind.GROUP || around == Kind.HOST || around == Kind.TRAY) {
            pen.border(around == Kind.TRAY ? directory.unplaced().border(placed.box()) : Token.SERVICE_LINE);
        }
        Element element = scene.topology().find(placed.id().element(), Element.class).orElseThrow();
        icon(ServiceLook.icon(element, scene.facts()), Token.SVC, placed, middle, pen);
    }

    private void pdu(Placed placed, double middle, Pen pen) {
        pen.ground(Token.HOST);
        Optional<ElementId> feed = scene.topology().find(placed.id().element(), Pdu.class).flatMap(Pdu::feed);
        double height = Math.min(pen.height(), Pixels.ROW);
        FeedLetter.of(directory.feed(feed)).draw(0, middle - height / 2, Pixels.SLOT, height, pen);
    }

    /// A box with its name in the middle. A switch also lists its networks and uplinks, if all switches have room for theirs.
    private void label(Placed placed, ZoomedArrangement seen, Pen pen) {
        Optional<Switch> device = scene.topology().find(placed.id().element(), Switch.class);
        if (placed.kind() == Kind.SWITCH && device.isEmpty()) {
            pen.ground(Token.HOST);
            pen.dashedFrame(directory.colours().of(placed.id().element()), 1);
        } else {
            pen.ground(Token.HOST, placed.kind() == Kind.SITE_LINK ? Token.SITE_LINE : device.isPresent() ? Token.HOST_LINE : Token.FENCE);
        }
        List<String> rows = device.filter(_ -> seen.detail().has(Detail.Extra.SWITCH_ROWS))
                .map(present -> NetworkBoxes.rows(present, scene.topology())).orElse(List.of());
        double baseline = (pen.height() - rows.size() * Pixels.SWITCH_ROW) / 2 + (rows.isEmpty() ? 3.3 : 2.5);
        Font font = seen.heading(placed).font();
        names.fitted(placed, font, pen.width() - 2 * Pixels.PADDING, pen)
                .ifPresent(name -> pen.textMiddle(pen.width() / 2, baseline, name, font, Token.INK));
        List<ElementId> networks = device.map(Switch::networks).orElse(List.of());
        for (int i = 0; i < rows.size(); i++) {
            Token ink = i < networks.size() ? directory.colours().of(Optional.of(networks.get(i))) : Token.MUTED;
            pen.textMiddle(pen.width() / 2, baseline + font.size() - 9 + (i + 1) * Pixels.SWITCH_ROW, rows.get(i), Heading.DETAIL, ink);
        }
    }

    private void summary(Placed card, ZoomedArrangement seen, Pen pen) {
        List<String> rows = seen.rows(card);
        List<Lead> bundles = card.box().cabling().ports();
        if (bundles.isEmpty()) {
            pen.ground(Token.HOVER);
            pen.whole(Summary.INSET, Summary.ROW - 1.5, rows.getFirst(), Heading.NAME, Token.INK, pen.width());
        }
        for (int i = 0; i < bundles.size(); i++) {
            Token colour = directory.colours().ofAll(bundles.get(i).networks());
            double y = (card.port(i).y() - card.bounds().y()) / pen.view().unit();
            pen.fill(pen.width() - 2, y - 2, 4, 4, colour);
            pen.textEnd(pen.width() - 4, y + 3.4, rows.get(i), Heading.DETAIL, colour, 0);
        }
    }
}
