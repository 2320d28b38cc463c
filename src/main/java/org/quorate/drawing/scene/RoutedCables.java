package org.quorate.drawing.scene;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.layout.Arrangement;
import org.quorate.layout.Cabling;
import org.quorate.layout.Placed;
import org.quorate.layout.cables.CableLine;
import org.quorate.layout.cables.CableRouter;

/// Routes the cables of an arrangement at 100 % once, when they are first needed. It takes over the lines of an earlier arrangement
/// whose boxes and cables are the same.
final class RoutedCables {

    private final Arrangement arrangement;
    private volatile @Nullable Routing earlier;
    private volatile @Nullable Routing routing;

    /// @param input all that the lines depend on
    private record Routing(Set<List<Object>> input, List<CableLine> lines) {}

    RoutedCables(Arrangement arrangement) {
        this.arrangement = arrangement;
    }

    RoutedCables next(Arrangement changed) {
        RoutedCables next = new RoutedCables(changed);
        Routing before = earlier;
        next.earlier = routing == null ? before : routing;
        return next;
    }

    synchronized List<CableLine> lines() {
        Routing known = routing;
        if (known == null) {
            List<Placed> boxes = CableRouter.obstacles(List.copyOf(arrangement.boxes()));
            Set<List<Object>> input = boxes.stream()
                    .map(box -> List.<Object>of(box.id(), box.kind(), box.parent(), box.bounds(), box.isClosed(), box.box().cabling()))
                    .collect(Collectors.toSet());
            Routing before = earlier;
            known = before != null && before.input.equals(input) ? before : new Routing(input, CableRouter.route(boxes, Cabling.TRACK));
            routing = known;
            earlier = null;
        }
        return known.lines;
    }
}
