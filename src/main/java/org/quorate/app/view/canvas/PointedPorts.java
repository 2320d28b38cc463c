package org.quorate.app.view.canvas;

import java.util.Optional;
import javafx.scene.canvas.Canvas;
import org.quorate.app.view.canvas.paint.Colours;
import org.quorate.app.view.canvas.paint.ShapePainter;
import org.quorate.app.view.canvas.state.CanvasModel;
import org.quorate.app.view.canvas.state.Viewport;
import org.quorate.drawing.look.PortTags;
import org.quorate.drawing.scene.Statement;
import org.quorate.drawing.shape.Group;
import org.quorate.layout.BoxId;
import org.quorate.layout.Rect;

/// Shows the labels of the ports of the card or cable that is pointed at, above the drawing.
final class PointedPorts extends Canvas {
    /// The least distance from the edge of the canvas, in pixels.
    private static final double MARGIN = 4;

    private final CanvasModel model;

    PointedPorts(CanvasModel model) {
        this.model = model;
        setId("canvas-port-labels");
        setManaged(false);
        setMouseTransparent(true);
        setVisible(false);
    }

    /// @param isBusy whether a gesture is under way, whose targets the labels would cover
    void update(PortTags tags, boolean isBusy, Colours colours, double scale) {
        Optional<Group> labels = isBusy ? Optional.empty() : pointed(tags);
        setVisible(labels.isPresent());
        labels.ifPresent(group -> paint(group, colours, scale));
    }

    private Optional<Group> pointed(PortTags tags) {
        Rect visible = model.viewport().visible().grown(-MARGIN / model.viewport().zoom());
        if (model.links().pointed().map(link -> link.states()).orElse(null) instanceof Statement.Cable cable) {
            return tags.of(BoxId.of(cable.port().element()), lead -> lead.cables().getFirst().from().equals(cable.port()), model.view(),
                    visible);
        }
        return model.hovered().flatMap(id -> tags.of(BoxId.of(id), _ -> true, model.view(), visible));
    }

    private void paint(Group labels, Colours colours, double scale) {
        Viewport viewport = model.viewport();
        Rect area = viewport.screen(labels.bounds()).grown(1);
        double left = Math.floor(area.x());
        double top = Math.floor(area.y());
        relocate(left, top);
        setWidth(Math.ceil(area.right()) - left);
        setHeight(Math.ceil(area.bottom()) - top);
        setAccessibleText(labels.name());
        getGraphicsContext2D().clearRect(0, 0, getWidth(), getHeight());
        ShapePainter painter = new ShapePainter(getGraphicsContext2D(), colours);
        painter.begin(viewport.panned(-left, -top).resized(getWidth(), getHeight()), colours, scale);
        painter.paint(labels.shapes());
    }
}
