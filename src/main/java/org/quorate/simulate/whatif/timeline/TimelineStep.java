package org.quorate.simulate.whatif.timeline;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.analysis.work.Lazy;
import org.quorate.model.ElementId;
import org.quorate.simulate.schedule.Action;

/// One step of what happens, with an estimate of when it begins and is done.
///
/// @param lane     whose step it is: steps of one lane follow each other
/// @param begin    ms after the events, when all goes as it mostly does; at most `typical`
/// @param typical  ms after the events, when it is done and all goes as it mostly does
/// @param bound    ms after the events at worst: the limits of the design's own timeouts
/// @param elements whom it is about
/// @param words    written when they are first read. A search reads only the times
/// @param isPartial whether the typical time lacks the recovery of a database that this step waits for; see [Downtime]
/// @param actions   the resource actions that the step shows. A node that connects is the start of its connection
public record TimelineStep(Kind kind, Lane lane, Ending ending, long begin, long typical, long bound, List<ElementId> elements,
        Supplier<Words> words, boolean isPartial, List<Action> actions) {

    /// @param label     what it is, in a few words
    /// @param text      what has happened by then, as a sentence
    /// @param origin    where the time comes from; empty: it takes none
    /// @param milestone its line in a short timeline, without a full stop; empty: it is a detail
    /// @param change    what a caption says
    public record Words(String label, String text, String origin, Optional<String> milestone, StepChange change) {

        Words(String label, String text, String origin) {
            this(label, text, origin, Optional.empty(), new StepChange(List.of(), text));
        }

        Words withMilestone(String line) {
            return new Words(label, text, origin, Optional.of(line), change);
        }

        Words withCaption(String sentence) {
            return withChange(new StepChange(List.of(), sentence));
        }

        Words withPlural(String pattern) {
            return withChange(new StepChange(List.of(), text, Optional.of(new StepChange.Plural(pattern, ""))));
        }

        Words withChange(StepChange told) {
            return new Words(label, text, origin, milestone, told);
        }
    }

    public TimelineStep {
        elements = List.copyOf(elements);
        words = words instanceof Lazy<Words> ? words : new Lazy<>(words);
    }

    public TimelineStep(Kind kind, Lane lane, Ending ending, long begin, long typical, long bound, String label, String text, List<ElementId> elements, String origin) {
        this(kind, lane, ending, begin, typical, bound, elements, () -> new Words(label, text, origin));
    }

    public TimelineStep(Kind kind, Lane lane, Ending ending, long begin, long typical, long bound, List<ElementId> elements,
            Supplier<Words> words) {
        this(kind, lane, ending, begin, typical, bound, elements, words, false, List.of());
    }

    TimelineStep withPartial(boolean lacksTime) {
        return new TimelineStep(kind, lane, ending, begin, typical, bound, elements, words, lacksTime, actions);
    }

    /// Returns the typical time for a table, as [Downtime#brief] does.
    public String brief() {
        return new Downtime(typical, bound, isPartial).brief();
    }

    /// Whether it shows the fencing of guest nodes, which needs no fence device of its own.
    public boolean isGuestFencing() {
        return kind == Kind.FENCING && lane.subject() == Lane.Subject.GUESTS;
    }

    public String label() {
        return words.get().label();
    }

    public String text() {
        return words.get().text();
    }

    public StepChange change() {
        return words.get().change();
    }

    public String origin() {
        return words.get().origin();
    }

    public Optional<String> milestone() {
        return words.get().milestone();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof TimelineStep step && values().equals(step.values()) && words.get().equals(step.words.get());
    }

    @Override
    public int hashCode() {
        return values().hashCode();
    }

    @Override
    public String toString() {
        return values() + " " + words.get();
    }

    private List<Object> values() {
        return List.of(kind, lane, ending, begin, typical, bound, elements, isPartial, actions);
    }

    When end() {
        return new When(typical, bound);
    }

    TimelineStep asMilestone(String line) {
        return new TimelineStep(kind, lane, ending, begin, typical, bound, elements, () -> words.get().withMilestone(line), isPartial,
                actions);
    }

    /// What kind of step it is. Only clients notice a step of the kind `CLIENTS`; the cluster can be stable before it ends.
    public enum Kind { EVENT, DETECTION, QUORUM, PLAN, FENCING, MACHINES, CONNECTION, SERVICES, STOP, LOSS, CLIENTS, RECONNECTION }

    /// How a step comes out.
    public enum Ending {
        /// it is done
        DONE,
        /// it has failed, and something else is tried
        IN_VAIN,
        /// it has come to pass, and stays so until somebody does something about it
        OPEN
    }
}
