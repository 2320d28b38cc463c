package org.quorate.lesson;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.finding.FindingId;
import org.quorate.model.Scenario;
import org.quorate.text.Sentence;

/// The goals of a lesson as a learner reads them: each states what is required. Mistakes that are to be found are only counted.
public final class Checklist {

    private Checklist() {
    }

    /// @param text     what the design has to be like; never what is wrong with it, which an edit can make untrue
    /// @param instead  how it is, where it is not met; may be empty
    /// @param scenario what has to be played to see it
    /// @param required the text without its scenario
    public record Item(boolean isMet, String text, String instead, Optional<Scenario> scenario, String required) {

        private static Item of(boolean isMet, String text, String instead) {
            return new Item(isMet, text, isMet ? "" : instead, Optional.empty(), text);
        }

        /// Returns words that cannot be mistaken for a fact about the design, also without a label such as "not met".
        public String heading() {
            if (!isMet) {
                return "Required: " + required;
            }
            // a scenario may begin with the name of a node
            return scenario.isPresent() ? text : Sentence.capitalised(text);
        }

        /// Returns how it is instead, and in which scenario. May be empty.
        public String detail() {
            return instead.isEmpty() ? "" : scenario.map(Scenario::name).orElse("Now") + ": " + instead;
        }
    }

    public static List<Item> of(Lesson lesson, Score score) {
        List<Item> items = new ArrayList<>();
        List<Goal> sought = score.goals().stream()
                .filter(goal -> lesson.areMistakesSought() && goal.rule().filter(lesson.goals().gone()::contains).isPresent()).toList();
        List<Goal> mended = sought.stream().filter(Goal::isMet).toList();
        if (sought.size() == 1) {
            items.add(Item.of(!mended.isEmpty(), "the fault in the starting design is fixed", ""));
        } else if (!sought.isEmpty()) {
            items.add(Item.of(mended.size() == sought.size(), "all %d mistakes are fixed".formatted(sought.size()),
                    "%d of %d fixed".formatted(mended.size(), sought.size())));
            mended.forEach(goal -> items.add(Item.of(true, "this mistake is fixed: " + goal.fault().orElse(goal.explained()), "")));
        }
        sought.stream().filter(goal -> goal.causes().stream().noneMatch(Goal.Cause::isHidden)).flatMap(goal -> goal.actual().stream())
                .forEach(actual -> items.add(Item.of(false, "the mistake that you found is fixed", actual)));
        score.goals().stream().filter(goal -> !sought.contains(goal)).filter(goal -> !goal.isMet() || !goal.isGuard())
                .forEach(goal -> items.add(item(lesson, score, goal)));
        return items;
    }

    private static Item item(Lesson lesson, Score score, Goal goal) {
        if (goal.rule().isPresent()) {
            String article = lesson.goals().found().contains(goal.rule().get()) ? "the" : "no";
            String text = goal.title().map(title -> "the design has %s finding “%s”".formatted(article, title)).orElse(goal.text());
            return Item.of(goal.isMet(), text, goal.actual().orElse(""));
        }
        // the findings that make a design unclean are mostly those that other goals are about
        Set<FindingId> listed = score.goals().stream().filter(other -> other.rule().isPresent()).flatMap(other -> other.causes().stream())
                .map(Goal.Cause::finding).collect(Collectors.toSet());
        boolean isToldElsewhere =
                !goal.causes().isEmpty() && goal.causes().stream().allMatch(cause -> cause.isHidden() || listed.contains(cause.finding()));
        return new Item(goal.isMet(), goal.text(), isToldElsewhere ? "" : goal.actual().orElse(""), goal.scenario(), goal.expected());
    }
}
