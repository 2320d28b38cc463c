package org.quorate.app.widget.theme;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;

@ExtendWith(WindowExtension.class)
class ThemesTest {

    @Test
    void theThemeIsChangedAndRemembered(TestWindow window) {
        window.run(Command.THEME_DARK);
        assertThat(window.settings().theme()).isEqualTo(Theme.DARK);
        assertThat(window.stage().getScene().getStylesheets()).isNotEmpty();
        assertThat(window.actions().get(Command.THEME_DARK).onProperty().get()).isTrue();
        assertThat(window.actions().get(Command.THEME_LIGHT).onProperty().get()).isFalse();
    }
}
