package org.quorate.app.files.recovery;

import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.animation.Animation;
import javafx.animation.PauseTransition;
import javafx.util.Duration;
import org.quorate.app.document.DesignSession;
import org.quorate.app.files.DesignStore;
import org.quorate.app.files.FileState;
import org.quorate.app.files.Run;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.model.Design;
import org.quorate.model.edit.Edit;

/// Keeps a side file with the edits that are not saved, written in the background soon after a change, and gone
/// when they are saved. Belongs to the JavaFX thread.
public final class Autosave {

    private static final Duration WITHIN = Duration.millis(500);
    private static final int PATIENCE = 2;

    private final DesignSession session;
    private final DesignStore store;
    private final RecoveryFolder folder;
    private final Executor writer;
    private final InstantSource clock;
    private final PauseTransition soon = new PauseTransition(WITHIN);
    private Supplier<Optional<Edit>> unpasted = Optional::empty;
    /// the steps of an earlier run that were restored and are not saved yet
    private List<String> restored = List.of();
    private Map.Entry<Design, String> printed = Map.entry(Design.EMPTY, "");
    private String adopted = "";
    private String id = Run.freshName();

    /// @param writer runs one job after the other, in the background
    public Autosave(DesignSession session, DesignStore store, RecoveryFolder folder, Executor writer, InstantSource clock) {
        this.session = session;
        this.store = store;
        this.folder = folder;
        this.writer = writer;
        this.clock = clock;
        soon.setOnFinished(_ -> write());
        session.listen((_, _) -> begin());
        session.listenSaved(() -> {
            if (unpasted.get().isEmpty()) {
                forget();
            }
            begin();
        });
        store.listen(() -> restored = List.of());
        store.listenSaving(this::catchUp);
    }

    /// What is cut dies with the program's clipboard, so the side file has it in its place, also when the design was saved without it.
    ///
    /// @param cut puts back what waits to be pasted
    public void keepAlso(Supplier<Optional<Edit>> cut) {
        unpasted = cut;
    }

    /// Names the side file.
    public String id() {
        return id;
    }

    /// Goes on with the side file of an earlier run, so that the next save removes it.
    public void adopt(Leftover leftover) {
        id = leftover.id();
        adopted = id;
        restored = leftover.changes();
    }

    boolean hasAdopted(Leftover leftover) {
        return adopted.equals(leftover.id()) && adopted.equals(id);
    }

    /// Removes the side file: the edits are saved, or the user let them go.
    public void forget() {
        soon.stop();
        String old = id;
        id = Run.freshName();
        write(() -> folder.delete(old));
    }

    private void begin() {
        if (soon.getStatus() != Animation.Status.RUNNING) {
            soon.playFromStart();
        }
    }

    private CompletableFuture<Void> write() {
        soon.stop();
        Optional<Edit> back = unpasted.get();
        if (!session.isUnsaved() && back.isEmpty()) {
            forget();
            return CompletableFuture.completedFuture(null);
        }
        Design design = session.design();
        List<String> changes = Stream.of(restored, session.unsavedSteps(), back.map(Edit::label).stream().toList()).flatMap(List::stream).toList();
        Optional<Path> file = store.path();
        Optional<FileState> base = store.present().state();
        String text = store.present().comments().text();
        String name = id;
        Optional<Design> saved = session.saved();
        return write(() -> folder.write(name, file, base, clock.instant(), changes, back.map(edit -> edit.apply(design)).orElse(design), text,
                saved.filter(_ -> base.filter(state -> state.held(text)).isEmpty()).map(this::printed).orElse("")));
    }

    /// Once for each save, on the writer's thread.
    private String printed(Design saved) {
        if (printed.getKey() != saved) {
            printed = Map.entry(saved, DesignText.print(saved, Comments.NONE));
        }
        return printed.getValue();
    }

    /// A program that ends between a save and the removal of the side file must not leave older edits there than were saved.
    private void catchUp() {
        write().completeOnTimeout(null, PATIENCE, TimeUnit.SECONDS).join();
    }

    private interface Writing {
        void run() throws IOException;
    }

    /// A recovery file that cannot be written must not disturb the work that it is for.
    private CompletableFuture<Void> write(Writing writing) {
        return CompletableFuture.runAsync(() -> {
            try {
                writing.run();
            } catch (IOException failed) {
                System.getLogger(Autosave.class.getName()).log(System.Logger.Level.WARNING, "Could not write the recovery file: " + failed.getMessage());
            }
        }, writer);
    }
}
