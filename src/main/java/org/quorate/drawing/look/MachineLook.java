package org.quorate.drawing.look;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.nodes.MachineRole;
import org.quorate.analysis.nodes.Node;
import org.quorate.drawing.scene.Directory;
import org.quorate.drawing.scene.Prospect;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.shape.Font.Weight;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Pen;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.state.Standing;
import org.quorate.layout.Box;
import org.quorate.layout.Placed;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Port;
import org.quorate.model.Primitive;
import org.quorate.model.VirtualMachine;

/// A virtual machine. Its ports have no cables. Where ports are labelled, they are named on its card.
public final class MachineLook implements Look {

    private static final double TEXT = 32;
    private static final Font DETAIL = Font.text(10, Weight.REGULAR);
    private static final Font ROLE = Font.text(11, Weight.SEMI_BOLD);

    private final Scene scene;
    private final Directory directory;
    private final BoxNames names;
    private final Crowns crowns;
    private final Prospect prospect;

    public MachineLook(Scene scene, Directory directory, BoxNames names, Crowns crowns, Prospect prospect) {
        this.scene = scene;
        this.directory = directory;
        this.names = names;
        this.crowns = crowns;
        this.prospect = prospect;
    }

    @Override
    public void draw(Placed placed, Pen pen) {
        ElementId id = placed.id().element().orElseThrow();
        RoleLook look = RoleLook.of(placed.box(), directory);
        look.drawVm(pen);
        if (scene.arrangement().find(placed.parent()).filter(parent -> parent.kind() == Box.Kind.TRAY).isPresent()) {
            pen.border(directory.unplaced().border(placed.box()));
        }
        texts(placed, id, look, pen);
    }

    /// The name of the resource that starts a VM which is not a node, unless the VM's name is part of it. Findings use that name.
    private Optional<String> otherName(Placed placed, MachineRole role) {
        return placed.id().element().filter(_ -> role == MachineRole.OPAQUE).flatMap(directory::maker).map(Primitive::name)
                .filter(resource -> !resource.contains(names.of(placed)));
    }

    /// Of the first service in it; that of a machine where there is none.
    private Icon sign(Box machine) {
        return machine.children().stream().findFirst().flatMap(child -> child.id().element()).flatMap(scene.topology()::find)
                .map(service -> ServiceLook.icon(service, scene.facts())).orElse(Icon.VM);
    }

    private void texts(Placed placed, ElementId id, RoleLook look, Pen pen) {
        MachineRole role = look.role();
        Optional<Node> voter = directory.node(id).filter(node -> node.kind() != Node.Kind.GUEST);
        // A tag takes the place of the role beside the name.
        boolean isTagged = prospect.now().of(placed.id()).isPresent();
        boolean hasTwoRows = !placed.compact() && (isTagged || voter.isPresent() || !ports(id).isEmpty()
                || directory.address(id).isPresent() || otherName(placed, role).isPresent());
        double middle = placed.compact() ? pen.height() / 2 : hasTwoRows ? 12 : 18;
        pen.icon(9, placed.compact() ? middle - 8 : 10, 16, look.vmIcon(), look.ink());
        Optional<NodeShield> shield = voter.flatMap(node -> NodeShield.of(placed, node, scene.facts()));
        double right = shield.map(found -> found.draw(pen) - 4).orElseGet(() -> pin(id, pen.right() - 8, middle - 9, pen));
        if (crowns.isOn(placed, pen.view())) {
            Crowns.draw(right - 14, middle - 7, 14, pen);
            right -= 18;
        }
        double x = names.write(placed, TEXT, middle + 4.3, Font.text(12.5, Weight.SEMI_BOLD), right, pen) + 7;
        if (placed.compact()) {
            content(placed.box(), x, middle + 4.3, right, 11.5, pen);
            return;
        }
        double second = 29.5 + (pen.view().text(10) - 10) / 2;
        if (voter.isPresent() || isTagged) {
            double afterRole = pen.whole(TEXT, second, role.term(), ROLE, look.ink(), pen.width() - 6);
            List<String> parts = Stream.concat(voter.map(directory::voteWords).stream(), directory.address(id).stream()).toList();
            pen.parts(afterRole + 6, second, parts, DETAIL, Token.MUTED, pen.width() - 6);
            voter.ifPresent(_ -> ports(id, 10, pen.height() - 9, pen));
            return;
        }
        double beforeRole = pen.textEnd(right, middle + 4, role.term(), ROLE, look.ink(), x);
        if (beforeRole == right) {
            beforeRole = pen.textEnd(right, middle + 4, Directory.shortTerm(role), ROLE, look.ink(), x);
        }
        Optional<String> resource = otherName(placed, role);
        List<String> parts = Stream.concat(resource.map("resource "::concat).stream(), directory.address(id).stream()).toList();
        pen.parts(ports(id, TEXT, second, pen), second, parts, DETAIL, Token.MUTED, pen.width() - 6);
    }

