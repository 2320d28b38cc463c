package org.quorate.app;

import java.util.List;
import java.util.Set;
import javafx.scene.Scene;
import javafx.scene.layout.StackPane;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.action.Handler;
import org.quorate.app.action.Topic;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.dialog.blueprint.BlueprintCommands;
import org.quorate.app.dialog.cabling.CableCommand;
import org.quorate.app.dialog.finder.Finder;
import org.quorate.app.dialog.picture.PictureCommands;
import org.quorate.app.edit.CommandsDialog;
import org.quorate.app.edit.EditCommands;
import org.quorate.app.edit.LayoutCommands;
import org.quorate.app.edit.MachineCommands;
import org.quorate.app.edit.PowerCard;
import org.quorate.app.edit.Wizards;
import org.quorate.app.files.FileCommands;
import org.quorate.app.files.Opened;
import org.quorate.app.mode.lesson.LessonMaker;
import org.quorate.app.mode.present.Presentation;
import org.quorate.app.panel.fencing.FencingCommand;
import org.quorate.app.panel.inspector.InspectorPanel;
import org.quorate.app.panel.problems.ProblemsPanel;
import org.quorate.app.shell.Notices;
import org.quorate.app.view.canvas.CanvasView;
import org.quorate.app.welcome.PlanChoice;
import org.quorate.app.widget.control.Typing;
import org.quorate.compose.services.ResourceType;
import org.quorate.drawing.TitleBlock;
import org.quorate.model.Design;
import org.quorate.report.Review;

/// Binds each command of a window to the part that runs it.
final class CommandBindings {

    private static final Set<Topic> EDITING = Set.of(Topic.EDIT, Topic.INSERT, Topic.ARRANGE, Topic.CLUSTER);

    private final WindowParts parts;
    private final WindowFiles files;
    private final Workspace work;
    private final Actions actions;
    private final Dialogs dialogs;
    private final Notices notices;
    private final WorkArea area;

    CommandBindings(WindowParts parts, WindowFiles files) {
        this.parts = parts;
        this.files = files;
        work = parts.work();
        actions = work.actions();
        dialogs = parts.dialogs();
        notices = parts.notices();
        area = parts.area();
    }

    /// @param layers the work area, and what floats above it
    void bind(Finder finder, StackPane layers) {
        actions.prepareWith(this::prepare);
        bindFiles();
        bindEditing();
        bindType(Command.MAKE_CLONE, ResourceType.CLONE);
        bindType(Command.MAKE_PROMOTABLE, ResourceType.PROMOTABLE);
        bindType(Command.MAKE_SINGLE, ResourceType.SINGLE);
        new FencingCommand(work.session(), work.selection(), actions, work.tasks(), dialogs, work.checker()).bind(layers);
        new CableCommand(work.session(), work.selection(), work.tasks(), dialogs, work.checker(), area.canvas().model()::frame)
                .bind(actions);
        new BlueprintCommands(work.session(), actions, work.tasks(), dialogs, parts.program().themes().themeProperty(), work.checker(),
                files.commands()::begin, design -> files.commands().beginWithSample(Opened.fresh(design, List.of()))).bind(layers);
        actions.bind(Command.ADD_GOAL, area::addGoal);
        bindOutput();
        bindModes();
        new SearchTargets(parts, files::openLesson).bind(finder);
        new WindowCommands(parts.stage(), parts.program(), actions, dialogs).bind(area.frame(), parts.modes()::openPanel, area.panels(),
                notices);
    }

    /// Commits typed text before any command. During a drag, an editing command only cancels the drag.
    private boolean prepare(Command command) {
        Scene scene = parts.stage().getScene();
        Typing.end(scene);
        if ((command == Command.SAVE || command == Command.SAVE_AS) && Typing.isRefused(scene)) {
            notices.say("The value in the red field is invalid and is not saved.");
        }
        area.views().prepare(command);
        return !EDITING.contains(command.topic()) || !area.views().shown().cancelGesture();
    }

    private void bindFiles() {
        FileCommands commands = files.commands();
        actions.bind(Command.CLOSE, files::close);
        commands.bind(actions);
        work.store().storePositionsBy(area.canvas().model()::storePositions);
        actions.bind(Command.PLAN,
                () -> new PlanChoice(dialogs, parts.program().themes().themeProperty(), work.tasks(), work.checker()).ask()
                        .ifPresent(commands::begin));
    }

