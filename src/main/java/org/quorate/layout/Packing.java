package org.quorate.layout;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.quorate.model.Diagram;

/// The layout that a design has unless somebody decides otherwise: boxes packed into boxes. It depends on nothing but
/// the containment and the stored positions, and takes time linear in the number of boxes.
public final class Packing {

    private final Map<BoxId, Placed> boxes = new LinkedHashMap<>();
    private final Map<BoxId, BoxId> hidden = new HashMap<>();
    private final Map<BoxId, Double> tops = new HashMap<>();

    private Packing() {
    }

    /// Honours the positions and sizes of the diagram, and places everything else so that it overlaps neither them nor
    /// each other. A container grows with its content.
    public static Arrangement arrange(Containment containment, Diagram diagram) {
        return arrange(containment, diagram, PreviousPositions.NONE);
    }

    /// Leaves everything where it was shown, and changes only what it must: what has grown or is new makes others give way.
    public static Arrangement arrange(Containment containment, Diagram diagram, PreviousPositions seats) {
        return arrange(containment, new Places(diagram, seats.within(containment.root()), containment).root(containment.root()));
    }

    static Arrangement arrange(Containment containment, Laid root) {
        Packing packing = new Packing();
        packing.put(root, 0, 0, BoxId.ROOT);
        return new Arrangement(containment, packing.boxes, packing.hidden, packing.tops);
    }

    private void put(Laid laid, double x, double y, BoxId parent) {
        Box box = laid.box();
        Placed placed = new Placed(box, new Rect(x, y, laid.width() - box.cabling().margin(), laid.height()), parent, laid.compact());
        boxes.put(box.id(), placed);
        if (box.isOpenPlace()) {
            tops.put(box.id(), y + laid.top());
        }
        if (placed.isClosed()) {
            box.all().skip(1).forEach(inside -> hidden.put(inside.id(), box.id()));
        }
        laid.children().forEach(child -> put(child.laid(), x + child.x(), y + child.y(), box.id()));
    }
}
