package org.quorate.app.mode.present;

import java.util.EnumSet;
import java.util.Set;
import javafx.event.EventHandler;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.stage.Stage;
import org.jspecify.annotations.Nullable;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.widget.control.Buttons;

/// Shows the finished page of a mode on the full screen, in the place of a presentation of the design.
final class PresentedPage {

    private static final Set<Command> ALLOWED = EnumSet.of(Command.PRESENT, Command.FULL_SCREEN, Command.QUIT);

    private final Stage stage;
    private final Actions actions;
    private final EventHandler<KeyEvent> keys = this::pressed;
    private @Nullable PresentLayers covered;

    PresentedPage(Stage stage, Actions actions) {
        this.stage = stage;
        this.actions = actions;
    }

    boolean isOn() {
        return covered != null;
    }

    void enter(PresentLayers layers, Region page) {
        Button leave = Buttons.icon("present-leave", "mdi2c-close", "Leave  Esc", this::leave);
        StackPane screen = new StackPane(page, leave);
        screen.setMinSize(0, 0);
        StackPane.setAlignment(leave, Pos.TOP_RIGHT);
        covered = layers;
        // The stage sees Esc before the scene, where it would end the mode.
        stage.addEventFilter(KeyEvent.KEY_PRESSED, keys);
        actions.allow(this, ALLOWED::contains);
        layers.cover(screen);
        page.requestFocus();
    }

    void leave() {
        PresentLayers layers = covered;
        if (layers != null) {
            covered = null;
            stage.removeEventFilter(KeyEvent.KEY_PRESSED, keys);
            layers.uncover();
            actions.allow(this, _ -> true);
        }
    }

    private void pressed(KeyEvent event) {
        if (event.getCode() == KeyCode.ESCAPE) {
            leave();
            event.consume();
        }
    }
}
