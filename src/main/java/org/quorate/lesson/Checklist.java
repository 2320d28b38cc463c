package org.quorate.lesson;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.model.Scenario;

/// The goals of a lesson as a learner reads them: faults by what is wrong, and mistakes that are to be found counted and not named.
public final class Checklist {

    private Checklist() {
    }

    /// @param instead  how it is, where it is not met; may be empty
    /// @param scenario what has to be played to see it
    public record Item(boolean isMet, String text, String instead, Optional<Scenario> scenario) {}

    public static List<Item> of(Lesson lesson, Score score) {
        List<Item> items = new ArrayList<>();
        List<Goal> sought = score.goals().stream()
                .filter(goal -> lesson.areMistakesSought() && goal.rule().filter(lesson.goals().gone()::contains).isPresent()).toList();
        List<Goal> mended = sought.stream().filter(Goal::isMet).toList();
        if (sought.size() == 1) {
            items.add(new Item(!mended.isEmpty(), "the fault of the first design is mended", "", Optional.empty()));
        } else if (!sought.isEmpty()) {
            items.add(new Item(mended.size() == sought.size(), "%d of %d mistakes mended".formatted(mended.size(), sought.size()), "",
                    Optional.empty()));
            mended.forEach(goal -> items.add(item(lesson, score, goal)));
        }
        sought.stream().flatMap(goal -> goal.actual().stream()).filter(actual -> !actual.contains(Judge.UNFOUND))
                .forEach(actual -> items.add(new Item(false, "found, and not mended", actual, Optional.empty())));
        score.goals().stream().filter(goal -> !sought.contains(goal)).filter(goal -> !goal.isMet() || !goal.isGuard())
                .forEach(goal -> items.add(item(lesson, score, goal)));
        return items;
    }

    private static Item item(Lesson lesson, Score score, Goal goal) {
        if (goal.fault().isPresent()) {
            String fault = goal.fault().get();
            return new Item(goal.isMet(), (goal.isMet() ? "no longer so: " : "to mend: ") + fault,
                    goal.actual().filter(actual -> !actual.equals(goal.rule().orElse("") + " " + fault)).orElse(""), Optional.empty());
        }
        boolean wanted = goal.rule().filter(lesson.goals().found()::contains).isPresent();
        String text =
                goal.title().map(title -> "the check “%s” finds %s".formatted(title, wanted ? "something" : "nothing")).orElse(goal.text());
        // the findings that make a design unclean are mostly those that other goals are about
        boolean isToldElsewhere = goal.text().equals(lesson.goals().cleanly())
                && score.goals().stream().filter(other -> other.rule().isPresent()).flatMap(other -> other.actual().stream())
                        .reduce(goal.actual().orElse(""), (left, told) -> left.replace(told, "")).matches("[, ]*");
        return new Item(goal.isMet(), text, isToldElsewhere ? "" : goal.actual().orElse(""), goal.scenario());
    }
}
