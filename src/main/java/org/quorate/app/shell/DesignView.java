package org.quorate.app.shell;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import javafx.beans.value.ObservableValue;
import javafx.scene.layout.Region;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.task.Freshness;
import org.quorate.app.view.canvas.state.Probe;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.drawing.TitleBlock;
import org.quorate.export.ViewPicture;
import org.quorate.finding.Finding;
import org.quorate.model.AgentName;
import org.quorate.model.ElementId;
import org.quorate.model.edit.Edit;

/// One view of the design in the middle of the window. All views share the session, the selection, the findings and what-if.
public interface DesignView {

    /// Returns the command that switches to this view.
    Command command();

    /// Returns the submenu whose commands the drop-down beside the views lists; `NONE` hides the drop-down.
    Command.Submenu choice();

    Region node();

    /// Returns the bar below a diagram.
    default Optional<ViewFoot> foot() {
        return Optional.empty();
    }

    /// Binds the view's commands, or replaces their handlers while the view is shown.
    void bind(Actions actions);

    /// Returns whether a command works in this view. Otherwise the window first switches to a view in which it does.
    default boolean runs(Command command) {
        return true;
    }

    /// Brings objects, or their containers, into view without changing the zoom.
    void reveal(Collection<ElementId> ids);

    /// Shows the matches of a search; empty: the search has ended.
    void seek(Collection<ElementId> ids);

    /// Starts renaming an object in place, and returns whether that is possible.
    default boolean rename(ElementId id) {
        return false;
    }

    /// Adds an item of the palette, and returns whether this view does so instead of Hardware.
    default boolean add(PaletteItem item, Optional<AgentName> agent) {
        return false;
    }

    /// Sets what happens after the view has added a service.
    default void onServiceAdded(Runnable action) {
    }

    /// Returns the edit that deletes the selected line; empty: Delete removes the selected objects.
    default Optional<Edit> linkRemoval() {
        return Optional.empty();
    }

    /// Applies what the user has entered, before another view is shown. Returns false if a value is refused, so this view must stay.
    default boolean leave() {
        return true;
    }

    /// Cancels a drag, and returns whether there was one.
    boolean cancelGesture();

    void showFindings(List<Finding> findings);

    /// Gives the pointer to what-if and shows its present step; empty: what-if has ended.
    void probe(Optional<Probe> probe);

    /// Forgets zoom and folds, because another design was opened.
    void fitNext();

    /// Returns the view as it is now, for a picture.
    ViewPicture picture();

    void print(Dialogs dialogs, TitleBlock title);

    /// Returns whether the view shows the present design yet.
    default ObservableValue<Freshness> freshness() {
        return Freshness.always();
    }

    /// Returns whether background work will still change the view.
    default boolean isBusy() {
        return false;
    }
}
