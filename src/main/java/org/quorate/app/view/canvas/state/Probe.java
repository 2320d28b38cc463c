package org.quorate.app.view.canvas.state;

import java.util.Optional;
import org.quorate.analysis.hardware.Part;
import org.quorate.drawing.scene.Prospect;
import org.quorate.layout.BoxId;
import org.quorate.model.ElementId;
import org.quorate.simulate.whatif.playback.Snapshot;

/// Takes the pointer on the canvas in the place of editing, and says how everything stands.
public interface Probe {

    /// @param together whether it belongs to what was clicked before it
    void click(BoxId box, boolean together);

    /// The pointer is over something else; x and y are in world units.
    void hover(Optional<BoxId> box, double x, double y);

    /// A click on the cable of a port or BMC, or on a cable between sites.
    default void click(Part cable, boolean together) {
    }

    /// The pointer is over such a cable; x and y are in world units.
    default void hover(Part cable, double x, double y) {
        hover(Optional.empty(), x, y);
    }

    /// A menu for an element is wanted at a point of the screen.
    void menu(BoxId box, double screenX, double screenY);

    /// Whether the links of a selected element are drawn, with the signs that say whether it can be fenced.
    default boolean showsLinks(ElementId element) {
        return true;
    }

    /// Whether a slide may show only what a step affects.
    default boolean allowsFraming() {
        return true;
    }

    /// How everything stands in a picture, and would stand after what a click does.
    Prospect prospect(Picture picture);

    /// The what-if step, for views and pictures that read it themselves.
    default Optional<Snapshot> step() {
        return Optional.empty();
    }
}
