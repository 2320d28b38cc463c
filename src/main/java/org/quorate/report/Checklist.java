package org.quorate.report;

import java.util.List;
import org.quorate.analysis.preparation.Preparation;
import org.quorate.analysis.preparation.PreparationSummary;

/// What has to be on the machines, to be ticked off.
final class Checklist {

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

    static List<Html> outside(Review review) {
        List<String> tasks = review.design().info().outside();
        Table table = new Table().column("Done", 7).column("Task", 93);
        tasks.forEach(task -> table.row(Html.of("td", Table.box()).styled("tick"), task));
        return tasks.isEmpty() ? List.of() : List.of(Html.of("h2", "To do outside the cluster"), table.html("prepare"));
    }
}
