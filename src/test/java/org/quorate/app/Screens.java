package org.quorate.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.app.ScreenWalk.read;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javafx.event.Event;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuBar;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.quorate.app.ScreenWalk.Size;
import org.quorate.app.action.Command;
import org.quorate.app.action.Topic;
import org.quorate.app.dialog.WindowDialogs;
import org.quorate.app.files.Opened;
import org.quorate.app.mode.compare.Version;
import org.quorate.app.panel.inspector.editor.FoldingSection;
import org.quorate.app.panel.problems.RulePageView;
import org.quorate.app.shell.DesignView;
import org.quorate.app.view.goals.GoalsView;
import org.quorate.finding.Finding;
import org.quorate.lesson.Lessons;
import org.quorate.model.ClusterNode;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.model.Rack;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Edit;
import org.quorate.rules.RulePage;

/// Leads to the screens of the window, area by area. Each area begins and ends in the Hardware view.
final class Screens {

    /// The dialogs whose content depends on the open design.
    private static final List<Command> DESIGN_DIALOGS = List.of(Command.CABLE, Command.FENCE_ALL, Command.NUMBER_ADDRESSES,
            Command.ADD_GOAL, Command.COMMAND_PALETTE);
    /// The other commands that open a dialog although their text has no ellipsis.
    private static final Set<Command> PLAIN_DIALOGS = Set.of(Command.ABOUT, Command.HELP_COMMANDS, Command.QUICK_ADD);
    /// These open only a file chooser of the desktop.
    private static final Set<Command> FILE_CHOOSERS = Set.of(Command.OPEN, Command.SAVE_AS, Command.SAVE_COPY, Command.IMPORT_FILES,
            Command.IMPORT_FOLDER, Command.IMPORT_INTO);
    private static final int FINDINGS = 2;
    private static final int LESSON_STEPS = 12;

    private final TestWindow window;
    private final ScreenWalk walk;
    private final WorkArea area;

    Screens(TestWindow window, ScreenWalk walk) {
        this.window = window;
        this.walk = walk;
        area = window.parts().area();
    }

    void views() throws TimeoutException {
        walk.atBothSizes(() -> {
            for (DesignView view : area.views().all().reversed()) {
                window.run(view.command());
                walk.inspect(view.command().id());
            }
        });
    }

    /// Each overlay has its own legend, which shares its bar with hints and notes.
    void legends() throws TimeoutException {
        walk.resize(Size.LAPTOP);
        for (Command overlay : Command.Submenu.OVERLAY.commands().reversed()) {
            window.run(overlay);
            walk.inspect(overlay.id());
        }
    }

    void panels() throws TimeoutException {
        selectFirst(ClusterNode.class);
        walk.atBothSizes(() -> {
            window.openPanel("palette");
            walk.inspectTabs("panels");
        });
        window.select();
    }

    /// The worst findings, opened in the list and in the inspector.
    void findings() throws TimeoutException {
        List<Finding> findings = read(window.parts().modes()::findings).stream().limit(FINDINGS).toList();
        for (Finding finding : findings) {
            walk.atBothSizes(() -> {
                window.openPanel("problems");
                Frames.after(() -> area.panels().problems().open(finding));
                walk.inspect("finding-" + finding.rule());
            });
        }
        if (walk.press("#inspector-findings-line")) {
            walk.atBothSizes(() -> walk.inspect("finding-cards"));
            walk.press("#inspector-findings-line");
        }
        for (ButtonBase missingData : read(() -> walk.buttons("#tell"))) {
            walk.inspectDialog("missing-data", missingData::fire);
        }
        window.select();
    }

    /// One object of each kind, with all sections unfolded. The inspector is narrowest on a laptop.
    void inspector() throws TimeoutException {
        Map<String, Element> byKind = new LinkedHashMap<>();
        window.design().topology().elements().forEach(element -> byKind.put(element.getClass().getSimpleName(), element));
        walk.resize(Size.LAPTOP);
        window.openPanel("inspector");
        inspectUnfolded("design");
        for (Map.Entry<String, Element> kind : byKind.entrySet()) {
            window.select(kind.getValue().id());
            inspectUnfolded(kind.getKey());
        }
        window.select();
    }

    private void inspectUnfolded(String kind) throws TimeoutException {
        Node inspector = area.panels().inspector().content();
        List<FoldingSection> folded = new ArrayList<>();
        Frames.after(() -> {
            FoldingSection.attachBodies(inspector);
            for (Node node : inspector.lookupAll(".section")) {
                if (node instanceof FoldingSection section && section.isFolded()) {
                    folded.add(section);
                    section.fold(false);
                }
            }
        });
        walk.inspect("inspector-" + kind);
        Frames.after(() -> folded.forEach(section -> section.fold(true)));
    }

