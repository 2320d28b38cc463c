package org.quorate.drawing;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.analysis.Node;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.Placed;
import org.quorate.model.Bundle;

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
        boolean isMachine = placed.kind() == Kind.HOST || placed.kind() == Kind.VM;
        return placed.id().element().filter(_ -> isMachine).flatMap(directory::node).map(Node::name)
                .or(() -> placed.id().element().flatMap(scene.topology()::find)
                        .map(element -> element instanceof Bundle ? placed.id().part() : element.name()))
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

    private Abbreviations collect(Kind kind) {
        return new Abbreviations(scene.arrangement().boxes().stream().filter(placed -> placed.kind() == kind).map(this::of).toList());
    }
}
