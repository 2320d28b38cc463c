package org.quorate.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javafx.application.Platform;
import javafx.event.Event;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ComboBox;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuBar;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.PickResult;
import javafx.scene.layout.Region;
import javafx.scene.text.Text;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.dialog.WindowDialogs;
import org.quorate.app.shell.Notices;
import org.quorate.app.view.canvas.CanvasView;
import org.quorate.model.Design;
import org.testfx.util.WaitForAsyncUtils;

/// Operates a new window, with its real dialogs, by the labels that a reader sees. Only the desktop's file dialog is replaced.
final class TutorialUser implements AutoCloseable {

    private static final double LEAST_WIDTH = 1366;

    private final TestWindow program;
    private final Stage stage;
    private final DesignerWindow window;
    private volatile Optional<Path> namedFile = Optional.empty();

    TutorialUser(TestWindow program) throws TimeoutException {
        this.program = program;
        stage = onFx(() -> Stages.fresh(new Stage()));
        window = onFx(() -> program.another(stage, (owner, themes) -> new NamingFiles(new WindowDialogs(owner, themes))));
        Frames.after(() -> {
            program.stage().hide();
            window.welcome();
            window.show();
            // A narrower window folds the palette.
            stage.setWidth(Math.max(stage.getWidth(), LEAST_WIDTH));
        });
        settle();
    }

    void click(String label, @Nullable String file) throws TimeoutException {
        List<ButtonBase> buttons = await("button " + label,
                () -> Optional.of(shown(ButtonBase.class).filter(each -> !each.isDisabled() && hasText(each, label)).toList())
                        .filter(found -> !found.isEmpty()));
        assertThat(buttons).as("buttons that a reader could take for %s", label).hasSize(1);
        activate(buttons.getFirst()::fire, file);
    }

    void clickInPalette(String label, int times) throws TimeoutException {
        Node palette = find("palette");
        Node entry = await("palette entry " + label,
                () -> visible(palette).filter(each -> each instanceof ButtonBase && hasText(each, label)).findFirst());
        for (int count = 0; count < times; count++) {
            activate(((ButtonBase) entry)::fire, null);
        }
    }

    void choose(List<String> path, @Nullable String file) throws TimeoutException {
        MenuItem item = await("menu item " + path, () -> shown(MenuBar.class).findFirst().flatMap(bar -> item(bar.getMenus(), path)));
        activate(item::fire, file);
    }

    void type(String text, String label, boolean enter) throws TimeoutException {
        TextField field = field(label, TextField.class);
        Frames.after(() -> {
            field.requestFocus();
            field.setText(text);
        });
        if (enter) {
            Frames.after(
                    () -> Event.fireEvent(field, new KeyEvent(KeyEvent.KEY_PRESSED, "", "", KeyCode.ENTER, false, false, false, false)));
        }
        settle();
    }

    void select(String item, String label) throws TimeoutException {
        ComboBox<?> list = field(label, ComboBox.class);
        Frames.after(() -> select(list, item));
        settle();
    }

    void clickOnCanvas(String name, boolean shift) throws TimeoutException {
        CanvasView canvas = window.parts().area().canvas();
        Bounds bounds = boundsOnCanvas(name);
        Point2D heading = onFx(() -> canvas.localToScene(bounds.getMinX() + bounds.getWidth() / 4, bounds.getMinY() + 8));
        Frames.after(() -> Stream.of(MouseEvent.MOUSE_PRESSED, MouseEvent.MOUSE_RELEASED, MouseEvent.MOUSE_CLICKED)
                .forEach(type -> Event.fireEvent(canvas, new MouseEvent(type, heading.getX(), heading.getY(), 0, 0, MouseButton.PRIMARY, 1,
                        shift, false, false, false, type == MouseEvent.MOUSE_PRESSED, false, false, false, false, true,
                        new PickResult(canvas, heading.getX(), heading.getY())))));
        settle();
    }

    Bounds boundsOnCanvas(String name) {
        return await(name + " on the canvas", () -> design().topology().elements().stream().filter(each -> each.name().equals(name))
                .flatMap(each -> window.parts().area().canvas().boundsOf(each.id()).stream()).findFirst());
    }

    Design design() {
        return window.work().session().design();
    }

    /// Fails unless a control with the id is visible.
    Node find(String id) {
        return await("control " + id, () -> shown(Node.class).filter(each -> id.equals(each.getId())).findFirst());
    }

    /// Fails unless the text is visible, in the window or in its open menu.
    void read(String text) {
        await("text " + text,
                () -> Stream.concat(shown(Text.class).map(Text::getText), openMenu().stream()).filter(each -> each.contains(text))
                        .findFirst());
    }

    /// Returns the entries of the context menu that is open, if any.
    List<String> openMenu() {
        return Window.getWindows().stream().filter(ContextMenu.class::isInstance)
                .flatMap(menu -> ((ContextMenu) menu).getItems().stream()).map(TutorialUser::label).toList();
    }

    /// Returns the entries of the status bar, from left to right.
    List<ButtonBase> statusBar() {
        return onFx(() -> shown(ButtonBase.class).filter(each -> each.getStyleClass().contains("status-step")).toList());
    }

