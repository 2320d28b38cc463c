package org.quorate.app.view.canvas.gesture;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.app.view.canvas.state.CanvasModel;
import org.quorate.app.view.canvas.state.Picture;
import org.quorate.drawing.Drawing;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.View;
import org.quorate.layout.Box.Kind;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.ElementId;

/// What the painter of a canvas would show, found without the geometry that the model gives to gestures.
///
/// @param boxes in the order of painting
record Painted(Drawing drawing, View view, List<Placed> boxes) {

    static Painted of(CanvasModel model) {
        return of(model, model.view());
    }

    static Painted of(CanvasModel model, View view) {
        Picture picture = model.picture();
        Scene scene = new Scene(picture.design(), picture.facts(), picture.seen(View.at(1)), List.of());
        Drawing drawing = new Drawing(scene, new BundledFonts()).showing(model.devices());
        return new Painted(drawing, view, drawing.scene().seen(view).boxes());
    }

    /// The boxes that stand for an object.
    List<Placed> objects() {
        return boxes.stream().filter(box -> box.id().element().isPresent() && box.kind() != Kind.TRAY && box.kind() != Kind.FENCE_STRIP)
                .toList();
    }

    List<Placed> of(Kind kind) {
        return boxes.stream().filter(box -> box.kind() == kind && box.id().isElement()).toList();
    }

    Rect bounds(ElementId id) {
        return boxes.stream().filter(box -> box.id().equals(BoxId.of(id))).findFirst().orElseThrow().bounds();
    }

    Optional<Rect> all() {
        return boxes.stream().map(Placed::bounds).reduce(Rect::union);
    }

    Optional<Placed> topmost(double x, double y) {
        return objects().reversed().stream().filter(box -> box.bounds().contains(x, y)).findFirst();
    }

    List<Shape.Text> texts(Placed box) {
        List<Shape.Text> texts = new ArrayList<>();
        for (Shape shape : drawing.group(box, view).shapes()) {
            if (shape instanceof Shape.Text text) {
                texts.add(text);
            }
        }
        return texts;
    }
}
