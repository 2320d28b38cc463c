package org.quorate.app.view.canvas.gesture;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.hardware.Part;
import org.quorate.app.document.OwnStep;
import org.quorate.app.view.canvas.state.CableHits;
import org.quorate.app.view.canvas.state.CanvasModel;
import org.quorate.app.view.canvas.state.Feedback;
import org.quorate.app.view.canvas.state.LinkHandle;
import org.quorate.app.view.canvas.state.LinkPick.Grip;
import org.quorate.compose.Offer;
import org.quorate.compose.Verdict;
import org.quorate.compose.cabling.Patching;
import org.quorate.drawing.link.Lanes;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.LinkKind;
import org.quorate.drawing.scene.Statement;
import org.quorate.layout.Placed;
import org.quorate.model.Diagram.Point;

/// A click on a link selects it, and a click on a question mark offers the switches. Dragging an end puts that on another element,
/// dragging a bend or the middle of the selected link puts its parts into other lanes.
public final class LinkGesture implements Gesture {

    private static final double DRAG_PX = 4;

    private final CanvasModel model;
    private final Chooser chooser;
    private final Link link;
    private final Pointer start;
    private final Optional<LooseEnd> end;
    private final Optional<LinkHandle> bend;
    private boolean dragged;

    public LinkGesture(CanvasModel model, Chooser chooser, Link link, Pointer start) {
        this.model = model;
        this.chooser = chooser;
        this.link = link;
        this.start = start;
        this.end = model.links().grip(link, start.x(), start.y())
                .map(grip -> new LooseEnd(model, fixedEnd(model, grip), link.kind() == LinkKind.SITES, to -> grip.on(model, to)));
        this.bend = end.isPresent() ? Optional.empty() : model.links().bend(start.x(), start.y());
    }

    private static Point fixedEnd(CanvasModel model, Grip grip) {
        Point first = grip.link().route().getFirst();
        return grip.link().states() instanceof Statement.Cable ? first
                : model.seen().show(grip.stays()).map(Placed::bounds).map(box -> new Point(box.centerX(), box.centerY())).orElse(first);
    }

    @Override
    public void drag(Pointer pointer) {
        dragged |= Math.hypot(pointer.x() - start.x(), pointer.y() - start.y()) > DRAG_PX;
        if (dragged) {
            model.links().leave();
            end.ifPresent(loose -> loose.show(pointer, Verdict::sentence));
            bend.ifPresent(handle -> model.links().preview(handle, lanes(pointer.x() - start.x()), lanes(pointer.y() - start.y())));
        }
    }

    private int lanes(double pixels) {
        return (int) Math.round(pixels / (Lanes.pitch(model.view()) * model.viewport().zoom()));
    }

    @Override
    public void finish(Pointer pointer) {
        cancel();
        if (!dragged) {
            click();
        } else if (bend.isPresent()) {
            model.links().move(bend.get(), lanes(pointer.x() - start.x()), lanes(pointer.y() - start.y()))
                    .ifPresent(model.session()::commit);
        } else {
            end.ifPresent(loose -> commit(model, chooser, loose.offers(pointer), pointer.x(), pointer.y()));
        }
    }

    private void click() {
        if (!(link.states() instanceof Statement.Cable(Part port))
                || !CableHits.isOnQuestionMark(link, model.viewport(), start.x(), start.y())) {
            model.links().select(link);
            return;
        }
        Verdict switches = new Patching(model.draft(Optional.empty()), port, model.selection().ids()).choices();
        if (switches.choices().isEmpty()) {
            model.session().refuse(switches.sentence() + ".");
        } else {
            chooser.choose(switches.choices(), start.x(), start.y(), offer -> model.session().commit(offer.edit()));
        }
    }

    /// Commits the first offer for a moved end, and shows the alternatives at a point of the screen. The selection stays.
    public static void commit(CanvasModel model, Chooser chooser, List<Offer> offers, double x, double y) {
        if (offers.isEmpty()) {
            return;
        }
        OwnStep done = OwnStep.commit(model.session(), offers.getFirst().edit());
        if (offers.size() > 1) {
            chooser.reconsider(offers, x, y, other -> {
                if (done.takeBack()) {
                    model.session().commit(other.edit());
                }
            });
        }
    }

    @Override
    public boolean goesFurther() {
        return dragged && end.isPresent();
    }

    @Override
    public void cancel() {
        model.connect(false);
        model.links().endPreview();
        model.give(Feedback.NONE);
    }

    /// The selected link or the one at a point; empty where neither is.
    public static Optional<Link> at(CanvasModel model, Pointer start) {
        boolean handle = model.links().grip(start.x(), start.y()).isPresent() || model.links().bend(start.x(), start.y()).isPresent();
        return model.links().selected().filter(_ -> handle).or(() -> model.links().at(start.x(), start.y()));
    }
}
