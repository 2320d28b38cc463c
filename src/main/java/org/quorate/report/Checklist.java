package org.quorate.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.preparation.Preparation;
import org.quorate.analysis.preparation.PreparationSummary;
import org.quorate.export.DeploymentStages;
import org.quorate.model.Info;
import org.quorate.model.OutsideTask;
import org.quorate.model.RiskTasks;
import org.quorate.model.TaskGroup;

/// What has to be on the machines, to be ticked off.
final class Checklist {

    static final String OPEN_TASKS = "Open tasks";

    private Checklist() {
    }

    static List<Html> of(Review review) {
        List<PreparationSummary> summaries = PreparationSummary.of(Preparation.of(review.facts()));
        Table table = new Table().column("Done", 7).column("Item", 25).column("Requirement", 68);
        for (PreparationSummary summary : summaries) {
            table.group(summary.title());
            summary.topics().forEach((topic, text) -> table.row(Html.of("td", Table.box()).styled("tick"), topic, text));
        }
        return summaries.isEmpty() ? List.of() : List.of(Html.of("h2", "Preparation checklist"),
                Html.of("p", "The host script (export format hosts) checks this list. Your services may need additional ports and files."),
                table.html("prepare"));
    }

    /// Returns the tasks that are due before the deployment. Risks are among the decisions.
    static List<String> dueTasks(Review review) {
        return review.design().info().tasks().stream().filter(task -> task.when() == OutsideTask.When.BEFORE && !RiskTasks.isRisk(task))
                .map(OutsideTask::text).toList();
    }

    static Optional<FirstPage.Section> onFirstPage(Review review) {
        Table table = new Table().column("Done", 7).column("Task", 93);
        dueTasks(review).forEach(task -> table.row(Html.of("td", Table.box()).styled("tick"), task));
        return table.isEmpty() ? Optional.empty() : Optional.of(new FirstPage.Section(OPEN_TASKS, table, "decide", ""));
    }

    /// Lists all tasks in their order, if some are due later than those on page 1.
    static List<Html> outside(Review review) {
        Info info = review.design().info();
        if (info.tasks().stream().allMatch(task -> task.when() == OutsideTask.When.BEFORE)) {
            return List.of();
        }
        Table table = new Table().column("Done", 7).column("Task", 93);
        for (TaskGroup group : TaskGroup.of(info)) {
            table.group(group.title());
            group.texts().forEach(task -> table.row(Html.of("td", Table.box()).styled("tick"), task));
        }
        List<Html> section = new ArrayList<>(List.of(Html.of("h2", "To do outside the cluster")));
        DeploymentStages.instruction(info).ifPresent(sentence -> section.add(Html.of("p", sentence)));
        section.add(table.html("prepare"));
        return section;
    }
}
