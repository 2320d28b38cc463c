package org.quorate.app.dialog;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.application.Platform;
import javafx.beans.InvalidationListener;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBar;
import javafx.scene.control.ButtonBar.ButtonData;
import javafx.scene.control.ButtonType;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Dialog;
import javafx.scene.control.DialogPane;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.stage.DirectoryChooser;
import javafx.stage.FileChooser;
import javafx.stage.Screen;
import javafx.stage.Stage;
import javafx.stage.StageStyle;
import javafx.stage.Window;
import javafx.stage.WindowEvent;
import org.quorate.app.widget.control.AltGraph;
import org.quorate.app.widget.theme.Themes;
import org.quorate.platform.OperatingSystem;

/// Dialogs in windows over an owner. They have the frame of a [org.quorate.app.shell.ModalSheet].
public final class WindowDialogs implements Dialogs {

    private static final double WIDTH = 480;
    /// no window manager draws a thicker one
    private static final double FRAME = 64;
    private static final double MARGIN = 40;
    private static final double SCROLL_BAR = 16;

    private final Stage owner;
    private final Themes themes;
    private final Function<FileChooser, Optional<File>> saveDialog;
    /// Choosers open here while the design has no folder.
    private Optional<Path> lastSavedIn = Optional.empty();

    public WindowDialogs(Stage owner, Themes themes) {
        this(owner, themes, chooser -> Optional.ofNullable(chooser.showSaveDialog(owner)));
    }

    /// @param saveDialog shows the operating system's dialog, and returns the chosen file
    WindowDialogs(Stage owner, Themes themes, Function<FileChooser, Optional<File>> saveDialog) {
        this.owner = owner;
        this.themes = themes;
        this.saveDialog = saveDialog;
    }

    @Override
    public String choose(String heading, String text, List<String> verbs) {
        Label label = new Label(text);
        label.setWrapText(true);
        label.setPrefWidth(WIDTH);
        label.setMinHeight(Region.USE_PREF_SIZE);
        return choose(heading, label, verbs);
    }

    @Override
    public String choose(String heading, Region content, List<String> verbs) {
        Dialog<ButtonType> dialog = new Dialog<>();
        dialog.initOwner(owner);
        dialog.initStyle(StageStyle.UNDECORATED);
        dialog.setTitle(heading);
        VBox body = new VBox(content);
        body.getStyleClass().add("dialog-body");
        DialogPane pane = dialog.getDialogPane();
        pane.setHeader(header(heading, Math.max(WIDTH, content.prefWidth(-1))));
        pane.setContent(body);
        pane.setId("dialog");
        pane.setMinWidth(Region.USE_PREF_SIZE);
        for (int i = 0; i < verbs.size(); i++) {
            pane.getButtonTypes().add(new ButtonType(verbs.get(i), data(i, verbs.size())));
            ButtonBar.setButtonUniformSize(pane.lookupButton(pane.getButtonTypes().getLast()), false);
        }
        themes.dress(pane.getScene());
        AltGraph.guard(pane.getScene().getWindow(), OperatingSystem.current());
        pane.addEventFilter(KeyEvent.KEY_PRESSED, event -> answerByKey(pane, event));
        // a form is typed into at once; otherwise the first button has the focus
        controls(content).findFirst().filter(TextField.class::isInstance).ifPresent(first -> dialog.setOnShown(_ -> Platform.runLater(first::requestFocus)));
        scrollIfTooHigh(pane, body, content);
        keepOutOfTheCorner(pane.getScene().getWindow());
        // JavaFX opens a dialog at its minimum height and then enlarges it, which a busy window manager can miss.
        body.setMinHeight(Region.USE_PREF_SIZE);
        pane.getScene().getWindow().addEventHandler(WindowEvent.WINDOW_SHOWN, _ -> body.setMinHeight(Region.USE_COMPUTED_SIZE));
        Region backdrop = new Region();
        backdrop.getStyleClass().add("sheet-backdrop");
        backdrop.setMouseTransparent(true);
        Optional<StackPane> layers = Optional.ofNullable(owner.getScene()).map(Scene::getRoot).filter(StackPane.class::isInstance).map(StackPane.class::cast);
        layers.ifPresent(root -> root.getChildren().add(backdrop));
        try {
            return dialog.showAndWait().map(ButtonType::getText).orElse(verbs.getLast());
        } finally {
            layers.ifPresent(root -> root.getChildren().remove(backdrop));
        }
    }

    /// Answers the dialog where the focused control would swallow the key: Enter on a check box, and Esc in a list.
    private static void answerByKey(DialogPane pane, KeyEvent event) {
        if (event.getCode() == KeyCode.ENTER && event.getTarget() instanceof CheckBox) {
            event.consume();
            ((Button) pane.lookupButton(pane.getButtonTypes().getFirst())).fire();
        } else if (event.getCode() == KeyCode.ESCAPE && event.getTarget() instanceof ListView) {
            event.consume();
            ((Button) pane.lookupButton(pane.getButtonTypes().getLast())).fire();
        }
    }

