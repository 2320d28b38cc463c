package org.quorate.app.files;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.application.Platform;
import org.quorate.app.widget.control.Repeating;

/// Looks every two seconds whether somebody else changed the file, or has it open in another window. Tells once for each change.
public final class DiskWatch {

    private final DesignStore store;
    private final OpenFiles openFiles;
    private final Runnable changed;
    private final Consumer<Boolean> gone;
    private final Consumer<Boolean> shared;
    private final String window = Run.freshName();
    private final Repeating watch = new Repeating(Duration.ofSeconds(2), this::look);
    /// the changed file that has been told of
    private Optional<FileState> told = Optional.empty();
    private boolean toldGone;
    private boolean overruled;
    private boolean toldShared;

    /// @param changed hears that the file is another one
    /// @param gone    hears that it is not there any more, or is back as it was
    /// @param shared  hears whether another window has it open too
    public DiskWatch(DesignStore store, OpenFiles openFiles, Runnable changed, Consumer<Boolean> gone, Consumer<Boolean> shared) {
        this.store = store;
        this.openFiles = openFiles;
        this.changed = changed;
        this.gone = gone;
        this.shared = shared;
        store.listen(() -> {
            told = Optional.empty();
            toldGone = false;
            overruled = false;
            store.path().ifPresentOrElse(file -> openFiles.opened(window, file), () -> openFiles.closed(window));
            lookBeside();
            if (watch.isOn() && store.isChangedOnDisk()) {
                Platform.runLater(this::look);
            }
        });
    }

    public void start() {
        watch.start();
    }

    public void stop() {
        watch.stop();
        openFiles.closed(window);
    }

    private void look() {
        if (store.isGone() != toldGone) {
            toldGone = !toldGone;
            gone.accept(toldGone);
        }
        Optional<FileState> other = store.isChangedOnDisk() ? store.path().flatMap(FileState::of) : Optional.empty();
        if (other.isPresent() && told.filter(other.get()::hasContentOf).isEmpty()) {
            changed.run();
        }
        if (other.isEmpty()) {
            told.ifPresent(this::lookBack);
        }
        told = other;
        lookBeside();
    }

    /// A change that was told of is none any more: the user keeps another version, or the file is as it was.
    private void lookBack(FileState changedTo) {
        Optional<FileState> now = store.path().flatMap(FileState::of);
        overruled |= now.filter(changedTo::hasContentOf).isPresent();
        if (now.isPresent() && !overruled) {
            gone.accept(false);
        }
    }

    private void lookBeside() {
        boolean beside = store.path().filter(file -> openFiles.isOpenBeside(window, file)).isPresent();
        if (beside != toldShared) {
            toldShared = beside;
            shared.accept(beside);
        }
    }
}
