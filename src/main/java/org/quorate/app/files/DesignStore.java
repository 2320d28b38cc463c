package org.quorate.app.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import javafx.util.Subscription;
import org.quorate.app.document.DesignSession;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.FollowingDevices;
import org.quorate.designfile.OutputFiles;
import org.quorate.designfile.Passwords;
import org.quorate.designfile.yaml.Comments;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.model.Topology;
import org.quorate.model.edit.Edit;
import org.quorate.profile.Places;

/// Where the design of a session is kept: its file, the comments of that file, and what the file looked like when it was
/// last read or written. Belongs to the JavaFX thread.
public final class DesignStore {

    private final DesignSession session;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private final List<Runnable> savingListeners = new CopyOnWriteArrayList<>();
    private final List<Runnable> switchListeners = new CopyOnWriteArrayList<>();
    private final List<Runnable> importListeners = new CopyOnWriteArrayList<>();
    private volatile Optional<Path> path = Optional.empty();
    private volatile Comments comments = Comments.NONE;
    private Optional<String> origin = Optional.empty();
    private Runnable positionSource = () -> { };
    private FollowingDevices devices = FollowingDevices.NONE;
    private Optional<FileState> state = Optional.empty();
    private Optional<Found> found = Optional.empty();
    private volatile Optional<Topology> openedCib = Optional.empty();
    private final List<Merge> merges = new ArrayList<>();
    private volatile Optional<Apart> apart = Optional.empty();
    private Optional<FileState> unreadable = Optional.empty();

    /// What the window knows of its file.
    private record Known(Optional<FileState> state, Design saved, Comments comments, FollowingDevices devices) {
    }

    /// A step that brought in the changes of somebody else. They are known only while it is not undone.
    ///
    /// @param with what was known when it was last undone
    private record Merge(Design before, Design after, Known without, Known with) {
    }

    private record Tried(Design mine, Optional<FileState> theirs) {
    }

    private record Apart(Tried tried, Optional<String> obstacle) {
    }

    public DesignStore(DesignSession session) {
        this.session = session;
        session.listen(this::followMerges);
    }

    /// The file of the design; empty: it has none yet. Any thread may ask.
    public Optional<Path> path() {
        return path;
    }

