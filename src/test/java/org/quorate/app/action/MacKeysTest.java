package org.quorate.app.action;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyCombination;
import org.junit.jupiter.api.Test;
import org.quorate.platform.OperatingSystem;

class MacKeysTest {

    /// Keys of macOS, its default services and its window menu. Quit, Close and Full screen have the system's meaning in Quorate.
    private static final String RESERVED = """
            Cmd+H Alt+Cmd+H Cmd+M Alt+Cmd+M Alt+Cmd+W Cmd+Tab Shift+Cmd+Tab Cmd+Space Alt+Cmd+Space Ctrl+Cmd+Space Ctrl+Space
            Shift+Cmd+3 Shift+Cmd+4 Shift+Cmd+5 Shift+Cmd+6 Ctrl+Shift+Cmd+3 Ctrl+Shift+Cmd+4 Alt+Cmd+Esc Alt+Cmd+D Ctrl+Cmd+D
            Ctrl+Cmd+Q Shift+Cmd+Q Alt+Shift+Cmd+Q Shift+Cmd+Slash Shift+Cmd+A Shift+Cmd+M Shift+Cmd+L Shift+Cmd+Y F11 Shift+F11 F12
            Cmd+F5 Alt+Cmd+F5 Alt+Cmd+8 Alt+Cmd+Equals Alt+Cmd+Minus Ctrl+Alt+Cmd+8 Ctrl+Up Ctrl+Down Ctrl+Left Ctrl+Right
            Ctrl+1 Ctrl+2 Ctrl+3 Ctrl+4 Ctrl+F2 Ctrl+F3""";

    private final List<KeyCombination> keys =
            Stream.of(Command.values()).flatMap(command -> command.keys(OperatingSystem.MACOS).stream()).toList();

    @Test
    void noKeyBelongsToTheSystemOrToTwoCommands() {
        assertThat(keys).doesNotHaveDuplicates().hasOnlyElementsOfType(KeyCodeCombination.class).doesNotContainAnyElementsOf(
                Stream.of(RESERVED.replace("Cmd", "Shortcut").split("\\s+")).map(KeyCombination::valueOf).toList());
    }

    @Test
    void noKeyTypesACharacterOrIsMissingOnAMac() {
        assertThat(keys).map(KeyCombination::getName).noneMatch(name -> name.matches("(Shift\\+)?(Alt\\+)?.|.*Insert"));
    }
}
