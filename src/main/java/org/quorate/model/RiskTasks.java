package org.quorate.model;

import java.util.List;

/// The convention of the design file that a task which starts with `Risk:` records a risk. Owners can write such tasks too.
public final class RiskTasks {

    private static final String MARK = "Risk:";

    private RiskTasks() {
    }

    /// Returns the text of the task for a risk.
    public static String text(String risk) {
        return MARK + " " + risk;
    }

    public static boolean isRisk(OutsideTask task) {
        return task.text().startsWith(MARK);
    }

    /// Returns the risks of a design, without the mark.
    public static List<String> risks(Info info) {
        return info.tasks().stream().filter(RiskTasks::isRisk).map(task -> task.text().substring(MARK.length()).strip()).toList();
    }
}
