package org.quorate.drawing;

import java.util.Set;

/// The links that bring out all fence devices of a drawing.
public final class FencingOverlay {

    public static final LinkSet LINKS = new LinkSet(Set.of(), Overlay.FENCING.kinds());

    private FencingOverlay() {
    }
}
