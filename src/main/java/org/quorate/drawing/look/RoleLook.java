package org.quorate.drawing.look;

import java.util.stream.Stream;
import org.quorate.analysis.nodes.MachineRole;
import org.quorate.drawing.scene.Directory;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Ink;
import org.quorate.drawing.shape.Pen;
import org.quorate.drawing.shape.Token;
import org.quorate.layout.Box;

/// The colour, icon and border by which the roles of machines differ. Icon and border tell them apart without colour.
public record RoleLook(MachineRole role) {
    static RoleLook of(Box machine, Directory directory) {
        return new RoleLook(directory.role(machine));
    }

    public Token ink() {
        return switch (role) {
            case MEMBER -> Token.MEMBER;
            case REMOTE -> Token.REMOTE;
            case GUEST -> Token.GUEST;
            case OPAQUE, OUTSIDE -> Token.OPAQUE;
        };
    }

    static boolean isFill(Ink ink) {
        return Stream.of(MachineRole.values()).anyMatch(role -> new RoleLook(role).soft() == ink);
    }

    Token soft() {
        return switch (role) {
            case MEMBER -> Token.MEMBER_SOFT;
            case REMOTE -> Token.REMOTE_SOFT;
            case GUEST -> Token.GUEST_SOFT;
            case OPAQUE, OUTSIDE -> Token.OPAQUE_SOFT;
        };
    }

    /// Draws the card of a host, whose header and border have the colour of its role.
    ///
    /// @param isAside whether its node is in standby or maintenance
    void drawHost(double headerWidth, double headerHeight, boolean isAside, Pen pen) {
        pen.ground(isAside ? Token.HOVER : Token.HOST);
        pen.header(headerWidth, Math.min(headerHeight, pen.height()), isAside ? Token.FAILED : soft());
        pen.border(role == MachineRole.OUTSIDE ? Token.HOST_LINE : ink());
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
                pen.ground(soft());
                pen.strongFrame(ink());
            }
            case GUEST -> pen.ground(Token.GUEST_SOFT, Token.GUEST);
            case OPAQUE -> pen.ground(Token.OPAQUE_SOFT, Token.SERVICE_LINE);
            case OUTSIDE -> pen.ground(Token.HOST, Token.DIM);
        }
    }
}
