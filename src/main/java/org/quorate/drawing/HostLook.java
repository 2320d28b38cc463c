package org.quorate.drawing;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.MachineRole;
import org.quorate.analysis.Node;
import org.quorate.drawing.Font.Weight;
import org.quorate.layout.Placed;
import org.quorate.layout.Sizes;
import org.quorate.model.ElementId;
import org.quorate.model.Host;

/// A physical machine: cluster node, remote node, hypervisor or spare, and a node of which no machine is known.
final class HostLook implements Look {

    private final Scene scene;
    private final Directory directory;
    private final BoxNames names;
    private final PortRow portRow;
    private final HostTile tile;

    HostLook(Scene scene, Directory directory, BoxNames names, List<Standings.Move> moves) {
        this.scene = scene;
        this.directory = directory;
        this.names = names;
        this.portRow = new PortRow(scene, directory, moves);
        this.tile = new HostTile(scene, directory, names);
    }

    @Override
    public void draw(Placed placed, Pen pen) {
        ElementId id = placed.id().element().orElseThrow();
        Token kind = color(directory.role(id));
        Optional<Node> node = directory.node(id);
        boolean aside = node.filter(present -> directory.isStandby(present) || directory.isInMaintenance(present)).isPresent();
        pen.ground(aside ? Token.HOVER : Token.HOST, Token.HOST_LINE);
        if (pen.view().isFull()) {
            full(placed, id, kind, node, pen);
        } else {
            tile.draw(placed, kind, node, pen);
        }
    }

    /// The width that the vote takes at the right of a heading, in pixels.
    double vote(Placed placed, View view) {
        return HostTile.vote(placed, placed.id().element().flatMap(directory::node), view);
    }

    static Token color(MachineRole role) {
        return switch (role) {
            case MEMBER -> Token.MEMBER;
            case REMOTE -> Token.REMOTE;
            case GUEST -> Token.GUEST;
            case OPAQUE, OUTSIDE -> Token.OPAQUE;
        };
    }

    private void full(Placed placed, ElementId id, Token kind, Optional<Node> node, Pen pen) {
        boolean remote = kind == Token.REMOTE;
        pen.bar(4, kind);
        pen.icon(13, 9, 22, remote ? Icon.REMOTE_HOST : Icon.HOST, kind);
        double width = pen.width() - placed.box().cabling().width();
        double right = votes(node, width, pen) - 6;
        right = tag(node, right, pen);
        names.write(placed, 43, 20, Font.text(13.5, Weight.SEMI_BOLD), right, pen);
        // below the marks, also where it is larger to be read
        double second = 34 + Math.max(0, pen.view().text(10.5) - 10.5) / 2;
        pen.parts(43, second, second(id), Font.text(10.5, Weight.REGULAR), Token.MUTED, width - 6);
        if (placed.box().folded()) {
            return;
        }
        pen.rule(4, width, Sizes.HOST_HEADER, Token.LINE);
        portRow.draw(placed, pen);
    }

    /// Vote block, or the 0 of a remote node.
    ///
    /// @return where they begin
    private double votes(Optional<Node> node, double width, Pen pen) {
        double right = width - 30;
        if (node.isEmpty()) {
            return width - 4;
        }
        if (!node.get().isClusterNode()) {
            pen.outlined(right + 2, 7, 16, 16, Token.DIM, "0", 10.5, Token.MUTED);
            return right + 2;
        }
        pen.block(right, 6, 18, 18, Token.MEMBER, votes(node.get()), 11, Token.HOST);
        return right;
    }

    private String votes(Node node) {
        return Integer.toString(directory.votes(node));
    }

    private double tag(Optional<Node> node, double right, Pen pen) {
        Optional<String> word = node.flatMap(present -> directory.isInMaintenance(present) ? Optional.of("maintenance")
                : directory.isStandby(present) ? Optional.of("standby") : Optional.empty());
        if (word.isEmpty()) {
            return right;
        }
        Font font = Font.text(10, Weight.SEMI_BOLD);
        double width = pen.textWidth(word.get(), font) + 10;
        pen.fill(right - width, 8, width, 16, Token.WARNING_SOFT);
        pen.frame(right - width, 8, width, 16, Token.WARNING, 1);
        pen.textMiddle(right - width / 2, 19.6, word.get(), font, Token.WARNING);
        return right - width - 6;
    }

    private List<String> second(ElementId id) {
        Optional<String> hypervisor = scene.topology().find(id, Host.class).flatMap(Host::hypervisor);
        MachineRole is = directory.role(id);
        List<String> role = switch (is) {
            case MEMBER -> List.of(is.term() + hypervisor.map(kind -> ", " + kind).orElse(""));
            case REMOTE, GUEST -> List.of(is.term());
            case OPAQUE, OUTSIDE -> hypervisor.map(kind -> List.of("hypervisor", kind, "not in the cluster")).orElse(List.of("not in the cluster"));
        };
        return directory.node(id).isEmpty() ? role : Stream.concat(role.stream(), directory.address(id).stream()).toList();
    }
}
