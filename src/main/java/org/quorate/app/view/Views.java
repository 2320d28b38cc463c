package org.quorate.app.view;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Label;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Region;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.action.Handler;
import org.quorate.app.document.Selection;
import org.quorate.app.shell.DesignView;
import org.quorate.app.task.Freshness;
import org.quorate.app.view.canvas.state.Probe;
import org.quorate.app.widget.control.PendingMark;
import org.quorate.model.ElementId;

/// Shows one view at a time. A view that is not shown leaves the scene, so it paints nothing.
public final class Views extends BorderPane {

    private final List<DesignView> all;
    private final Selection selection;
    private final ReadOnlyObjectWrapper<DesignView> shown;
    private final ObjectProperty<ObservableValue<Freshness>> overlays = new SimpleObjectProperty<>(Freshness.always());
    private final Label sign;
    private boolean pinned;
    private Map<Command, Runnable> substitutes = Map.of();

    /// @param all the first one is shown at the start
    public Views(List<DesignView> all, Selection selection) {
        this.all = List.copyOf(all);
        this.selection = selection;
        shown = new ReadOnlyObjectWrapper<>(all.getFirst());
        all.forEach(view -> view.node().setMinSize(0, 0));
        sign = new PendingMark(Freshness.worse(shown.flatMap(DesignView::freshness), overlays.flatMap(each -> each))).sign();
        sign.setManaged(false);
        sign.setViewOrder(-1);
        sign.visibleProperty().subscribe(this::requestLayout);
        getChildren().add(sign);
        shown.subscribe(view -> {
            // The bar is added last, so that its layout follows that of the diagram.
            setBottom(null);
            setCenter(view.node());
            setBottom(view.foot().orElse(null));
        });
    }

    /// Adds a result that the views draw over the design, such as the findings. They say when it is pending.
    public void followOverlay(ObservableValue<Freshness> freshness) {
        overlays.set(Freshness.worse(overlays.get(), freshness));
    }

    @Override
    protected void layoutChildren() {
        super.layoutChildren();
        Region view = shown().node();
        sign.autosize();
        sign.relocate(view.getWidth() - sign.getWidth(), view.getHeight() - sign.getHeight());
    }

    public List<DesignView> all() {
        return all;
    }

    public DesignView shown() {
        return shown.get();
    }

    public javafx.beans.property.ReadOnlyObjectProperty<DesignView> shownProperty() {
        return shown.getReadOnlyProperty();
    }

    /// Switches to a view and reveals the selection there.
    public void show(DesignView view) {
        if (view != shown() && !pinned) {
            shown().cancelGesture();
            shown.set(view);
            Optional.ofNullable(getScene()).ifPresent(scene -> {
                scene.getRoot().applyCss();
                scene.getRoot().layout();
            });
            view.reveal(selection.ids());
            requestFocus();
        }
    }

    /// The user's own switch must not lose a value that is being entered.
    private void choose(DesignView view) {
        if (pinned) {
            Optional.ofNullable(substitutes.get(view.command())).ifPresent(Runnable::run);
        } else if (view == shown() || shown().leave()) {
            show(view);
        }
    }

    /// Switches to the first view and stays there, or allows the others again.
    ///
    /// @param meanwhile what the commands of some views do instead; the others are disabled
    public void pin(boolean on, Map<Command, Runnable> meanwhile) {
        substitutes = meanwhile;
        if (on) {
            show(all.getFirst());
        }
        pinned = on;
    }

    /// Switches the view if a command does not work in the present one.
    public void prepare(Command command) {
        if (!shown().runs(command)) {
            all.stream().filter(view -> view.runs(command)).findFirst().ifPresent(this::show);
        }
    }

    public void bind(Actions actions) {
        for (DesignView view : all) {
            actions.bind(view.command(),
                    new Handler(() -> choose(view), () -> !pinned || substitutes.containsKey(view.command()), Optional::empty,
                            Optional.of(() -> shown() == view)));
            view.bind(actions);
        }
        shown.subscribe(actions::refresh);
    }

    public void reveal(Collection<ElementId> ids) {
        shown().reveal(ids);
    }

    public void probe(Optional<Probe> probe) {
        all.forEach(view -> view.probe(probe));
    }

    @Override
    public void requestFocus() {
        shown().node().requestFocus();
    }
}
