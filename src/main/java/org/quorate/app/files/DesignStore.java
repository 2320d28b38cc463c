package org.quorate.app.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import javafx.util.Subscription;
import org.quorate.app.document.DesignSession;
import org.quorate.designfile.DesignFile;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.FollowingDevices;
import org.quorate.designfile.yaml.Comments;
import org.quorate.model.Design;
import org.quorate.model.edit.Edit;

/// Where the design of a session is kept: its file, the comments of that file, and what the file looked like when it was
/// last read or written. Belongs to the JavaFX thread.
public final class DesignStore {

    private final DesignSession session;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private final List<Runnable> savingListeners = new CopyOnWriteArrayList<>();
    private volatile Optional<Path> path = Optional.empty();
    private volatile Comments comments = Comments.NONE;
    private FollowingDevices devices = FollowingDevices.NONE;
    private Optional<FileState> state = Optional.empty();
    private Optional<Found> found = Optional.empty();

    public DesignStore(DesignSession session) {
        this.session = session;
    }

    /// The file of the design; empty: it has none yet. Any thread may ask.
    public Optional<Path> path() {
        return path;
    }

    /// What the window calls the design: the file's name.
    public String name() {
        return path.map(file -> file.getFileName().toString()).orElse("Untitled");
    }

    /// Where files beside the design's are proposed, or beside those that it was imported from; empty: it has none yet.
    public Optional<Path> folder() {
        return path.map(file -> file.toAbsolutePath().getParent()).or(() -> found.flatMap(Found::folder));
    }

    /// A name for such a file: `shop-review.html` beside `shop.yaml`.
    public String nameBeside(String ending) {
        String title = session.design().title().strip().replaceAll("[^A-Za-z0-9._-]+", "-").replaceAll("^-+|-+$", "");
        return (path.isPresent() ? name().replaceFirst("\\.[^.]*$", "") : title.isEmpty() ? "cluster" : title) + ending;
    }

    /// The cluster that was imported as this design, or into it. It is remembered while the design is open.
    public Optional<Found> found() {
        return found;
    }

    /// Remembers a cluster, and how it stood.
    void find(Found cluster) {
        found = Optional.of(found.map(cluster::after).orElse(cluster));
        cluster.last().status().ifPresent(session::stands);
    }

    /// Whether a design is the present one, and not in its file.
    boolean isUnsaved(Design design) {
        return design == session.design() && session.isUnsaved();
    }

    /// Puts what was read in the place of the present design.
    public void open(Opened opened) {
        open(opened, opened.design(), opened.path().map(_ -> opened.design()));
    }

    /// The same with edits that are not in the file; undo does not reach behind them.
    ///
    /// @param saved what they began with; empty: that is not known
    public void open(Opened opened, Design edited, Optional<Design> saved) {
        // the same file, read again
        found = found.filter(_ -> path.isPresent() && path.equals(opened.path()));
        path = opened.path();
        comments = opened.comments();
        state = opened.state();
        devices = opened.devices();
        session.completeEdits(devices::with);
        found = opened.found().or(() -> found);
        session.replace(edited, saved, found.flatMap(Found::status));
        listeners.forEach(Runnable::run);
    }

    /// A new design without a file.
    public void begin(Design design) {
        open(Opened.fresh(design, List.of()));
    }

    /// Writes the present design and makes the file its own.
    ///
    /// @throws IOException with a sentence for users; file and session are as they were
    public void save(Path file) throws IOException {
        savingListeners.forEach(Runnable::run);
        DesignFile.write(file, session.design(), comments);
        path = Optional.of(file);
        state = FileState.of(file);
        session.markSaved();
        listeners.forEach(Runnable::run);
    }

    /// Writes the present design to another file and stays with its own.
    public void saveCopy(Path file) throws IOException {
        DesignFile.write(file, session.design(), comments);
    }

    /// The present design as a file of its own would hold it.
    public String text() {
        return text(session.design());
    }

    /// The same for another state of the design. Any thread may ask.
    public String text(Design design) {
        return DesignText.write(design, comments);
    }

    /// What would be in the file if it were saved now.
    public Opened present() {
        return new Opened(session.design(), path, state, comments, devices, List.of());
    }

    /// Whether the file holds something else than when it was last read or written.
    public boolean isChangedOnDisk() {
        if (path.isEmpty() || state.isEmpty()) {
            return false;
        }
        Optional<FileState> now = FileState.of(path.get());
        boolean changed = now.isPresent() && !now.get().hasContentOf(state.get());
        state = changed ? state : now.or(() -> state);
        return changed;
    }

    /// Brings together the edits here and those in the file. It takes time, and any thread may ask what is returned.
    public Supplier<Optional<BothChanges>> bothChanges() {
        Opened mine = present();
        Optional<Design> saved = session.saved();
        return () -> saved.flatMap(base -> BothChanges.of(base, mine));
    }

    /// Takes both as one step, and the file as it is now for known.
    void take(BothChanges both) {
        // the devices that follow from the hosts have done so
        session.completeEdits(UnaryOperator.identity());
        session.commit(Edit.of("Merge the changes on disk", _ -> both.merged().design()));
        comments = both.merged().comments();
        devices = both.merged().followingDevices();
        session.completeEdits(devices::with);
        state = both.theirs().state();
        session.markSaved(both.theirs().design());
        listeners.forEach(Runnable::run);
    }

    /// Whether the file has been deleted or moved.
    public boolean isGone() {
        return path.filter(Files::notExists).isPresent();
    }

    /// Takes the file as it is now for known; it does not hold the design then.
    public void accept() {
        state = path.flatMap(FileState::of);
        session.markLost(true);
    }

    /// Hears that the design is about to be saved.
    public Subscription listenSaving(Runnable listener) {
        savingListeners.add(listener);
        return () -> savingListeners.remove(listener);
    }

    /// Hears when the design gets another file, or is saved.
    public Subscription listen(Runnable listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }
}
