package org.quorate.model;

import java.util.List;
import java.util.Optional;

/// What a design says about itself.
///
/// @param pacemaker the target version, such as `2.1` or `3.0.1`; see [TargetVersions]
/// @param pcs       the target version, such as `0.11`
/// @param outside   the tasks that must be done outside the cluster
public record Info(String title, String author, String revision, String notes, Optional<String> pacemaker, Optional<String> pcs,
                   List<String> outside) {

    public static final Info EMPTY = new Info("", "", "", "", Optional.empty(), Optional.empty());

    public Info {
        outside = List.copyOf(outside);
    }

    /// This constructor is part of the released rule API.
    public Info(String title, String author, String revision, String notes, Optional<String> pacemaker, Optional<String> pcs) {
        this(title, author, revision, notes, pacemaker, pcs, List.of());
    }

    public Info withOutside(List<String> tasks) {
        return new Info(title, author, revision, notes, pacemaker, pcs, tasks);
    }
}
