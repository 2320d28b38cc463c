package org.quorate.drawing.link;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.quorate.drawing.scene.Directory;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.scene.ZoomedArrangement;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Icon;
import org.quorate.drawing.shape.Pen;
import org.quorate.drawing.shape.TextMeasure;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.shape.View;
import org.quorate.layout.Box;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Score;

/// Draws a pin or a lock on each resource that runs on a node which its location constraint prefers. Such a constraint has no line.
/// A VM shows the pins of the resources that the zoom hides.
record LocationPins(Scene scene, Directory directory, TextMeasure measure) {

    private static final double SIZE = 11;

    Stream<Group> draw(View view) {
        ZoomedArrangement seen = scene.seen(view);
        LinkEnds ends = new LinkEnds(scene);
        Map<Placed, Boolean> exclusive = new HashMap<>();
        scene.topology().all(LocationConstraint.class).forEach(location -> {
            if (location.place() instanceof LocationConstraint.OnNode(String name, Score score) && score.orZero() > 0) {
                scene.facts().nodes().find(name).map(directory::box).flatMap(scene.arrangement()::show)
                        .ifPresent(node -> location.resources()
                                .stream().flatMap(named -> scene.facts().resources().meant(named).stream())
                                .flatMap(resource -> ends.instances(resource, LinkEnds.Role.named(location.role())).stream())
                                .filter(instance -> !instance.equals(node) && node.bounds().contains(instance.bounds()))
                                .flatMap(instance -> seen.find(instance.id()).filter(shown -> shown.kind() != Box.Kind.HOST).stream())
                                .forEach(shown -> exclusive.merge(shown, LocationWords.restricts(location),
                                        Boolean::logicalOr)));
            }
        });
        return exclusive.entrySet().stream().sorted(Map.Entry.comparingByKey(java.util.Comparator.comparing(Placed::id)))
                .map(pinned -> pin(pinned.getKey(), pinned.getValue(), view));
    }

    /// On the left edge, beside the name.
    private Group pin(Placed placed, boolean isExclusive, View view) {
        Rect box = placed.bounds();
        double size = SIZE * view.unit();
        Rect place = new Rect(box.x() - view.unit() - size / 2,
                box.y() + Math.min(box.height() / 2, 10.5 * view.unit()) - size / 2, size, size);
        Pen pen = new Pen(view, measure, place);
        pen.fill(0, 0, SIZE, SIZE, Token.LOCATION);
        pen.icon(0.5, 0.5, SIZE - 1, isExclusive ? Icon.CONFINED : Icon.LOCATION, Token.HOST);
        return new Group(placed.id().part((placed.id().part() + " pin").strip()),
                isExclusive ? "restricted to this node" : "prefers this node",
                Group.Layer.LABELS, place, pen.shapes());
    }
}
