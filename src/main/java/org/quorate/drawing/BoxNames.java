package org.quorate.drawing;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.analysis.Node;
import org.quorate.layout.Box;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.Placed;
import org.quorate.model.Bundle;
import org.quorate.model.Topology;

/// Writes the names of boxes. A name that does not fit is abbreviated so that it differs from all other boxes of its kind.
final class BoxNames {

    private final Scene scene;
    private final Directory directory;
    private final Map<Kind, Abbreviations> abbreviations = new ConcurrentHashMap<>();

    BoxNames(Scene scene, Directory directory) {
        this.scene = scene;
        this.directory = directory;
    }

    /// The name of the box's node or bundle replica, else of its object.
    String of(Placed placed) {
        return of(placed.box(), scene.topology(), directory);
    }

    static String of(Box box, Topology topology, Directory directory) {
        boolean isMachine = box.kind() == Kind.HOST || box.kind() == Kind.VM;
        return box.id().element().filter(_ -> isMachine).flatMap(directory::node).map(Node::name)
                .or(() -> box.id().element().flatMap(topology::find)
                        .map(element -> element instanceof Bundle ? box.id().part() : element.name()))
                .orElse("");
    }

    /// The name or its abbreviation; empty if neither fits the width.
    Optional<String> fitted(Placed placed, Font font, double width, Pen pen) {
        String name = of(placed);
        return pen.textWidth(name, font) <= width ? Optional.of(name)
                : abbreviations.computeIfAbsent(placed.kind(), this::collect).of(name, text -> pen.textWidth(text, font) <= width);
    }

    /// Writes the name between x and a limit. Returns where it ends, or x if nothing fits.
    double write(Placed placed, double x, double baseline, Font font, double right, Pen pen) {
        return fitted(placed, font, right - x, pen).map(text -> pen.whole(x, baseline, text, font, Token.INK, right + 1)).orElse(x);
    }

    /// Writes a name in two rows if it fits only so, and the box is high enough. Returns whether it did.
    boolean writeInTwoRows(Placed placed, double x, double width, double height, Pen pen) {
        List<String> rows = height < 2 * Summary.ROW + 2 ? List.of() : NameSizes.twoRows(of(placed), width);
        for (int i = 0; i < rows.size(); i++) {
            pen.whole(x, (i + 1) * Summary.ROW - 0.5, rows.get(i), NameSizes.NAME, Token.INK, x + width + 1);
        }
        return !rows.isEmpty();
    }

    private Abbreviations collect(Kind kind) {
        return new Abbreviations(scene.whole().boxes().stream().filter(placed -> placed.kind() == kind).map(this::of).toList());
    }
}
