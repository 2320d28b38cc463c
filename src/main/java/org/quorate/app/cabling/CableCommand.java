package org.quorate.app.cabling;

import java.util.function.Function;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.action.Handler;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.Selection;
import org.quorate.app.task.Tasks;
import org.quorate.compose.cabling.CablingSetup;
import org.quorate.model.Design;
import org.quorate.model.Host;
import org.quorate.rules.Checker;

/// Opens the Cable… dialog for the selection, and commits its result as one edit.
public final class CableCommand {

    private final DesignSession session;
    private final Selection selection;
    private final Tasks tasks;
    private final Dialogs dialogs;
    private final Function<Design, Checker> checker;

    public CableCommand(DesignSession session, Selection selection, Tasks tasks, Dialogs dialogs, Function<Design, Checker> checker) {
        this.session = session;
        this.selection = selection;
        this.tasks = tasks;
        this.dialogs = dialogs;
        this.checker = checker;
    }

    public void bind(Actions actions) {
        actions.bind(Command.CABLE, Handler.when(() -> session.design().topology().all(Host.class).findAny().isPresent(), this::open));
    }

    private void open() {
        Design design = session.design();
        CablingSetup setup = new CablingSetup(design, session.facts(), selection.ids());
        new CableDialog(design, setup, tasks, checker.apply(design)).ask(dialogs).ifPresent(session::commit);
    }
}
