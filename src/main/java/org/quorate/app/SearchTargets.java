package org.quorate.app;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.action.Topic;
import org.quorate.app.dialog.finder.Entry;
import org.quorate.app.dialog.finder.Finder;
import org.quorate.app.dialog.finder.InspectorField;
import org.quorate.app.dialog.finder.Synonyms;
import org.quorate.app.mode.lesson.LessonsMenu;
import org.quorate.app.panel.palette.QuickAdd;
import org.quorate.app.panel.problems.RulePageView;
import org.quorate.app.view.goals.ClusterGoal;
import org.quorate.lesson.LessonFolder;
import org.quorate.lesson.Lessons;
import org.quorate.model.ElementId;
import org.quorate.model.Topology;
import org.quorate.rules.RulePage;

/// Supplies what "Find or run" offers. Its three keys open the same search, and differ only in what comes first.
record SearchTargets(WindowParts parts, Consumer<LessonFolder> openLesson) {

    void bind(Finder finder) {
        Actions actions = parts.work().actions();
        actions.bind(Command.COMMAND_PALETTE, () -> finder.open(
                List.of(joined(finder.commands(_ -> true), finder.objects(), fieldsAndLessons()), joined(rules(), agents())), this::typed));
        actions.bind(Command.FIND, () -> finder.open(
                List.of(finder.objects().toList(), joined(finder.commands(_ -> true), fieldsAndLessons()), joined(rules(), agents())),
                this::typed));
        actions.bind(Command.QUICK_ADD, () -> finder.open(additionsFirst(finder), this::typed));
    }

    private List<List<Entry>> additionsFirst(Finder finder) {
        boolean resourcesFirst = parts.area().views().shown().command() == Command.VIEW_SERVICES;
        List<Entry> pieces = QuickAdd.entries(parts.area().paletteTarget(), resourcesFirst);
        Set<String> inPalette = pieces.stream().map(Entry::text).collect(Collectors.toSet());
        Stream<Entry> additions = finder.commands(SearchTargets::adds).filter(entry -> !inPalette.contains(entry.text()));
        return List.of(joined(pieces.stream(), additions),
                joined(finder.commands(command -> !adds(command)), finder.objects(), fieldsAndLessons()), rules().toList());
    }

    private static boolean adds(Command command) {
        return command.topic() == Topic.INSERT && command != Command.QUICK_ADD || command == Command.FENCE_ALL || command == Command.CABLE;
    }

    @SafeVarargs
    private static List<Entry> joined(Stream<Entry>... streams) {
        List<Entry> entries = new ArrayList<>();
        for (Stream<Entry> stream : streams) {
            stream.forEachOrdered(entries::add);
        }
        return entries;
    }

    private Optional<Entry> typed(String text) {
        return isEnabled(Command.INSERT_SERVICE) ? QuickAdd.typed(text, parts.area().paletteTarget()) : Optional.empty();
    }

    private Stream<Entry> fieldsAndLessons() {
        Stream<Entry> fields = Stream.of(InspectorField.values())
                .filter(field -> isEnabled(isGoal(field) ? Command.VIEW_GOALS : Command.PROPERTIES))
                .flatMap(field -> field(field).stream());
        return Stream.concat(fields, Lessons.all().stream().map(this::lesson));
    }

    private Stream<Entry> rules() {
        return parts.program().rules().pages().stream().map(this::rule);
    }

    private Stream<Entry> agents() {
        return isEnabled(Command.INSERT_SERVICE) ? QuickAdd.services(parts.area().paletteTarget()) : Stream.empty();
    }

    private boolean isEnabled(Command command) {
        return parts.work().actions().get(command).enabledProperty().get();
    }

    /// Opens the field of a selected object if one has it, and otherwise of the first object that has it.
    private Optional<Entry> field(InspectorField field) {
        Workspace work = parts.work();
        Topology topology = work.session().design().topology();
        return field.owner()
                .map(owner -> Stream.concat(work.selection().elements().stream(), topology.elements().stream())
                        .filter(element -> owner.test(element, topology)).findFirst()
                        .map(element -> field(field, " of " + element.name(), List.of(element.id()))))
                .orElseGet(() -> Optional.of(field(field, "", List.of())));
    }

    private Entry field(InspectorField field, String owner, List<ElementId> selection) {
        Runnable open = () -> {
            parts.work().selection().set(selection);
            parts.area().focusField(field.component());
        };
        return new Entry(field.title() + owner, isGoal(field) ? "Goals" : "Inspector", Synonyms.of(field), "mdi2t-tune", open, open);
    }

    private static boolean isGoal(InspectorField field) {
        return ClusterGoal.of(field.component()).isPresent();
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
