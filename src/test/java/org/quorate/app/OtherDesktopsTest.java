package org.quorate.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.glass.ui.Application;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuBar;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.VBox;
import javafx.stage.Stage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.action.Keys;
import org.quorate.app.action.Menus;
import org.quorate.app.widget.control.AltGraph;
import org.quorate.app.widget.theme.Fonts;
import org.quorate.platform.OperatingSystem;

/// Sends the events that JavaFX creates on Windows and macOS.
@ExtendWith(WindowExtension.class)
class OtherDesktopsTest {

    private final List<Command> ran = new ArrayList<>();
    private final Keys keys = new Keys(Map.of(Command.DELETE, Command.DELETE.keys(OperatingSystem.MACOS)));
    private final Actions actions = new Actions(keys);
    private TextField field;
    private Scene scene;

    @BeforeEach
    void createScene() {
        Frames.after(() -> {
            Stream.of(Command.DELETE, Command.VIEW_CLUSTER, Command.OVERLAY_POWER).forEach(each -> actions.bind(each, () -> ran.add(each)));
            field = new TextField("ab");
            scene = new Scene(new VBox(field));
            new Stage().setScene(scene);
            scene.getRoot().applyCss();
            SceneInput.commandKeys(scene, actions);
        });
    }

    private static void press(Node target, KeyCode code, boolean control, boolean alt) {
        Frames.after(() -> target.fireEvent(new KeyEvent(KeyEvent.KEY_PRESSED, "", "", code, false, control, alt, false)));
    }

    @Test
    void altGraphRunsNoShortcutButLeftAltDoes() {
        Frames.after(() -> {
            AltGraph.guard(scene.getWindow(), OperatingSystem.WINDOWS);
            SceneInput.keysThatTypeNothing(scene, OperatingSystem.WINDOWS);
        });
        Stream.of(KeyCode.ALT_GRAPH, KeyCode.CONTROL, KeyCode.DIGIT2, KeyCode.DIGIT2).forEach(key -> press(field, key, true, true));
        assertThat(ran).isEmpty();

        Stream.of(KeyCode.ALT, KeyCode.DIGIT2).forEach(key -> press(field, key, true, true));
        assertThat(ran).containsExactly(Command.VIEW_CLUSTER);
    }

    @Test
    void backspaceDeletesTextInAFieldAndObjectsElsewhere() {
        Frames.after(field::end);
        Stream.of(1, 2, 3).forEach(_ -> press(field, KeyCode.BACK_SPACE, false, false));
        assertThat(field.getText()).isEmpty();
        assertThat(ran).isEmpty();

        press(scene.getRoot(), KeyCode.BACK_SPACE, false, false);
        assertThat(ran).containsExactly(Command.DELETE);
    }

    @Test
    void aReassignedKeyRunsItsNewCommand() {
        Frames.after(() -> keys.set(Command.DELETE, KeyCombination.valueOf("Alt+2")));
        press(scene.getRoot(), KeyCode.BACK_SPACE, false, false);
        assertThat(ran).isEmpty();

        press(scene.getRoot(), KeyCode.DIGIT2, false, true);
        assertThat(ran).containsExactly(Command.DELETE);
    }

    @Test
    void theSystemMenusOfAnInactiveWindowAreDisabled() {
        MenuBar bar = new Menus(actions).bar(OperatingSystem.MACOS);
        Frames.after(() -> scene.setRoot(bar));

        assertThat(bar.isUseSystemMenuBar()).isTrue();
        assertThat(bar.getMenus()).isNotEmpty().allMatch(Menu::isDisable);
    }

    @Test
    void finderOpensFilesButNotTheCommandLineAgain() {
        List<List<Path>> opened = new ArrayList<>();
        FinderFiles finder = new FinderFiles(new Application.EventHandler(), List.of(Path.of("pom.xml")), opened::add);
        Stream.of("org.quorate.Quorate", "pom.xml", "README.md", "pom.xml")
                .forEach(name -> finder.handleOpenFilesAction(Application.GetApplication(), 0, new String[] {name}));

        assertThat(opened).containsExactly(List.of(Path.of("README.md")), List.of(Path.of("pom.xml")));
    }

    @Test
    void finderForwardsEveryEventThatJavaFxHandles() {
        assertThat(FinderFiles.class.getDeclaredMethods()).extracting(Method::getName).containsAll(
                Stream.of(Application.GetApplication().getEventHandler().getClass().getDeclaredMethods()).map(Method::getName)
                        .filter(name -> name.startsWith("handle")).toList());
    }

    @Test
    void fontsLoadFromAnyFolder(@TempDir Path home) throws IOException {
        for (String name : List.of("Application Support", "user #1")) {
            Path font = Files.copy(Path.of("src/main/resources/fonts/Inter-Bold.ttf"),
                    Files.createDirectory(home.resolve(name)).resolve("a.ttf"));
            assertThat(Fonts.load(font.toUri().toURL()).getFamily()).isEqualTo("Inter");
        }
    }
}
