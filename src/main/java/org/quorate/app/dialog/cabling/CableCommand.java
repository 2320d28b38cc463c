package org.quorate.app.dialog.cabling;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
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
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;
import org.quorate.rules.Checker;

/// Opens the Cable… dialog for the selection, and commits its result as one edit.
public final class CableCommand {

    private final DesignSession session;
    private final Selection selection;
    private final Tasks tasks;
    private final Dialogs dialogs;
    private final Function<Design, Checker> checker;
    private final Consumer<List<ElementId>> show;

    /// @param show brings the cabled objects and the new switches into view
    public CableCommand(DesignSession session, Selection selection, Tasks tasks, Dialogs dialogs, Function<Design, Checker> checker,
            Consumer<List<ElementId>> show) {
        this.show = show;
        this.session = session;
        this.selection = selection;
        this.tasks = tasks;
        this.dialogs = dialogs;
        this.checker = checker;
    }

    public void bind(Actions actions) {
        actions.bind(Command.CABLE, Handler.when(() -> session.design().topology().all(Machine.class).findAny().isPresent(),
                () -> open(actions)));
    }

    private void open(Actions actions) {
        Design design = session.design();
        if (design.topology().all(Host.class).findAny().isEmpty()) {
            session.refuse("VMs have no cables of their own. Add their hosts first.");
            return;
        }
        actions.run(Command.OVERLAY_NETWORK);
        CablingSetup setup = new CablingSetup(design, session.facts(), selection.ids());
        new CableDialog(design, setup, tasks, checker.apply(design)).ask(dialogs).ifPresent(this::commit);
    }

    private void commit(Edit edit) {
        Topology before = session.design().topology();
        session.commit(edit);
        List<ElementId> changed = new ArrayList<>();
        for (Element element : session.design().topology().elements().stream().toList()) {
            if (!before.find(element.id()).equals(Optional.of(element))) {
                changed.add(element.id());
            }
        }
        show.accept(changed);
    }
}
