package org.quorate.app.welcome;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.drawing.Drawing;
import org.quorate.drawing.scene.LinkSet;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.DisplayList;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.shape.Ink;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.Token;
import org.quorate.drawing.shape.View;
import org.quorate.layout.Rect;
import org.quorate.model.Design;

/// A design from afar: the boxes and cables of its drawing, without texts. Kept as text, with the names of colours, so that it
/// fits every theme.
///
/// @param shapes fills and frames
record Miniature(Rect bounds, List<Shape> shapes) {

    /// on the screen, in pixels
    static final double WIDTH = 256;
    static final double HEIGHT = 150;
    /// at which each host is a card with its own cables
    private static final double ZOOM = 0.5;
    /// A drawing that is larger, in world units, is folded: its cards and cables would be a blur.
    private static final double LARGEST_UNFOLDED = 4000;
    private static final double FOLDED_ZOOM = 0.25;
    /// the width of a cable, in pixels
    private static final double CABLE = 0.8;

    Miniature {
        shapes = List.copyOf(shapes);
    }

    static Miniature of(Design design) {
        Scene scene = Scene.of(design);
        Rect all = scene.arrangement().bounds();
        View view = View.at(Math.max(all.width(), all.height()) > LARGEST_UNFOLDED ? FOLDED_ZOOM : ZOOM);
        DisplayList list = new Drawing(scene, new BundledFonts()).list(view, LinkSet.NONE);
        double cable = CABLE * Math.max(all.width() / WIDTH, all.height() / HEIGHT);
        Stream<Shape> boxes = list.groups().stream().flatMap(group -> group.shapes().stream()
                .map(shape -> group.layer() == Group.Layer.LINKS && shape instanceof Shape.Line line ? asFill(line, cable) : shape))
                .filter(shape -> shape instanceof Shape.Fill || shape instanceof Shape.Frame);
        return new Miniature(list.bounds(), boxes.toList());
    }

    private static Shape asFill(Shape.Line line, double width) {
        Rect ends = new Rect(line.x1(), line.y1(), 0, 0).union(new Rect(line.x2(), line.y2(), 0, 0));
        return new Shape.Fill(ends.grown(width / 2), line.ink());
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>(List.of(text(bounds)));
        shapes.forEach(shape -> lines.add(switch (shape) {
            case Shape.Fill(Rect rect, Ink ink, double _) -> "fill " + text(ink) + " " + text(rect);
            case Shape.Frame(Rect rect, Ink ink, double px, double _) -> "frame " + text(ink) + " " + text(rect) + " " + px;
            default -> throw new IllegalStateException("a miniature has fills and frames only");
        }));
        return lines;
    }

    /// @throws IllegalArgumentException if that is something else than [#lines] writes
    static Miniature read(List<String> lines) {
        if (lines.isEmpty()) {
            throw new IllegalArgumentException("a miniature has a first line");
        }
        return new Miniature(rect(lines.getFirst().split(" "), 0), lines.stream().skip(1).map(Miniature::shape).toList());
    }

    private static Shape shape(String line) {
        String[] words = line.split(" ");
        if (words.length < 6) {
            throw new IllegalArgumentException("no shape: " + line);
        }
        return words[0].equals("fill") ? new Shape.Fill(rect(words, 2), ink(words[1]))
                : new Shape.Frame(rect(words, 2), ink(words[1]), Double.parseDouble(words[words.length - 1]));
    }

    private static String text(Rect rect) {
        return List.of(rect.x(), rect.y(), rect.width(), rect.height()).stream().map(number -> Long.toString(Math.round(number)))
                .collect(Collectors.joining(" "));
    }

    private static Rect rect(String[] words, int from) {
        if (words.length < from + 4) {
            throw new IllegalArgumentException("a rectangle has four numbers");
        }
        return new Rect(Double.parseDouble(words[from]), Double.parseDouble(words[from + 1]), Double.parseDouble(words[from + 2]),
                Double.parseDouble(words[from + 3]));
    }

    private static String text(Ink ink) {
        return switch (ink) {
            case Token token -> token.name();
            case Ink.Blend(Token token, Token ground, double share) -> token.name() + "/" + ground.name() + "/" + share;
        };
    }

    private static Ink ink(String text) {
        String[] parts = text.split("/");
        return parts.length == 3 ? Ink.faded(Token.valueOf(parts[0]), Token.valueOf(parts[1]), Double.parseDouble(parts[2]))
                : Token.valueOf(text);
    }

    /// Empty when nothing can be seen.
    Optional<Rect> area() {
        return shapes.isEmpty() ? Optional.empty() : Optional.of(bounds);
    }
}