    /// What the window calls the design: the file's name, or the title of its sample or template.
    public String name() {
        return path.map(file -> file.getFileName().toString()).or(() -> origin).orElse("Untitled");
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

    /// The cluster that was imported as this design, or into it. [ImportMemory] restores it when the design is opened again.
    public Optional<Found> found() {
        return found;
    }

    /// Whether a design is still the CIB that was opened. The rules for design files then do not apply, as in `check`.
    public boolean isUnchangedCib(Design design) {
        return openedCib.filter(cib -> cib.elements().equals(design.topology().elements())).isPresent();
    }

    /// Remembers a cluster, and how it stood.
    void find(Found cluster) {
        found = Optional.of(found.map(cluster::after).orElse(cluster));
        cluster.last().status().ifPresent(session::stands);
        importListeners.forEach(Runnable::run);
    }

    /// Restores the cluster of an earlier import. Its status may be old, so the views do not show it.
    void recall(Found cluster) {
        found = Optional.of(cluster);
        importListeners.forEach(Runnable::run);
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
        boolean isSameFile = path.isPresent() && path.equals(opened.path());
        found = found.filter(_ -> isSameFile);
        merges.clear();
        path = opened.path();
        origin = Optional.empty();
        comments = opened.comments();
        state = opened.state();
        devices = opened.devices();
        session.follow(devices);
        found = opened.found().or(() -> found);
        openedCib = opened.found().filter(cluster -> path.isEmpty() && cluster.last().hasCib()).map(_ -> opened.design().topology());
        boolean showsStatus = opened.found().isPresent() || session.status().isPresent();
        session.replace(edited, saved, found.filter(_ -> showsStatus).flatMap(Found::status));
        if (!isSameFile) {
            switchListeners.forEach(Runnable::run);
        }
        listeners.forEach(Runnable::run);
    }

    /// A new design without a file.
    public void begin(Design design) {
        open(Opened.fresh(design, List.of()));
    }

    /// Begins with a sample or template, which needs no saving until it is edited.
    public void beginWithSample(Opened sample) {
        open(sample);
        origin = Optional.of(sample.design().title().strip()).filter(title -> !title.isEmpty());
        session.markReproducible();
        listeners.forEach(Runnable::run);
    }

    /// Sets the action that adds the shown positions to the design.
    public void storePositionsBy(Runnable source) {
        positionSource = source;
    }

    /// Adds the shown positions to the design, so that its file opens with the same picture.
    void storePositions() {
        Design shown = session.design();
        positionSource.run();
        UnaryOperator<Design> amended = design -> design == shown ? session.design() : design;
        merges.replaceAll(merge -> new Merge(amended.apply(merge.before()), amended.apply(merge.after()), merge.without(), merge.with()));
    }

    /// Writes the present design and makes the file its own. Returns a message for the user if a numbered copy was kept.
    ///
    /// @throws IOException with a sentence for users; file and session are as they were
    public Optional<String> save(Path file) throws IOException {
        savingListeners.forEach(Runnable::run);
        Optional<String> kept = saveCopy(file);
        if (!isKeptIn(file)) {
            merges.clear();
        }
        path = Optional.of(file);
        state = FileState.of(file);
        session.markSaved();
        listeners.forEach(Runnable::run);
        return kept;
    }

    /// Whether this is the design's file, however it is spelled.
    boolean isKeptIn(Path file) {
        try {
            return path.isPresent() && Files.isSameFile(path.get(), file);
        } catch (IOException gone) {
            return false;
        }
    }

    /// Writes the present design to another file and stays with its own.
    public Optional<String> saveCopy(Path file) throws IOException {
        String text = text();
        try {
            DesignText.parse(file.toString(), text);
        } catch (UnusableFileException broken) {
            throw new IOException("%s was not saved because Quorate could not open it again: %s This is a bug in Quorate. Undo the edit that caused it and save again."
                    .formatted(file.getFileName(), broken.problems().getFirst().message()), broken);
        }
        Optional<FileState> read = state.filter(_ -> isKeptIn(file));
        OutputFiles files = Places.ofUser().outputFiles(Passwords.of(session.design()))
                .expecting(target -> read.isEmpty() || FileState.of(target).map(read.get()::hasContentOf).orElse(true));
        return files.saveDesign(file, text);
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
    public Supplier<MergeTrial> mergeTrial() {
        Opened mine = present();
        Optional<Design> saved = session.saved();
        return () -> {
            Tried tried = new Tried(mine.design(), mine.path().flatMap(FileState::of));
            MergeTrial trial = saved.map(base -> MergeTrial.of(base, mine)).orElse(MergeTrial.NOTHING);
            apart = Optional.of(new Apart(tried, trial.obstacle())).filter(_ -> trial.both().isEmpty());
            return trial;
        };
    }

    /// Whether there are edits here, and nothing is known that keeps them from going with those in the file. It takes no time.
    boolean mayMerge() {
        return session.saved().filter(base -> !base.equals(session.design())).isPresent() && !isUnreadable() && apartNow().isEmpty();
    }

    /// What is known to keep them apart, as a sentence. It takes no time.
    Optional<String> obstacle() {
        return apartNow().flatMap(Apart::obstacle);
    }

    private Optional<Apart> apartNow() {
        return apart.filter(known -> known.tried().equals(new Tried(session.design(), onDisk())));
    }

    /// Takes both as one step, and the file that they were made of for known.
    void take(BothChanges both) {
        Design before = session.design();
        Known without = known();
        Known with = new Known(both.theirs().state(), both.theirs().design(), both.merged().comments(), both.merged().followingDevices());
        // the devices that follow from the hosts have done so
        session.follow(FollowingDevices.NONE);
        if (session.restore(Edit.of("Merge changes from disk", _ -> both.merged().design()))) {
            session.markImported();
            merges.add(new Merge(before, session.design(), without, with));
        }
        know(with);
    }

    private void followMerges(Design from, Design to) {
        for (Merge merge : List.copyOf(merges)) {
            if (from == merge.after() && to == merge.before()) {
                merges.set(merges.indexOf(merge), new Merge(to, from, merge.without(), known()));
                know(merge.without());
            } else if (from == merge.before() && to == merge.after()) {
                // a file that was saved or overruled meanwhile stays known
                know(isChangedOnDisk() ? merge.with() : new Known(state, known().saved(), merge.with().comments(), merge.with().devices()));
            }
        }
    }

    private Known known() {
        return new Known(state, session.saved().orElse(Design.EMPTY), comments, devices);
    }

    private void know(Known known) {
        state = known.state();
        comments = known.comments();
        devices = known.devices();
        session.follow(devices);
        session.markSaved(known.saved());
        session.markLost(isGone() || isChangedOnDisk());
        listeners.forEach(Runnable::run);
    }

    /// What the file is like now; empty: there is none.
    public Optional<FileState> onDisk() {
        return path.flatMap(FileState::of);
    }

    /// Remembers that the file was no design when it was like this.
    public void markUnreadable(Optional<FileState> seen) {
        unreadable = seen;
    }

    boolean isUnreadable() {
        return unreadable.isPresent() && unreadable.equals(onDisk());
    }

    /// Whether the file has been deleted or moved.
    public boolean isGone() {
        return path.filter(Files::notExists).isPresent();
    }

    /// Takes the file as the user was told of it for known, and no later change; it does not hold the design then.
    public void accept(Optional<FileState> told) {
        state = told.or(() -> state);
        session.markLost(true);
    }

    /// Hears that the design is about to be saved.
    public Subscription listenSaving(Runnable listener) {
        savingListeners.add(listener);
        return () -> savingListeners.remove(listener);
    }

    /// Adds a listener for imports into the open design.
    public void listenImport(Runnable listener) {
        importListeners.add(listener);
    }

    /// Hears when another design is opened or begun, but not when the same file is read again.
    public Subscription listenSwitch(Runnable listener) {
        switchListeners.add(listener);
        return () -> switchListeners.remove(listener);
    }

    /// Hears when the design gets another file, or is saved.
    public Subscription listen(Runnable listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }
}
