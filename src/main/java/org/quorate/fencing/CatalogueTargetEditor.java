package org.quorate.fencing;

import java.util.Set;
import org.quorate.model.Primitive;
import org.quorate.model.edit.FenceTargetEditor;

/// Provides [FenceTargets] to the model's edits, for the agents of the built-in catalogue.
public final class CatalogueTargetEditor implements FenceTargetEditor {

    @Override
    public Primitive renamed(Primitive device, String old, String name) {
        return FenceTargets.of(device).rename(old, name);
    }

    @Override
    public boolean targetsOnly(Primitive device, Set<String> nodes) {
        return FenceTargets.of(device).remove(nodes).isEmpty();
    }

    @Override
    public Primitive without(Primitive device, Set<String> nodes) {
        return FenceTargets.of(device).without(nodes);
    }

    @Override
    public Primitive restored(Primitive before, Primitive after, Primitive now) {
        return FenceTargets.of(now).restore(FenceTargets.of(before), FenceTargets.of(after));
    }
}
