package org.quorate.app.shell;

import java.util.Objects;
import java.util.stream.IntStream;
import javafx.scene.image.Image;
import javafx.stage.Stage;

/// The program's sign in the task bar, in the sizes that JavaFX takes: the small one on Windows, the large one elsewhere.
public final class WindowIcons {

    private static final int[] SIZES = {32, 128};

    private WindowIcons() {
    }

    public static void on(Stage stage) {
        stage.getIcons().setAll(IntStream.of(SIZES).mapToObj(size -> new Image(Objects.requireNonNull(
                WindowIcons.class.getResource("/icons/quorate-" + size + ".png")).toExternalForm())).toList());
    }
}
