package org.quorate.app.view.canvas.state;

import java.util.Optional;
import org.quorate.analysis.hardware.Part;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.LinkKind;
import org.quorate.drawing.scene.Statement;
import org.quorate.drawing.scene.Summary;
import org.quorate.layout.Box;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.model.ElementId;
import org.quorate.model.SiteCables;

/// The object or cable that a click fails in what-if. At most one of the two is present.
public record ProbeTarget(Optional<BoxId> box, Optional<Part> cable) {

    public static final ProbeTarget NONE = new ProbeTarget(Optional.empty(), Optional.empty());

    /// Finds the target at a point of the screen. A line hides the site or rack behind it, and their ground is no target.
    public static ProbeTarget at(CanvasModel model, double x, double y) {
        return of(model, model.links().under(x, y), x, y);
    }

    /// @param line the line at the point
    public static ProbeTarget of(CanvasModel model, Optional<Link> line, double x, double y) {
        if (line.filter(ProbeTarget::isCabling).isPresent()) {
            return of(model, line.orElseThrow());
        }
        return new ProbeTarget(model.hit(x, y).stream().findFirst().filter(placed -> isTarget(model, placed, y)).map(Placed::id),
                Optional.empty());
    }

    private static boolean isCabling(Link line) {
        return switch (line.kind()) {
            case RING, CABLE, OPEN_PORT, TRUNK, UPLINK, SITES -> true;
            default -> false;
        };
    }

    private static ProbeTarget of(CanvasModel model, Link line) {
        return switch (line.states()) {
            case Statement.Cable(Part port) -> new ProbeTarget(Optional.empty(), Optional.of(port));
            case Statement.Uplink(ElementId from, ElementId to) -> new ProbeTarget(Optional.empty(),
                    SiteCables.of(model.picture().design().topology()).all().stream().filter(cable -> cable.joins(from, to)).findFirst()
                            .map(cable -> Part.cable(cable.first().id(), cable.number())));
            // A trunk is part of its switch. A bundle of cables has no element.
            default -> new ProbeTarget(line.states().element().map(BoxId::of), Optional.empty());
        };
    }

    private static boolean isTarget(CanvasModel model, Placed placed, double y) {
        if ((placed.kind() != Box.Kind.SITE && placed.kind() != Box.Kind.RACK) || !placed.box().isOpenPlace()) {
            return true;
        }
        return model.viewport().worldY(y) <= headerBottom(model, placed);
    }

    /// In the overview, the header seems to reach down to the first object, because only counts of cables lie between them.
    private static double headerBottom(CanvasModel model, Placed place) {
        double bottom = model.drawn().header(place).bottom();
        if (!model.seen().detail().isOverview()) {
            return bottom;
        }
        return Math.max(bottom, model.seen().children(place).stream().filter(child -> !Summary.is(child))
                .mapToDouble(child -> child.bounds().y()).min().orElse(bottom));
    }

    /// Returns the object whose menu has the events of this target.
    public Optional<BoxId> owner() {
        return box.or(() -> cable.map(Part::element).map(BoxId::of));
    }

    /// Explains why a click on a line fails nothing; empty for other lines than cables.
    public static String refusal(Link line) {
        if (line.kind() == LinkKind.UPLINK) {
            return ". Quorate cannot simulate the failure of this uplink; fail one of its switches instead";
        }
        return isCabling(line) ? ". Zoom in, or expand the rack, to fail one cable" : "";
    }
}
