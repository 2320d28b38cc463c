package org.quorate.app.view.canvas.gesture;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.app.document.OwnStep;
import org.quorate.app.view.canvas.state.CanvasModel;
import org.quorate.app.view.canvas.state.Feedback;
import org.quorate.app.view.canvas.state.Feedback.Target;
import org.quorate.app.view.canvas.state.Picture;
import org.quorate.compose.Offer;
import org.quorate.compose.Verdict;
import org.quorate.compose.drop.Relocation;
import org.quorate.layout.Box;
import org.quorate.layout.BoxId;
import org.quorate.layout.Landing;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.Diagram.Point;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Machine;
import org.quorate.model.Network;
import org.quorate.model.edit.Edit;

/// Moves elements, and puts them into another container when they are held over it.
///
/// What is inside the present container has to be held over for a while before it takes the elements, so that a move past
/// it changes nothing; with Alt nothing but positions changes. What the cluster places cannot be moved, only dropped.
/// An object that is in no site or rack enters one at once.
public final class MoveGesture implements Gesture {

    private static final long DWELL_MILLIS = 400;
    private static final double REACH_PX = 6;

    private final CanvasModel model;
    private final Chooser chooser;
    private final Picture picture;
    private final double startX;
    private final double startY;
    /// With the bounds of the layout, from which their new positions follow.
    private final List<Placed> moved;
    private final List<ElementId> ids;
    private final Set<BoxId> own;
    private final Optional<Placed> home;
    private final boolean free;
    private final Map<Optional<ElementId>, Verdict> verdicts = new HashMap<>();
    private Optional<Goal> goal = Optional.empty();
    private long enteredAt;
    private double dx;
    private double dy;

    /// Where a release would put the elements.
    ///
    /// @param container empty: the empty canvas
    private record Goal(Optional<Placed> container, Verdict verdict) {

        boolean isOver(Optional<Goal> other) {
            return other.isPresent() && container.map(Placed::id).equals(other.get().container.map(Placed::id));
        }
    }

    /// Moves the selected elements.
    public MoveGesture(CanvasModel model, Chooser chooser, Pointer start) {
        this.model = model;
        this.chooser = chooser;
        this.picture = model.layout();
        this.startX = model.viewport().worldX(start.x());
        this.startY = model.viewport().worldY(start.y());
        this.moved = Movable.roots(picture, model.selection().ids()).stream().filter(placed -> !Movable.isFixed(placed)).toList();
        this.ids = Movable.elements(moved);
        this.own = moved.stream().flatMap(placed -> picture.tree(placed.id()).stream()).map(Placed::id).collect(Collectors.toSet());
        this.home = moved.stream().findFirst().flatMap(picture::around);
        this.free = !moved.isEmpty() && moved.stream().allMatch(placed -> Movable.isFree(picture, placed));
    }

    private Rect drawnBounds() {
        return moved.stream().map(model.drawn()::boundsOf).reduce(Rect::union).orElseThrow();
    }

    private List<Rect> neighbours() {
        return model.drawn().children(moved.getFirst().parent()).stream().filter(placed -> !own.contains(placed.id())).map(Placed::bounds).toList();
    }

    /// Returns how far the boxes move in the layout if they are released in a container.
    private Point shift(Optional<Placed> container) {
        return model.drawn().shift(moved.getFirst(), dx, dy, Movable.id(container));
    }

    @Override
    public void drag(Pointer pointer) {
        double x = model.viewport().worldX(pointer.x());
        double y = model.viewport().worldY(pointer.y());
        dx = x - startX;
        dy = y - startY;
        List<Feedback.Guide> guides = List.of();
        Optional<Goal> next = pointer.alt() ? Optional.empty() : goal(pointer);
        if (next.isPresent() && !next.get().isOver(goal)) {
            enteredAt = pointer.millis();
        }
        goal = next;
        if (free && model.isSnapping() && !pointer.control()) {
            Snap.Snapped snapped = new Snap(neighbours(), REACH_PX / model.viewport().zoom()).move(drawnBounds(), dx, dy);
            dx = snapped.dx();
            dy = snapped.dy();
            guides = snapped.guides();
        }
        Set<BoxId> dragged = moved.stream().map(Placed::id).collect(Collectors.toSet());
        Optional<Target> target = goal.filter(_ -> isTaken(pointer)).map(over -> target(over, x, y));
        // An overview is laid out anew after the drop.
        boolean showsRoom = free && !model.drawn().isRearranged();
        model.give(Feedback.dragging(dragged, dx, dy, showsRoom ? room(pointer) : List.of(), guides, target));
    }

    /// Who has to make room, and where the elements come to stand when that is not under the pointer.
    private List<Rect> room(Pointer pointer) {
        Optional<Goal> taken = goal.filter(_ -> isTaken(pointer));
        if (taken.isPresent() && !(taken.get().verdict instanceof Verdict.Offers && standsThere(taken.get()))) {
            return List.of();
        }
        List<Rect> room = new ArrayList<>();
        Optional<Placed> container = taken.isPresent() ? Movable.place(picture, taken.get().container) : home;
        Point shift = shift(container);
        List<Landing> landings = taken.isPresent() ? List.of(Movable.landing(picture, moved, container, shift.x(), shift.y()))
                : List.copyOf(Movable.atHome(picture, moved, shift.x(), shift.y()).values());
        landings.stream().flatMap(each -> each.places().entrySet().stream()).forEach(put -> {
            BoxId id = put.getKey();
            Rect place = put.getValue();
            Rect here = picture.arrangement().find(id).orElseThrow().bounds();
            Rect shown = own.contains(id) ? here.moved(shift.x(), shift.y()) : here;
            if (Math.abs(place.x() - shown.x()) > 1 || Math.abs(place.y() - shown.y()) > 1) {
                room.add(place);
            }
        });
        return room;
    }

