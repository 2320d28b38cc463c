package org.quorate.cli.output;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.diff.ChangePattern;
import org.quorate.export.change.ObjectChange;
import org.quorate.export.change.ObjectChange.Kind;
import org.quorate.export.change.ObjectKey.Type;
import org.quorate.export.change.ValueChange;
import org.quorate.export.change.ValueKey;
import org.quorate.text.Folds;
import org.quorate.text.Groups;
import org.quorate.text.Ranges;
import org.quorate.text.Titles;

/// Prints changes in two columns: the objects, and what differs. Objects with the same change share an entry.
///
/// Values are not wrapped, so that they can be copied.
record ChangeList(TextOutput out) {

    /// A longer title has its values on the following lines.
    private static final int WIDEST_TITLE = 40;

    void print(List<ObjectChange> changes) {
        if (out.isVerbose()) {
            changes.forEach(change -> DiffReport.lines(change).forEach(line -> out.unwrapped("  ", Style.PLAIN, line, "")));
            return;
        }
        List<ObjectChange> merged = Groups.of(changes, ChangeList::targetOfNewLevel).stream().map(ChangeList::asOne).toList();
        List<List<ObjectChange>> entries = Groups.of(merged, change -> List.of(change.kind(), change.noun(), values(change)));
        List<List<List<ObjectChange>>> folds = Folds.of(entries, entry -> ChangePattern.of(entry.getFirst()));
        int column = folds.stream().map(List::getFirst).filter(entry -> !values(entry.getFirst()).isEmpty())
                .mapToInt(entry -> title(entry).length()).filter(width -> width <= WIDEST_TITLE).max().orElse(4) + 2;
        for (List<List<ObjectChange>> similar : folds) {
            printEntry(similar.getFirst(), column);
            List<ObjectChange> firstAndOthers =
                    Stream.concat(Stream.of(similar.getFirst().getFirst()), similar.stream().skip(1).flatMap(List::stream)).toList();
            Folds.others(firstAndOthers, "change", ObjectChange::title).ifPresent(others -> out.field("    and ", others));
        }
    }

    /// Returns the change itself if it adds no fencing level.
    private static Object targetOfNewLevel(ObjectChange change) {
        return change.key().type() == Type.FENCING_LEVEL && change.kind() == Kind.ADDED ? change.name() : change;
    }

    /// Merges the new fencing levels of one target.
    private static ObjectChange asOne(List<ObjectChange> levels) {
        ObjectChange first = levels.getFirst();
        List<ValueChange> values = new ArrayList<>();
        for (ObjectChange level : levels) {
            String number = level.key().qualifier();
            level.values().forEach(
                    value -> values.add(new ValueChange(ValueKey.of("level " + number + " " + value.name()), value.before(), value
                            .after())));
        }
        return levels.size() == 1 ? first
                : new ObjectChange(first.part(), first.kind(), first.key(), "fencing levels of", first.name(), first.element(), values);
    }

    private void printEntry(List<ObjectChange> entry, int column) {
        List<String> values = values(entry.getFirst());
        List<String> lines = entry.getFirst().kind() == Kind.CHANGED ? values : packed(values, out.width() - column);
        String start = title(entry);
        if (lines.isEmpty() || start.length() > WIDEST_TITLE) {
            out.field(start.substring(0, 4), start.substring(4));
            start = "";
        }
        for (String line : lines) {
            out.unwrapped(start + " ".repeat(column - start.length()), Style.PLAIN, line, "");
            start = "";
        }
    }

    private static List<String> packed(List<String> values, int width) {
        List<String> lines = new ArrayList<>();
        for (String value : values) {
            boolean fits = !lines.isEmpty() && (lines.getLast() + "; " + value).length() <= width;
            lines.add(fits ? lines.removeLast() + "; " + value : value);
        }
        return lines;
    }

    private static String title(List<ObjectChange> entry) {
        String names = Ranges.all(entry.stream().map(ObjectChange::name).toList());
        return "  " + entry.getFirst().kind().sign() + " " + Titles.full(entry.getFirst().noun(), names);
    }

    /// The title of properties, defaults and a node's entry does not say what is removed. Any other title does.
    private static List<String> values(ObjectChange change) {
        if (change.kind() == Kind.REMOVED && change.element().isPresent()
                && change.values().stream().noneMatch(ChangeList::marksRemoteEntry)) {
            return List.of();
        }
        return change.values().stream().filter(value -> !change.isInTitle(value)).flatMap(value -> DiffReport.lines(change, value))
                .toList();
    }

    private static boolean marksRemoteEntry(ValueChange value) {
        return value.key().equals(ValueKey.of("type")) && value.before().filter("remote"::equals).isPresent();
    }
}
