package org.quorate.app.view.canvas.gesture;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.app.document.OwnStep;
import org.quorate.app.panel.palette.ServiceAgents;
import org.quorate.app.view.canvas.state.CanvasModel;
import org.quorate.app.view.canvas.state.Feedback;
import org.quorate.app.view.canvas.state.Feedback.Target;
import org.quorate.compose.Offer;
import org.quorate.compose.Repetition;
import org.quorate.compose.Verdict;
import org.quorate.compose.drop.PaletteDrop;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.layout.Box;
import org.quorate.layout.Placed;
import org.quorate.model.AgentName;
import org.quorate.model.edit.Edit;

/// Drags something from the palette onto the canvas. Released with Shift, it asks how many.
public final class PaletteGesture implements Gesture {

    /// what stands in a rack, which is mostly covered by what stands there already
    private static final Set<PaletteItem> MOUNTED = EnumSet.of(PaletteItem.CLUSTER_NODE, PaletteItem.REMOTE_NODE, PaletteItem.HOST,
            PaletteItem.PDU, PaletteItem.SWITCH, PaletteItem.STORAGE);

    /// the items that stay where they are dropped on the canvas, in a site or in a rack
    private static final Set<PaletteItem> FREE = EnumSet.of(PaletteItem.SITE, PaletteItem.RACK, PaletteItem.STORAGE, PaletteItem.CLUSTER_NODE,
            PaletteItem.REMOTE_NODE, PaletteItem.HOST, PaletteItem.QUORUM_DEVICE);

    private final CanvasModel model;
    private final Chooser chooser;
    private final PaletteItem item;
    private final Runnable added;
    private Optional<AgentName> agent;

    /// @param added runs after a drop
    public PaletteGesture(CanvasModel model, Chooser chooser, PaletteItem item, Runnable added) {
        this.agent = ServiceAgents.only(item);
        this.added = added;
        this.model = model;
        this.chooser = chooser;
        this.item = item;
    }

    @Override
    public void drag(Pointer pointer) {
        if (!isInside(pointer)) {
            model.give(Feedback.NONE);
            return;
        }
        Optional<Placed> over = over(pointer);
        Verdict verdict = verdict(over);
        model.give(Feedback.over(new Target(over.map(Placed::bounds), verdict instanceof Verdict.Offers, hint(verdict),
                model.viewport().worldX(pointer.x()), model.viewport().worldY(pointer.y()))));
    }

    private String hint(Verdict verdict) {
        if (lacksAgent() && !verdict.choices().isEmpty()) {
            return "Release to choose the agent";
        }
        return item.asksFirst() && verdict.choices().size() > 1 ? "Release to choose the sites" : verdict.sentence();
    }

    private boolean lacksAgent() {
        return item.isService() && agent.isEmpty();
    }

    private boolean isInside(Pointer pointer) {
        return pointer.x() >= 0 && pointer.y() >= 0 && pointer.x() < model.viewport().width() && pointer.y() < model.viewport().height();
    }

    /// What is under the pointer, or the rack or host around it where only that takes the item.
    private Optional<Placed> over(Pointer pointer) {
        List<Placed> hit = model.hit(pointer.x(), pointer.y()).stream().filter(placed -> placed.kind() != Box.Kind.NOTE).toList();
        Optional<Placed> innermost = hit.stream().findFirst();
        Box.Kind holder = item.isManagedVm() ? Box.Kind.HOST : Box.Kind.RACK;
        return (MOUNTED.contains(item) || item.isManagedVm()) && verdict(innermost).choices().isEmpty()
                ? hit.stream().filter(placed -> placed.kind() == holder).findFirst().or(() -> innermost) : innermost;
    }

    private Verdict verdict(Optional<Placed> over) {
        return PaletteDrop.of(model.draft(agent), item, over.flatMap(placed -> placed.id().element()));
    }

    @Override
    public void finish(Pointer pointer) {
        model.give(Feedback.NONE);
        if (isInside(pointer)) {
            Optional<Placed> over = over(pointer);
            List<Offer> offers = verdict(over).choices();
            if (lacksAgent() && !offers.isEmpty()) {
                chooser.agent(item, pointer.x(), pointer.y(), chosen -> {
                    agent = Optional.of(chosen);
                    finish(pointer);
                });
                return;
            }
            if (item.asksFirst() && offers.size() > 1) {
                chooser.choose(offers, pointer.x(), pointer.y(), chosen -> commit(chosen, over, pointer));
                return;
            }
            if (pointer.shift() && !offers.isEmpty()) {
                askHowMany(over, pointer);
                return;
            }
            offers.stream().findFirst().ifPresent(best -> drop(offers, best, over, pointer));
        }
    }

    private void askHowMany(Optional<Placed> over, Pointer pointer) {
        Repetition several = PaletteDrop.repetition(model.draft(agent), item, over.flatMap(placed -> placed.id().element()));
        chooser.count("Number to add", List.of(several), pointer.x(), pointer.y(), chosen -> {
            model.session().commit(chosen.edit());
            model.selection().set(chosen.shows());
            model.follow(chosen.shows());
        });
    }

    private void drop(List<Offer> offers, Offer best, Optional<Placed> over, Pointer pointer) {
        OwnStep done = commit(best, over, pointer);
        if (offers.size() > 1) {
            chooser.reconsider(offers, pointer.x(), pointer.y(), other -> {
                if (done.takeBack()) {
                    commit(other, over, pointer);
                }
            });
        }
        added.run();
    }

    /// In a machine the newcomer is packed; elsewhere it stays where it was dropped.
    private OwnStep commit(Offer offer, Optional<Placed> over, Pointer pointer) {
        boolean stays = item == PaletteItem.NOTE || FREE.contains(item) && (over.isEmpty() || over.get().kind() == Box.Kind.SITE
                || (MOUNTED.contains(item) && over.get().kind() == Box.Kind.RACK));
        Optional<Placed> container = item == PaletteItem.NOTE ? Optional.empty() : over;
        double x = model.viewport().worldX(pointer.x());
        double y = model.viewport().worldY(pointer.y());
        Edit edit = stays ? offer.edit().then(Movable.dropped(model, offer.shows().getFirst(), container, x, y)) : offer.edit();
        OwnStep done = OwnStep.commit(model.session(), edit);
        model.selection().set(offer.shows());
        boolean isAtPointer = stays && model.drawn().boundsOf(offer.shows()).filter(box -> box.grown(Snap.GRID).contains(x, y))
                .filter(box -> model.viewport().visible().contains(box.centerX(), box.centerY())).isPresent();
        if (!isAtPointer) {
            model.follow(offer.shows());
        }
        return done;
    }

    @Override
    public void cancel() {
        model.give(Feedback.NONE);
    }

    @Override
    public boolean goesFurther() {
        return true;
    }
}