    /// The innermost container that takes the elements; where none does, the innermost one that refuses them. Empty where
    /// they are at home.
    private Optional<Goal> goal(Pointer pointer) {
        List<Optional<Placed>> candidates = new ArrayList<>();
        model.hit(pointer.x(), pointer.y()).stream().filter(placed -> !own.contains(placed.id())).map(Optional::of).forEach(candidates::add);
        candidates.add(Optional.empty());
        Optional<Goal> refused = Optional.empty();
        for (Optional<Placed> candidate : candidates) {
            if (candidate.map(Placed::id).equals(home.map(Placed::id))) {
                return Optional.empty();
            }
            Goal found = new Goal(candidate, verdict(candidate));
            if (found.verdict instanceof Verdict.Offers && isContainer(found)) {
                return Optional.of(found);
            }
            refused = refused.or(() -> found.verdict instanceof Verdict.Refusal ? Optional.of(found) : Optional.empty());
        }
        return refused;
    }

    /// what merely lets them be moved takes nothing
    private boolean isContainer(Goal found) {
        Verdict.Offers offers = (Verdict.Offers) found.verdict;
        return !offers.best().edit().apply(picture.design()).equals(picture.design());
    }

    private Verdict verdict(Optional<Placed> over) {
        return verdicts.computeIfAbsent(over.flatMap(placed -> placed.id().element()), onto -> Relocation.of(picture.design(), picture.facts(), ids, onto));
    }

    private boolean isTaken(Pointer pointer) {
        double x = model.viewport().worldX(pointer.x());
        double y = model.viewport().worldY(pointer.y());
        boolean leavesHome = home.isPresent() && !model.drawn().boundsOf(home.get()).contains(x, y);
        boolean getsFirstPlace = home.isEmpty() && goal.filter(over -> over.verdict instanceof Verdict.Offers)
                .filter(this::standsThere).flatMap(over -> Movable.place(picture, over.container)).isPresent();
        boolean isAimed = goal.filter(over -> over.verdict instanceof Verdict.Offers && takesIn(over)).isPresent();
        return !free || leavesHome || getsFirstPlace || isAimed || pointer.millis() - enteredAt >= DWELL_MILLIS;
    }

    private static Target target(Goal goal, double x, double y) {
        return new Target(goal.container.map(Placed::bounds), goal.verdict instanceof Verdict.Offers, goal.verdict.sentence(), x, y);
    }

    @Override
    public void finish(Pointer pointer) {
        drag(pointer);
        model.give(Feedback.NONE);
        Optional<Goal> taken = goal.filter(_ -> isTaken(pointer));
        if (taken.isPresent()) {
            taken.get().verdict.choices().stream().findFirst().ifPresent(best -> drop(taken.get(), best, pointer));
        } else if (free) {
            Point shift = shift(home);
            model.session().commit(Movable.move(picture, ids, shift.x(), shift.y()));
        }
    }

    private void drop(Goal goal, Offer best, Pointer pointer) {
        List<Offer> offers = goal.verdict.choices();
        OwnStep done = commit(goal, best);
        if (offers.size() > 1) {
            chooser.reconsider(offers, pointer.x(), pointer.y(), other -> {
                if (done.takeBack()) {
                    commit(goal, other);
                }
            });
        }
    }

    /// A fence device that is dropped on a machine fences it and stays where it is.
    private boolean standsThere(Goal over) {
        return free && moved.stream().noneMatch(placed -> placed.kind() == Box.Kind.FENCE_DEVICE) && !takesIn(over);
    }

    /// Whether a switch is over the box for missing switches, or a quorum device over a host or VM. Neither gets a position there.
    private boolean takesIn(Goal over) {
        Optional<Element> target = over.container.flatMap(placed -> placed.id().element()).flatMap(model::element);
        return target.filter(element -> element instanceof Network || (element instanceof Machine && isQuorumDevice())).isPresent();
    }

    private boolean isQuorumDevice() {
        return moved.size() == 1 && moved.getFirst().kind() == Box.Kind.QUORUM_DEVICE;
    }

    private OwnStep commit(Goal goal, Offer offer) {
        Optional<Placed> place = Movable.place(picture, goal.container);
        Edit edit = offer.edit();
        if (standsThere(goal)) {
            Point shift = shift(place);
            edit = edit.then(Movable.into(picture, moved, place, shift.x(), shift.y()));
        } else if (isQuorumDevice() && !takesIn(goal)) {
            edit = edit.then(Movable.dropped(model, ids.getFirst(), place, drawnBounds().x() + dx, drawnBounds().y() + dy));
        }
        OwnStep done = OwnStep.commit(model.session(), edit);
        model.selection().set(offer.shows());
        return done;
    }

    @Override
    public void cancel() {
        model.give(Feedback.NONE);
    }
}
