package org.quorate.app.view;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Insets;
import javafx.geometry.Orientation;
import javafx.geometry.Pos;
import javafx.scene.Cursor;
import javafx.scene.control.ScrollBar;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.shell.DesignView;
import org.quorate.app.shell.ViewFoot;
import org.quorate.app.task.Freshness;
import org.quorate.app.view.canvas.Lens;
import org.quorate.app.view.canvas.Printing;
import org.quorate.app.view.canvas.ZoomButtons;
import org.quorate.app.view.canvas.paint.Colours;
import org.quorate.app.view.canvas.paint.ListCanvas;
import org.quorate.app.view.canvas.state.Probe;
import org.quorate.app.view.canvas.state.Viewport;
import org.quorate.app.widget.control.PendingMark;
import org.quorate.app.widget.theme.Themes;
import org.quorate.drawing.FindingSigns;
import org.quorate.drawing.TitleBlock;
import org.quorate.drawing.shape.DisplayList;
import org.quorate.drawing.shape.Group;
import org.quorate.drawing.sketch.LaidOut;
import org.quorate.finding.Finding;
import org.quorate.layout.Rect;
import org.quorate.model.ElementId;

/// A view that shows an automatically laid out diagram, with scroll bars and with its legend below.
public abstract class DiagramView<D extends LaidOut> extends Region implements DesignView {

    private static final double BAR = 10;

    private final DiagramLens lens;
    private final ListCanvas canvas = new ListCanvas();
    private final DiagramLegend explanation;
    private final ZoomButtons zoom;
    private final ViewFoot foot;
    private final ScrollBar across = new ScrollBar();
    private final ScrollBar down = new ScrollBar();
    private final StackPane hint = new StackPane();
    private Colours colours;
    private boolean legend = true;
    private boolean fitted;
    private boolean placing;
    private boolean hasOutdatedFindings;
    private List<Object> drawn = List.of();
    private List<Group> groups = List.of();
    private List<Object> explained = List.of();

    /// @param centred whether a small diagram is in the middle, instead of at the top left
    @SuppressWarnings("this-escape") // Listeners reach the subclass only in later events of the JavaFX thread.
    protected DiagramView(String id, Themes themes, boolean centred) {
        lens = new DiagramLens(this::requestLayout, centred);
        colours = new Colours(themes.theme().palette());
        explanation = new DiagramLegend(this::drawLegend, () -> colours);
        zoom = new ZoomButtons(lens);
        foot = new ViewFoot(explanation, zoom);
        down.setOrientation(Orientation.VERTICAL);
        for (ScrollBar bar : List.of(across, down)) {
            bar.setUnitIncrement(40);
            bar.valueProperty().subscribe(this::scrolled);
        }
        setId(id);
        setFocusTraversable(true);
        setOpaqueInsets(Insets.EMPTY);
        hint.setPickOnBounds(false);
        getChildren().addAll(canvas, across, down, hint);
        themes.themeProperty().subscribe(theme -> {
            colours = new Colours(theme.palette());
            explanation.requestLayout();
            requestLayout();
        });
    }

    /// Connects the view to its model and keys. A subclass calls this at the end of its constructor.
    ///
    /// @param empty the hint that replaces an empty diagram
    protected final void connect(DiagramKeys<D> keys, VBox empty) {
        addEventHandler(KeyEvent.KEY_PRESSED,
                event -> model().diagram().filter(_ -> equals(event.getTarget())).ifPresent(each -> keys.pressed(event, each, pointer())));
        empty.setAlignment(Pos.CENTER);
        empty.setPickOnBounds(false);
        hint.getChildren().add(empty);
        node().parentProperty().subscribe(parent -> model().setActive(parent != null));
        model().listen(this::changed);
        new PendingMark(model().freshness()).apply(this, zoom);
    }

    public abstract DiagramModel<D> model();

    protected abstract DiagramPointer<?> pointer();

    /// Draws the diagram with the present selection.
    ///
    /// @param width the width that is in view, in world units
    protected abstract List<Group> draw(D diagram, double width);

    protected abstract Optional<Group> legend(D diagram, double width);

    /// Describes the selection, or else the diagram, for a screen reader.
    protected abstract String describe(D diagram);

    /// Shows or hides the hint that replaces an empty diagram.
    protected abstract void showEmpty(Optional<D> diagram);

    protected abstract DisplayList printed(D diagram);

    public Lens lens() {
        return lens;
    }

    protected boolean hasLegend() {
        return legend;
    }

    void setLegend(boolean shown) {
        legend = shown;
        changed();
    }

    private void changed() {
        List<Object> wanted = List.of(model().diagram(), model().selection().ids(), legend);
        if (!wanted.equals(explained)) {
            explained = wanted;
            explanation.refresh();
        }
        requestLayout();
    }

    void fitSelection() {
        model().expose(model().selection().ids(),
                () -> area(model().selection().ids()).ifPresent(area -> lens.fit(area.grown(3 * DiagramLens.MARGIN))));
    }