    private void bindEditing() {
        EditCommands edits = parts.edits();
        CanvasView canvas = area.canvas();
        ProblemsPanel problems = area.panels().problems();
        edits.bind(actions, files.commands().imports()::importPasted);
        edits.hasComments(() -> work.store().present().comments());
        canvas.model().spare(edits::beforeCut);
        work.store().listen(() -> edits.isKeptIn(work.store().path()));
        new PowerCard(work.session(), notices, () -> actions.run(Command.FENCE_ALL)).watch();
        work.session().sayRefused(notices::say);
        work.session().sayRemoved(notices::say);
        work.session().sayAssumed(assumed -> notices.say(assumed + " You can change this in the inspector."));
        new Wizards(work.session(), dialogs).bind(actions);
        new MachineCommands(work.session(), work.selection(), notices).bind(actions);
        actions.bind(Command.PASTE_COMMANDS,
                () -> new CommandsDialog(work.session(), work.tasks()).show(dialogs, files.commands().imports()::importPasted));
        new LayoutCommands(work.session(), work.tasks(), dialogs, canvas.model()).bind(actions);
        actions.bind(Command.APPLY_FIX, Handler.when(problems::hasRemedy, problems::remedy));
        area.views().bind(actions);
        canvas.duplicatesBy(duplication -> {
            edits.duplicate(duplication);
            area.panels().inspector().focusNeeded();
        });
        actions.bind(Command.RENAME,
                Handler.when(() -> !work.selection().isEmpty(), () -> work.selection().primary().ifPresent(area::rename)));
        canvas.renameByTyping(actions.get(Command.RENAME).enabledProperty()::get);
    }

    private void bindType(Command command, ResourceType type) {
        InspectorPanel inspector = area.panels().inspector();
        actions.bind(command, Handler.when(() -> inspector.resources().canBecome(type), () -> {
            area.frame().reveal(inspector);
            inspector.changeType(type);
        }));
    }

    private void bindOutput() {
        actions.bind(Command.EXPORT, () -> {
            area.panels().preview().endSelectionExport();
            openExport();
        });
        bindSelectionExport(Command.EXPORT_SELECTION_PCS, Formats.PCS_SCRIPT);
        bindSelectionExport(Command.EXPORT_SELECTION_CIB, Formats.CIB);
        parts.reports().bind(actions);
        Presentation presentation = parts.modes().presentation();
        PictureCommands.Shown shown = new PictureCommands.Shown(() -> area.views().shown().picture(), area.canvas().model()::overlay,
                parts.modes()::findings, presentation);
        new PictureCommands(work.session(), work.selection(), work.store(), shown, work.tasks(), dialogs, notices).bind(actions);
        actions.bind(Command.PRINT, () -> area.views().shown().print(dialogs, titleBlock(work.session().design(), work.store().text())));
    }

    private void bindSelectionExport(Command command, String format) {
        actions.bind(command, Handler.when(() -> !work.selection().isEmpty() && actions.get(Command.EXPORT).enabledProperty().get(), () -> {
            area.panels().preview().exportSelection(format);
            openExport();
        }));
    }

    private void openExport() {
        parts.modes().openPanel(area.panels().preview());
    }

    private void bindModes() {
        WindowModes modes = parts.modes();
        modes.whatIf().bind();
        modes.compare().bind();
        actions.bind(Command.CHECK, () -> {
            work.session().refreshAgents();
            work.check().refresh();
            modes.lesson().check();
        });
        LessonMaker maker = new LessonMaker(work.session(), work.store(), work.tasks(), dialogs, area.frame(), files::openLesson);
        actions.bind(Command.MAKE_LESSON, Handler.when(() -> work.session().design().topology().elements().size() > 0, () -> {
            if (files.commands().mayLeave()) {
                maker.begin();
            }
        }));
    }

    /// Uses the hash that also identifies the design in a report.
    private static TitleBlock titleBlock(Design design, String text) {
        String revision = design.info().revision().isBlank() ? "" : "revision " + design.info().revision() + " · ";
        return new TitleBlock(design.title(), revision + "SHA-256 " + Review.hash(text).substring(0, 12));
    }
}
