package org.quorate.app.widget.theme;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.control.MenuItem;
import javafx.scene.layout.Pane;
import javafx.scene.paint.Color;
import javafx.scene.paint.Paint;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.quorate.app.Frames;
import org.quorate.app.TestWindow;
import org.quorate.app.WindowExtension;
import org.quorate.app.action.Command;
import org.quorate.drawing.shape.Token;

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

    @Test
    void aMenuKeepsItsColoursWhenItsOwnerLeavesTheWindow(TestWindow window) {
        window.run(Command.THEME_DARK);
        List<Paint> fills = new ArrayList<>();
        Frames.after(() -> {
            Pane root = (Pane) window.stage().getScene().getRoot();
            Label owner = new Label("owner");
            root.getChildren().add(owner);
            ContextMenu menu = new ContextMenu(new MenuItem("first"));
            menu.show(owner, 10, 10);
            root.getChildren().remove(owner);
            menu.getItems().setAll(new MenuItem("second"));
            menu.getScene().getRoot().applyCss();
            menu.getScene().getRoot().layout();
            fills.add(((Label) menu.getScene().getRoot().lookup(".menu-item > .label")).getTextFill());
            menu.hide();
        });

        assertThat(fills).containsExactly(Color.web(Theme.DARK.palette().color(Token.INK).hex()));
    }
}
