package org.quorate.export.pcs;

import java.util.Optional;
import org.quorate.model.ElementId;

/// Work that belongs to a change and that the change script cannot do.
///
/// @param text    an imperative
/// @param element what it is about; empty: the cluster as a whole
record ManualStep(Moment moment, String text, Optional<ElementId> element) {

    /// When a step is due, in relation to all functions of the script.
    enum Moment {
        BEFORE, AFTER
    }

    static ManualStep before(String text) {
        return new ManualStep(Moment.BEFORE, text, Optional.empty());
    }

    static ManualStep after(String text) {
        return new ManualStep(Moment.AFTER, text, Optional.empty());
    }

    ManualStep about(ElementId subject) {
        return new ManualStep(moment, text, Optional.of(subject));
    }
}
