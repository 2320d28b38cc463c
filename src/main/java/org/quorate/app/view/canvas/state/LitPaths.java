package org.quorate.app.view.canvas.state;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.quorate.drawing.link.DrawnCable;
import org.quorate.drawing.scene.Link;
import org.quorate.layout.Cable;
import org.quorate.layout.cables.CableLine;
import org.quorate.model.Diagram.Point;
import org.quorate.model.ElementId;

/// The lines that light up while the pointer is on a port, a cable or a switch.
///
/// @param routes the corners of each line
/// @param ends   the switches or sites that they lead to
public record LitPaths(List<List<Point>> routes, Set<ElementId> ends) {

    public static final LitPaths NONE = new LitPaths(List.of(), Set.of());

    /// Follows a line to its switch, and from there along the uplinks. A trunk stands for its switch, and a half for its site link.
    public static LitPaths of(Link pointed, List<DrawnCable> drawn) {
        for (DrawnCable each : drawn) {
            if (each.link().id().equals(pointed.id())) {
                CableLine line = each.line();
                return switch (line.kind()) {
                    case TRUNK, SITE_LINK -> pointed.states().element().map(element -> of(element, drawn)).orElse(NONE);
                    case CABLE, OPEN, DIRECT, UPLINK -> upwards(List.of(line.wholeRoute()), targets(line), drawn);
                };
            }
        }
        return NONE;
    }

    /// Returns all lines that end at a switch or site link, and the uplinks from there.
    public static LitPaths of(ElementId element, List<DrawnCable> drawn) {
        List<List<Point>> shared = new ArrayList<>();
        List<List<Point>> cables = new ArrayList<>();
        for (DrawnCable each : drawn) {
            CableLine line = each.line();
            boolean endsHere = targets(line).contains(element);
            if (line.kind() == CableLine.Kind.SITE_LINK ? startsAt(line, element) : endsHere && line.kind() == CableLine.Kind.UPLINK) {
                shared.add(line.wholeRoute());
            } else if (endsHere) {
                (line.kind() == CableLine.Kind.TRUNK ? shared : cables).add(line.points());
            }
        }
        // The painter limits the number of lines, so single cables come last.
        LitPaths paths = upwards(shared, List.of(element), drawn);
        cables.addAll(0, paths.routes);
        return new LitPaths(cables, paths.ends);
    }

    private static LitPaths upwards(List<List<Point>> first, List<ElementId> switches, List<DrawnCable> drawn) {
        List<CableLine> uplinks = drawn.stream().map(DrawnCable::line).filter(line -> line.kind() == CableLine.Kind.UPLINK).toList();
        List<List<Point>> routes = new ArrayList<>(first);
        Set<ElementId> reached = new LinkedHashSet<>();
        Deque<ElementId> waiting = new ArrayDeque<>(switches);
        while (!waiting.isEmpty()) {
            ElementId device = waiting.remove();
            if (!reached.add(device)) {
                continue;
            }
            for (CableLine uplink : uplinks) {
                if (startsAt(uplink, device)) {
                    routes.add(uplink.wholeRoute());
                    waiting.addAll(targets(uplink));
                }
            }
        }
        return new LitPaths(routes, reached);
    }

    private static boolean startsAt(CableLine line, ElementId element) {
        return line.lead().cables().stream().anyMatch(cable -> cable.from().element().equals(element));
    }

    private static List<ElementId> targets(CableLine line) {
        List<ElementId> targets = new ArrayList<>();
        for (Cable cable : line.lead().cables()) {
            cable.to().ifPresent(targets::add);
        }
        return targets;
    }
}
