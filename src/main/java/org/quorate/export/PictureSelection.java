package org.quorate.export;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.quorate.drawing.Drawing;
import org.quorate.drawing.link.DrawnCable;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.LinkKind;
import org.quorate.drawing.scene.ZoomedArrangement;
import org.quorate.drawing.shape.View;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.layout.cables.CableLine;
import org.quorate.layout.cables.LineGaps;
import org.quorate.model.Diagram.Point;
import org.quorate.model.ElementId;

/// The boxes and links of a picture that is limited to some objects: these objects, their contents, the switches that they are cabled to,
/// and the lines between all of them. Without selected objects, it has everything.
public final class PictureSelection {

    private final ZoomedArrangement seen;
    private final List<Placed> outermost = new ArrayList<>();
    private final Set<BoxId> boxes = new HashSet<>();
    private final Map<BoxId, DrawnCable> cables = new HashMap<>();
    private final Set<CableLine> keptCables = Collections.newSetFromMap(new IdentityHashMap<>());

    public PictureSelection(Drawing drawing, View view, List<ElementId> selected) {
        seen = drawing.scene().seen(view);
        selected.forEach(id -> seen.show(id).ifPresent(this::add));
        if (isWhole()) {
            return;
        }
        List<DrawnCable> all = drawing.cables(view);
        Set<BoxId> chosen = Set.copyOf(boxes);
        Map<BoxId, Integer> chosenSites = new HashMap<>();
        for (DrawnCable cable : all) {
            CableLine line = cable.line();
            cables.put(cable.link().id(), cable);
            if (line.kind() == CableLine.Kind.CABLE && chosen.contains(line.from())) {
                line.lead().to().flatMap(seen::find).ifPresent(this::add);
            } else if (line.kind() == CableLine.Kind.SITE_LINK && line.lead().to().filter(chosen::contains).isPresent()
                    && chosenSites.merge(line.from(), 1, Integer::sum) == 2) {
                seen.find(line.from()).ifPresent(this::add);
            }
        }
        for (DrawnCable cable : all) {
            CableLine line = cable.line();
            if (line.kind() != CableLine.Kind.TRUNK && boxes.contains(line.from()) && line.lead().to().map(boxes::contains).orElse(true)) {
                keep(line);
            }
        }
    }

    private void add(Placed box) {
        if (!boxes.contains(box.id())) {
            outermost.add(box);
            seen.tree(box).forEach(inside -> boxes.add(inside.id()));
        }
    }

    private void keep(CableLine line) {
        if (keptCables.add(line)) {
            line.joined().ifPresent(this::keep);
        }
    }

    public boolean isWhole() {
        return outermost.isEmpty();
    }

    public boolean has(BoxId box) {
        return isWhole() || boxes.contains(box);
    }

    /// Returns the bounds of the boxes that are not inside other boxes of the selection.
    public List<Rect> areas() {
        return outermost.stream().map(Placed::bounds).toList();
    }

    /// Returns the links of the selection. Trunks end at its outermost cables, and have gaps only where its own lines cross them.
    public List<Link> links(List<Link> all) {
        if (isWhole()) {
            return all;
        }
        LineGaps gaps = new LineGaps(List.copyOf(keptCables));
        List<Link> links = new ArrayList<>();
        for (Link link : all) {
            DrawnCable cable = cables.get(link.id());
            if (cable != null && keptCables.contains(cable.line())) {
                List<Point> route = usedRoute(cable.line());
                links.add(link.along(route, gaps.in(route)));
            } else if (cable == null && link.kind() != LinkKind.CABLE_ROUTE && hasEndsOf(link)) {
                links.add(link);
            }
        }
        return links;
    }

    private boolean hasEndsOf(Link link) {
        return link.ends().stream().filter(end -> seen.find(end).isPresent()).allMatch(boxes::contains);
    }

    private List<Point> usedRoute(CableLine line) {
        if (line.kind() != CableLine.Kind.TRUNK && boxes.contains(line.from())) {
            return line.points();
        }
        return keptCables.stream().filter(other -> other.joined().filter(joined -> joined == line).isPresent())
                .map(other -> line.routeFrom(other.points().getLast())).max(Comparator.comparingDouble(PictureSelection::length))
                .filter(route -> route.size() > 1).orElse(line.points());
    }

    private static double length(List<Point> route) {
        return IntStream.range(1, route.size()).mapToDouble(i -> Link.length(route.get(i - 1), route.get(i))).sum();
    }
}
