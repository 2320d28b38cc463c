package org.quorate.simulate.prevention;

import java.util.Optional;
import java.util.function.UnaryOperator;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.edit.Edit;

/// A change that is worth a try.
///
/// @param edit    its label says what to do: `Give remote2 a watchdog`
/// @param element to look at; empty: the cluster as a whole
/// @param caveat  a sentence on what the change needs outside the design
record Candidate(Edit edit, Optional<ElementId> element, Effort effort, Optional<String> caveat) {

    Candidate(Edit edit, Optional<ElementId> element, Effort effort) {
        this(edit, element, effort, Optional.empty());
    }

    /// What a change costs, the least first.
    enum Effort {
        /// an option of the cluster or of a resource
        OPTION,
        /// a constraint, a fence device, a fencing level
        CONFIGURATION,
        /// an existing network cable or power cord in another socket
        RECABLING,
        /// a cable, a power supply, a watchdog
        EQUIPMENT,
        /// a machine in another place
        MACHINE
    }

    static Candidate of(String label, Optional<ElementId> element, Effort effort, UnaryOperator<Design> change) {
        return new Candidate(Edit.of(label, change), element, effort);
    }

    /// Both changes together.
    Candidate then(Candidate next) {
        return new Candidate(edit.and(next.edit), element, effort.compareTo(next.effort) < 0 ? next.effort : effort, caveat);
    }

    Candidate withCaveat(String sentence) {
        return new Candidate(edit, element, effort, Optional.of(sentence));
    }
}
