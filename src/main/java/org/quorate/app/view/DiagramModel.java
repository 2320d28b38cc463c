package org.quorate.app.view;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javafx.beans.value.ObservableValue;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.Selection;
import org.quorate.app.task.Freshness;
import org.quorate.app.view.canvas.state.Probe;
import org.quorate.drawing.sketch.LaidOut;
import org.quorate.finding.Finding;
import org.quorate.model.ElementId;

/// The state of a view whose diagram is laid out in the background while the view is shown. Belongs to the JavaFX thread.
public abstract class DiagramModel<D extends LaidOut> {

    private final DesignSession session;
    private final Selection selection;
    private final List<Runnable> listeners = new ArrayList<>();
    private List<Finding> findings = List.of();
    private Optional<Probe> probe = Optional.empty();
    private boolean active;
    private Set<ElementId> wanted = Set.of();
    private Runnable afterwards = () -> {};

    @SuppressWarnings("this-escape") // Listeners reach the subclass only in later events of the JavaFX thread.
    protected DiagramModel(DesignSession session, Selection selection) {
        this.session = session;
        this.selection = selection;
        session.listen((_, _) -> update());
        selection.listen(this::tell);
    }

    /// Returns the latest diagram; empty until the first one is ready.
    public abstract Optional<D> diagram();

    /// Lays the diagram out again if the view is shown, and then calls [#arrived].
    protected abstract void update();

    /// Forgets the choices and the diagram of the previous design.
    protected abstract void forget();

    public abstract boolean isBusy();

    public abstract ObservableValue<Freshness> freshness();

    public DesignSession session() {
        return session;
    }

    public Selection selection() {
        return selection;
    }

    public void listen(Runnable listener) {
        listeners.add(listener);
    }

    protected void tell() {
        listeners.forEach(Runnable::run);
    }

    public Optional<Probe> probe() {
        return probe;
    }

    void probe(Optional<Probe> next) {
        probe = next;
        update();
    }

    void showFindings(List<Finding> found) {
        findings = found;
        update();
    }

    public boolean isActive() {
        return active;
    }

    void setActive(boolean shown) {
        active = shown;
        update();
    }

    /// Expands the lanes and folds that hide objects, and then runs an action.
    public void expose(Collection<ElementId> ids, Runnable then) {
        wanted = Set.copyOf(ids);
        afterwards = then;
        update();
    }

    protected List<Finding> findings() {
        return findings;
    }

    /// Returns the objects that the next diagram must show.
    protected Set<ElementId> wanted() {
        return wanted;
    }

    protected void arrived() {
        Runnable then = afterwards;
        wanted = Set.of();
        afterwards = () -> {};
        tell();
        then.run();
    }

    void reset() {
        wanted = Set.of();
        afterwards = () -> {};
        forget();
        tell();
    }

    /// Selects objects. While adding, objects that are all selected already leave the selection.
    public void select(List<ElementId> ids, boolean adding) {
        Set<ElementId> next = new LinkedHashSet<>(adding ? selection.ids() : Set.of());
        ids.forEach(next.containsAll(ids) ? next::remove : next::add);
        selection.set(next);
    }
}
