package org.quorate.app.view.services;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.scene.Cursor;
import javafx.scene.input.MouseEvent;
import org.quorate.app.view.DiagramPointer;
import org.quorate.app.view.canvas.state.Viewport;
import org.quorate.drawing.services.Target;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.Token;
import org.quorate.layout.BoxId;
import org.quorate.layout.Rect;
import org.quorate.layout.services.Edge;
import org.quorate.layout.services.Fold;
import org.quorate.layout.services.ServiceLayout;
import org.quorate.layout.services.Vertex;
import org.quorate.model.Diagram.Point;
import org.quorate.model.ElementId;
import org.quorate.model.edit.Edit;

/// Handles the pointer in the Services view: selecting, drawing a dependency, and failing objects in what-if.
final class ServicesPointer extends DiagramPointer<Vertex> {

    private static final double HANDLE = 6;

    private final ServicesView view;
    private final ServicesModel model;
    private final ServicesEditing editing;
    private Optional<Vertex> hovered = Optional.empty();

    ServicesPointer(ServicesView view, ServicesModel model, ServicesEditing editing) {
        super(view);
        this.view = view;
        this.model = model;
        this.editing = editing;
    }

    private Optional<Target> under(double x, double y) {
        Viewport viewport = viewport();
        return model.diagram().filter(_ -> y < viewport.height())
                .flatMap(diagram -> diagram.at(viewport.worldX(x), viewport.worldY(y), REACH / viewport.zoom()));
    }

    private static Optional<Vertex> box(Optional<Target> target) {
        return target.flatMap(
                each -> each instanceof Target.Box box && !box.vertex().isJunction() ? Optional.of(box.vertex()) : Optional.empty());
    }

    private Optional<Rect> bounds(Vertex box) {
        return model.diagram().flatMap(diagram -> diagram.layout().box(box.key()));
    }

    /// Returns the box whose right edge is at a point.
    @Override
    protected Optional<Vertex> grab(double x, double y) {
        return box(under(x - REACH, y)).filter(box -> model.editable().isPresent()
                && bounds(box).filter(bounds -> Math.abs(viewport().screenX(bounds.right()) - x) <= REACH + 1).isPresent());
    }

    @Override
    protected void moved(MouseEvent event) {
        Optional<Vertex> handle = grab(event.getX(), event.getY());
        Optional<Target> target = under(event.getX(), event.getY());
        hover(handle.or(() -> box(target)));
        boolean control = target.filter(each -> !(each instanceof Target.Box)).isPresent();
        view.setCursor(handle.isPresent() ? Cursor.CROSSHAIR : control ? Cursor.HAND : model.probe().isPresent() ? Cursor.CROSSHAIR
                : Cursor.DEFAULT);
    }

    private void hover(Optional<Vertex> box) {
        if (!box.map(Vertex::key).equals(hovered.map(Vertex::key))) {
            hovered = box;
            view.requestLayout();
        }
    }

    @Override
    protected void left() {
        hover(Optional.empty());
    }

    @Override
    protected void draggedOver(double x, double y) {
        hovered = box(under(x, y));
    }

    @Override
    protected void drop(Vertex primary, double x, double y) {
        box(under(x, y)).ifPresent(dependent -> editing.link(primary, dependent, x, y));
    }

    @Override
    protected List<ElementId> objectsAt(double x, double y) {
        return under(x, y).map(each -> each instanceof Target.Box box ? ids(box)
                : each instanceof Target.Line(Edge edge) ? edge.constraints() : List.<ElementId>of()).orElse(List.of());
    }

    @Override
    protected Optional<ElementId> failingAt(double x, double y) {
        return under(x, y).flatMap(each -> each instanceof Target.Box box ? failing(box) : Optional.empty());
    }

    @Override
    protected void click(MouseEvent event) {
        under(event.getX(), event.getY()).ifPresentOrElse(each -> click(each, event), model.selection()::clear);
    }

    private void click(Target target, MouseEvent event) {
        boolean adding = event.isShiftDown() || event.isShortcutDown();
        switch (target) {
            case Target.Title(ServiceLayout.Row row) -> model.choose(model.options().withLane(row.lane(), !row.collapsed()));
            case Target.Stacks(Fold fold) -> expand(fold);
            case Target.Enable(Edit edit) -> model.editable().ifPresent(_ -> model.session().commit(edit));
            case Target.Line(Edge edge) -> model.select(edge.constraints(), adding);
            case Target.Box box when box.vertex().isFold() && (event.getClickCount() == 2 || model.probe().isPresent()) ->
                    model.diagram().flatMap(diagram -> diagram.outline().foldOf(box.vertex())).ifPresent(this::expand);
            case Target.Box box when model.probe().isPresent() ->
                    failing(box).ifPresent(id -> model.probe().orElseThrow().click(BoxId.of(id), event.isShiftDown()));
            case Target.Box box -> model.select(ids(box), adding);
        }
    }

    /// The selection of the whole fold would hide which stack is clicked next, so it is cleared.
    private void expand(Fold fold) {
        model.selection().clear();
        model.choose(model.options().withExpanded(fold.ids(), true));
    }

    private static List<ElementId> ids(Target.Box box) {
        return box.member().map(List::of).orElse(box.vertex().ids());
    }

    /// A chip stands for its node.
    private Optional<ElementId> failing(Target.Box box) {
        return box.node().flatMap(model.session().facts().nodes()::find).map(node -> node.machine().orElse(node.element()))
                .or(() -> ids(box).stream().filter(_ -> !box.vertex().isJunction()).findFirst());
    }

    /// Returns the handle of the box under the pointer, or the line that is being drawn with its target.
    @Override
    protected List<Shape> feedback() {
        List<Shape> shapes = new ArrayList<>();
        if (dragPoint().isPresent()) {
            hovered.flatMap(this::bounds).ifPresent(target -> shapes.add(new Shape.Frame(target.grown(3), Token.ACCENT, 2)));
            source().flatMap(this::bounds).ifPresent(from -> shapes.add(new Shape.Polyline(List.of(new Point(from.right(), from.centerY()),
                    dragPoint().orElseThrow()), Token.ACCENT, 2, new Shape.Dash(6, 4))));
        }
        source().or(() -> hovered).filter(_ -> model.probe().isEmpty()).flatMap(this::bounds).ifPresent(box -> shapes.add(
                new Shape.Card(new Rect(box.right() - HANDLE, box.centerY() - HANDLE, 2 * HANDLE, 2 * HANDLE), HANDLE, Token.HOST,
                        Token.ACCENT, 2)));
        return shapes;
    }
}
