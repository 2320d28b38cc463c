package org.quorate.drawing.look;

import org.quorate.analysis.MachineRole;
import org.quorate.drawing.scene.Directory;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Pen;
import org.quorate.drawing.shape.Token;
import org.quorate.layout.Box;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;

/// The colour, icon and border by which the roles of machines differ. Icon and border tell them apart without colour.
public record RoleLook(MachineRole role) {
    /// Returns the look of a host's or VM's box. A resource stands for a VM that the design does not list.
    static RoleLook of(Box machine, Scene scene, Directory directory) {
        ElementId id = machine.id().element().orElseThrow();
        return new RoleLook(scene.topology().find(id, Primitive.class).filter(_ -> machine.kind() == Box.Kind.VM)
                .map(primitive -> primitive.guestNode().isPresent() ? MachineRole.GUEST : MachineRole.OPAQUE)
                .orElseGet(() -> directory.role(id)));
    }

    public Token ink() {
        return switch (role) {
            case MEMBER -> Token.MEMBER;
            case REMOTE -> Token.REMOTE;
            case GUEST -> Token.GUEST;
            case OPAQUE, OUTSIDE -> Token.OPAQUE;
        };
    }

    Icon hostIcon() {
        return role == MachineRole.REMOTE ? Icon.REMOTE_HOST : Icon.HOST;
    }

    /// A node has the same icon in a VM as on a host.
    public Icon vmIcon() {
        return switch (role) {
            case MEMBER, REMOTE -> hostIcon();
            case GUEST -> Icon.VM;
            case OPAQUE, OUTSIDE -> Icon.OPAQUE_VM;
        };
    }

    /// A cluster node or remote node has a thick border, a guest node a thin one, and a managed VM only a pale one.
    public void drawVm(Pen pen) {
        switch (role) {
            case MEMBER, REMOTE -> {
                pen.ground(role == MachineRole.MEMBER ? Token.MEMBER_SOFT : Token.HOST);
                pen.strongFrame(ink());
            }
            case GUEST -> pen.ground(Token.GUEST_SOFT, Token.GUEST);
            case OPAQUE -> pen.ground(Token.OPAQUE_SOFT, Token.SERVICE_LINE);
            case OUTSIDE -> pen.ground(Token.HOST, Token.DIM);
        }
    }
}
