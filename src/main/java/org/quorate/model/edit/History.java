package org.quorate.model.edit;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.model.Design;

/// The present design and the way that led to it. Not safe for several threads: it belongs to one document.
///
/// Steps hold designs, which share what did not change, so a long history costs little.
public final class History {

    private static final Duration MERGE_WITHIN = Duration.ofSeconds(1);
    private static final int LIMIT = 1000;

    private record Step(String label, Optional<String> mergeKey, Design before, Design after, Instant at) {
    }

    private final Deque<Step> done = new ArrayDeque<>();
    private final Deque<Step> undone = new ArrayDeque<>();
    private Design present;
    private Design saved;
    /// the design of this history that is nearest to the saved one, and the steps that lead from that to it
    private Design nearest;
    private List<String> toNearest = List.of();
    private boolean lost;

    public History(Design opened) {
        this(opened, opened);
    }

    /// @param saved what its file holds
    public History(Design opened, Design saved) {
        present = opened;
        this.saved = saved;
        nearest = opened;
    }

    public Design present() {
        return present;
    }

    /// Applies the edit. An edit that changes nothing leaves no step.
    ///
    /// @param now decides with the merge key whether the edit joins the step before it
    /// @param accepted nothing happens unless it accepts the result
    /// @return whether something changed
    public boolean commit(Edit edit, Instant now, Predicate<Design> accepted) {
        Design after = edit.apply(present);
        if (after.equals(present) || !accepted.test(after)) {
            return false;
        }
        if (undone.stream().anyMatch(step -> step.after() == nearest)) {
            toNearest = unsavedLabels();
            nearest = present;
        }
        Step last = done.peekLast();
        boolean joins = last != null && edit.mergeKey().isPresent() && edit.mergeKey().equals(last.mergeKey())
                && last.after() != nearest && Duration.between(last.at(), now).compareTo(MERGE_WITHIN) <= 0;
        if (joins) {
            done.removeLast();
        }
        done.addLast(new Step(edit.label(), edit.mergeKey(), joins ? last.before() : present, after, now));
        if (done.size() > LIMIT) {
            done.removeFirst();
        }
        undone.clear();
        present = after;
        return true;
    }

    /// Replaces the present design without adding a step. Undo and redo still lead to the same designs.
    public void amend(Design amended) {
        Step last = done.pollLast();
        if (last != null) {
            done.addLast(new Step(last.label(), last.mergeKey(), last.before(), amended, last.at()));
        }
        Step next = undone.pollLast();
        if (next != null) {
            undone.addLast(new Step(next.label(), next.mergeKey(), amended, next.after(), next.at()));
        }
        if (nearest == present) {
            nearest = amended;
        }
        present = amended;
    }

    /// @return the name of the step that is taken back next
    public Optional<String> undoLabel() {
        return Optional.ofNullable(done.peekLast()).map(Step::label);
    }

    public Optional<String> redoLabel() {
        return Optional.ofNullable(undone.peekLast()).map(Step::label);
    }

    /// Goes back one step; nothing happens when there is none.
    public void undo() {
        Step step = done.pollLast();
        if (step != null) {
            undone.addLast(step);
            present = step.before();
        }
    }

    public void redo() {
        Step step = undone.pollLast();
        if (step != null) {
            done.addLast(step);
            present = step.after();
        }
    }

    /// The names of the steps that can be taken back, the oldest first.
    public List<String> labels() {
        List<String> labels = new ArrayList<>();
        done.forEach(step -> labels.add(step.label()));
        return labels;
    }

    /// The present design and those that undo leads to, the latest first.
    public Stream<Design> wayBack() {
        return Stream.concat(Stream.of(present), done.reversed().stream().map(Step::before));
    }

    /// The names of the steps that can be made again, the next one first.
    public List<String> undoneLabels() {
        List<String> labels = new ArrayList<>();
        undone.descendingIterator().forEachRemaining(step -> labels.add(step.label()));
        return labels;
    }

    /// The same for any design.
    public void markSaved(Design inFile) {
        saved = inFile;
        lost = false;
        if (Stream.concat(wayBack(), undone.stream().map(Step::after)).anyMatch(design -> design == inFile)) {
            nearest = inFile;
            toNearest = List.of();
        }
    }

    /// Says whether the file has ceased to hold what was saved, so that every design counts as unsaved.
    public void markLost(boolean now) {
        lost = now;
    }

    /// The names of the steps that lead from the saved design to the present one, the oldest first.
    public List<String> unsavedLabels() {
        List<String> labels = new ArrayList<>();
        for (Step step : undone) {
            if (step.after() == nearest || !labels.isEmpty()) {
                labels.add("Undo " + step.label());
            }
        }
        if (labels.isEmpty()) {
            done.reversed().stream().takeWhile(step -> step.after() != nearest).forEach(step -> labels.addFirst(step.label()));
        }
        labels.addAll(0, toNearest);
        return labels;
    }

    /// What is in the file.
    public Design saved() {
        return saved;
    }

    /// Whether the present design differs from the one in the file.
    public boolean isUnsaved() {
        return lost || present != saved && !present.equals(saved);
    }
}
