package org.quorate.app;

import com.sun.glass.ui.Application;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.application.Platform;
import javafx.stage.Stage;
import org.quorate.platform.FileNames;

/// Receives the files that macOS asks Quorate to open. JavaFX has no public API for them. Its internal handler also gets the files
/// that arrived during the start.
final class FinderFiles extends Application.EventHandler {

    private final Application.EventHandler toolkit;
    private final List<Path> arguments;
    private final Consumer<List<Path>> open;

    FinderFiles(Application.EventHandler toolkit, List<Path> arguments, Consumer<List<Path>> open) {
        this.toolkit = toolkit;
        this.arguments = new ArrayList<>(arguments);
        this.open = open;
    }

    /// Opens files in the first window while that shows the start page, and otherwise in a new window.
    static void install(DesignerWindow first, List<Path> arguments) {
        Application application = Application.GetApplication();
        application.setEventHandler(new FinderFiles(application.getEventHandler(), arguments, files -> Platform.runLater(() -> {
            WindowParts parts = first.parts();
            if (parts.stage().isShowing() && parts.pages().onStartPageProperty().get() && !first.isOpening()
                    && !Platform.isNestedLoopRunning()) {
                first.open(files);
            } else {
                new DesignerWindow(new Stage(), parts.program()).show(files);
            }
        })));
    }

    /// macOS also reports the words of the command line once, including the main class.
    @Override
    public void handleOpenFilesAction(Application application, long time, String[] names) {
        List<Path> files = Stream.of(names).flatMap(name -> FileNames.path(name).stream()).filter(Files::exists)
                .filter(file -> !arguments.remove(file)).toList();
        if (!files.isEmpty()) {
            open.accept(files);
        }
    }

    @Override
    public void handleQuitAction(Application application, long time) {
        toolkit.handleQuitAction(application, time);
    }

    @Override
    public void handlePreferencesChanged(Map<String, Object> preferences) {
        toolkit.handlePreferencesChanged(preferences);
    }
}
