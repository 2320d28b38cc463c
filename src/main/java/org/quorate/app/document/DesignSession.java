package org.quorate.app.document;

import java.time.InstantSource;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.util.Subscription;
import org.quorate.analysis.Facts;
import org.quorate.analysis.effective.Observed;
import org.quorate.cib.XmlElement;
import org.quorate.compose.consequences.Consequences;
import org.quorate.compose.consequences.RefusedEdit;
import org.quorate.compose.services.AgentChange;
import org.quorate.designfile.FollowingDevices;
import org.quorate.model.Design;
import org.quorate.model.Diagram;
import org.quorate.model.ElementId;
import org.quorate.model.Limits;
import org.quorate.model.Topology;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Edit;
import org.quorate.model.edit.EditPath;
import org.quorate.model.edit.History;
import org.quorate.simulate.Status;

/// The design that a window edits: one cell, one kind of event. Belongs to the JavaFX thread.
///
/// [#commit], [#restore], [#amend], [#undo], [#redo] and [#replace] are the only ways to change it. They refuse to run inside a listener: a
/// change that causes a change would make undo take back half of what the user did.
public final class DesignSession {

    private final InstantSource clock;
    private final List<DesignListener> listeners = new CopyOnWriteArrayList<>();
    private final List<Runnable> savedListeners = new CopyOnWriteArrayList<>();
    private final List<Runnable> replacedListeners = new CopyOnWriteArrayList<>();
    private final List<Runnable> unchangedListeners = new CopyOnWriteArrayList<>();
    private final Map<Design, Design> amendments = new IdentityHashMap<>();
    private final RecentFacts recent = new RecentFacts();
    private FollowingDevices devices = FollowingDevices.NONE;
    private Function<Design, Map<String, String>> ownAgents = _ -> Map.of();
    private Consumer<String> sayAssumed = _ -> { };
    private Consumer<String> sayRemoved = _ -> { };
    private Consumer<String> sayRefused = _ -> { };
    private History history;
    private Meaning meaning;
    private long revision;
    private boolean telling;
    private boolean savedKnown;
    private Optional<XmlElement> status = Optional.empty();
    private boolean startsFresh;
    /// the design after the latest opening or import
    private Design read;

    public DesignSession(Design opened, InstantSource clock) {
        read = opened;
        this.history = new History(opened);
        this.clock = clock;
        this.meaning = new Meaning(opened, recent.of(opened.topology(), opened.topology().ownAgents(), Optional.empty()));
    }

    public Design design() {
        return history.present();
    }

    /// The present design with its facts; the same object until something else than the picture changes.
    public Meaning meaning() {
        Optional<Observed> seen = chosenStatus();
        boolean isSeenSo = meaning.facts().observed().equals(seen);
        if (!meaning.holdsFor(design()) || !isSeenSo) {
            meaning = new Meaning(design(), recent.of(design().topology(), ownAgents.apply(design()), seen));
        }
        return meaning;
    }

    /// Sets the source of the user's descriptions of agents. The facts have them, and the design does not.
    public void describeAgents(Function<Design, Map<String, String>> source) {
        ownAgents = source;
    }

    /// Reads the descriptions of agents again, and tells the listeners if they have changed.
    public void refreshAgents() {
        Map<String, String> agents = ownAgents.apply(design());
        if (!meaning().ownAgents().equals(agents)) {
            meaning = new Meaning(design(), recent.of(design().topology(), agents, chosenStatus()));
            revision++;
            tell(design());
        }
    }

    /// The facts of the present topology, computed once for all who ask.
    public Facts facts() {
        return meaning().facts();
    }

    /// The present facts, and those of earlier topologies that are still kept.
    public List<Facts> recentFacts() {
        return Stream.concat(Stream.of(facts()), recent.all().stream()).distinct().toList();
    }

    /// Grows with each change, also with undo and redo.
    public long revision() {
        return revision;
    }

    /// Applies an edit and its [Consequences] as one step.
    ///
    /// @return whether the edit changed something
    /// @throws IllegalStateException when called from a listener
    public boolean commit(Edit edit) {
        boolean changed = applyWithConsequences(edit);
        if (!changed) {
            unchangedListeners.forEach(Runnable::run);
        }
        return changed;
    }

    /// Returns the path that [#commit] takes. Background work may use it to try an edit.
    public EditPath editPath() {
        return Consequences.path(this::isNew, edit -> devices.with(edit));
    }

    /// Adds a listener for commits that were refused or had no effect, after which a field may show a value that the design lacks.
    public void listenUnchanged(Runnable listener) {
        unchangedListeners.add(listener);
    }

    private boolean applyWithConsequences(Edit edit) {
        try {
            return apply(editPath().completed(edit, design()));
        } catch (RefusedEdit refused) {
            refuse("Nothing was changed. " + refused.getMessage());
            return false;
        }
    }

    /// Applies an edit that takes its values from another version of the design. They already agree with each other.
    public boolean restore(Edit edit) {
        return apply(devices.with(edit));
    }

    private boolean apply(Edit edit) {
        Topology before = design().topology();
        boolean changed = change(() -> history.commit(edit, clock.instant(), this::isWithinLimits));
        Assumed.said(edit.assumed()).filter(_ -> changed).ifPresent(sayAssumed);
        if (design().topology() != before) {
            AgentChange.removed(before, design().topology()).ifPresent(sayRemoved);
        }
        return changed;
    }

    /// Replaces the diagram as part of the last step.
    public void amend(Diagram diagram) {
        if (!diagram.equals(design().diagram())) {
            change(() -> {
                Design amended = design().withDiagram(diagram);
                amendments.put(design(), amended);
                history.amend(amended);
                return true;
            });
        }
    }

