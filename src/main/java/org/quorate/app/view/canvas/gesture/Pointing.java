package org.quorate.app.view.canvas.gesture;

import java.util.Optional;
import org.quorate.app.view.canvas.state.CanvasModel;
import org.quorate.app.view.canvas.state.Handles;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.Statement;
import org.quorate.model.ElementId;

/// Decides what the pointer is on while the design is edited, and which gesture a press starts there.
public final class Pointing {

    private Pointing() {
    }

    /// Marks what is at a point of the screen.
    ///
    /// @return whether that is a handle or a cable, which can be dragged
    public static boolean hover(CanvasModel model, double x, double y) {
        Optional<Handles.Handle> handle = handle(model, x, y);
        if (handle.isPresent()) {
            model.links().leave();
            model.hover(Handles.owner(model, handle.get()));
            return true;
        }
        boolean isOnLink = model.links().point(x, y);
        model.hover(isOnLink ? Optional.empty() : under(model, x, y));
        return model.links().pointed().filter(Pointing::isCable).isPresent();
    }

    public static Gesture press(CanvasModel model, Chooser chooser, Pointer start) {
        Optional<Handles.Handle> handle = handle(model, start.x(), start.y());
        Optional<ElementId> owner = handle.flatMap(each -> Handles.owner(model, each));
        if (owner.isPresent()) {
            model.links().clear();
            return handle.get().use() == Handles.Use.RESIZE ? new ResizeGesture(model, owner.get(), handle.get(), start)
                    : new ConnectGesture(model, chooser, owner.get(), start);
        }
        Optional<Link> link = LinkGesture.at(model, start);
        Optional<ElementId> under = under(model, start.x(), start.y());
        if (model.isConnecting() && under.isPresent() && link.filter(Pointing::isCable).isEmpty()) {
            return new ConnectGesture(model, chooser, under.get(), start);
        }
        if (link.isPresent()) {
            return new LinkGesture(model, chooser, link.get(), start);
        }
        model.links().clear();
        return new Press(model, chooser, start);
    }

    /// The handles of a selected line come first.
    private static Optional<Handles.Handle> handle(CanvasModel model, double x, double y) {
        boolean isOnLineHandle = model.links().grip(x, y).isPresent() || model.links().bend(x, y).isPresent();
        return isOnLineHandle ? Optional.empty() : Handles.at(model, x, y);
    }

    private static boolean isCable(Link link) {
        return link.states() instanceof Statement.Cable;
    }

    private static Optional<ElementId> under(CanvasModel model, double x, double y) {
        return model.hit(x, y).stream().findFirst().flatMap(placed -> placed.id().element());
    }
}
