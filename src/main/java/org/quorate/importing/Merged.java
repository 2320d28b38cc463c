package org.quorate.importing;

import java.util.ArrayList;
import java.util.List;
import org.quorate.model.Design;

/// An existing design with what was imported into it.
///
/// @param changes what became different, a sentence each; empty: nothing
public record Merged(Design design, List<String> changes) {

    public Merged {
        changes = List.copyOf(changes);
    }

    public static Merged of(Design before, Design after) {
        List<String> changes = new ArrayList<>(new Changes(before.topology(), after.topology()).sentences());
        if (!before.info().equals(after.info())) {
            changes.add("The target versions now match the versions on the nodes.");
        }
        if (!before.topology().cluster().unknown().equals(after.topology().cluster().unknown())) {
            changes.add("The list of unknown parts of the cluster changed.");
        }
        return new Merged(changes.isEmpty() ? before : after, changes);
    }
}
