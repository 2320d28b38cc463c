package org.quorate.app;

import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import javafx.application.Application;
import javafx.application.Platform;
import javafx.stage.Stage;
import org.quorate.app.action.Keys;
import org.quorate.app.dialog.WindowDialogs;
import org.quorate.app.files.OpenFiles;
import org.quorate.app.files.recovery.RecoveryFolder;
import org.quorate.app.settings.SettingsFile;
import org.quorate.app.task.Threads;
import org.quorate.app.welcome.Portraits;
import org.quorate.app.widget.theme.Themes;
import org.quorate.importing.source.RunningCluster;
import org.quorate.lesson.Attempts;
import org.quorate.lesson.Progress;
import org.quorate.platform.OperatingSystem;
import org.quorate.profile.Places;
import org.quorate.rules.catalogue.RuleCatalogue;

/// The JavaFX application: what all windows share, and the first of them.
public final class DesignerApplication extends Application {

    private final ExecutorService background = Threads.background();
    private final ExecutorService writer = Threads.writer();

    @Override
    public void start(Stage stage) {
        Places places = Places.ofUser();
        SettingsFile settings = new SettingsFile(places.settings());
        Program program = new Program(new Themes(settings.get().theme()), background, Platform::runLater, writer, settings,
                new RecoveryFolder(places.recovery()), new OpenFiles(places.openFiles()), new Portraits(places.portraits()),
                new Keys(settings.get().keys()), RuleCatalogue.standard(), InstantSource.system(),
                new Attempts(places.attempts(), new Progress(Optional.of(places.lessons()))), new RunningCluster(List.of("ssh"), false),
                WindowDialogs::new);
        List<Path> files = getParameters().getRaw().stream().map(Path::of).toList();
        DesignerWindow window = new DesignerWindow(stage, program);
        if (OperatingSystem.current() == OperatingSystem.MACOS) {
            FinderFiles.install(window, files);
        }
        if (files.isEmpty()) {
            window.welcome();
            window.show();
            window.offerRecovery();
        } else {
            window.show(files);
        }
    }

    /// What is on its way to the disk arrives there.
    @Override
    public void stop() throws InterruptedException {
        background.shutdownNow();
        writer.shutdown();
        if (!writer.awaitTermination(5, TimeUnit.SECONDS)) {
            System.getLogger(DesignerApplication.class.getName()).log(System.Logger.Level.WARNING, "Could not finish writing a recovery file");
        }
    }
}
