package org.quorate.export.pcs;

import java.util.List;
import java.util.Optional;
import org.quorate.export.change.HardwareChange;
import org.quorate.model.ElementId;

/// Work that belongs to a change and that the change script cannot do.
///
/// @param text     an imperative
/// @param element  what it is about; empty: the cluster as a whole
/// @param hardware empty unless it is work in the machine room
/// @param isOfStop whether it belongs to a stop of the whole cluster, and is safe only in its place among the other steps
/// @param caution  its harm or condition as a sentence, for a list that names only its procedure
public record ManualStep(Moment moment, String text, Optional<ElementId> element, Optional<Hardware> hardware, boolean isOfStop,
        Optional<Procedure> procedure, Optional<String> caution) {

    /// When a step is due, in relation to all functions of the script.
    public enum Moment {
        BEFORE, BETWEEN, AFTER
    }

    /// @param action the start of the text, without the procedure and without a full stop
    /// @param causesOutage whether equipment is disconnected or powered off meanwhile
    /// @param hasDetails whether the text says more than the action
    public record Hardware(String action, List<HardwareChange> changes, boolean causesOutage, boolean hasDetails) {}

    ManualStep(Moment moment, String text, Optional<ElementId> element, Optional<Hardware> hardware, boolean isOfStop) {
        this(moment, text, element, hardware, isOfStop, Optional.empty(), Optional.empty());
    }

    ManualStep(Moment moment, String text, Optional<ElementId> element) {
        this(moment, text, element, Optional.empty(), false);
    }

    static ManualStep before(String text) {
        return new ManualStep(Moment.BEFORE, text, Optional.empty());
    }

    static ManualStep after(String text) {
        return new ManualStep(Moment.AFTER, text, Optional.empty());
    }

    ManualStep at(Moment other) {
        return new ManualStep(other, text, element, hardware, isOfStop, procedure, caution);
    }

    ManualStep inStop() {
        return new ManualStep(moment, text, element, hardware, true, procedure, caution);
    }

    ManualStep about(ElementId subject) {
        return new ManualStep(moment, text, Optional.of(subject), hardware, isOfStop, procedure, caution);
    }

    /// A step keeps the procedure that it already has.
    ManualStep partOf(Procedure whole) {
        return new ManualStep(moment, text, element, hardware, isOfStop, procedure.or(() -> Optional.of(whole)), caution);
    }

    ManualStep cautioning(String sentence) {
        return new ManualStep(moment, text, element, hardware, isOfStop, procedure, Optional.of(sentence));
    }

    /// Returns the text with its moment, for a list that does not show the script.
    public String timedText() {
        return switch (moment) {
            case BEFORE -> "Before the script: ";
            case BETWEEN -> "Between the script's functions: ";
            case AFTER -> "After the script: ";
        } + text;
    }
}
