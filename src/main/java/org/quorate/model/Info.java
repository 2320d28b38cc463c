package org.quorate.model;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// What a design says about itself.
///
/// @param pacemaker the target version, such as `2.1` or `3.0.1`; see [TargetVersions]
/// @param pcs       the target version, such as `0.11`
/// @param listedTasks the tasks outside the cluster, in the order of the file; see [#tasks]
public record Info(String title, String author, String revision, String notes, List<OutsideTask> listedTasks, Optional<String> pacemaker,
                   Optional<String> pcs) {

    public static final Info EMPTY = new Info("", "", "", "", List.of(), Optional.empty(), Optional.empty());

    public Info {
        listedTasks = List.copyOf(listedTasks);
    }

    /// Returns the tasks outside the cluster, in the order in which they are due.
    public List<OutsideTask> tasks() {
        return listedTasks.stream().sorted(Comparator.comparing(OutsideTask::when)).toList();
    }

    public Info withTasks(List<OutsideTask> tasks) {
        return new Info(title, author, revision, notes, tasks, pacemaker, pcs);
    }

    /// Returns the texts of [#tasks].
    public List<String> outside() {
        return tasks().stream().map(OutsideTask::text).toList();
    }
}
