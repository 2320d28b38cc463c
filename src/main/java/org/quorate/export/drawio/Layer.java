package org.quorate.export.drawio;

import org.quorate.drawing.scene.LinkKind;
import org.quorate.drawing.scene.Overlay;

/// The links that are shown and hidden together.
enum Layer {

    NETWORK("Cables"), SERVICES("Constraints"), POWER("Power"), FENCING("Fencing"), OTHER("Other connections");

    private final String title;

    Layer(String title) {
        this.title = title;
    }

    String title() {
        return title;
    }

    boolean isShownWith(Overlay overlay) {
        return this == NETWORK || (this == SERVICES && overlay == Overlay.NONE)
                || overlay.kinds().stream().anyMatch(kind -> of(kind) == this);
    }

    static Layer of(LinkKind kind) {
        return switch (kind) {
            case RING, CABLE, OPEN_PORT, CABLE_ROUTE, TRUNK, UPLINK, SITES -> NETWORK;
            case POWER_A, POWER_B -> POWER;
            case FENCING -> FENCING;
            case STORAGE, QUORUM_DEVICE -> OTHER;
            case ORDER, COLOCATION, APART, LOCATION, MOVE -> SERVICES;
        };
    }
}
