package org.quorate.model;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.model.OutsideTask.When;

/// The tasks that are due at the same point of a deployment.
///
/// @param afterStage the number of stages that are deployed by then
public record TaskGroup(When when, int afterStage, List<OutsideTask> tasks) {

    public TaskGroup {
        tasks = List.copyOf(tasks);
    }

    /// Groups the tasks of a design, in order. Between stages, a task that blocks no further resource joins the preceding group.
    public static List<TaskGroup> of(Info info) {
        List<TaskGroup> groups = new ArrayList<>();
        int stages = 0;
        for (OutsideTask task : info.tasks()) {
            if (!groups.isEmpty() && groups.getLast().accepts(task)) {
                groups.add(groups.removeLast().with(task));
            } else {
                stages += task.when() == When.BEFORE ? 0 : 1;
                groups.add(new TaskGroup(task.when(), stages, List.of(task)));
            }
        }
        return List.copyOf(groups);
    }

    /// Returns the groups of `after`, without the tasks that `before` already has.
    public static List<TaskGroup> added(Info before, Info after) {
        return of(after).stream().map(group -> group.without(before.tasks())).filter(group -> !group.tasks.isEmpty()).toList();
    }

    public String title() {
        return when == When.BETWEEN ? "Between stages %d and %d".formatted(afterStage, afterStage + 1) : when.label();
    }

    public List<String> texts() {
        return tasks.stream().map(OutsideTask::text).toList();
    }

    public List<String> blocks() {
        return tasks.stream().flatMap(task -> task.blocks().stream()).distinct().toList();
    }

    private boolean accepts(OutsideTask task) {
        return task.when() == when && (blocks().isEmpty() || blocks().containsAll(task.blocks()));
    }

    private TaskGroup with(OutsideTask task) {
        return new TaskGroup(when, afterStage, Stream.concat(tasks.stream(), Stream.of(task)).toList());
    }

    private TaskGroup without(List<OutsideTask> others) {
        return new TaskGroup(when, afterStage, tasks.stream().filter(task -> !others.contains(task)).toList());
    }
}
