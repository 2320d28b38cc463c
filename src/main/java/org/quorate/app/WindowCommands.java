package org.quorate.app;

import java.util.EnumMap;
import java.util.Map;
import java.util.function.Consumer;
import javafx.stage.Stage;
import javafx.stage.Window;
import javafx.stage.WindowEvent;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.action.Handler;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.settings.Preferences;
import org.quorate.app.shell.Notices;
import org.quorate.app.shell.Panel;
import org.quorate.app.shell.WindowFrame;
import org.quorate.app.widget.theme.Theme;
import org.quorate.profile.Manual;

/// What concerns the window itself: panels, theme, help, closing.
final class WindowCommands {

    private final Stage stage;
    private final Program program;
    private final Actions actions;
    private final Dialogs dialogs;

    WindowCommands(Stage stage, Program program, Actions actions, Dialogs dialogs) {
        this.stage = stage;
        this.program = program;
        this.actions = actions;
        this.dialogs = dialogs;
    }

    /// @param open shows a panel and gives it the keyboard
    void bind(WindowFrame frame, Consumer<Panel> open, Panels panels, Notices notices) {
        Map<Command, Panel> byCommand = new EnumMap<>(Map.of(Command.PANEL_PALETTE, panels.palette(), Command.PANEL_OUTLINE, panels.outline(),
                Command.PANEL_INSPECTOR, panels.inspector(), Command.PANEL_PROBLEMS, panels.problems(),
                Command.PANEL_FENCING, panels.fencing(), Command.PANEL_QUORUM, panels.quorum(), Command.PANEL_HISTORY, panels.history()));
        byCommand.putAll(Map.of(Command.PANEL_STATUS, panels.status(), Command.PANEL_STACK, panels.stack()));
        byCommand.forEach((command, panel) -> actions.bind(command, () -> open.accept(panel)));
        actions.bind(Command.SIDE_PANELS, Handler.toggle(() -> !frame.sideFoldedProperty().get(), () -> frame.foldSide(!frame.sideFoldedProperty().get())));
        frame.sideFoldedProperty().subscribe((_, _) -> actions.refresh());
        actions.bind(Command.NEXT_PANEL, () -> frame.walk(1, notices.questions()));
        actions.bind(Command.PREVIOUS_PANEL, () -> frame.walk(-1, notices.questions()));
        panels.preview().rememberIn(program.settings());
        actions.bind(Command.NEXT_PROBLEM, () -> {
            open.accept(panels.problems());
            panels.problems().step(1);
        });
        actions.bind(Command.PREVIOUS_PROBLEM, () -> {
            open.accept(panels.problems());
            panels.problems().step(-1);
        });
        bindWindow();
        bindThemes();
    }

    private void bindWindow() {
        actions.bind(Command.NEW_WINDOW, () -> {
            DesignerWindow window = new DesignerWindow(new Stage(), program);
            window.welcome();
            window.show();
        });
        actions.bind(Command.QUIT, () -> java.util.List.copyOf(Window.getWindows()).stream().filter(Stage.class::isInstance).forEach(WindowCommands::close));
        actions.bind(Command.FULL_SCREEN, Handler.toggle(stage::isFullScreen, () -> stage.setFullScreen(!stage.isFullScreen())));
        actions.bind(Command.PREFERENCES, () -> show(new Preferences(program.settings(), program.keys())));
        actions.bind(Command.MANUAL, new ManualOpener(Manual.page(), ManualOpener.ofDesktop(), dialogs, program.foreground())::open);
        actions.bind(Command.HELP_COMMANDS, () -> show(new Preferences(program.settings(), program.keys()).atShortcuts()));
        actions.bind(Command.ABOUT, () -> dialogs.tell("About Quorate", "A topology designer for Pacemaker clusters.\nVersion "
                + java.util.Optional.ofNullable(DesignerWindow.class.getPackage().getImplementationVersion()).orElse("unreleased")));
    }

    private void show(Preferences preferences) {
        dialogs.choose("Preferences", preferences, java.util.List.of("Close"));
    }

    private void bindThemes() {
        Map<Command, Theme> themes = Map.of(Command.THEME_LIGHT, Theme.LIGHT, Command.THEME_DARK, Theme.DARK, Command.THEME_HIGH_CONTRAST, Theme.HIGH_CONTRAST);
        themes.forEach((command, theme) -> actions.bind(command, Handler.toggle(() -> program.themes().theme() == theme, () -> {
            program.themes().use(theme);
            program.settings().set(program.settings().get().withTheme(theme));
        })));
    }

    /// Closing goes the same way as by the window's own button, so that unsaved changes are asked about.
    static void close(Window window) {
        window.fireEvent(new WindowEvent(window, WindowEvent.WINDOW_CLOSE_REQUEST));
    }
}