    void export() throws TimeoutException {
        walk.atBothSizes(() -> {
            window.run(Command.EXPORT);
            walk.inspectEach("export", ".format-segment");
        });
        window.openPanel("inspector");
    }

    void table() throws TimeoutException {
        window.run(Command.VIEW_TABLE);
        walk.atBothSizes(() -> walk.inspectEach("table", "#tables .dock-tab"));
        window.run(Command.VIEW_HARDWARE);
    }

    void goals() throws TimeoutException {
        window.run(Command.VIEW_GOALS);
        walk.settle();
        walk.resize(Size.LAPTOP);
        for (ButtonBase edit : read(() -> walk.buttons("#goals-edit"))) {
            walk.inspectDialog("cluster-goals", edit::fire);
        }
        GoalsView goals = (GoalsView) area.views().shown();
        Frames.after(goals::showWorstCell);
        walk.atBothSizes(() -> walk.inspect("goal-details"));
        Frames.after(goals::askForMissingData);
        walk.atBothSizes(() -> walk.inspect("goal-data"));
        window.run(Command.VIEW_HARDWARE);
    }

    void designDialogs() throws TimeoutException {
        inspectDialogs(DESIGN_DIALOGS);
        if (selectFirst(Rack.class) || selectFirst(VirtualMachine.class)) {
            if (!walk.inspectDialog("dialog-delete", () -> window.actions().run(Command.DELETE))) {
                window.run(Command.UNDO);
            }
            window.select();
        }
    }

    /// A new command whose text ends in an ellipsis is walked too.
    void otherDialogs() throws TimeoutException {
        selectFirst(ClusterNode.class);
        inspectDialogs(Stream.of(Command.values()).filter(command -> command.text().endsWith("…") || PLAIN_DIALOGS.contains(command))
                .filter(command -> !DESIGN_DIALOGS.contains(command) && !FILE_CHOOSERS.contains(command))
                .filter(command -> command.topic() != Topic.WHAT_IF).toList());
        window.select();
        DesignerWindow designer = window.designer();
        RulePage page = window.parts().program().rules().page("QUO-22").orElseThrow();
        requireDialog("rule", () -> window.dialogs().choose(page.title(), new RulePageView(page), List.of("Close")));
        requireDialog("spreadsheet", () -> designer.open(List.of(Path.of("samples/hosts.csv"))));
        requireDialog("unreadable-file", () -> designer.open(List.of(Path.of("pom.xml"))));
        window.commit(Edit.of("Change the title", design -> design.withInfo(Components.with(design.info(), "title", "Edited"))));
        requireDialog("unsaved-changes", () -> window.actions().run(Command.CLOSE));
        requireDialog("import-questions", () -> designer.open(List.of(Path.of("samples/review-me/cib.xml"))));
        window.run(Command.UNDO);
    }

    private void inspectDialogs(List<Command> commands) throws TimeoutException {
        walk.resize(Size.LAPTOP);
        for (Command command : commands) {
            if (read(() -> window.actions().get(command).enabledProperty().get())) {
                requireDialog(command.id(), () -> window.actions().run(command));
            }
            window.run(Command.VIEW_HARDWARE);
        }
    }

    private void requireDialog(String name, Runnable open) throws TimeoutException {
        assertThat(walk.inspectDialog("dialog-" + name, open)).as("the dialog " + name + " opens").isTrue();
    }

    void menus() throws TimeoutException {
        walk.resize(Size.LAPTOP);
        for (Menu menu : window.lookup(".menu-bar").queryAs(MenuBar.class).getMenus()) {
            requireDialog("menu-" + menu.getText().replace("_", ""), menu::show);
        }
        // The menu bar keeps the keyboard until then.
        walk.pressEscape();
        for (Class<? extends Element> kind : List.of(ClusterNode.class, Primitive.class, Rack.class, VirtualMachine.class)) {
            selectFirst(kind);
            inspectContextMenu(kind.getSimpleName());
        }
        window.select();
        inspectContextMenu("design");
    }

    private void inspectContextMenu(String subject) throws TimeoutException {
        walk.settle();
        Node canvas = window.lookup("#canvas").query();
        requireDialog("context-menu-" + subject, () -> Event.fireEvent(canvas,
                new KeyEvent(KeyEvent.KEY_PRESSED, "", "", KeyCode.CONTEXT_MENU, false, false, false, false)));
    }

