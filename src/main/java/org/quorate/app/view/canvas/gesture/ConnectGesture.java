package org.quorate.app.view.canvas.gesture;

import java.util.List;
import java.util.function.Consumer;
import org.quorate.app.view.canvas.state.CanvasModel;
import org.quorate.app.view.canvas.state.Feedback;
import org.quorate.app.view.canvas.state.Picture;
import org.quorate.compose.Offer;
import org.quorate.compose.Verdict;
import org.quorate.compose.drop.Linking;
import org.quorate.model.Diagram.Point;
import org.quorate.model.ElementId;
import org.quorate.model.Site;
import org.quorate.text.Count;

/// Draws a link from an element to another one. Where several kinds are possible, it asks which.
public final class ConnectGesture implements Gesture {

    private static final double DRAG_PX = 4;

    private final CanvasModel model;
    private final Chooser chooser;
    private final ElementId from;
    private final Pointer start;
    private final LooseEnd end;
    private boolean dragged;

    public ConnectGesture(CanvasModel model, Chooser chooser, ElementId from, Pointer start) {
        this.model = model;
        this.chooser = chooser;
        this.from = from;
        this.start = start;
        Point fixed = new Point(model.viewport().worldX(start.x()), model.viewport().worldY(start.y()));
        Picture picture = model.picture();
        this.end = new LooseEnd(model, fixed, picture.design().topology().find(from, Site.class).isPresent(),
                to -> Linking.of(picture.design(), picture.facts(), from, to, model.selection().ids()));
    }

    @Override
    public void drag(Pointer pointer) {
        if (isDragged(pointer)) {
            end.show(pointer, ConnectGesture::hint);
        }
    }

    private boolean isDragged(Pointer pointer) {
        dragged |= Math.hypot(pointer.x() - start.x(), pointer.y() - start.y()) > DRAG_PX;
        return dragged;
    }

    private static String hint(Verdict verdict) {
        int others = verdict.choices().size() - 1;
        return verdict.sentence() + (others > 0 ? " (or " + Count.of(others, "other choice") + ")" : "");
    }

    /// A click on a handle selects its object.
    @Override
    public void finish(Pointer pointer) {
        cancel();
        if (isDragged(pointer)) {
            commit(model, chooser, end.offers(pointer), pointer.x(), pointer.y());
        } else if (pointer.shift() || pointer.control()) {
            model.selection().toggle(from);
        } else {
            model.selection().set(from);
        }
    }

    /// Commits the only offer, or asks which one at a point of the screen.
    public static void commit(CanvasModel model, Chooser chooser, List<Offer> offers, double x, double y) {
        Consumer<Offer> commit = offer -> {
            model.session().commit(offer.edit());
            model.selection().set(offer.shows());
        };
        if (offers.size() > 1) {
            chooser.choose(offers, x, y, commit);
        } else {
            offers.forEach(commit);
        }
    }

    @Override
    public void cancel() {
        model.connect(false);
        model.give(Feedback.NONE);
    }

    @Override
    public boolean goesFurther() {
        return true;
    }
}
