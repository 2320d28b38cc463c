package org.quorate.drawing.look;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.nodes.Node;
import org.quorate.drawing.scene.Directory;
import org.quorate.drawing.scene.Prospect;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.shape.Font.Weight;
import org.quorate.drawing.shape.Pen;
import org.quorate.drawing.shape.Token;
import org.quorate.layout.Placed;
import org.quorate.layout.Sizes;
import org.quorate.model.ElementId;
import org.quorate.model.Host;

/// A physical machine: cluster node, remote node, hypervisor or spare, and a node of which no machine is known.
public final class HostLook implements Look {

    private final Scene scene;
    private final Directory directory;
    private final BoxNames names;
    private final PortRow portRow;
    private final Prospect prospect;

    public HostLook(Scene scene, Directory directory, BoxNames names, Prospect prospect) {
        this.scene = scene;
        this.directory = directory;
        this.names = names;
        this.prospect = prospect;
        this.portRow = new PortRow(scene, directory, prospect.now().moves());
    }

    @Override
    public void draw(Placed placed, Pen pen) {
        ElementId id = placed.id().element().orElseThrow();
        Optional<Node> node = directory.node(id);
        boolean aside = node.filter(present -> directory.isStandby(present) || directory.isInMaintenance(present)).isPresent();
        RoleLook role = new RoleLook(directory.role(id));
        role.drawHost(pen.width() - placed.box().cabling().width(), Sizes.HOST_HEADER, aside, pen);
        pen.icon(11, 11, 22, role.hostIcon(), role.ink());
        double right = pen.width() - placed.box().cabling().width() - 6;
        double shield = node.flatMap(present -> NodeShield.of(placed, present, scene.facts()))
                .map(found -> found.draw(pen)).orElse(right);
        names.write(placed, 40, 20, Font.text(14.5, Weight.SEMI_BOLD), shield - 4, pen);
        // below the marks, also where it is larger to be read
        double second = 35 + Math.max(0, pen.view().text(10.5) - 10.5) / 2;
        boolean sharesLine = names.isRemote(placed) && prospect.now().of(placed.id()).isPresent();
        List<String> parts = sharesLine ? List.of(role.role().term()) : second(id, node);
        pen.parts(40, second, parts, Font.text(10.5, Weight.REGULAR), aside ? Token.MUTED : role.ink(), tag(node, right, pen));
        if (!placed.box().folded() && placed.box().hasFoot()) {
            portRow.draw(placed, pen);
        }
    }

    private double tag(Optional<Node> node, double right, Pen pen) {
        Optional<String> word = node.flatMap(present -> directory.isInMaintenance(present) ? Optional.of("maintenance")
                : directory.isStandby(present) ? Optional.of("standby") : Optional.empty());
        if (word.isEmpty()) {
            return right;
        }
        Font font = Font.text(10, Weight.SEMI_BOLD);
        double width = pen.textWidth(word.get(), font) + 10;
        pen.pill(right - width, 25, width, 15, 4, Token.WARNING_SOFT);
        pen.textMiddle(right - width / 2, 36, word.get(), font, Token.WARNING);
        return right - width - 3;
    }

    private List<String> second(ElementId id, Optional<Node> node) {
        Optional<String> hypervisor = scene.topology().find(id, Host.class).flatMap(Host::hypervisor);
        if (node.isEmpty()) {
            return hypervisor.map(kind -> List.of("hypervisor", "not in the cluster", kind)).orElse(List.of("not in the cluster"));
        }
        List<String> parts = new ArrayList<>(directory.roleAndVotes(node.get()));
        directory.address(id).ifPresent(parts::add);
        hypervisor.ifPresent(parts::add);
        return parts;
    }
}
