package org.quorate.lesson;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.finding.FindingId;
import org.quorate.model.Scenario;

/// The goals of a lesson as a learner reads them: faults by what is wrong, and mistakes that are to be found counted and not named.
public final class Checklist {

    private Checklist() {
    }

    /// @param instead  how it is, where it is not met; may be empty
    /// @param scenario what has to be played to see it
    /// @param required the goal that it misses, without its scenario; empty if `text` is true as it stands
    public record Item(boolean isMet, String text, String instead, Optional<Scenario> scenario, Optional<String> required) {

        private static Item ofFact(boolean isMet, String text, String instead) {
            return new Item(isMet, text, instead, Optional.empty(), Optional.empty());
        }

        /// Returns words that cannot be mistaken for a fact about the design, also without a label such as "not met".
        public String heading() {
            return required.map("Required: "::concat).orElse(text);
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
            String state = mended.isEmpty() ? "not fixed" : "fixed";
            items.add(Item.ofFact(!mended.isEmpty(), "the fault in the starting design is " + state, ""));
        } else if (!sought.isEmpty()) {
            items.add(Item.ofFact(mended.size() == sought.size(), "%d of %d mistakes fixed".formatted(mended.size(), sought.size()), ""));
            mended.forEach(goal -> items.add(item(lesson, score, goal)));
        }
        sought.stream().filter(goal -> goal.causes().stream().noneMatch(Goal.Cause::isHidden)).flatMap(goal -> goal.actual().stream())
                .forEach(actual -> items.add(Item.ofFact(false, "mistake found, but not fixed", actual)));
        score.goals().stream().filter(goal -> !sought.contains(goal)).filter(goal -> !goal.isMet() || !goal.isGuard())
                .forEach(goal -> items.add(item(lesson, score, goal)));
        return items;
    }

    private static Item item(Lesson lesson, Score score, Goal goal) {
        if (goal.fault().isPresent()) {
            String fault = goal.fault().get();
            return Item.ofFact(goal.isMet(), (goal.isMet() ? "fixed: " : "to fix: ") + fault,
                    goal.actual().filter(_ -> goal.causes().size() != 1 || !goal.causes().getFirst().isFault()).orElse(""));
        }
        boolean wanted = goal.rule().filter(lesson.goals().found()::contains).isPresent();
        String text =
                goal.title().map(title -> "the finding “%s” is %s".formatted(title, wanted ? "reported" : "not reported"))
                        .orElse(goal.text());
        // the findings that make a design unclean are mostly those that other goals are about
        Set<FindingId> listed = score.goals().stream().filter(other -> other.rule().isPresent()).flatMap(other -> other.causes().stream())
                .map(Goal.Cause::finding).collect(Collectors.toSet());
        boolean isToldElsewhere =
                !goal.causes().isEmpty() && goal.causes().stream().allMatch(cause -> cause.isHidden() || listed.contains(cause.finding()));
        Optional<String> required = Optional.of(goal.scenario().isPresent() ? goal.expected() : text).filter(_ -> !goal.isMet());
        return new Item(goal.isMet(), text, isToldElsewhere ? "" : goal.actual().orElse(""), goal.scenario(), required);
    }
}
