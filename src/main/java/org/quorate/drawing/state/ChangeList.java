package org.quorate.drawing.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.quorate.drawing.shape.Font;
import org.quorate.drawing.sketch.Sketch;
import org.quorate.drawing.state.Standing.State;
import org.quorate.simulate.whatif.playback.Snapshot;
import org.quorate.text.Ranges;

/// Says in words what has stopped and what has moved at a what-if step, for a picture that only counts most resources. Sizes are in pixels.
///
/// Each resource has its own line while there is room. After that, the longest sections are summarised.
public record ChangeList(List<Section> sections) {
    public static final ChangeList NONE = new ChangeList(List.of());
    public static final Font TITLE = Font.text(11, Font.Weight.SEMI_BOLD);
    public static final Font TEXT = Font.text(10.5, Font.Weight.MEDIUM);
    public static final double ROW = 13;
    public static final double PADDING = 5;
    /// The width of the sign before a title.
    public static final double SIGN = 15;
    private static final double WIDEST_LINE = 210;
    /// So many rows fit the canvas of a laptop.
    private static final int MOST_ROWS = 22;

    /// The kinds of changes, in the order of the list.
    public enum Change {
        STOPPED("Stays stopped", State.LOST),
        BLOCKED("Blocked", State.BLOCKED),
        UNAVAILABLE("Runs, but is unavailable", State.UNAVAILABLE),
        DOWN("Down now", State.DEAD),
        ENDED("Instance stopped; others run", State.LOST),
        MOVED("Moved", State.MOVED),
        PROMOTED("Promoted", State.RECOVERED),
        STARTED("Started", State.RECOVERED),
        RESTARTED("Restarted", State.RECOVERED);

        private final String title;
        private final State state;

        Change(String title, State state) {
            this.title = title;
            this.state = state;
        }

        public String title() {
            return title;
        }

        /// Returns the state whose sign and colour it has.
        public State state() {
            return state;
        }
    }

    public record Section(Change change, List<String> lines) {}

    /// @param from     empty unless the resource has left that node
    /// @param to       empty if it runs nowhere
    /// @param services those that have moved inside a guest node
    record Entry(Change change, String name, String from, String to, List<String> services) {}

    /// How the entries of a section share lines.
    private enum Form { SINGLE, BY_NODES, SUMMARY }

    public static ChangeList at(Snapshot step) {
        Map<Change, List<Entry>> entries = new EnumMap<>(Change.class);
        ChangeEntries.at(step).forEach(entry -> entries.computeIfAbsent(entry.change(), _ -> new ArrayList<>()).add(entry));
        List<Section> sections = new ArrayList<>();
        entries.forEach((change, ofKind) -> sections.add(new Section(change, lines(ofKind, Form.SINGLE))));
        for (Form form : List.of(Form.BY_NODES, Form.SUMMARY)) {
            for (Section longest : sections.stream().sorted(Comparator.comparingInt(section -> -section.lines().size())).toList()) {
                List<String> lines = lines(entries.getOrDefault(longest.change(), List.of()), form);
                if (rows(sections) > MOST_ROWS && lines.size() < longest.lines().size()) {
                    sections.set(sections.indexOf(longest), new Section(longest.change(), lines));
                }
            }
        }
        return new ChangeList(List.copyOf(sections));
    }

    private static List<String> lines(List<Entry> entries, Form form) {
        Map<Object, List<Entry>> groups = entries.stream().collect(Collectors.groupingBy(entry -> switch (form) {
            case SINGLE -> entry.to().isEmpty() ? entry.name() : entry;
            case BY_NODES -> List.of(entry.from(), entry.to());
            case SUMMARY -> form;
        }, LinkedHashMap::new, Collectors.toList()));
        List<String> lines = new ArrayList<>();
        for (List<Entry> group : groups.values()) {
            Sketch.wrapped(text(group, form), TEXT, WIDEST_LINE).forEach(line -> lines.add(Sketch.fitted(line, TEXT, 2 * WIDEST_LINE)));
        }
        return lines;
    }

    private static String text(List<Entry> group, Form form) {
        String names = Ranges.sorted(group.stream().map(Entry::name).toList());
        List<String> services = group.stream().flatMap(entry -> entry.services().stream()).toList();
        String subject = services.isEmpty() ? names : names + " with " + Ranges.sorted(services);
        List<String> origins = group.stream().map(Entry::from).filter(node -> !node.isEmpty()).toList();
        String from = form == Form.SINGLE ? Ranges.all(Ranges.inOrder(origins)) : Ranges.sorted(origins);
        String to = Ranges.sorted(group.stream().map(Entry::to).filter(node -> !node.isEmpty()).toList());
        if (to.isEmpty()) {
            return from.isEmpty() || form == Form.SUMMARY ? subject : subject + ", was on " + from;
        }
        return from.isEmpty() ? subject + " on " + to : subject + ": " + from + " → " + to;
    }

    private static int rows(List<Section> sections) {
        return sections.stream().mapToInt(section -> 1 + section.lines().size()).sum();
    }

    /// Returns the list for a picture that names each move itself.
    public ChangeList withoutMoves() {
        return new ChangeList(sections.stream().filter(section -> section.change() != Change.MOVED).toList());
    }

    public boolean isEmpty() {
        return sections.isEmpty();
    }

    /// Whether a resource stays down. Its sign alone does not tell that from a failure with a recovery.
    public boolean hasOutage() {
        return sections.stream().anyMatch(section -> section.change().compareTo(Change.UNAVAILABLE) <= 0);
    }

    public double width() {
        double widest = 0;
        for (Section section : sections) {
            widest = Math.max(widest, SIGN + Sketch.width(section.change().title(), TITLE));
            for (String line : section.lines()) {
                widest = Math.max(widest, Sketch.width(line, TEXT));
            }
        }
        return Math.ceil(widest) + 2 * PADDING + 1;
    }

    public double height() {
        return rows(sections) * ROW + (sections.size() + 1) * PADDING;
    }

    /// Returns everything in one line, for a screen reader.
    public String spoken() {
        return sections.stream().map(section -> section.change().title() + ": " + String.join("; ", section.lines()))
                .collect(Collectors.joining(". "));
    }
}
