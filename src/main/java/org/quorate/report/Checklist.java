package org.quorate.report;

import java.util.ArrayList;
import java.util.List;
import org.quorate.analysis.preparation.Preparation;
import org.quorate.analysis.preparation.PreparationSummary;
import org.quorate.export.DeploymentStages;
import org.quorate.model.Info;
import org.quorate.model.OutsideTask;
import org.quorate.model.RiskTasks;
import org.quorate.model.TaskGroup;

/// What has to be on the machines, to be ticked off.
final class Checklist {

    static final String OUTSIDE = "To do outside the cluster";
    /// The share of page 1 that tasks can take.
    private static final int LETTERS_ON_FIRST_PAGE = 900;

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

    /// Returns the tasks without the risks, which are among the decisions.
    static List<OutsideTask> tasks(Review review) {
        return review.design().info().listedTasks().stream().filter(task -> !RiskTasks.isRisk(task)).toList();
    }

    /// Returns the tasks that are due before the deployment. Of too many, it returns the last, because advice appends its own.
    static List<String> onFirstPage(Review review) {
        List<String> shown = new ArrayList<>();
        int room = LETTERS_ON_FIRST_PAGE;
        for (OutsideTask task : tasks(review).reversed()) {
            if (task.when() == OutsideTask.When.BEFORE) {
                room -= task.text().length();
                if (room >= 0 || shown.isEmpty()) {
                    shown.addFirst(task.text());
                }
            }
        }
        return shown;
    }

    /// Lists all tasks, unless page 1 has done so.
    static List<Html> outside(Review review) {
        Info info = review.design().info();
        if (onFirstPage(review).size() == tasks(review).size()) {
            return List.of();
        }
        Table table = new Table().column("Done", 7).column("Task", 93);
        for (TaskGroup group : TaskGroup.of(info)) {
            table.group(group.title());
            group.texts().forEach(task -> table.row(Html.of("td", Table.box()).styled("tick"), task));
        }
        List<Html> section = new ArrayList<>(List.of(Html.of("h2", OUTSIDE)));
        DeploymentStages.instruction(info).ifPresent(sentence -> section.add(Html.of("p", sentence)));
        section.add(table.html("prepare"));
        return section;
    }
}
