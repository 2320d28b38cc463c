package org.quorate.drawing;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.drawing.scene.Directory;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.scene.Summary;
import org.quorate.drawing.shape.DisplayList;
import org.quorate.drawing.shape.Shape;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.text.Abbreviations;

/// The boxes that a reader of a display list can identify.
///
/// @param named      the boxes that show their whole name
/// @param identified these, and the boxes with an abbreviated name or in a counted stack
public record NamedBoxes(Set<BoxId> named, Set<BoxId> identified) {

    public static NamedBoxes of(Scene scene, DisplayList list) {
        Map<BoxId, String> texts = new HashMap<>();
        list.groups().forEach(group -> texts.merge(group.id(), text(group.shapes()), String::concat));
        Directory directory = new Directory(scene.facts());
        Set<BoxId> named = new HashSet<>();
        Set<BoxId> identified = new HashSet<>();
        for (Placed placed : scene.seen(list.view()).boxes()) {
            String text = texts.getOrDefault(placed.id(), "");
            if (Summary.is(placed)) {
                placed.box().children().forEach(member -> identified.add(member.id()));
            } else if (text.contains(directory.name(placed.box()))) {
                named.add(placed.id());
            } else if (text.contains(Abbreviations.ELLIPSIS)) {
                identified.add(placed.id());
            }
        }
        identified.addAll(named);
        return new NamedBoxes(Set.copyOf(named), Set.copyOf(identified));
    }

    private static String text(List<Shape> shapes) {
        return shapes.stream().map(shape -> shape instanceof Shape.Text text ? text.text() : "").collect(Collectors.joining());
    }
}