    private List<Port> ports(ElementId id) {
        return scene.topology().find(id, VirtualMachine.class).filter(_ -> scene.arrangement().labelsPorts()).map(VirtualMachine::ports)
                .orElse(List.of());
    }

    /// Names the network of each port, and counts those that do not fit.
    ///
    /// @return where they end
    private double ports(ElementId id, double left, double baseline, Pen pen) {
        List<Port> ports = ports(id);
        Font font = Font.text(10, Weight.MEDIUM);
        double x = left;
        for (int i = 0; i < ports.size(); i++) {
            ElementId network = ports.get(i).network();
            Token colour = directory.colours().of(Optional.of(network));
            String name = scene.topology().find(network).map(Element::name).orElse("?");
            double end = pen.text(x + 9, baseline, name, font, colour, pen.width() - (i == ports.size() - 1 ? 6 : 30));
            if (end == x + 9) {
                return pen.whole(x, baseline, "+" + (ports.size() - i), font, Token.MUTED, pen.width()) + 7;
            }
            pen.fill(x, baseline - 6.5, 6, 6, colour);
            x = end + 7;
        }
        return x;
    }

    private double pin(ElementId id, double right, double top, Pen pen) {
        Optional<String> resource = directory.maker(id).map(Primitive::name);
        boolean confined = resource.filter(directory::isConfined).isPresent();
        if (!confined && resource.filter(directory::isPinned).isEmpty()) {
            return right;
        }
        pen.icon(right - 12, top + 3, 12, confined ? Icon.CONFINED : Icon.LOCATION, Token.MUTED);
        return right - 18;
    }

    /// What is inside of a machine that is drawn as one row: its services, else one and how many more, else its icon.
    /// The services of a machine that is on its way up appear when they run.
    private void content(Box box, double left, double baseline, double right, double size, Pen pen) {
        int count = box.children().size();
        boolean isPending = prospect.now().of(box.id()).map(Standing::state)
                .filter(state -> state == Standing.State.STARTING || state == Standing.State.WAITING).isPresent();
        if (count == 0 || isPending) {
            return;
        }
        Font font = Font.text(size, Weight.REGULAR);
        List<String> services = box.children().stream().flatMap(child -> child.id().element().flatMap(scene.topology()::find).stream())
                .map(Element::name).sorted(Comparator.comparing(service -> !hasMovedIn(service, box))).toList();
        String all = String.join(", ", services);
        String words = count == 1 || left + pen.textWidth(all, font) <= right ? all : services.getFirst() + "  +" + (count - 1);
        if (pen.whole(left, baseline, words, font, Token.INK, right) == left && left + size <= right) {
            pen.icon(left, baseline - 0.87 * size, size, sign(box), Token.SVC);
            pen.whole(left + size + 1, baseline, count == 1 ? "" : "×" + count, font, Token.MUTED, right);
        }
    }

    private boolean hasMovedIn(String service, Box machine) {
        Optional<String> node = machine.id().element().flatMap(directory::node).map(Node::name);
        return scene.arrangement().placement().node(service).filter(usual -> !node.equals(Optional.of(usual))).isPresent();
    }
}
