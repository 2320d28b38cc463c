package org.quorate.app.view.canvas.gesture;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.quorate.app.view.canvas.state.CanvasModel;
import org.quorate.app.view.canvas.state.Feedback;
import org.quorate.app.view.canvas.state.Viewport;
import org.quorate.compose.Offer;
import org.quorate.compose.Verdict;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.LinkKind;
import org.quorate.layout.Box;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.Diagram.Point;
import org.quorate.model.ElementId;

/// The end of a line that follows the pointer: where it can be dropped, and what a drop would do.
final class LooseEnd {

    /// With more boxes in view, only switches and sites light up.
    private static final int MOST_TARGETS = 150;

    private final CanvasModel model;
    private final Point start;
    private final boolean joinsSites;
    private final Function<ElementId, Verdict> judge;
    private final Map<ElementId, Verdict> verdicts = new HashMap<>();
    private Optional<Viewport> searched = Optional.empty();
    private List<Rect> targets = List.of();

    /// @param start      the fixed end, in world units
    /// @param joinsSites whether everything in a site counts as that site
    /// @param judge      returns the result of a drop on an object
    LooseEnd(CanvasModel model, Point start, boolean joinsSites, Function<ElementId, Verdict> judge) {
        this.model = model;
        this.start = start;
        this.joinsSites = joinsSites;
        this.judge = judge;
    }

    /// @param hint returns the text beside the pointer
    void show(Pointer pointer, Function<Verdict, String> hint) {
        double x = model.viewport().worldX(pointer.x());
        double y = model.viewport().worldY(pointer.y());
        // Most lines cross a rack or site on their way, which is not an error.
        Optional<Feedback.Target> target = over(pointer)
                .filter(placed -> joinsSites || !placed.box().isOpenPlace() || verdict(placed) instanceof Verdict.Offers)
                .map(placed -> new Feedback.Target(Optional.of(placed.bounds()), verdict(placed) instanceof Verdict.Offers,
                        hint.apply(verdict(placed)), x, y));
        model.give(Feedback.linking(new Feedback.Link(start.x(), start.y(), x, y, targets()), target));
    }

    /// Returns what a drop would offer; nothing where it is refused.
    List<Offer> offers(Pointer pointer) {
        return over(pointer).map(this::verdict).map(Verdict::choices).orElse(List.of());
    }

    private Optional<Placed> over(Pointer pointer) {
        List<Placed> hit = model.hit(pointer.x(), pointer.y());
        Optional<Placed> innermost = hit.stream().findFirst();
        if (joinsSites) {
            return hit.stream().filter(placed -> placed.kind() == Box.Kind.SITE).findFirst().or(() -> innermost);
        }
        return innermost.filter(placed -> !placed.box().isOpenPlace())
                .or(() -> model.links().trunkAt(pointer.x(), pointer.y()).flatMap(model.seen()::show)).or(() -> innermost);
    }

    private Verdict verdict(Placed placed) {
        return verdicts.computeIfAbsent(placed.id().element().orElseThrow(), judge);
    }

    /// Returns the valid boxes in view, and the segments of their trunks.
    private List<Rect> targets() {
        if (searched.equals(Optional.of(model.viewport()))) {
            return targets;
        }
        searched = Optional.of(model.viewport());
        Rect area = model.viewport().visible();
        List<Placed> visible = model.seen().in(area).stream().filter(placed -> placed.id().isElement()).toList();
        List<Rect> found = new ArrayList<>();
        for (Placed placed : visible) {
            boolean isMarked = visible.size() <= MOST_TARGETS || placed.kind() == Box.Kind.SWITCH || placed.kind() == Box.Kind.SITE;
            if (isMarked && verdict(placed) instanceof Verdict.Offers) {
                found.add(placed.bounds());
            }
        }
        for (Link link : model.links().drawn()) {
            Optional<Placed> device =
                    link.kind() == LinkKind.TRUNK ? link.states().element().flatMap(model.seen()::show) : Optional.empty();
            if (device.isPresent() && verdict(device.get()) instanceof Verdict.Offers) {
                link.segments().stream().filter(segment -> segment.grown(1).overlaps(area)).forEach(found::add);
            }
        }
        targets = found;
        return targets;
    }
}
