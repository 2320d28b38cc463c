package org.quorate.app.view.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.Cursor;
import javafx.scene.input.MouseEvent;
import org.quorate.analysis.nodes.Node;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.view.DiagramPointer;
import org.quorate.app.view.canvas.state.Viewport;
import org.quorate.drawing.cluster.ClusterTarget;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.Token;
import org.quorate.layout.BoxId;
import org.quorate.layout.Rect;
import org.quorate.layout.cluster.ClusterLayout.Spot;
import org.quorate.layout.cluster.NodeBox;
import org.quorate.layout.cluster.ShownNode;
import org.quorate.model.Diagram.Point;
import org.quorate.model.ElementId;

/// Handles the pointer in the Cluster view: selecting, dragging nodes onto members, and failing objects in what-if.
final class ClusterPointer extends DiagramPointer<Spot> {

    private final ClusterView view;
    private final ClusterModel model;
    private final ClusterEditing editing;
    private final Actions actions;
    private Optional<Spot> member = Optional.empty();

    ClusterPointer(ClusterView view, ClusterEditing editing, Actions actions) {
        super(view);
        this.view = view;
        this.editing = editing;
        this.actions = actions;
        model = view.model();
        model.listen(() -> view.hint(""));
    }

    private Optional<ClusterTarget> under(double x, double y) {
        Viewport viewport = viewport();
        return model.diagram().filter(_ -> y < viewport.height())
                .flatMap(diagram -> diagram.at(viewport.worldX(x), viewport.worldY(y), REACH / viewport.zoom()));
    }

    private Optional<Spot> memberAt(double x, double y) {
        return under(x, y).flatMap(ClusterTarget::spot).filter(spot -> spot.box().kind() == Node.Kind.CLUSTER);
    }

    @Override
    protected void moved(MouseEvent event) {
        Optional<ClusterTarget> target = under(event.getX(), event.getY());
        boolean control = target.filter(each -> each.box().map(NodeBox::isFold).orElse(model.probe().isEmpty())).isPresent();
        view.setCursor(control ? Cursor.HAND : model.probe().isPresent() ? Cursor.CROSSHAIR : Cursor.DEFAULT);
        target.flatMap(ClusterTarget::spot).ifPresentOrElse(
                spot -> view.hint(String.join(" · ", model.diagram().orElseThrow().description(spot.box()))), this::left);
    }

    @Override
    protected void left() {
        member = Optional.empty();
        view.hint("");
    }

    @Override
    protected Optional<Spot> grab(double x, double y) {
        return under(x, y).flatMap(ClusterTarget::spot).filter(spot -> model.isEditable() && spot.box().kind() != Node.Kind.CLUSTER);
    }

    @Override
    protected void draggedOver(double x, double y) {
        member = memberAt(x, y);
        view.hint("");
    }

    /// A selected box takes the rest of the selection along.
    @Override
    protected void drop(Spot grabbed, double x, double y) {
        List<ShownNode> nodes = model.selection().ids().containsAll(grabbed.box().ids()) ? editing.movable() : grabbed.box().nodes();
        memberAt(x, y).ifPresent(target -> editing.place(nodes, target.box().first().name(), x, y));
    }

    @Override
    protected List<ElementId> objectsAt(double x, double y) {
        return under(x, y).map(ClusterTarget::ids).orElse(List.of());
    }

    @Override
    protected Optional<ElementId> failingAt(double x, double y) {
        return under(x, y).flatMap(ClusterTarget::failing);
    }

    @Override
    protected void click(MouseEvent event) {
        under(event.getX(), event.getY()).ifPresentOrElse(target -> click(target, event), model.selection()::clear);
    }

    private void click(ClusterTarget target, MouseEvent event) {
        boolean adding = event.isShiftDown() || event.isShortcutDown();
        Optional<NodeBox> fold = target.box().filter(NodeBox::isFold);
        if (fold.isPresent() && !adding) {
            // The second click of a double-click would collapse the fold again.
            fold.filter(_ -> event.getClickCount() != 2).ifPresent(view::toggle);
        } else if (model.probe().isPresent()) {
            target.failing().ifPresent(id -> model.probe().orElseThrow().click(BoxId.of(id), event.isShiftDown()));
        } else if (target.shield() && event.getClickCount() == 2 && !adding && model.selection().ids().containsAll(target.ids())) {
            actions.run(Command.FENCE_ALL);
        } else {
            model.moveCursor(target.box().map(NodeBox::key).orElse(""));
            model.select(target.ids(), adding);
        }
    }

    /// Returns the line of a drag, and a frame around the member under the pointer.
    @Override
    protected List<Shape> feedback() {
        List<Shape> shapes = new ArrayList<>();
        dragPoint().ifPresent(point -> {
            Rect from = source().orElseThrow().bounds();
            Stream.concat(Stream.of(from), member.map(Spot::bounds).stream())
                    .forEach(box -> shapes.add(new Shape.Frame(box.grown(3), Token.ACCENT, 2)));
            shapes.add(
                    new Shape.Polyline(List.of(new Point(from.centerX(), from.centerY()), point), Token.ACCENT, 2, new Shape.Dash(6, 4)));
        });
        return shapes;
    }
}
