package org.quorate.export;

import java.util.ArrayList;
import java.util.List;
import org.quorate.model.Info;
import org.quorate.model.OutsideTask;
import org.quorate.model.TaskGroup;

/// Lists the tasks outside the cluster as plain text, for the terminal and the headers of exports.
public final class TaskNotice {

    private TaskNotice() {
    }

    public static List<String> of(Info info) {
        return added(Info.EMPTY, info);
    }

    /// Lists the tasks that only `after` has.
    public static List<String> added(Info before, Info after) {
        List<TaskGroup> groups = TaskGroup.added(before, after);
        if (groups.isEmpty()) {
            return List.of();
        }
        List<String> lines = new ArrayList<>(List.of("To do outside the cluster:"));
        for (TaskGroup group : groups) {
            lines.add("  " + group.title());
            group.texts().forEach(text -> lines.add("    - " + text.replaceAll("[\\p{C}\\v]", " ")));
        }
        if (groups.stream().anyMatch(group -> group.when() == OutsideTask.When.BETWEEN)) {
            DeploymentStages.instruction(after).ifPresent(lines::add);
        }
        return lines;
    }
}
