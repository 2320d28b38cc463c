package org.quorate.drawing;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.scene.ShownDevices;
import org.quorate.drawing.shape.TextMeasure;
import org.quorate.drawing.state.Difference;
import org.quorate.drawing.state.Standings;
import org.quorate.layout.Arrangement;
import org.quorate.layout.Box;
import org.quorate.layout.BoxId;
import org.quorate.layout.CableChanges;
import org.quorate.layout.Overlaid;
import org.quorate.layout.Placed;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Topology;

/// Drawings of two compared designs, with each object at the same position in all of them. The earlier and the later
/// one have the same level of detail at each zoom.
///
/// @param over   all of the later one, and in grey what is gone
/// @param before the earlier one
/// @param after  the later one
public record DiffDrawings(Drawing over, Drawing before, Drawing after) {

    /// @param changed the elements of which the two say different things
    public static DiffDrawings of(Scene before, Scene after, Collection<ElementId> changed, TextMeasure measure) {
        CableChanges cables = CableChanges.between(before.topology(), after.topology());
        Overlaid overlaid =
                Overlaid.of(before.whole(), before.design().diagram(), after.whole(), after.design().diagram(), cables);
        Map<BoxId, Difference> signs = signs(before.topology(), overlaid, changed);
        DiffMarks marks = DiffMarks.of(signs, cables, measure);
        Scene earlier = alone(before, overlaid.earlier(before.whole(), before.design().diagram()), marks);
        Scene later = alone(after, overlaid.later(after.whole(), after.design().diagram()), marks);
        return new DiffDrawings(over(before, after, overlaid, marks), new Drawing(earlier.matching(later), measure, marks),
                new Drawing(later.matching(earlier), measure, marks));
    }

    private static Scene alone(Scene scene, Arrangement arrangement, DiffMarks marks) {
        return new Scene(scene.design(), scene.facts(), arrangement, List.of()).naming(marks.signs().keySet())
                .showing(marked(marks.signs()));
    }

    private static Drawing over(Scene before, Scene after, Overlaid overlaid, DiffMarks marks) {
        TextMeasure measure = marks.measure();
        Map<BoxId, Optional<String>> gone = new HashMap<>();
        overlaid.gone().forEach(id -> gone.put(id, Optional.empty()));
        overlaid.moved().forEach((spot, now) -> gone.put(spot, Optional.of(name(after.topology(), now))));
        List<Standings.Move> moves = overlaid.moved().entrySet().stream()
                .map(move -> new Standings.Move(name(after.topology(), move.getValue()), move.getKey(), move.getValue())).toList();
        DiffMarks traces = new DiffMarks(marks.signs(), marks.cables(), Optional.of(new Drawing(before, measure)), gone, moves, measure);
        return new Drawing(new Scene(both(before, after, overlaid.gone()), after.facts(), overlaid.arrangement(), List.of())
                .naming(marks.signs().keySet())
                .showing(marked(marks.signs())), measure, traces);
    }

    /// A fence device that differs is not hidden.
    private static ShownDevices marked(Map<BoxId, Difference> signs) {
        return new ShownDevices(signs.keySet().stream().flatMap(box -> box.element().stream()).collect(Collectors.toSet()), false);
    }

    private static String name(Topology topology, BoxId box) {
        return box.element().flatMap(topology::find).map(Element::name).orElse("");
    }

    private static Design both(Scene before, Scene after, Set<BoxId> gone) {
        List<Element> old =
                gone.stream().flatMap(id -> id.element().stream()).distinct().filter(id -> after.topology().find(id).isEmpty())
                        .flatMap(id -> before.topology().find(id).stream()).toList();
        return after.design().withTopology(after.topology().withElements(after.topology().elements().with(old)));
    }

    private static Map<BoxId, Difference> signs(Topology before, Overlaid overlaid, Collection<ElementId> changed) {
        Map<BoxId, Difference> signs = new HashMap<>();
        changed.forEach(id -> overlaid.arrangement().show(id).map(Placed::id).filter(box -> !overlaid.gone().contains(box)).ifPresent(
                box -> signs.put(box,
                        box.element().filter(before.elements()::contains).isPresent() ? Difference.CHANGED : Difference.ADDED)));
        overlaid.moved().values().forEach(box -> signs.put(box, Difference.MOVED));
        Map<BoxId, Placed> placed = overlaid.arrangement().boxes().stream().collect(Collectors.toMap(Placed::id, each -> each));
        overlaid.gone().stream().map(placed::get).filter(Objects::nonNull)
                .filter(box -> (box.id().isElement() || box.kind() == Box.Kind.NETWORK) && !goesWithAnother(box, overlaid))
                .forEach(box -> signs.put(box.id(), Difference.REMOVED));
        return signs;
    }

    /// Whether a thing around it is gone, whose sign stands for both; a mere frame has none.
    private static boolean goesWithAnother(Placed box, Overlaid overlaid) {
        return overlaid.gone().contains(box.parent()) && overlaid.arrangement().find(box.parent())
                .filter(parent -> parent.kind() != Box.Kind.FENCE_STRIP && parent.kind() != Box.Kind.TRAY).isPresent();
    }
}
