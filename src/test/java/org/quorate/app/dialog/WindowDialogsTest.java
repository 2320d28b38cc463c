package org.quorate.app.dialog;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import javafx.scene.Scene;
import javafx.scene.control.TextField;
import javafx.scene.image.Image;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.Region;
import javafx.scene.text.Text;
import javafx.stage.FileChooser;
import javafx.stage.Screen;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Keys;
import org.quorate.app.settings.Preferences;
import org.quorate.app.settings.SettingsFile;
import org.quorate.app.widget.theme.Theme;
import org.quorate.app.widget.theme.Themes;
import org.testfx.util.WaitForAsyncUtils;

/// The dialogs that users see, where other tests have scripted ones.
@ExtendWith(WindowExtension.class)
class WindowDialogsTest {

    private TestWindow window;
    private Dialogs dialogs;

    @BeforeEach
    void make(TestWindow owner) {
        window = owner;
        Frames.after(() -> dialogs = new WindowDialogs(owner.stage(), new Themes(Theme.LIGHT)));
    }

    /// Asks, and answers with a key once the dialog shows.
    private <T> T answered(Callable<T> question, Runnable filling, KeyCode key) throws Exception {
        Future<T> answer = WaitForAsyncUtils.asyncFx(question);
        Frames.until(() -> window.lookup("#dialog").tryQuery().isPresent());
        filling.run();
        window.push(key);
        return answer.get(30, TimeUnit.SECONDS);
    }

    @Test
    void enterIsTheFirstVerbAndEscapeTheLast() throws Exception {
        Callable<String> question = () -> dialogs.choose("Save?", "It is not saved.", List.of("Save", "Do not save", "Cancel"));
        assertThat(
                answered(question, () -> assertThat(window.labels("#dialog .label")).contains("Save?", "It is not saved."), KeyCode.ENTER))
                .isEqualTo("Save");
        assertThat(answered(question, () -> {}, KeyCode.ESCAPE)).isEqualTo("Cancel");
    }

    @Test
    void aChooserOpensInTheLastFolderUnlessTheDesignHasOne(@TempDir Path last, @TempDir Path own) {
        List<Optional<File>> opened = new ArrayList<>();
        Function<FileChooser, Optional<File>> answersOnce = chooser -> {
            opened.add(Optional.ofNullable(chooser.getInitialDirectory()));
            return Optional.of(last.resolve("shop.yaml").toFile()).filter(_ -> opened.size() == 1);
        };
        List<Optional<Path>> folders = List.of(Optional.empty(), Optional.empty(), Optional.of(own), Optional.empty());

        Frames.after(() -> {
            Dialogs saving = new WindowDialogs(window.stage(), new Themes(Theme.LIGHT), answersOnce);
            folders.forEach(folder -> saving.saveFile("Save", "shop.yaml", List.of(), folder));
        });

        assertThat(opened).containsExactly(Optional.empty(), Optional.of(last.toFile()), Optional.of(own.toFile()),
                Optional.of(last.toFile()));
    }

    @Test
    void aDialogHasItsOwnTitleAndTheHeaderOfASheet() throws Exception {
        answered(() -> dialogs.choose("Create report", "Choose the sections.", List.of("Close")), () -> {
            assertThat(((Stage) window.lookup("#dialog").query().getScene().getWindow()).getTitle()).isEqualTo("Create report");
            assertThat(window.labels("#dialog .sheet-header .sheet-title")).containsExactly("Create report");
        }, KeyCode.ESCAPE);
    }

    @Test
    void enterAndEscapeCloseWhatOnlyTells() throws Exception {
        Callable<String> news = () -> dialogs.choose("It cannot be opened.", "It does not exist.", List.of("Close"));
        assertThat(answered(news, () -> {}, KeyCode.ENTER)).isEqualTo("Close");
        assertThat(answered(news, () -> {}, KeyCode.ESCAPE)).isEqualTo("Close");
    }

