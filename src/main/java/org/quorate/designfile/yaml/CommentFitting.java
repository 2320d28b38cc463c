package org.quorate.designfile.yaml;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.designfile.yaml.Node.Entry;
import org.quorate.designfile.yaml.Node.Mapping;
import org.quorate.designfile.yaml.Node.Scalar;
import org.quorate.designfile.yaml.Node.Sequence;
import org.quorate.designfile.yaml.Node.Style;
import org.quorate.designfile.yaml.Comments.At;

/// Finds for each comment of a file what it speaks of, and where that stands when the file is written again.
///
/// A comment on a line of its own belongs to the entry or item below it, another one to the last entry of its line. What
/// is not written again (a key with its default value) hands its comment to what it stands in, which is said.
public final class CommentFitting {

    /// An entry or item.
    ///
    /// @param last   the last one in it, or its own place
    /// @param isFlow whether it stands in braces or brackets
    private record Anchor(Place place, Place last, List<Object> steps, boolean isFlow) {

        /// where its line begins: an item at its dash
        private int column() {
            return steps.getLast() instanceof String ? place.column() : place.column() - 2;
        }

        private boolean isOver(Place comment) {
            return isBefore(last, comment);
        }
    }

    /// Where the comment of an entry or item stands.
    private enum Side {
        ABOVE,
        BESIDE,
        BELOW
    }

    private final List<Anchor> anchors = new ArrayList<>();
    /// the last ones in brackets, by the opening bracket
    private final Map<Place, Anchor> ends = new HashMap<>();
    private boolean isWhole;
    /// an item by its label
    private record Label(String text) {
    }

    private final Mapping written;
    private final Map<Place, String> labels;
    private final Problems problems;
    private final List<String> head = new ArrayList<>();
    private final Map<Address, At> byAddress = new HashMap<>();
    private final List<String> foot = new ArrayList<>();

    private CommentFitting(Mapping written, Map<Place, String> labels, Problems problems) {
        this.written = written;
        this.labels = labels;
        this.problems = problems;
    }

    /// @param read     the tree that was read
    /// @param written  the tree of the same design, as it is written
    /// @param problems gets a warning for each comment that moves
    ///
    /// @param labels of items by their places, where the written tree may have other items than the one that was read
    public static Comments fit(Mapping read, List<Comment> comments, Supplier<Mapping> written, Map<Place, String> labels,
            Problems problems) {
        // most files have no other comments than those at their head, and writing the tree takes as long as reading it
        if (comments.stream().allMatch(comment -> isBefore(comment.place(), read.place()))) {
            return new Comments(comments.stream().map(Comment::text).toList(), Map.of(), List.of(), "");
        }
        return new CommentFitting(written.get(), labels, problems).fitted(read, comments);
    }

    /// The same for a text of which nothing stays as it is: with its empty lines, and with comments that end a list or mapping.
    public static Comments fitWhole(YamlReader.Document read, String text, Mapping written, Map<Place, String> labels, Problems problems) {
        CommentFitting fitting = new CommentFitting(written, labels, problems);
        fitting.isWhole = true;
        return fitting.fitted(read.root(), BlankLines.among(read, text));
    }

    private Comments fitted(Node read, List<Comment> comments) {
        collect(read, List.of());
        int next = 0;
        for (Comment comment : comments) {
            while (next < anchors.size() && isBefore(anchors.get(next).place(), comment.place())) {
                next++;
            }
            fit(comment, next);
        }
        while (!head.isEmpty() && BlankLines.is(head.getLast())) {
            head.removeLast();
        }
        return new Comments(head, byAddress, foot, "");
    }

    private static boolean isBefore(Place one, Place other) {
        return one.line() < other.line() || one.line() == other.line() && one.column() < other.column();
    }

    private void collect(Node node, List<Object> steps) {
        switch (node) {
            case Mapping mapping -> {
                for (Entry entry : mapping.entries()) {
                    anchor(mapping.place(), entry.key().place(), entry.value(), with(steps, entry.name()), mapping.style());
                }
            }
            case Sequence sequence -> {
                for (int i = 0; i < sequence.items().size(); i++) {
                    Node item = sequence.items().get(i);
                    anchor(sequence.place(), item.place(), item, with(steps, step(sequence.items(), i)), sequence.style());
                }
            }
            case Scalar _ -> { }
        }
    }

    /// What stands for no item of its own belongs to the next one.
    private Object step(List<Node> items, int index) {
        return items.stream().skip(index).flatMap(item -> Optional.ofNullable(labels.get(item.place())).stream()).findFirst()
                .<Object>map(Label::new).orElse(index);
    }

    private void anchor(Place collection, Place place, Node value, List<Object> steps, Style style) {
        int index = anchors.size();
        anchors.add(new Anchor(place, place, steps, style == Style.FLOW));
        collect(value, steps);
        anchors.set(index, new Anchor(place, anchors.getLast().place(), steps, style == Style.FLOW));
        if (style == Style.FLOW) {
            ends.put(collection, anchors.get(index));
        }
    }

