package org.quorate.app.mode.compare;

import java.util.HashSet;
import java.util.Set;
import org.quorate.diff.Comparison;
import org.quorate.export.change.ObjectChange;
import org.quorate.export.change.ObjectKey;
import org.quorate.model.Design;

/// Which differences of an imported design are taken over. All are, until somebody says otherwise.
final class Decisions {

    private final Set<ObjectKey> kept = new HashSet<>();

    private final Runnable changed;

    Decisions(Runnable changed) {
        this.changed = changed;
    }

    boolean keepsAny() {
        return !kept.isEmpty();
    }

    boolean isKept(ObjectChange change) {
        return kept.contains(change.key());
    }

    /// @param mine whether the present one stays
    void keep(ObjectChange change, boolean mine) {
        if (mine ? kept.add(change.key()) : kept.remove(change.key())) {
            changed.run();
        }
    }

    /// The later design with what is kept of the earlier one.
    Design apply(Comparison comparison) {
        return comparison.takingBack(comparison.all().stream().filter(this::isKept).toList()).apply(comparison.after());
    }
}
