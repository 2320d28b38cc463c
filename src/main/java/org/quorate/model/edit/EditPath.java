package org.quorate.model.edit;

import java.util.function.UnaryOperator;
import org.quorate.model.Design;

/// Turns an edit into all that is applied with it. The window, the commands, the guard and the advisor share the path of a design, so
/// the guard judges exactly what is applied.
public interface EditPath {

    /// Returns the edit with all that follows from it. Its assumed values are those for the given design.
    Edit consequencesOf(Edit edit, Design before);

    /// The same, but the result also fits other designs, and gains nothing if it takes a path again.
    default Edit completed(Edit edit, Design before) {
        if (edit.change() instanceof Whole) {
            return edit;
        }
        Edit known = consequencesOf(edit, before);
        UnaryOperator<Design> change = design -> (design == before ? known : consequencesOf(edit, design)).apply(design);
        return whole(new Edit(known.label(), known.mergeKey(), change, known.assumed()));
    }

    /// Marks an edit whose parts have all taken the path, such as a plan.
    static Edit whole(Edit edit) {
        return new Edit(edit.label(), edit.mergeKey(), new Whole(edit.change()), edit.assumed());
    }

    /// A change that includes its consequences.
    record Whole(UnaryOperator<Design> change) implements UnaryOperator<Design> {

        @Override
        public Design apply(Design design) {
            return change.apply(design);
        }
    }
}