    /// Whether a design is the present one, apart from the positions that saving has added.
    public boolean isAt(Design step) {
        return design() == step || amendments.get(step) == design();
    }

    /// A design that exceeds a limit could be neither checked nor opened again.
    private boolean isWithinLimits(Design edited) {
        List<Limits.Excess> excesses = edited.topology() == design().topology() ? List.of() : Limits.exceededBy(edited.topology());
        excesses.stream().findFirst().ifPresent(excess -> sayRefused.accept("Nothing was changed. " + excess.message()));
        return excesses.isEmpty();
    }

    /// Tells the user why nothing was changed.
    public void refuse(String reason) {
        sayRefused.accept(reason);
    }

    /// Sets the receiver of the reason why an edit is refused.
    public void sayRefused(Consumer<String> say) {
        sayRefused = say;
    }

    /// Sets the receiver of the sentence about parameters that a change of agent has removed.
    public void sayRemoved(Consumer<String> say) {
        sayRemoved = say;
    }

    /// Takes back the last step; nothing happens when there is none.
    public void undo() {
        change(() -> {
            history.undo();
            return true;
        });
    }

    public void redo() {
        change(() -> {
            history.redo();
            return true;
        });
    }

    /// Sets the fence devices that the file of the design derives from its hosts.
    public void follow(FollowingDevices ofFile) {
        devices = ofFile;
    }

    /// Says who hears what an edit has assumed, in whole sentences.
    public void sayAssumed(Consumer<String> say) {
        sayAssumed = say;
    }

    /// Puts another design and its cluster status in the place of this one, with a history of its own.
    ///
    /// @param saved what was saved last; empty: nothing was, or it is not known
    public void replace(Design opened, Optional<Design> saved, Optional<XmlElement> now) {
        change(() -> {
            boolean isAnother = opened.topology() != design().topology();
            status = now;
            startsFresh = false;
            read = opened;
            amendments.clear();
            recent.clear();
            history = new History(opened, saved.orElse(Design.EMPTY));
            savedKnown = saved.isPresent();
            if (isAnother) {
                replacedListeners.forEach(Runnable::run);
            }
            return true;
        });
        tellSaved();
    }

    /// How the cluster of the design stood when it was read: a CIB with nothing but its status.
    public Optional<XmlElement> status() {
        return status;
    }

    /// Says how the cluster stands. It is kept until there is another design, and in no file.
    public void stands(XmlElement now) {
        status = Optional.of(now);
        useStatus(true);
    }

    /// Whether all views show the imported status, and not a fresh start.
    public boolean usesStatus() {
        return chosenStatus().isPresent();
    }

    private Optional<Observed> chosenStatus() {
        return status.filter(_ -> !startsFresh).map(cib -> new Status(cib, false, design().topology() != read.topology()));
    }

    public void useStatus(boolean uses) {
        startsFresh = !uses;
        revision++;
        tell(design());
    }

    /// Says that the present design is the one in the file.
    public void markSaved() {
        markSaved(design());
    }

    /// Says which design is the one in the file.
    public void markSaved(Design inFile) {
        history.markSaved(inFile);
        savedKnown = true;
        tellSaved();
    }

    /// Records that the present design can be created again, so that only later edits count as unsaved. It is still in no file.
    public void markReproducible() {
        history.markSaved(design());
        tellSaved();
    }

    /// Says whether the file has ceased to hold what was saved.
    public void markLost(boolean lost) {
        history.markLost(lost);
        tellSaved();
    }

    /// The names of the steps since the last save, the oldest first.
    public List<String> unsavedSteps() {
        return history.unsavedLabels();
    }

    /// The design that was last saved or opened; empty: there is none, or it is not known.
    public Optional<Design> saved() {
        return Optional.of(history.saved()).filter(_ -> savedKnown);
    }

    /// Records that the present design has objects that were imported.
    public void markImported() {
        read = design();
    }

    /// Whether an object was created in this window since the design was last opened, imported or saved.
    public boolean isNew(ElementId id) {
        return read.topology().find(id).isEmpty() && history.saved().topology().find(id).isEmpty();
    }

    public boolean isUnsaved() {
        return history.isUnsaved();
    }

    /// Whether nothing has been done with the design since it was opened.
    public boolean isUntouched() {
        return undoLabel().isEmpty() && redoLabel().isEmpty();
    }

    public Optional<String> undoLabel() {
        return history.undoLabel();
    }

    public Optional<String> redoLabel() {
        return history.redoLabel();
    }

    /// The names of the steps that can be taken back, the oldest first.
    public List<String> steps() {
        return history.labels();
    }

    /// The present design and those that undo leads to, the latest first.
    public Stream<Design> wayBack() {
        return history.wayBack();
    }

    /// The names of the steps that can be made again, the next one first.
    public List<String> undoneSteps() {
        return history.undoneLabels();
    }

    public Subscription listen(DesignListener listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /// Hears when another design is opened or the design is closed, before any [DesignListener] does. The listener only drops results.
    public void listenReplaced(Runnable listener) {
        replacedListeners.add(listener);
    }

    /// Hears when the design becomes the one in the file by saving or opening.
    public Subscription listenSaved(Runnable listener) {
        savedListeners.add(listener);
        return () -> savedListeners.remove(listener);
    }

    private boolean change(java.util.function.BooleanSupplier action) {
        if (telling) {
            throw new IllegalStateException("a listener must not change the design");
        }
        Design before = design();
        boolean changed = action.getAsBoolean() && design() != before;
        if (changed) {
            revision++;
            tell(before);
        }
        return changed;
    }

    private void tell(Design before) {
        telling = true;
        try {
            listeners.forEach(listener -> listener.changed(before, design()));
        } finally {
            telling = false;
        }
    }

    private void tellSaved() {
        savedListeners.forEach(Runnable::run);
    }
}
