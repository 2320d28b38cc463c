package org.quorate.app.view.canvas;

import java.util.Optional;
import javafx.geometry.Point2D;
import org.quorate.analysis.hardware.Part;
import org.quorate.app.view.canvas.state.CanvasModel;
import org.quorate.app.view.canvas.state.Feedback;
import org.quorate.app.view.canvas.state.ProbeTarget;
import org.quorate.drawing.Drawing;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.LinkKind;
import org.quorate.drawing.scene.Statement;
import org.quorate.model.DirectCable;
import org.quorate.model.Topology;

/// Describes what is under the pointer: a line, the details that the zoom hides of an object, or the result of a click in what-if.
final class HoverHint {

    private HoverHint() {
    }

    /// Returns an empty text if there is nothing to say.
    static String of(CanvasModel model, Drawing drawing, Optional<Point2D> pointer) {
        Optional<Link> line = model.links().pointed();
        if (model.probe().isPresent()) {
            return model.feedback().target().map(Feedback.Target::sentence)
                    .or(() -> line.map(each -> each.caption() + pointer.map(at -> refusal(model, each, at)).orElse(""))).orElse("");
        }
        if (model.feedback() != Feedback.NONE) {
            return "";
        }
        if (line.isPresent()) {
            return line.get().caption() + advice(line.get(), model.session().design().topology());
        }
        return pointer.filter(_ -> !model.isConnecting() && model.hovered().isPresent())
                .flatMap(at -> model.hit(at.getX(), at.getY()).stream().findFirst())
                .map(placed -> String.join(" · ", drawing.hiddenTexts(placed, model.view()))).orElse("");
    }

    private static String refusal(CanvasModel model, Link line, Point2D at) {
        return ProbeTarget.of(model, Optional.of(line), at.getX(), at.getY()).equals(ProbeTarget.NONE) ? ProbeTarget.refusal(line) : "";
    }

    static String advice(Link line, Topology topology) {
        if (!(line.states() instanceof Statement.Cable(Part port))) {
            return "";
        }
        if (port.aspect() == Part.Aspect.PORT && DirectCable.at(topology, port.element(), port.number()).isPresent()) {
            return ". A direct cable, without a switch";
        }
        return line.kind() == LinkKind.OPEN_PORT ? ". Drag to a switch, or click the question mark" : ". Drag to another switch";
    }
}
