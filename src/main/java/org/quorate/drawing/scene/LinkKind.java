package org.quorate.drawing.scene;

import org.quorate.drawing.shape.Shape.Dash;
import org.quorate.drawing.shape.Token;

/// The kinds of links, each told apart by its colour and its line.
public enum LinkKind {

    /// a cable of a network that carries Corosync; each cable has the colour of its network
    RING(Token.TRUNK, 2, Dash.SOLID),
    CABLE(Token.TRUNK, 2, Dash.SOLID),
    /// from a port whose switch is not stated
    OPEN_PORT(Token.TRUNK, 2, new Dash(2, 2)),
    /// the whole route of a selected cable
    CABLE_ROUTE(Token.TRUNK, 3, Dash.SOLID),
    TRUNK(Token.TRUNK, 2, Dash.SOLID),
    UPLINK(Token.TRUNK, 3, Dash.SOLID),
    STORAGE(Token.STORAGE, 2, new Dash(6, 3)),
    QUORUM_DEVICE(Token.QDEVICE, 2, new Dash(2, 2)),
    POWER_A(Token.POWER, 3, Dash.SOLID),
    /// every feed but A
    POWER_B(Token.POWER, 3, new Dash(7, 4)),
    FENCING(Token.FENCING, 1, new Dash(8, 3)),
    ORDER(Token.ORDER, 2, Dash.SOLID),
    COLOCATION(Token.COLOC, 2, Dash.SOLID),
    APART(Token.COLOC, 2, new Dash(4, 4)),
    LOCATION(Token.LOCATION, 1, new Dash(2, 3)),
    /// a double line; an uplink between two sites has this look too
    SITES(Token.TRUNK, 6, Dash.SOLID),
    /// from where something ran to where it is started again
    MOVE(Token.RECOVER, 2, Dash.SOLID);

    private final Token token;
    private final double px;
    private final Dash dash;

    LinkKind(Token token, double px, Dash dash) {
        this.token = token;
        this.px = px;
        this.dash = dash;
    }

    public Token token() {
        return token;
    }

    /// width on the screen
    public double px() {
        return px;
    }

    public Dash dash() {
        return dash;
    }
}
