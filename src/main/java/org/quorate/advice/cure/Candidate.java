package org.quorate.advice.cure;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.quorate.compose.consequences.RefusedEdit;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.edit.Edit;
import org.quorate.model.edit.EditPath;

/// A change that is worth a trial.
///
/// @param edit       its label is an imperative
/// @param element    the object to look at; empty: the cluster as a whole
/// @param isTotal    whether its label includes what earlier candidates of the same cure have changed
public record Candidate(Edit edit, Optional<ElementId> element, Effort effort, List<Note> notes, boolean isTotal) {

    /// The work of a change, apart from its purchases.
    public enum Effort {
        /// an option of the cluster or of a resource
        OPTION(1),
        /// a monitor or ping rule for a path. It leaves the outage, so it counts more than moving a cable
        PATH_MONITOR(4),
        /// a constraint, a fence device or a fencing level
        CONFIGURATION(2),
        /// an existing network cable or power cord in another socket
        RECABLING(3),
        /// the installation of a cable, power supply or watchdog
        EQUIPMENT(4),
        /// the installation or move of a machine
        MACHINE(15);

        private final int weight;

        Effort(int weight) {
            this.weight = weight;
        }

        /// Returns its cost on the scale of the purchases, where a port counts 3.
        public int weight() {
            return weight;
        }
    }

    Candidate(Edit edit, Optional<ElementId> element, Effort effort) {
        this(edit, element, effort, List.of(), false);
    }

    static Candidate of(String label, Optional<ElementId> element, Effort effort, UnaryOperator<Design> change) {
        return new Candidate(Edit.of(label, change), element, effort);
    }

    /// Adds what follows from the edit, and the PDUs that it needs. The assumed values are those for the given design.
    ///
    /// @throws RefusedEdit if the window would refuse the edit
    public Candidate withConsequences(EditPath path, Design design) {
        EditPath withPdus = (bare, before) -> OverflowPdus.added(path.consequencesOf(bare, before), before);
        return new Candidate(withPdus.completed(edit, design), element, effort, notes, isTotal);
    }

    Candidate needing(String sentence) {
        return needing(new Note(sentence, List.of()));
    }

    Candidate needing(Note note) {
        return new Candidate(edit, element, effort, Stream.concat(notes.stream(), Stream.of(note)).toList(), isTotal);
    }

    Candidate needing(List<String> sentences) {
        Candidate candidate = this;
        for (String sentence : sentences) {
            candidate = candidate.needing(sentence);
        }
        return candidate;
    }

    Candidate asTotal() {
        return new Candidate(edit, element, effort, notes, true);
    }
}
