package org.quorate.app.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javafx.scene.input.KeyCombination;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.app.action.Command;
import org.quorate.app.widget.theme.Theme;
import org.quorate.platform.OperatingSystem;
import org.quorate.profile.Places;

class SettingsFileTest {

    @TempDir
    private Path home;

    @Test
    void whatIsSetIsThereAtTheNextStart() {
        SettingsFile file = new SettingsFile(home.resolve("a/settings.properties"));
        Settings settings = Settings.DEFAULT.withTheme(Theme.DARK).withWindow(1200, 800, true).opened(home.resolve("shop cluster.yaml")).withScale(1.5)
                .withKeys(Map.of(Command.SAVE, List.of(KeyCombination.valueOf("Shortcut+Alt+S"), KeyCombination.valueOf("F4")), Command.FIND, List.of()));
        file.set(settings);
        assertThat(new SettingsFile(home.resolve("a/settings.properties")).get()).isEqualTo(settings);
    }

    @Test
    void theKeysOfAMergedCommandRunItsSuccessor() throws IOException {
        Path file = Files.writeString(home.resolve("settings.properties"), "key.panel-export=F3\nkey.import-spreadsheet=F4");
        assertThat(new SettingsFile(file).get().keys()).isEqualTo(Map.of(Command.IMPORT_FILES, List.of(KeyCombination.valueOf("F4")),
                Command.EXPORT, List.of(Command.EXPORT.keys().getFirst(), KeyCombination.valueOf("F3"))));
    }

    @Test
    void anUnreadableFileIsNoReasonNotToStart() throws IOException {
        Path file = Files.writeString(home.resolve("settings.properties"), "theme=\\u00zz\nwidth=wide");
        assertThat(new SettingsFile(file).get()).isEqualTo(Settings.DEFAULT);
        Files.writeString(file, "theme=PINK\nwidth=wide\nheight=-3\nscale=90\nkey.save=NoSuchKey");
        assertThat(new SettingsFile(file).get()).isEqualTo(Settings.DEFAULT);
    }

    @Test
    void aFileThatCannotBeWrittenIsNoReasonToStop() throws IOException {
        Path blocked = Files.writeString(home.resolve("blocked"), "");
        SettingsFile file = new SettingsFile(blocked.resolve("settings.properties"));
        file.set(Settings.DEFAULT.withTheme(Theme.DARK));
        assertThat(file.get().theme()).isEqualTo(Theme.DARK);
    }

    @Test
    void recentFilesAreUniqueTheLatestFirstAndLimited() {
        Settings settings = Settings.DEFAULT;
        for (int i = 0; i < 20; i++) {
            settings = settings.opened(home.resolve("file" + i));
        }
        settings = settings.opened(home.resolve("x/../file15"));
        assertThat(settings.recent()).hasSize(12).doesNotHaveDuplicates().startsWith(home.resolve("file15"), home.resolve("file19"));
    }

    @Test
    void foldersFollowTheEnvironment() {
        Path user = Path.of("/home/u");
        assertThat(Places.of(OperatingSystem.LINUX, Map.of(), user).settings()).isEqualTo(Path.of("/home/u/.config/quorate/settings.properties"));
        assertThat(Places.of(OperatingSystem.LINUX, Map.of("XDG_CONFIG_HOME", "/c", "XDG_STATE_HOME", "relative"), user))
                .isEqualTo(new Places(Path.of("/c/quorate"), Path.of("/home/u/.local/state/quorate")));
    }

    @Test
    void theKeyOfTheEnlargedModeStartsPresent() throws Exception {
        Path file = Files.writeString(home.resolve("settings"), "key.presentation-size=F12\n");

        assertThat(new SettingsFile(file).get().keys()).containsEntry(Command.PRESENT, List.of(KeyCombination.valueOf("F12")));
    }
}
