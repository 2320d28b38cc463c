package org.quorate.app;

import java.util.List;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.scene.Scene;
import javafx.scene.control.Menu;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.action.Menus;
import org.quorate.app.mode.Mode;
import org.quorate.app.mode.Modes;
import org.quorate.app.mode.lesson.LessonsMenu;
import org.quorate.app.mode.present.PresentLayers;
import org.quorate.app.mode.present.Presentation;
import org.quorate.app.panel.status.FoundBar;
import org.quorate.app.panel.status.StartStateSwitch;
import org.quorate.app.panel.status.StatusItems;
import org.quorate.app.panel.status.TodoList;
import org.quorate.app.shell.DesignView;
import org.quorate.app.shell.StatusBar;
import org.quorate.app.shell.Toolbar;
import org.quorate.app.shell.ViewSwitch;
import org.quorate.app.task.Freshness;
import org.quorate.app.view.Views;
import org.quorate.app.view.canvas.paint.Colours;
import org.quorate.app.widget.control.AltGraph;
import org.quorate.app.widget.control.PendingMark;
import org.quorate.app.widget.theme.Themes;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.shape.Token;
import org.quorate.platform.OperatingSystem;

/// Builds the scene of a window: menus, toolbar, work area and status bar.
final class WindowScene {

    private static final List<List<Command>> OUTLINE_MENU = List.of(List.of(Command.RENAME),
            List.of(Command.COLOCATE_SELECTED, Command.ORDER_SELECTED, Command.GROUP_SELECTED, Command.TAG_SELECTED), Menus.EXPORTS,
            List.of(Command.CUT, Command.COPY, Command.PASTE, Command.DUPLICATE, Command.DELETE));

    private WindowScene() {
    }

    /// @param layers the work area, and what floats above it
    static Scene of(WindowParts parts, WindowFiles files, StackPane layers) {
        Actions actions = parts.work().actions();
        OperatingSystem system = OperatingSystem.current();
        FoundBar foundBar = foundBar(parts);
        StatusBar statusBar = statusBar(parts, foundBar);
        Mode compare = parts.modes().compare();
        BorderPane root = new BorderPane(layers);
        PresentLayers top = new PresentLayers(parts.stage(), root);
        Presentation presentation = parts.modes().presentation();
        ReadOnlyBooleanProperty hasDesign = parts.area().frame().regionsShownProperty();
        presentation.bind(top, () -> hasDesign.get() && (!compare.isOn() || compare.page().isPresent()), files::samples);
        hasDesign.subscribe(actions::refresh);
        parts.pages().onStartPageProperty().subscribe(presentation::leave);
        compare.listen(presentation::leave);
        root.setTop(new VBox(menus(parts, files).bar(system), toolbar(parts), foundBar, parts.notices().bars()));
        root.setBottom(statusBar);
        Scene scene = new Scene(top);
        Themes themes = parts.program().themes();
        themes.dress(scene);
        // The scene's fill is painted for each frame, so a background of the root would paint it twice.
        top.setStyle("-fx-background-color: null");
        scene.fillProperty().bind(themes.themeProperty().map(theme -> new Colours(theme.palette()).of(Token.PANEL)));
        SceneInput.commandKeys(scene, actions);
        SceneInput.keysThatTypeNothing(scene, system);
        AltGraph.guard(parts.stage(), system);
        SceneInput.dropFiles(scene, files::open);
        return scene;
    }

    private static Menus menus(WindowParts parts, WindowFiles files) {
        Menus menus = new Menus(parts.work().actions());
        Menu samples = new Menu("Open sample");
        samples.setId("menu-samples");
        samples.getItems().addAll(files.samples());
        menus.after(Command.OPEN, files.recentMenu(), samples);
        menus.after(Command.HELP_COMMANDS, new LessonsMenu(parts.program().attempts().progress(), files::openLesson));
        parts.area().panels().outline().setContextMenu(menus.context(OUTLINE_MENU));
        return menus;
    }

    private static Toolbar toolbar(WindowParts parts) {
        Views views = parts.area().views();
        Actions actions = parts.work().actions();
        Toolbar toolbar = new Toolbar(actions, new ViewSwitch(actions, views.all().stream().map(DesignView::command).toList(),
                views.shownProperty().map(DesignView::choice)));
        toolbar.visibleProperty().bind(parts.pages().onStartPageProperty().not());
        toolbar.managedProperty().bind(toolbar.visibleProperty());
        return toolbar;
    }

    private static FoundBar foundBar(WindowParts parts) {
        FoundBar bar = new FoundBar(parts.work().session(), parts.work().found());
        Modes modes = parts.modes().all();
        Runnable update = () -> bar.setWanted(!parts.pages().onStartPageProperty().get() && modes.all().stream().noneMatch(Mode::isOn));
        modes.listen(update);
        parts.pages().onStartPageProperty().subscribe(update);
        return bar;
    }

    private static StatusBar statusBar(WindowParts parts, FoundBar foundBar) {
        Workspace work = parts.work();
        WorkArea area = parts.area();
        TodoList todo = new TodoList(work.session(), work.steps(), work.fencing(), work.check(), work.goals(), area::open);
        StatusItems status = new StatusItems(work.session(), work.selection(), todo,
                () -> area.canvas().model().links().selected().map(Link::caption));
        Modes modes = parts.modes().all();
        new PendingMark(Freshness.worse(parts.modes().whatIf().freshness(), parts.modes().compare().freshness())).apply(status.entries());
        modes.listen(() -> status.lend(modes.status()));
        return new StatusBar(new StartStateSwitch(work.session(), work.actions().get(Command.WHAT_IF_NOW), foundBar),
                status.entries(), status.right(), area.frame().regionsShownProperty(), work.tasks());
    }
}
