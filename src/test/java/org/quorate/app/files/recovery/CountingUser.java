package org.quorate.app.files.recovery;

import javafx.animation.Animation;
import javafx.animation.KeyFrame;
import javafx.animation.Timeline;
import javafx.application.Platform;
import javafx.collections.ListChangeListener;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.DialogPane;
import javafx.stage.Window;
import javafx.util.Duration;
import org.quorate.app.Launcher;
import org.quorate.app.document.DesignSession;
import org.quorate.app.view.canvas.CanvasView;
import org.quorate.model.Components;
import org.quorate.model.Design;
import org.quorate.model.edit.Edit;

/// The whole program, with somebody who restores what can be restored, then counts up in the design's title, saves now and then, and
/// says what is done. See [KilledTest].
final class CountingUser {

    private static final Duration EACH = Duration.millis(40);
    private static final int SAVES_EACH = 9;
    /// Every second phase has no save, so that only the recovery file holds its edits.
    private static final int EDITS_PER_PHASE = 45;

    private CountingUser() {
    }

    /// @param files to begin with
    public static void main(String[] files) {
        Window.getWindows().addListener(new ListChangeListener<Window>() {
            @Override
            public void onChanged(Change<? extends Window> change) {
                Window.getWindows().removeListener(this);
                Timeline edits = new Timeline(new KeyFrame(EACH, _ -> Platform.runLater(CountingUser::act)));
                edits.setCycleCount(Animation.INDEFINITE);
                edits.play();
            }
        });
        Launcher.main(files);
    }

    private static void act() {
        Scene scene = Window.getWindows().getLast().getScene();
        if (scene.getRoot() instanceof DialogPane dialog) {
            dialog.getButtonTypes().stream().filter(type -> type.getText().equals("Restore")).map(dialog::lookupButton)
                    .map(Button.class::cast)
                    .forEach(Button::fire);
        } else if (scene.lookup("#canvas") instanceof CanvasView canvas
                && canvas.model().session().design().topology().elements().size() > 0) {
            count(canvas.model().session(), scene.lookup("#tool-save"));
        }
    }

    private static void count(DesignSession session, Node save) {
        int next = count(session.design()) + 1;
        session.commit(
                Edit.of("Count to " + next, design -> design.withInfo(Components.with(design.info(), "title", Integer.toString(next)))));
        System.out.println("edited " + next);
        boolean isSavingPhase = next / EDITS_PER_PHASE % 2 == 0;
        if (isSavingPhase && next % SAVES_EACH == 0) {
            ((ButtonBase) save).fire();
            System.out.println(session.isUnsaved() ? "not saved " + next : "saved " + next);
        }
    }

    /// How far the user has come.
    static int count(Design design) {
        return design.info().title().matches("\\d+") ? Integer.parseInt(design.info().title()) : 0;
    }
}
