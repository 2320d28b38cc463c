package org.quorate.app.mode.lesson;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.app.action.Command;
import org.quorate.app.action.Topic;
import org.quorate.lesson.Lesson;
import org.quorate.lesson.Step;

/// Which commands work until a lesson is solved: before the task nothing that edits the design or says what would happen, then none that
/// would solve it.
final class Permission {

    private static final Set<Command> HARMLESS =
            EnumSet.of(Command.NEW, Command.NEW_EMPTY, Command.PLAN, Command.OPEN,
                    Command.IMPORT, Command.IMPORT_FILES, Command.IMPORT_FOLDER,
                    Command.NEW_WINDOW, Command.CLOSE, Command.QUIT, Command.PREFERENCES, Command.NEXT_PANEL,
                    Command.PREVIOUS_PANEL);

    /// overlays that say how it would end
    private static final Set<Command> JUDGING = EnumSet.of(Command.OVERLAY_FINDINGS, Command.OVERLAY_QUORUM, Command.OVERLAY_FENCING);

    /// commands that say what a hidden panel says
    private static final Map<Lesson.Panel, Set<Command>> TELLING = Map.of(
            Lesson.Panel.PROBLEMS,
            EnumSet.of(Command.PANEL_PROBLEMS, Command.NEXT_PROBLEM, Command.PREVIOUS_PROBLEM, Command.OVERLAY_FINDINGS,
                    Command.EXPORT, Command.REPORT, Command.VIEW_GOALS, Command.ADD_GOAL),
            Lesson.Panel.WEAK_POINTS,
            EnumSet.of(Command.VIEW_GOALS, Command.ADD_GOAL, Command.SWEEP_PAIRS, Command.WHAT_IF_MODE, Command.FAIL_SELECTION),
            Lesson.Panel.FENCING_MATRIX, EnumSet.of(Command.PANEL_FENCING),
            Lesson.Panel.QUORUM, EnumSet.of(Command.PANEL_QUORUM, Command.OVERLAY_QUORUM));

    /// by the ids of the window's panels
    private static final Map<Lesson.Panel, Set<String>> PANELS = Map.of(Lesson.Panel.PROBLEMS, Set.of("problems", "export"),
            Lesson.Panel.WEAK_POINTS, Set.of(), Lesson.Panel.FENCING_MATRIX, Set.of("fencing"), Lesson.Panel.QUORUM, Set.of("quorum"));

    private Permission() {
    }

    static Predicate<Command> of(Course course) {
        return course.step() instanceof Step.Solve
                ? command -> command != Command.APPLY_FIX && command != Command.MAKE_LESSON
                        && course.lesson().hide().stream().noneMatch(panel -> telling(panel).contains(command))
                : Permission::isHarmless;
    }

    /// The learner can submit the repaired design, but not edit it, while its failure is played.
    static boolean isAllowedInReplay(Command command) {
        return isHarmless(command) || command == Command.SAVE || command == Command.SAVE_COPY;
    }

    static Set<Command> telling(Lesson.Panel panel) {
        return TELLING.getOrDefault(panel, Set.of());
    }

    private static boolean isHarmless(Command command) {
        return HARMLESS.contains(command) || command.topic() == Topic.HELP || command == Command.COMMAND_PALETTE
                || command.topic() == Topic.VIEW && command.submenu() != Command.Submenu.PANELS
                        && !JUDGING.contains(command) && command != Command.VIEW_GOALS;
    }

    /// The panels that stay away, by their ids.
    static Set<String> concealed(List<Lesson.Panel> hidden) {
        return hidden.stream().flatMap(panel -> Stream.ofNullable(PANELS.get(panel))).flatMap(Set::stream)
                .collect(Collectors.toUnmodifiableSet());
    }
}
