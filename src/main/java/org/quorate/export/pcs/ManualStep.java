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
public record ManualStep(Moment moment, String text, Optional<ElementId> element, Optional<Hardware> hardware, boolean isOfStop) {

    /// When a step is due, in relation to all functions of the script.
    public enum Moment {
        BEFORE, BETWEEN, AFTER
    }

    /// @param action the start of the text, without the procedure and without a full stop
    /// @param causesOutage whether equipment is disconnected or powered off meanwhile
    public record Hardware(String action, List<HardwareChange> changes, boolean causesOutage) {}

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
        return new ManualStep(other, text, element, hardware, isOfStop);
    }

    ManualStep inStop() {
        return new ManualStep(moment, text, element, hardware, true);
    }

    ManualStep about(ElementId subject) {
        return new ManualStep(moment, text, Optional.of(subject), hardware, isOfStop);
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
