package org.quorate.drawing.look;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.analysis.nodes.MachineRole;
import org.quorate.drawing.scene.Directory;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.shape.Pen;
import org.quorate.drawing.shape.Token;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.Placed;
import org.quorate.text.Abbreviations;

/// Writes the names of boxes. A name that does not fit is abbreviated so that it differs from all other boxes of its kind.
public final class BoxNames {

    private final Scene scene;
    private final Directory directory;
    private final Map<Kind, Abbreviations> abbreviations = new ConcurrentHashMap<>();

    public BoxNames(Scene scene, Directory directory) {
        this.scene = scene;
        this.directory = directory;
    }

    public String of(Placed placed) {
        return directory.name(placed.box());
    }

    boolean isRemote(Placed machine) {
        return directory.role(machine.box()) == MachineRole.REMOTE;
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
        return new Abbreviations(scene.whole().boxes().stream().filter(placed -> placed.kind() == kind).map(this::of).toList());
    }
}
