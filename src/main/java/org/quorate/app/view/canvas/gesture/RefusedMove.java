package org.quorate.app.view.canvas.gesture;

import java.util.Optional;
import org.quorate.app.view.canvas.state.CanvasModel;
import org.quorate.app.view.canvas.state.Feedback;
import org.quorate.layout.Box;
import org.quorate.layout.Placed;

/// A drag of a box that the layout always places. The box stays, and the hint says why.
record RefusedMove(CanvasModel model, Placed box) implements Gesture {

    @Override
    public void drag(Pointer pointer) {
        String reason = box.kind() == Box.Kind.NETWORK ? "The list of networks stays below the diagram"
                : "The label of a site link follows its sites. Move a site instead";
        model.give(Feedback.over(new Feedback.Target(Optional.of(box.bounds()), false, reason, model.viewport().worldX(pointer.x()),
                model.viewport().worldY(pointer.y()))));
    }

    @Override
    public void finish(Pointer pointer) {
        cancel();
    }

    @Override
    public void cancel() {
        model.give(Feedback.NONE);
    }
}
