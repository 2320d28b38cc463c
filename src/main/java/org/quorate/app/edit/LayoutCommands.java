package org.quorate.app.edit;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.action.Handler;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.document.DesignSession;
import org.quorate.app.task.RunningTask;
import org.quorate.app.task.Tasks;
import org.quorate.app.view.canvas.state.CanvasModel;
import org.quorate.layout.Arrangement;
import org.quorate.layout.LayeredLayout;
import org.quorate.model.Design;
import org.quorate.model.Diagram;
import org.quorate.model.Diagram.Spot;
import org.quorate.model.ElementId;
import org.quorate.model.edit.Edit;

/// Layouts that the user asks for: packed, by forgetting where things were put; in layers, worked out in the background.
/// Nothing else arranges anew what is shown.
public final class LayoutCommands {

    private final DesignSession session;
    private final Tasks tasks;
    private final Dialogs dialogs;
    private final CanvasModel canvas;
    private Optional<RunningTask> layering = Optional.empty();

    public LayoutCommands(DesignSession session, Tasks tasks, Dialogs dialogs, CanvasModel canvas) {
        this.session = session;
        this.tasks = tasks;
        this.dialogs = dialogs;
        this.canvas = canvas;
        session.listenReplaced(() -> layering.ifPresent(RunningTask::cancel));
    }

    public void bind(Actions actions) {
        actions.bind(Command.LAYOUT_PACKED, Handler.when(this::isThereSomething, this::pack));
        actions.bind(Command.LAYOUT_LAYERED, Handler.when(this::isThereSomething, this::layer));
    }

    private boolean isThereSomething() {
        return session.design().topology().elements().size() > 0;
    }

    /// The view follows what has been arranged anew.
    private void layOut(Edit edit) {
        canvas.layOut(edit);
        canvas.fit();
    }

    private void pack() {
        layOut(Edit.of("Apply packed layout", design -> design.withDiagram(unplaced(design.diagram()))));
    }

    /// What is locked stays where it is, what is folded stays folded.
    private static Diagram unplaced(Diagram diagram) {
        Map<ElementId, Spot> kept = new LinkedHashMap<>();
        diagram.spots().forEach((id, spot) -> {
            if (spot.locked()) {
                kept.put(id, spot);
            } else if (spot.folded()) {
                kept.put(id, new Spot(Optional.empty(), Optional.empty(), true, false));
            }
        });
        return new Diagram(kept);
    }

    private void layer() {
        Design design = session.design();
        Arrangement packed = canvas.picture().arrangement();
        RunningTask task = tasks.run("Computing layered layout", progress -> LayeredLayout.arrange(design.topology(), packed, design.diagram(), share -> {
            progress.at(share);
            return !progress.isCancelled();
        }), laid -> laid.ifPresent(diagram -> arrived(design, diagram)),
                failure -> dialogs.tell("The layout failed.", String.valueOf(failure.getMessage())));
        layering = Optional.of(task);
    }

    /// A layout of a design that has changed meanwhile would leave out what is new.
    private void arrived(Design of, Diagram diagram) {
        if (session.design().topology() == of.topology()) {
            layOut(Edit.of("Apply layered layout", design -> design.withDiagram(diagram)));
        } else {
            layer();
        }
    }
}