    void whatIf() throws TimeoutException {
        window.run(Command.WHAT_IF_MODE);
        walk.atBothSizes(() -> walk.inspect("what-if-start"));
        inspectEventMenu();
        if (selectFirst(Rack.class) || selectFirst(ClusterNode.class)) {
            window.run(Command.FAIL_SELECTION);
            walk.settle();
            window.run(Command.WHAT_IF_END);
            walk.inspectEach("what-if", "#show-advice");
            selectFirst(Primitive.class);
        }
        walk.atBothSizes(() -> {
            walk.inspectTabs("what-if");
            for (Command view : List.of(Command.VIEW_CLUSTER, Command.VIEW_SERVICES, Command.VIEW_HARDWARE)) {
                window.run(view);
                walk.inspect("what-if-" + view.id());
            }
        });
        walk.resize(Size.LAPTOP);
        walk.inspectDialog("dialog-save-scenario", () -> window.actions().run(Command.SAVE_SCENARIO));
        inspectPresentation("present-what-if");
        window.run(Command.WHAT_IF_MODE);
        window.select();
    }

    /// The menu offers a split only if the design has several nodes.
    private void inspectEventMenu() throws TimeoutException {
        walk.resize(Size.LAPTOP);
        if (window.design().topology().all(ClusterNode.class).count() > 1) {
            MenuButton events = window.lookup("#what-if-event").queryAs(MenuButton.class);
            requireDialog("event-menu", events::show);
            MenuItem split = read(() -> events.getItems().stream().filter(item -> item.getText().startsWith("Split")).findFirst())
                    .orElseThrow();
            requireDialog("split", split::fire);
        }
    }

    void present() throws TimeoutException {
        inspectPresentation("present");
    }

    private void inspectPresentation(String screen) throws TimeoutException {
        window.run(Command.PRESENT);
        Frames.after(() -> window.stage().setFullScreen(false));
        walk.resize(Size.LAPTOP);
        walk.atBothSizes(() -> walk.inspect(screen));
        Frames.after(window.parts().modes().presentation()::leave);
        walk.resize(Size.LAPTOP);
    }

    /// Compares the design with a version that lacks its last resource.
    void compare() throws TimeoutException {
        Design design = window.design();
        List<ElementId> last = design.topology().all(Primitive.class).map(Primitive::id).toList().reversed().stream().limit(1).toList();
        Design earlier = Edit.remove("Delete", last).apply(design);
        Frames.after(() -> window.parts().modes().compare().compareWith(new Version("Earlier", () -> Opened.fresh(earlier, List.of()))));
        walk.settle();
        walk.atBothSizes(() -> {
            walk.inspectTabs("compare");
            walk.inspectEach("compare", "#compare .segment");
        });
        Frames.after(window.parts().modes().compare()::leave);
    }

    void welcome() throws TimeoutException {
        Frames.after(window.designer()::welcome);
        walk.atBothSizes(() -> walk.inspect("welcome"));
        window.beginWithSample(Design.EMPTY);
    }

    /// Answers each question with its first choice, up to the repair.
    void lesson() throws TimeoutException {
        window.dialogs().forget();
        markSaved();
        window.run(Command.MAKE_LESSON);
        walk.atBothSizes(() -> walk.inspect("lesson-maker"));
        assertThat(walk.press("#lesson-leave")).as("the lesson maker is open").isTrue();
        markSaved();
        Frames.after(() -> window.designer().files().openLesson(Lessons.all().get(10)));
        Frames.until(() -> !walk.buttons("#lesson-leave").isEmpty());
        for (int step = 1; step <= LESSON_STEPS; step++) {
            String screen = "lesson-" + step;
            walk.atBothSizes(() -> walk.inspect(screen));
            walk.press("#lesson-choice-1");
            if (!walk.press("#lesson-next") && !walk.press("#lesson-reveal") && !walk.press("#lesson-answer")) {
                break;
            }
        }
        walk.press("#lesson-check");
        walk.atBothSizes(() -> walk.inspect("lesson-refused"));
        walk.press("#lesson-leave");
    }

    private void markSaved() {
        Frames.after(() -> TestWindow.load(window.session(), window.design()));
    }

    void showRealDialogs() {
        window.dialogs().willShow(new WindowDialogs(window.stage(), window.parts().program().themes()));
    }

    private boolean selectFirst(Class<? extends Element> kind) {
        Optional<ElementId> first = window.design().topology().elements().of(kind).map(Element::id).findFirst();
        first.ifPresent(window::select);
        return first.isPresent();
    }
}
