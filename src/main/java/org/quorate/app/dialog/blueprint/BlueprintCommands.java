package org.quorate.app.dialog.blueprint;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.beans.value.ObservableValue;
import javafx.scene.layout.StackPane;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.document.DesignSession;
import org.quorate.app.shell.ModalSheet;
import org.quorate.app.task.Tasks;
import org.quorate.app.widget.theme.Theme;
import org.quorate.blueprint.Blueprints;
import org.quorate.blueprint.ExistingCluster;
import org.quorate.model.Design;
import org.quorate.profile.Places;
import org.quorate.rules.Checker;

/// Opens the dialog that starts a design or adds a workload to the open one.
///
/// @param begin             replaces the open design with a new one
/// @param beginWithTemplate the same for a design that needs no saving until it is edited
public record BlueprintCommands(DesignSession session, Actions actions, Tasks tasks, Dialogs dialogs, ObservableValue<Theme> theme,
        Function<Design, Checker> checker, Consumer<Design> begin, Consumer<Design> beginWithTemplate) {

    /// @param layers the work area, and what floats above it
    public void bind(StackPane layers) {
        actions.bind(Command.NEW, () -> open(layers, false));
        actions.bind(Command.INSERT_WORKLOAD, () -> open(layers, true));
    }

    private void open(StackPane layers, boolean adding) {
        Optional<ExistingCluster> existing = Optional.of(new ExistingCluster(session.design(), session.facts()))
                .filter(open -> !open.facts().nodes().all().isEmpty() && actions.get(Command.INSERT_WORKLOAD).enabledProperty().get());
        BlueprintChoice choice = new BlueprintChoice(Blueprints.load(List.of(Places.ofUser().blueprints())), existing);
        choice.setAdding(adding);
        BlueprintDialog dialog = new BlueprintDialog(choice, this);
        dialog.start(ModalSheet.show(dialog, layers, session, actions, dialog::close, dialog::focusSearch));
    }
}
