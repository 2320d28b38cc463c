package org.quorate;

import java.util.Optional;
import org.quorate.model.Design;
import org.quorate.model.TargetVersions;

/// Sets the target version of a design.
public final class Versioned {

    private Versioned() {
    }

    public static Design to(String pacemaker, Design design) {
        return design.withTarget(new TargetVersions(Optional.of(pacemaker), Optional.empty()));
    }
}
