package org.quorate.drawing;

import java.util.Optional;
import org.quorate.analysis.MachineRole;
import org.quorate.drawing.Font.Weight;
import org.quorate.layout.Box;
import org.quorate.layout.Placed;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;

/// A virtual machine. Brackets instead of a border say that it stands where the cluster would start it.
final class MachineLook implements Look {

    private final Scene scene;
    private final Directory directory;
    private final BoxNames names;
    private final Crowns crowns;

    MachineLook(Scene scene, Directory directory, BoxNames names, Crowns crowns) {
        this.scene = scene;
        this.directory = directory;
        this.names = names;
        this.crowns = crowns;
    }

    @Override
    public void draw(Placed placed, Pen pen) {
        ElementId id = placed.id().element().orElseThrow();
        MachineRole role = role(id);
        boolean managed = role.isManaged();
        boolean square = !pen.view().isFull() && pen.width() <= Pixels.SQUARE + 1;
        boolean crowned = crowns.isOn(placed, pen.view());
        if (square && crowned) {
            Crowns.draw(0, 0, pen.width(), pen);
            return;
        }
        if (square) {
            pen.fill(0, 0, pen.width(), pen.height(), color(role));
            pen.icon(2, 2, pen.width() - 4, sign(placed.box()), Token.HOST);
            return;
        }
        pen.fill(0, 0, pen.width(), pen.height(), role == MachineRole.OUTSIDE ? Token.HOVER : Token.VM);
        border(placed, managed, pen);
        if (pen.view().isFull()) {
            full(placed, id, role, pen);
        } else if (pen.height() >= Pixels.LINE - 1) {
            double middle = Math.min(10.5, pen.height() / 2);
            pen.fill(4, middle - 5.5, 2, 11, color(role));
            double edge = pen.right() < pen.width() ? pen.right() : pen.right() - 4;
            if (crowned) {
                Crowns.draw(edge - 11, middle - 5.5, 11, pen);
                edge -= 13;
            }
            double x = names.write(placed, 10, middle + 3.7, Font.text(10.5, Weight.MEDIUM), edge, pen);
            Optional<String> resource = otherName(placed);
            if (x > 10 && resource.isPresent()) {
                pen.whole(x + 6, middle + 3.7, resource.get(), Font.text(10, Weight.REGULAR), Token.MUTED, edge);
            } else if (x > 10 && scene.seen(pen.view()).children(placed).isEmpty()) {
                content(placed.box(), x + 8, middle + 3.7, Math.min(edge, pen.right() - 4), 10, pen);
            }
        }
    }

    /// The name of the resource that starts a VM which is not a node, unless the VM's name is part of it. Findings use that name.
    private Optional<String> otherName(Placed placed) {
        return placed.id().element().filter(id -> role(id) == MachineRole.OPAQUE).flatMap(directory::maker).map(Primitive::name)
                .filter(resource -> !resource.contains(names.of(placed)));
    }

    /// Of the first service in it; that of a machine where there is none.
    private Icon sign(Box machine) {
        return machine.children().stream().findFirst().flatMap(child -> child.id().element()).flatMap(scene.topology()::find)
                .map(service -> ServiceLook.icon(service, scene.facts())).orElse(Icon.VM);
    }

    private MachineRole role(ElementId id) {
        return scene.topology().find(id, Primitive.class).map(primitive -> primitive.guestNode().isPresent() ? MachineRole.GUEST : MachineRole.OPAQUE)
                .orElseGet(() -> directory.role(id));
    }

    static Token color(MachineRole role) {
        return role == MachineRole.OUTSIDE ? Token.DIM : HostLook.color(role);
    }

    private void border(Placed placed, boolean managed, Pen pen) {
        boolean nowhere = scene.arrangement().find(placed.parent()).filter(parent -> parent.kind() == Box.Kind.TRAY).isPresent();
        if (nowhere) {
            pen.frame(0, 0, pen.width(), pen.height(), Token.WARNING, 1);
        } else if (managed) {
            pen.brackets(Token.VM_LINE, pen.view().isFull() ? placed.compact() ? 9 : 12 : 6, pen.view().isFull() ? 2 : 1);
        } else {
            pen.frame(0, 0, pen.width(), pen.height(), Token.VM_LINE, 1);
        }
    }

    private void full(Placed placed, ElementId id, MachineRole role, Pen pen) {
        Token kind = color(role);
        double down = placed.compact() ? -3 : 0;
        pen.fill(6, 8 + down, 3, 18 + down / 1.5, kind);
        pen.icon(14, 9 + down, 16, role == MachineRole.OPAQUE ? Icon.OPAQUE_VM : Icon.VM, kind);
        double right = marks(id, role, 8 + down, pen);
        if (crowns.isOn(placed, pen.view())) {
            Crowns.draw(right - 14, 10 + down, 14, pen);
            right -= 18;
        }
        double x = names.write(placed, 36, 21.5 + down, Font.text(12.5, Weight.SEMI_BOLD), right, pen) + 7;
        if (placed.compact()) {
            content(placed.box(), x, 18.4, right, 11.5, pen);
            return;
        }
        x = pen.whole(x, 21.2, otherName(placed).map("resource "::concat).orElse(word(role)), Font.text(10.5, Weight.MEDIUM), kind, right);
        address(id, x + 8, right, pen);
    }

    /// Votes of a member, 0 of a remote node, pin or lock of a managed one.
    ///
    /// @return where they begin
    private double marks(ElementId id, MachineRole role, double top, Pen pen) {
        double right = pen.right() - 8;
        return switch (role) {
            case MEMBER -> {
                pen.block(right - 18, top, 18, 18, Token.MEMBER, directory.node(id).map(node -> Integer.toString(directory.votes(node))).orElse("0"),
                        11, Token.HOST);
                yield right - 24;
            }
            case REMOTE -> {
                pen.outlined(right - 16, top, 16, 16, Token.DIM, "0", 10.5, Token.MUTED);
                yield right - 22;
            }
            case GUEST, OPAQUE -> pin(id, right, top, pen);
            case OUTSIDE -> right;
        };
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

    private void address(ElementId id, double left, double right, Pen pen) {
        directory.address(id).ifPresent(address -> {
            // at this size the dotted zero of the mono face reads as an eight
            Font font = Font.text(10, Weight.REGULAR);
            double start = pen.textEnd(right, 21.2, address, font, Token.MUTED, left);
            int dot = address.lastIndexOf('.');
            if (start == right && dot >= 0) {
                pen.textEnd(right, 21.2, address.substring(dot), font, Token.MUTED, left);
            }
        });
    }

    /// What is inside of a machine that is drawn as one row: the first service and how many more, else how many.
    private void content(Box box, double left, double baseline, double right, double size, Pen pen) {
        int count = box.children().size();
        if (count == 0) {
            return;
        }
        Font font = Font.text(size, Weight.REGULAR);
        String first = box.children().getFirst().id().element().flatMap(scene.topology()::find).orElseThrow().name();
        if (pen.whole(left, baseline, count == 1 ? first : first + "  +" + (count - 1), font, Token.INK, right) == left) {
            pen.whole(left, baseline, "+" + count, font, Token.MUTED, right);
        }
    }

    static String word(MachineRole role) {
        return switch (role) {
            case MEMBER -> "member";
            case REMOTE -> "remote";
            case GUEST -> "guest";
            case OPAQUE -> "opaque";
            case OUTSIDE -> "not managed";
        };
    }
}
