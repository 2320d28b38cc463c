package org.quorate.app.view.cluster;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.quorate.analysis.nodes.Node;
import org.quorate.app.view.DiagramKeys;
import org.quorate.drawing.cluster.ClusterDiagram;
import org.quorate.layout.BoxId;
import org.quorate.layout.Rect;
import org.quorate.layout.cluster.ClusterLayout;
import org.quorate.model.ElementId;

/// Moves the selection by keyboard: the arrow keys go to the nearest box or link, Page Up and Page Down from member to member.
final class ClusterKeys extends DiagramKeys<ClusterDiagram> {

    /// A step sideways counts as this many steps ahead.
    private static final int SIDEWAYS = 8;

    private final ClusterView view;
    private final ClusterModel model;

    private record Stop(String key, List<ElementId> ids, Rect bounds) {

        static Stop of(ClusterLayout.Spot spot) {
            return new Stop(spot.box().key(), spot.box().ids(), spot.bounds());
        }
    }

    ClusterKeys(ClusterView view) {
        this.view = view;
        model = view.model();
    }

    /// A link is reached at its left end.
    private List<Stop> stops(ClusterDiagram diagram) {
        Stream<Stop> links = diagram.links().stream().flatMap(link -> link.network().stream()).map(network -> List.of(network.id()))
                .flatMap(ids -> diagram.boundsOf(ids).map(line -> new Stop("", ids, new Rect(0, line.y(), line.x(), 1))).stream());
        return Stream.of(model.spots().filter(spot -> !spot.box().isOutline()).map(Stop::of), links,
                diagram.device().map(card -> new Stop("", List.of(card.device().id()), card.bounds())).stream()).flatMap(stops -> stops)
                .toList();
    }

    @Override
    protected void walk(ClusterDiagram diagram, KeyEvent event) {
        List<Stop> stops = stops(diagram);
        Optional<Stop> current = model.current().map(Stop::of)
                .or(() -> model.selection().primary().flatMap(id -> stops.stream().filter(stop -> stop.ids().contains(id)).findFirst()));
        current.map(from -> switch (event.getCode()) {
            case LEFT -> nearest(stops, from.bounds(), -1, 0);
            case RIGHT -> nearest(stops, from.bounds(), 1, 0);
            case UP -> nearest(stops, from.bounds(), 0, -1);
            case DOWN -> nearest(stops, from.bounds(), 0, 1);
            default -> member(event.getCode() == KeyCode.PAGE_UP ? -1 : 1);
        }).orElseGet(() -> stops.stream().findFirst()).ifPresent(next -> {
            model.moveCursor(next.key());
            model.selection()
                    .set(Stream.concat(model.selection().ids().stream().filter(id -> event.isShiftDown() && !next.ids().contains(id)),
                            next.ids().stream()).toList());
            view.show(next.bounds());
        });
    }

    private static Optional<Stop> nearest(List<Stop> stops, Rect from, int dx, int dy) {
        ToDoubleFunction<Rect> ahead = to -> dx > 0 ? to.x() - from.right() : dx < 0 ? from.x() - to.right()
                : dy > 0 ? to.y() - from.bottom() : from.y() - to.bottom();
        ToDoubleFunction<Rect> aside = to -> Math.abs(dx == 0 ? to.right() - from.right() : to.centerY() - from.centerY());
        return stops.stream().filter(stop -> ahead.applyAsDouble(stop.bounds()) >= 0)
                .min(Comparator
                        .comparingDouble(stop -> ahead.applyAsDouble(stop.bounds()) + SIDEWAYS * aside.applyAsDouble(stop.bounds())));
    }

    private Optional<Stop> member(int step) {
        List<ClusterLayout.Spot> members = model.spots().filter(spot -> spot.box().kind() == Node.Kind.CLUSTER).toList();
        int index = model.current().map(spot -> spot.box().first()).map(node -> node.holder().orElse(node.name()))
                .map(members.stream().map(spot -> spot.box().first().name()).toList()::indexOf).orElse(-1);
        return members.stream().skip(Math.max(0, index + step)).findFirst().map(Stop::of);
    }

    /// Expands or collapses a fold. On a node, selects its connection resource, or fails it in what-if.
    @Override
    protected void enter(ClusterDiagram diagram) {
        model.current().map(ClusterLayout.Spot::box).ifPresent(box -> {
            if (box.isFold()) {
                view.toggle(box);
            } else {
                model.probe().ifPresentOrElse(probe -> probe.click(BoxId.of(box.first().machine()), false),
                        () -> model.selection().set(box.elements()));
            }
        });
    }

    @Override
    protected void leave(ClusterDiagram diagram) {
        model.selection().clear();
        view.refold();
    }
}
