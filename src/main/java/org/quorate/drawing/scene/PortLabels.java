package org.quorate.drawing.scene;

import org.quorate.layout.Lead;
import org.quorate.layout.Placed;

/// The labels of single ports below the detailed level.
///
/// @param namesNetwork whether a label names the network before the switch
public record PortLabels(boolean namesNetwork) {
    private static final double MARGIN = 4;

    /// Returns `ring1 → tor-h2`, or `→ tor-h2`. A port without a switch has the name of its network.
    public String of(Placed card, Lead port) {
        return port.switchName().filter(_ -> !namesNetwork).map(name -> "→ " + name).orElse(port.label(card.id()));
    }

    /// Returns the width of the labels of a card, in pixels.
    public double width(Placed card) {
        double widest = 0;
        for (Lead port : card.box().cabling().ports()) {
            widest = Math.max(widest, Heading.width(of(card, port), Heading.DETAIL) + MARGIN);
        }
        return widest;
    }
}
