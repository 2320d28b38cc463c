package org.quorate.drawing.scene;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.drawing.shape.Pixels;
import org.quorate.layout.Box;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.layout.cables.CableLine;
import org.quorate.layout.cables.CableRouter;

/// The overview at one zoom: the boxes in the places, and the lines between them. Its results are in world units.
final class OverviewLayout {
    private final double zoom;
    private final Map<BoxId, List<Placed>> children = new HashMap<>();
    private final Map<BoxId, Rect> titles = new HashMap<>();
    private final List<Placed> obstacles = new ArrayList<>();
    private @Nullable List<CableLine> lines;

    OverviewLayout(OverviewPlan plan, double zoom) {
        this.zoom = zoom;
        for (Placed inPixels : plan.boxes(zoom)) {
            Placed box = inPixels.at(inPixels.bounds().scaled(1 / zoom));
            children.computeIfAbsent(box.parent(), _ -> new ArrayList<>()).add(box);
            // Cells lie on their stack, so the router needs only that.
            if (!Summary.isCell(box)) {
                obstacles.add(box);
            }
            if (box.box().isOpenPlace()) {
                Heading heading = plan.cards().heading(box);
                Rect title = new Rect(box.bounds().x(), box.bounds().y(), heading.width() / zoom, heading.height() / zoom);
                titles.put(box.id(), title);
                obstacles.add(new Placed(new Box(box.id().part("title"), Kind.TRAY, List.of(), 0, true), title, box.id(), false));
            }
        }
        for (Placed note : NoteSpace.onPlaces(plan.cards(), plan.arrangement(), obstacles, zoom)) {
            children.computeIfAbsent(note.parent(), _ -> new ArrayList<>()).add(note);
        }
    }

    List<Placed> children(BoxId place) {
        return children.getOrDefault(place, List.of());
    }

    /// The area that lines leave free for the name of an open site or rack.
    Optional<Rect> title(BoxId place) {
        return Optional.ofNullable(titles.get(place));
    }

    synchronized List<CableLine> lines() {
        if (lines == null) {
            lines = CableRouter.routeTightly(obstacles, Pixels.TRACK / zoom);
        }
        return lines;
    }
}