    /// The same header as that of a sheet. Dragging it moves the dialog.
    private static Region header(String heading, double width) {
        Label title = new Label(heading);
        title.getStyleClass().add("sheet-title");
        title.setWrapText(true);
        title.setMinHeight(Region.USE_PREF_SIZE);
        title.setMaxWidth(width);
        HBox header = new HBox(title);
        header.getStyleClass().add("sheet-header");
        header.setOnMousePressed(grip -> header.setOnMouseDragged(drag -> {
            header.getScene().getWindow().setX(drag.getScreenX() - grip.getSceneX());
            header.getScene().getWindow().setY(drag.getScreenY() - grip.getSceneY());
        }));
        return header;
    }

    /// Keeps the buttons on the screen.
    private void scrollIfTooHigh(DialogPane pane, VBox body, Region content) {
        Screen screen = Screen.getScreensForRectangle(owner.getX(), owner.getY(), owner.getWidth(), owner.getHeight()).stream().findFirst()
                .orElseGet(Screen::getPrimary);
        pane.applyCss();
        double width = content.prefWidth(-1);
        double excess = pane.prefHeight(pane.prefWidth(-1)) + MARGIN - screen.getVisualBounds().getHeight();
        if (excess > 0) {
            ScrollPane scroll = new ScrollPane();
            scroll.setFitToWidth(true);
            scroll.setPrefSize(width + SCROLL_BAR, content.prefHeight(width) - excess);
            body.getChildren().set(body.getChildren().indexOf(content), scroll);
            scroll.setContent(content);
        }
    }

    /// On a busy machine GTK can tell of the place that a window had before it was shown, and JavaFX then moves it there: into the corner of
    /// the screen, with its title bar outside.
    private void keepOutOfTheCorner(Window dialog) {
        InvalidationListener back = _ -> Platform.runLater(() -> {
            if (dialog.isShowing() && Math.abs(dialog.getX()) <= FRAME && dialog.getY() <= 0 && dialog.getY() >= -FRAME) {
                dialog.setX(owner.getX() + (owner.getWidth() - dialog.getWidth()) / 2);
                dialog.setY(Math.max(1, owner.getY() + (owner.getHeight() - dialog.getHeight()) / 2));
            }
        });
        dialog.xProperty().addListener(back);
        dialog.yProperty().addListener(back);
    }

    @Override
    public Optional<String> ask(String heading, String label, String verb) {
        TextField field = new TextField();
        field.setPrefWidth(WIDTH);
        field.setId("dialog-text");
        String chosen = choose(heading, new VBox(4, new Label(label), field), List.of(verb, "Cancel"));
        return chosen.equals(verb) && !field.getText().isBlank() ? Optional.of(field.getText().strip()) : Optional.empty();
    }

    @Override
    public List<Path> openFiles(String title, List<FileKind> kinds, Optional<Path> folder) {
        List<File> files = chooser(title, kinds, folder).showOpenMultipleDialog(owner);
        return files == null ? List.of() : files.stream().map(File::toPath).toList();
    }

    @Override
    public Optional<Path> chooseFolder(String title, Optional<Path> folder) {
        DirectoryChooser chooser = new DirectoryChooser();
        chooser.setTitle(title);
        folder.or(() -> lastSavedIn).filter(Files::isDirectory).ifPresent(path -> chooser.setInitialDirectory(path.toFile()));
        return Optional.ofNullable(chooser.showDialog(owner)).map(File::toPath);
    }

    @Override
    public Optional<Path> saveFile(String title, String name, List<FileKind> kinds, Optional<Path> folder) {
        FileChooser chooser = chooser(title, kinds, folder);
        chooser.setInitialFileName(name);
        Optional<Path> file = saveDialog.apply(chooser).map(File::toPath);
        lastSavedIn = file.map(Path::getParent).or(() -> lastSavedIn);
        return file;
    }

    private static Stream<Node> controls(Node node) {
        return node instanceof Pane pane ? pane.getChildren().stream().flatMap(WindowDialogs::controls) : Stream.of(node).filter(Node::isFocusTraversable);
    }

    /// Enter is the first verb, Esc the last; both are the only one.
    private static ButtonData data(int index, int count) {
        return index == 0 ? ButtonData.OK_DONE : index == count - 1 ? ButtonData.CANCEL_CLOSE : ButtonData.OTHER;
    }

    private FileChooser chooser(String title, List<FileKind> kinds, Optional<Path> folder) {
        FileChooser chooser = new FileChooser();
        chooser.setTitle(title);
        kinds.forEach(kind -> chooser.getExtensionFilters().add(new FileChooser.ExtensionFilter(kind.title(), kind.patterns())));
        folder.or(() -> lastSavedIn).filter(Files::isDirectory).ifPresent(path -> chooser.setInitialDirectory(path.toFile()));
        return chooser;
    }
}
