package org.quorate.drawing.scene;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.quorate.finding.Finding;
import org.quorate.layout.Arrangement;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;

/// Chooses the boxes that get the mark of a finding. Of many alike objects only the first does, so that a finding about all guests does
/// not look like twenty, and one about a single guest stands out.
final class MarkedBoxes {

    private static final int MOST_ALIKE = 3;

    private MarkedBoxes() {
    }

    /// Returns the visible boxes of all objects of a finding.
    static List<Placed> concerned(Finding finding, Arrangement arrangement) {
        Map<BoxId, Placed> boxes = new LinkedHashMap<>();
        finding.subjects().forEach(subject -> arrangement.show(subject).ifPresent(box -> boxes.putIfAbsent(box.id(), box)));
        return List.copyOf(boxes.values());
    }

    static List<BoxId> among(List<Placed> concerned) {
        Map<Kind, List<BoxId>> byKind = new EnumMap<>(Kind.class);
        concerned.forEach(box -> byKind.computeIfAbsent(box.kind(), _ -> new ArrayList<>()).add(box.id()));
        return byKind.values().stream().flatMap(alike -> alike.stream().limit(alike.size() > MOST_ALIKE ? 1 : MOST_ALIKE)).toList();
    }
}
