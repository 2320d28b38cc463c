package org.quorate.drawing.look;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.drawing.scene.Directory;
import org.quorate.drawing.scene.Heading;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.scene.Summary;
import org.quorate.drawing.scene.ZoomedArrangement;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Pen;
import org.quorate.drawing.shape.Pixels;
import org.quorate.drawing.shape.TextMeasure;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.shape.View;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.ElementId;
import org.quorate.text.Ranges;

/// Names the selected objects that a picture only counts. A tag hangs below the box that stands for them.
public record NameTags(Scene scene, Directory directory, TextMeasure measure) {
    public static final String PART = "name of the selection";
    private static final int MOST_TAGS = 12;

    public List<Group> of(Set<ElementId> selected, View view) {
        ZoomedArrangement seen = scene.seen(view);
        Map<BoxId, Rect> anchors = new TreeMap<>();
        Map<BoxId, List<String>> names = new HashMap<>();
        for (ElementId id : view.isFull() ? Set.<ElementId>of() : selected) {
            Placed own = scene.arrangement().show(id).filter(box -> box.id().element().equals(Optional.of(id))).orElse(null);
            Placed shown = own == null ? null : seen.find(own.id()).orElse(null);
            if (own != null && shown != null && (Summary.isCell(shown) || !shown.id().equals(own.id()))) {
                // The cells of one stack share a tag.
                BoxId key = Summary.isCell(shown) ? shown.parent() : shown.id();
                anchors.merge(key, shown.bounds(), Rect::union);
                names.computeIfAbsent(key, _ -> new ArrayList<>()).add(directory.name(own.box()));
            }
        }
        return anchors.entrySet().stream().limit(MOST_TAGS)
                .map(anchor -> tag(anchor.getKey(), names.getOrDefault(anchor.getKey(), List.of()), anchor.getValue(), view)).toList();
    }

    private Group tag(BoxId around, List<String> names, Rect anchor, View view) {
        String text = names.size() == 1 ? names.getFirst() : Ranges.compact(names.stream().sorted().toList());
        double width = measure.width(text, Heading.NAME) + 2 * Pixels.PADDING + 2;
        Rect bounds = new Rect(anchor.x(), anchor.bottom() + 3 * view.unit(), width * view.unit(), (Pixels.ROW + 1) * view.unit());
        Pen pen = new Pen(view, measure, bounds);
        pen.ground(Token.ACCENT);
        pen.textMiddle(width / 2, pen.height() / 2 + 3.4, text, Heading.NAME, Token.ACCENT_INK);
        return new Group(around.part(PART), text, Group.Layer.MARKS, bounds, pen.shapes());
    }
}