    void clickInStatusBar(String title) throws TimeoutException {
        ButtonBase entry = statusBar().stream().filter(each -> each.getAccessibleText().startsWith(title + ",")).findFirst().orElseThrow();
        activate(entry::fire, null);
    }

    /// Waits until the only notes are those that need an answer. The others disappear after a few seconds, and can cover a picture.
    void awaitEndOfNotes() throws TimeoutException {
        Notices notices = window.parts().notices();
        Frames.until(() -> notices.questions().containsAll(notices.notes().getChildrenUnmodifiable()));
    }

    void takePicture(Path file) {
        onFx(() -> {
            Snapshot.write(front(), file);
            return file;
        });
    }

    @Override
    public void close() {
        Frames.after(() -> {
            window.leave();
            program.stage().show();
        });
    }

    /// Does not wait for the action to return, because it may open a modal dialog.
    void activate(Runnable action, @Nullable String file) throws TimeoutException {
        namedFile = Optional.ofNullable(file).map(program.home()::resolve);
        Platform.runLater(action);
        settle();
        Frames.until(() -> namedFile.map(path -> path.toFile().exists()).orElse(true));
    }

    private void settle() throws TimeoutException {
        Frames.pass();
        Frames.until(() -> window.isOpening() ? front() != stage.getScene() : !window.isBusy());
        if (onFx(this::front) != stage.getScene()) {
            awaitPreview();
        }
    }

    /// The window does not count the preview of a dialog as busy.
    private void awaitPreview() {
        try {
            program.awaitBackground();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new AssertionError("Interrupted while waiting for the preview", interrupted);
        }
        Frames.pass();
    }

    private <T extends Node> T field(String label, Class<T> type) {
        return await("field " + label, () -> shown(Label.class).filter(each -> label.equals(each.getText()) && each.getLabelFor() != null)
                .flatMap(each -> visible(each.getLabelFor())).filter(type::isInstance).map(type::cast).findFirst());
    }

    static <T> void select(ComboBox<T> list, String item) {
        List<String> items = list.getItems().stream().map(list.getConverter()::toString).toList();
        assertThat(items).contains(item);
        list.getSelectionModel().select(items.indexOf(item));
    }

    private static Optional<MenuItem> item(List<? extends MenuItem> items, List<String> path) {
        return items.stream().filter(item -> path.getFirst().equals(label(item)) && !item.isDisable()).findFirst()
                .flatMap(item -> item instanceof Menu menu ? item(menu.getItems(), path.subList(1, path.size())) : Optional.of(item));
    }

    /// Omits the underscore that marks a mnemonic.
    private static String label(MenuItem item) {
        return item.getText() == null ? "" : item.getText().replace("_", "");
    }

    private static boolean hasText(Node node, String text) {
        return visible(node).anyMatch(each -> each instanceof Text shown && shown.getText().equals(text));
    }

    /// Returns the scene of the open dialog, or else of the window.
    Scene front() {
        return Window.getWindows().stream().filter(each -> each instanceof Stage dialog && dialog.getOwner() == stage).findFirst()
                .orElse(stage).getScene();
    }

    private <T extends Node> Stream<T> shown(Class<T> type) {
        return visible(front().getRoot()).filter(type::isInstance).map(type::cast);
    }

    private static Stream<Node> visible(Node node) {
        if (!node.isVisible()) {
            return Stream.empty();
        }
        List<Node> children = node instanceof Parent parent ? parent.getChildrenUnmodifiable() : List.of();
        return Stream.concat(Stream.of(node), children.stream().flatMap(TutorialUser::visible));
    }

    <T> T await(String what, Callable<Optional<T>> search) {
        try {
            Frames.until(() -> search.call().isPresent());
        } catch (TimeoutException missing) {
            List<String> texts = onFx(() -> shown(Text.class).map(Text::getText).filter(text -> !text.isBlank()).toList());
            throw new AssertionError("The window shows no " + what + ". It shows " + texts, missing);
        }
        // A background result can rebuild the panel between the two searches.
        return onFx(search).orElseGet(() -> await(what, search));
    }

    private static <T> T onFx(Callable<T> work) {
        return WaitForAsyncUtils.waitForAsyncFx(30_000, work);
    }

    /// Shows real dialogs, but answers file dialogs with the name from the current step.
    private final class NamingFiles implements Dialogs {

        private final Dialogs real;

        NamingFiles(Dialogs real) {
            this.real = real;
        }

        @Override
        public String choose(String heading, String text, List<String> verbs) {
            return real.choose(heading, text, verbs);
        }

        @Override
        public String choose(String heading, Region content, List<String> verbs) {
            return real.choose(heading, content, verbs);
        }

        @Override
        public Optional<String> ask(String heading, String label, String verb) {
            return real.ask(heading, label, verb);
        }

        @Override
        public List<Path> openFiles(String title, List<FileKind> kinds, Optional<Path> folder) {
            return saveFile(title, "", kinds, folder).stream().toList();
        }

        @Override
        public Optional<Path> chooseFolder(String title, Optional<Path> folder) {
            return saveFile(title, "", List.of(), folder);
        }

        @Override
        public Optional<Path> saveFile(String title, String name, List<FileKind> kinds, Optional<Path> folder) {
            assertThat(namedFile).as("file name in the tutorial for the dialog %s", title).isPresent();
            return namedFile;
        }
    }
}
