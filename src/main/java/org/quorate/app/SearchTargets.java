package org.quorate.app;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.quorate.app.action.Command;
import org.quorate.app.finder.Entry;
import org.quorate.app.finder.InspectorField;
import org.quorate.app.finder.Synonyms;
import org.quorate.app.lesson.LessonsMenu;
import org.quorate.app.palette.QuickAdd;
import org.quorate.app.problems.RulePageView;
import org.quorate.lesson.LessonFolder;
import org.quorate.lesson.Lessons;
import org.quorate.model.ElementId;
import org.quorate.rules.RulePage;

/// Supplies what "Find or run" offers besides commands and objects.
record SearchTargets(WindowParts parts, Consumer<LessonFolder> openLesson) {

    List<Entry> fieldsAndLessons() {
        Stream<Entry> fields = Stream.of(InspectorField.values()).filter(_ -> isEnabled(Command.PROPERTIES))
                .flatMap(field -> field(field).stream());
        return Stream.concat(fields, Lessons.all().stream().map(this::lesson)).toList();
    }

    List<Entry> rulesAndAgents() {
        Stream<Entry> agents = isEnabled(Command.INSERT_SERVICE) ? QuickAdd.services(parts.area().paletteTarget()) : Stream.empty();
        return Stream.concat(parts.program().rules().pages().stream().map(this::rule), agents).toList();
    }

    private boolean isEnabled(Command command) {
        return parts.work().actions().get(command).enabledProperty().get();
    }

    /// Opens the field of a selected object if one has it, and otherwise of the first object that has it.
    private Optional<Entry> field(InspectorField field) {
        Workspace work = parts.work();
        return field.owner()
                .map(owner -> Stream.concat(work.selection().elements().stream(), work.session().design().topology().elements().stream())
                        .filter(owner).findFirst().map(element -> field(field, " of " + element.name(), List.of(element.id()))))
                .orElseGet(() -> Optional.of(field(field, "", List.of())));
    }

    private Entry field(InspectorField field, String owner, List<ElementId> selection) {
        Runnable open = () -> {
            parts.work().selection().set(selection);
            parts.area().focusField(field.component());
        };
        return new Entry(field.title() + owner, "Inspector", Synonyms.of(field), "mdi2t-tune", open, open);
    }

    private Entry lesson(LessonFolder folder) {
        Runnable open = () -> openLesson.accept(folder);
        return new Entry(LessonsMenu.title(folder), "Lesson", Synonyms.ofLessons(), "mdi2s-school-outline", open, open);
    }

    private Entry rule(RulePage page) {
        String title = page.id() + " " + page.title();
        Runnable open = () -> parts.dialogs().choose(title, new RulePageView(page), List.of("Close"));
        return new Entry(title, "Rule", Synonyms.ofRule(page.id()), "mdi2b-book-open-variant", open, open);
    }
}