    private Optional<Rect> area(Collection<ElementId> ids) {
        layout();
        return model().diagram().flatMap(diagram -> diagram.boundsOf(ids));
    }

    /// Returns where objects are drawn, in the coordinates of this node.
    public Optional<Rect> boundsOf(Collection<ElementId> ids) {
        return area(ids).map(lens.viewport()::screen);
    }

    @Override
    protected void layoutChildren() {
        if (!model().isActive()) {
            return;
        }
        double width = Math.max(1, getWidth());
        Optional<D> diagram = model().diagram();
        double height = Math.max(1, getHeight());
        lens.update(diagram, width, height, pointer().isPressed());
        if (!fitted && diagram.isPresent() && width > 1) {
            fitted = true;
            lens.fit();
        }
        Viewport viewport = lens.viewport();
        double seen = viewport.visible().width() - 2 * DiagramLens.MARGIN;
        List<Object> drawing = List.of(diagram, model().selection().ids(), model().probe().isPresent(), seen, hasOutdatedFindings);
        if (!drawing.equals(drawn)) {
            drawn = drawing;
            List<Group> plain = diagram.map(each -> draw(each, seen)).orElse(List.of());
            groups = hasOutdatedFindings ? plain.stream().map(FindingSigns::dimmed).toList() : plain;
            setAccessibleText(diagram.map(this::describe).orElse(""));
        }
        canvas.paint(groups, pointer().feedback(), viewport, colours);
        placeBars(viewport);
        showEmpty(diagram);
        zoom.update();
        hint.resizeRelocate(0, 0, width, height);
    }

    private Optional<Group> drawLegend(double width) {
        return model().diagram().filter(_ -> legend).flatMap(diagram -> legend(diagram, width));
    }

    private void placeBars(Viewport viewport) {
        placing = true;
        Rect all = lens.content();
        Rect visible = viewport.visible();
        place(across, all.x(), all.width(), visible.x(), visible.width());
        place(down, all.y(), all.height(), visible.y(), visible.height());
        across.resizeRelocate(0, viewport.height() - BAR, viewport.width() - BAR, BAR);
        down.resizeRelocate(viewport.width() - BAR, 0, BAR, viewport.height());
        placing = false;
    }

    private static void place(ScrollBar bar, double start, double length, double position, double seen) {
        double range = Math.max(0, length - seen);
        bar.setVisible(range > DiagramLens.MARGIN);
        bar.setMin(start);
        bar.setMax(start + range);
        bar.setVisibleAmount(range * seen / length);
        bar.setBlockIncrement(seen * 0.9);
        bar.setValue(position);
    }

    private void scrolled() {
        if (!placing) {
            Viewport now = lens.viewport();
            lens.look(new Viewport(now.zoom(), across.getValue(), down.getValue(), now.width(), now.height()));
        }
    }

    @Override
    public Region node() {
        return this;
    }

    @Override
    public Optional<ViewFoot> foot() {
        return Optional.of(foot);
    }

    /// Describes what is under the pointer in the bar below the diagram; an empty text removes the hint.
    public void hint(String text) {
        foot.hint(text);
    }

    /// Of objects that are far apart, the first one is shown.
    public void scrollTo(List<ElementId> ids) {
        Optional<Rect> all = area(ids);
        Rect visible = lens.viewport().visible();
        all.filter(area -> area.width() < visible.width() && area.height() < visible.height())
                .or(() -> ids.stream().flatMap(id -> area(List.of(id)).stream()).findFirst())
                .filter(area -> !visible.contains(area))
                .ifPresent(area -> lens.look(lens.viewport().revealing(area.grown(2 * DiagramLens.MARGIN))));
    }

    @Override
    public void seek(Collection<ElementId> ids) {
        reveal(ids);
    }

    @Override
    public boolean cancelGesture() {
        return pointer().cancel();
    }

    @Override
    public void showFindings(List<Finding> findings) {
        model().showFindings(findings);
    }

    /// Dims the marks of findings while a check is overdue.
    public void markFindings(PendingMark check) {
        check.overdue().subscribe(isOverdue -> {
            hasOutdatedFindings = isOverdue;
            requestLayout();
        });
    }

    @Override
    public void probe(Optional<Probe> probe) {
        setCursor(probe.isPresent() ? Cursor.CROSSHAIR : Cursor.DEFAULT);
        model().probe(probe);
    }

    @Override
    public void fitNext() {
        fitted = false;
        model().reset();
    }

    @Override
    public void print(Dialogs dialogs, TitleBlock title) {
        model().diagram().map(this::printed)
                .ifPresent(list -> new Printing(list, title).print(dialogs, getScene() == null ? null : getScene().getWindow()));
    }

    @Override
    public ObservableValue<Freshness> freshness() {
        return model().freshness();
    }

    @Override
    public boolean isBusy() {
        return model().isBusy();
    }
}
