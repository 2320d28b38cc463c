package org.quorate.model;

import java.util.Optional;

/// The versions that a design specifies, as written. Ask `Facts.software()` for the versions that apply.
public record TargetVersions(Optional<String> pacemaker, Optional<String> pcs) {

    public static final TargetVersions NONE = new TargetVersions(Optional.empty(), Optional.empty());
}
