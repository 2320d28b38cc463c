package org.quorate.drawing;

import java.util.Set;
import org.quorate.drawing.scene.LinkSet;
import org.quorate.drawing.scene.Overlay;

/// The links that bring out all fence devices of a drawing.
public final class FencingOverlay {

    public static final LinkSet LINKS = new LinkSet(Set.of(), Overlay.FENCING.kinds());

    private FencingOverlay() {
    }
}