    @ParameterizedTest
    @ValueSource(strings = {"#preferences-scale", "#preferences-search", "#preferences-commands", "#preferences-key"})
    void escapeClosesADialogFromEachKindOfControl(String control, @TempDir Path folder) throws Exception {
        SettingsFile settings = new SettingsFile(folder.resolve("settings"));
        Callable<String> question = () -> dialogs.choose("Preferences", new Preferences(settings, new Keys(Map.of())), List.of("Close"));
        Runnable focus = () -> Frames.after(() -> {
            window.lookup("#preferences-commands").queryListView().getSelectionModel().selectFirst();
            window.lookup(control).query().requestFocus();
        });

        assertThat(answered(question, focus, KeyCode.ESCAPE)).isEqualTo("Close");
    }

    @Test
    void aTextIsAskedForAndBlanksAreNone() throws Exception {
        Callable<Optional<String>> question = () -> dialogs.ask("Name it", "Name", "Save");
        assertThat(answered(question, () -> type(" lose a rack "), KeyCode.ENTER)).contains("lose a rack");
        assertThat(answered(question, () -> type("  "), KeyCode.ENTER)).isEmpty();
        assertThat(answered(question, () -> type("lose a rack"), KeyCode.ESCAPE)).isEmpty();
    }

    @Test
    void aDialogThatIsPutIntoTheCornerComesBack() throws Exception {
        answered(() -> dialogs.choose("Save?", "It is not saved.", List.of("Save", "Cancel")), () -> {
            Window dialog = window.lookup("#dialog").query().getScene().getWindow();
            Frames.after(() -> {
                dialog.setX(-1);
                dialog.setY(-20);
            });
            Frames.pass();
            assertThat(dialog.getY()).isPositive();
        }, KeyCode.ESCAPE);
    }

    @Test
    void aDialogHasItsFullHeightFromTheStart() throws Exception {
        Region content = new Region();
        content.setPrefSize(400, 400);
        List<Double> heights = new CopyOnWriteArrayList<>();
        content.sceneProperty().flatMap(Scene::heightProperty).orElse(0).subscribe(height -> heights.add(height.doubleValue()));

        answered(() -> dialogs.choose("Import", content, List.of("Import", "Cancel")), () -> {}, KeyCode.ESCAPE);

        assertThat(heights).filteredOn(height -> height > 0).isNotEmpty().allMatch(height -> height > 400);
    }

    @Test
    void aDialogHasTheIconOfTheWindow() throws Exception {
        answered(() -> dialogs.choose("Save?", "It is not saved.", List.of("Close")), () -> {
            Stage dialog = (Stage) window.lookup("#dialog").query().getScene().getWindow();
            assertThat(dialog.getIcons()).isNotEmpty().isEqualTo(window.stage().getIcons()).noneMatch(Image::isError);
        }, KeyCode.ESCAPE);
    }

    private void type(String text) {
        Frames.after(() -> window.lookup("#dialog-text").queryAs(TextField.class).setText(text));
    }

    @Test
    void aLongTextLeavesTheButtonsOnTheScreen() throws Exception {
        answered(() -> dialogs.choose("Export anyway?", "A risk.\n".repeat(200), List.of("Export", "Cancel")),
                () -> assertThat(window.lookup("#dialog").query().getLayoutBounds().getHeight())
                        .isLessThan(Screen.getPrimary().getVisualBounds().getHeight()), KeyCode.ESCAPE);
    }

    @Test
    void manyButtonsKeepTheirText() throws Exception {
        List<String> verbs = List.of("Compare", "Merge", "Save as…", "Keep my version", "Reload", "Cancel");
        answered(() -> dialogs.choose("The file has changed.", "Choose a version.", verbs), () -> {
            Frames.pass();
            assertThat(window.lookup("#dialog .button .text").queryAllAs(Text.class)).extracting(Text::getText).containsAll(verbs);
        }, KeyCode.ESCAPE);
    }
}