    private static List<Object> with(List<Object> steps, Object step) {
        List<Object> more = new ArrayList<>(steps);
        more.add(step);
        return List.copyOf(more);
    }

    /// @param next the first anchor after the comment
    private void fit(Comment comment, int next) {
        boolean hasLine = next > 0 && anchors.get(next - 1).place().line() == comment.place().line();
        Optional<Anchor> ended = isWhole && comment.ownLine() ? ended(comment, next) : Optional.empty();
        if (ended.isPresent()) {
            put(comment, ended.get(), Side.BELOW);
        } else if (hasLine && !comment.ownLine()) {
            put(comment, besideOf(comment, next), Side.BESIDE);
        } else if (!comment.ownLine() && next > 0 && anchors.get(next - 1).isFlow()) {
            // behind the bracket of what began some lines above
            put(comment, anchors.subList(0, next).reversed().stream().filter(anchor -> !anchor.isFlow()).findFirst().orElseThrow(),
                    Side.BESIDE);
        } else if (next == 0) {
            head.add(comment.text());
        } else if (next == anchors.size()) {
            foot.add(comment.text());
        } else {
            put(comment, anchors.get(next), Side.ABOVE);
        }
    }

    /// What stands last in the list or mapping that ends below the comment: a bracket closes, or what follows stands further to the left.
    private Optional<Anchor> ended(Comment comment, int next) {
        if (comment.bracket().isPresent()) {
            return Optional.ofNullable(ends.get(comment.bracket().get()));
        }
        int column = comment.place().column();
        boolean isDeeper = column > 1 && (next == anchors.size() || !anchors.get(next).isFlow() && anchors.get(next).column() < column);
        return isDeeper ? anchors.subList(0, next).reversed().stream().filter(anchor -> !anchor.isFlow() && anchor.column() <= column)
                .findFirst().filter(anchor -> anchor.column() == column) : Optional.empty();
    }

    /// The last entry of the line that has lines of its own; where it goes on below, what has ended last in the innermost braces.
    private Anchor besideOf(Comment comment, int next) {
        int first = next;
        while (first > 0 && anchors.get(first - 1).place().line() == comment.place().line()) {
            first--;
        }
        List<Anchor> line = anchors.subList(first, next);
        Optional<Anchor> own = line.stream().filter(anchor -> !anchor.isFlow()).reduce((_, last) -> last);
        if (own.filter(anchor -> anchor.isOver(comment.place())).isPresent()) {
            return own.get();
        }
        Optional<Anchor> open = line.stream().filter(anchor -> !anchor.isOver(comment.place())).reduce((_, last) -> last);
        return line.subList(open.map(line::indexOf).orElse(-1) + 1, line.size()).stream()
                .reduce((one, other) -> other.steps().size() <= one.steps().size() ? other : one)
                .or(() -> open).orElseThrow();
    }

    private void put(Comment comment, Anchor anchor, Side side) {
        Address address = Address.ROOT;
        Node node = written;
        int depth = 0;
        for (Object step : anchor.steps()) {
            Optional<Node> child = child(node, step);
            if (child.isEmpty()) {
                break;
            }
            address = switch (step) {
                case Integer index -> address.then(child.get(), index);
                case Label _ -> address.then(child.get(), 0);
                default -> address.then(step.toString());
            };
            node = child.get();
            depth++;
        }
        boolean moved = depth < anchor.steps().size();
        if (moved && BlankLines.is(comment.text())) {
            return;
        }
        if (moved) {
            problems.warning(comment.place(), depth == 0
                    ? "This comment moves to the end of the file, because its entry is not saved."
                    : "This comment moves to the parent entry, because its own entry is not saved.");
        }
        if (depth == 0) {
            foot.add(comment.text());
        } else {
            add(address, comment.text(), moved ? Side.ABOVE : side);
        }
    }

    private void add(Address address, String text, Side side) {
        @Nullable At present = byAddress.get(address);
        At old = present == null ? new At(List.of(), Optional.empty(), List.of()) : present;
        byAddress.put(address, switch (side) {
            case BESIDE -> old.beside().isEmpty() ? new At(old.before(), Optional.of(text), old.after()) : old.andBefore(text);
            case BELOW -> old.andAfter(text);
            case ABOVE -> old.andBefore(text);
        });
    }

    private static Optional<Node> child(Node node, Object step) {
        return switch (node) {
            case Mapping mapping when step instanceof String key -> mapping.value(key);
            case Sequence sequence when step instanceof Integer index && index < sequence.items().size() ->
                    Optional.of(sequence.items().get(index));
            case Sequence sequence when step instanceof Label(String label) -> sequence.items().stream()
                    .filter(item -> item instanceof Mapping mapping && mapping.label().equals(Optional.of(label))).findFirst();
            case Scalar _, Mapping _, Sequence _ -> Optional.empty();
        };
    }
}
