package org.quorate.app.panel.fencing;

import java.util.Optional;
import java.util.function.Function;
import javafx.scene.layout.StackPane;
import javafx.util.Subscription;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.action.Handler;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.Selection;
import org.quorate.app.shell.ModalSheet;
import org.quorate.app.task.Tasks;
import org.quorate.compose.fencing.FencingSetup;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.FencingLevel;
import org.quorate.model.Pdu;
import org.quorate.model.Primitive;
import org.quorate.rules.Checker;

/// Opens the "Set up fencing" dialog over the work area. No other command runs while it is open.
public final class FencingCommand {

    private final DesignSession session;
    private final Selection selection;
    private final Actions actions;
    private final Tasks tasks;
    private final Dialogs dialogs;
    private final Function<Design, Checker> checker;

    public FencingCommand(DesignSession session, Selection selection, Actions actions, Tasks tasks, Dialogs dialogs,
            Function<Design, Checker> checker) {
        this.session = session;
        this.selection = selection;
        this.actions = actions;
        this.tasks = tasks;
        this.dialogs = dialogs;
        this.checker = checker;
    }

    /// @param layers the work area, and what floats above it
    public void bind(StackPane layers) {
        actions.bind(Command.FENCE_ALL, Handler.when(() -> !session.facts().nodes().all().isEmpty(), () -> open(layers)));
    }

    /// Whether an object is a node that the dialog lists, the machine of one, or takes part in fencing.
    public static boolean concerns(Element element, Facts facts) {
        return element instanceof Pdu || element instanceof FencingLevel
                || element instanceof Primitive primitive && facts.isFenceDevice(primitive)
                || facts.nodes().all().stream().anyMatch(node -> node.kind() != Node.Kind.GUEST
                        && (node.element().equals(element.id()) || node.machine().equals(Optional.of(element.id()))));
    }

    private void open(StackPane layers) {
        FencingSetup setup = FencingSetup.proposed(session.design(), session.facts());
        FencingDialog dialog = new FencingDialog(setup, setup.nodesAmong(selection.ids()), tasks, dialogs, checker.apply(session.design()));
        Subscription shown = ModalSheet.show(dialog, layers, session, actions, dialog::close, dialog::focusFirst);
        dialog.whenClosed(edit -> {
            shown.unsubscribe();
            edit.ifPresent(session::commit);
        });
        dialog.start(session.facts());
    }
}
