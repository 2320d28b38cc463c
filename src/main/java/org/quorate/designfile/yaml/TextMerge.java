package org.quorate.designfile.yaml;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.designfile.yaml.TreeMerge.Side;
import org.quorate.designfile.yaml.WrittenPart.Kind;

/// Brings together what two have made of one text, entry by entry and item by item, as they are written: each keeps its comments, its line
/// breaks and its short forms. Both comments stay where both have written one.
public final class TextMerge {

    private static final Pattern BARE = Pattern.compile("[0-9]+|true|false");

    private final Side side;
    private final MergeRules rules;
    private final List<MergePath> conflicts = new ArrayList<>();
    private final List<MergePath> removals = new ArrayList<>();

    private TextMerge(Side side, MergeRules rules) {
        this.side = side;
        this.rules = rules;
    }

    /// A text and what its items are, by their places.
    public record Labelled(String text, Function<Place, String> labels) {

        private WrittenPart parts() {
            String feeds = text.replace("\r\n", "\n");
            return WrittenPart.of(feeds.endsWith("\n") ? feeds : feeds + "\n", labels);
        }
    }

    /// @param conflicts where both have written something else, by keys and labels
    /// @param removals  the conflicts in which one side removed the value
    public record Merged(String text, List<MergePath> conflicts, List<MergePath> removals) {}

    /// @param side whose words stand in a conflict
    public static Merged merge(Labelled base, Labelled ours, Labelled theirs, MergeRules rules, Side side) {
        TextMerge merge = new TextMerge(side, rules);
        String text = merge.merge(base.parts(), ours.parts(), theirs.parts(), MergePath.ROOT, true).text();
        String ended = ours.text().endsWith("\n") ? text : text.stripTrailing();
        return new Merged(ours.text().contains("\r\n") ? ended.replace("\n", "\r\n") : ended, List.copyOf(merge.conflicts),
                List.copyOf(merge.removals));
    }

    /// @param isDivisible whether changes of both sides may be merged within the part
    private WrittenPart merge(@Nullable WrittenPart base, WrittenPart ours, WrittenPart theirs, MergePath path, boolean isDivisible) {
        String before = base == null ? "" : base.text();
        if (ours.text().equals(theirs.text()) || theirs.text().equals(before)) {
            return ours;
        }
        if (ours.text().equals(before)) {
            return theirs;
        }
        WrittenPart core = core(base, ours, theirs, path, isDivisible);
        boolean isSeparated = !ours.beginsLine() || !theirs.beginsLine();
        String above = isSeparated ? chosen(base == null ? "" : base.above(), ours.above(), theirs.above())
                : lines(base == null ? "" : base.above(), ours.above(), theirs.above());
        boolean isSameShape = ours.shape().equals(theirs.shape());
        WrittenPart merged = core.with(above,
                isSameShape ? rest(base == null ? "" : base.beside(), ours.beside(), theirs.beside()) : core.beside(),
                isSameShape ? rest(base == null ? "" : base.behind(), ours.behind(), theirs.behind()) : core.behind());
        return isSeparated ? merged : withAllRemarks(merged, base, ours, theirs);
    }

    /// One of both, but for the comments at it; or what both have written within.
    private WrittenPart core(@Nullable WrittenPart base, WrittenPart ours, WrittenPart theirs, MergePath path, boolean isDivisible) {
        if (base != null && theirs.core().equals(base.core()) || ours.core().equals(theirs.core())) {
            return ours;
        }
        if (base != null && ours.core().equals(base.core())) {
            return theirs;
        }
        WrittenPart filled = ours.parts().isEmpty() ? theirs : ours;
        boolean areAlike = !filled.parts().isEmpty() && ours.isCollectionLike(theirs) && (base == null || base.isCollectionLike(ours));
        boolean isEmptied = (ours.parts().isEmpty() || theirs.parts().isEmpty()) && rules.isOmittedIfEmpty(path, ours.isList());
        if (isDivisible && areAlike && (ours.shape().equals(theirs.shape()) || isEmptied)) {
            return joined(filled, merged(filled.isList(), parts(base), ours.parts(), theirs.parts(), path));
        }
        Optional<WrittenPart> restyled = base == null ? Optional.empty()
                : theirs.meaning().equals(base.meaning()) ? inStyleOf(theirs, ours)
                : ours.meaning().equals(base.meaning()) ? inStyleOf(ours, theirs) : Optional.empty();
        if (restyled.isPresent()) {
            return restyled.get();
        }
        if (base != null && theirs.meaning().equals(base.meaning()) || ours.meaning().equals(theirs.meaning())) {
            return ours;
        }
        if (base != null && ours.meaning().equals(base.meaning())) {
            return theirs;
        }
        conflicts.add(path);
        return side == Side.THEIRS ? theirs : side == Side.BASE && base != null ? base : ours;
    }

    /// What one says, in the words of the other, who has only written the same in another way.
    private static Optional<WrittenPart> inStyleOf(WrittenPart style, WrittenPart meant) {
        if (!style.beginsLine() || !meant.beginsLine()) {
            return Optional.empty();
        }
        String key = "part:\n";
        String text = key + style.core() + style.behind();
        return InPlace.change(text, tree(text), tree(key + meant.core() + meant.behind()), Comments.NONE)
                .map(changed -> style.rewritten(changed.substring(key.length())));
    }

    private static Node.Mapping tree(String text) {
        return (Node.Mapping) unstyled(YamlReader.read(text, new Problems()).orElseThrow().root());
    }

    private static Node unstyled(Node node) {
        return switch (node) {
            case Node.Scalar(_, String text, boolean isPlain) ->
                    isPlain && BARE.matcher(text).matches() ? Node.Scalar.bare(text) : Node.Scalar.text(text);
            case Node.Sequence sequence -> Node.Sequence.of(sequence.items().stream().map(TextMerge::unstyled).toList(), Node.Style.FLOW);
            case Node.Mapping mapping -> Node.Mapping.of(
                    mapping.entries().stream().map(entry -> Node.Entry.of(entry.name(), unstyled(entry.value()))).toList(),
                    Node.Style.FLOW);
        };
    }

    private static List<WrittenPart> parts(@Nullable WrittenPart part) {
        return part == null ? List.of() : part.parts();
    }

    private List<WrittenPart> merged(boolean isList, List<WrittenPart> base, List<WrittenPart> ours, List<WrittenPart> theirs,
            MergePath path) {
        return isList ? items(base, ours, theirs, path) : entries(byKey(base), byKey(ours), byKey(theirs), path);
    }

    private List<WrittenPart> entries(Map<Object, WrittenPart> base, Map<Object, WrittenPart> ours, Map<Object, WrittenPart> theirs,
            MergePath path) {
        List<WrittenPart> merged = new ArrayList<>();
        for (Object key : MergedOrder.ofEntries(base.keySet(), ours.keySet(), theirs.keySet()).keys()) {
            entry(base.get(key), ours.get(key), theirs.get(key), path.then(key)).ifPresent(merged::add);
        }
        return merged;
    }

    private Optional<WrittenPart> entry(@Nullable WrittenPart base, @Nullable WrittenPart ours, @Nullable WrittenPart theirs,
            MergePath path) {
        WrittenPart left = ours == null ? theirs : theirs == null ? ours : null;
        if (base == null || left == null || !base.isCollectionLike(left) || !rules.isOmittedIfEmpty(path, left.isList())) {
            return one(base, ours, theirs, path, true);
        }
        List<WrittenPart> remaining = merged(left.isList(), base.parts(), parts(ours), parts(theirs), path);
        return remaining.isEmpty() ? Optional.empty() : Optional.of(left.parts().isEmpty() ? base : joined(left, remaining));
    }

    private List<WrittenPart> items(List<WrittenPart> base, List<WrittenPart> ours, List<WrittenPart> theirs, MergePath path) {
        ListRules list = rules.listAt(path);
        MatchedItems matched = new MatchedItems(compared(base, list), compared(ours, list), compared(theirs, list), list);
        Map<Object, WrittenPart> before = matched.byKey(Side.BASE, base);
        Map<Object, WrittenPart> our = matched.byKey(Side.OURS, ours);
        Map<Object, WrittenPart> their = matched.byKey(Side.THEIRS, theirs);
        MergedOrder order = MergedOrder.ofItems(before.keySet(), our.keySet(), their.keySet(), matched, side);
        if (order.isConflict()) {
            conflicts.add(path);
        }
        List<WrittenPart> merged = new ArrayList<>();
        for (Object key : order.keys()) {
            one(before.get(key), our.get(key), their.get(key), path.then(key), !matched.isIndivisible(key)).ifPresent(merged::add);
        }
        return merged;
    }

    private static List<MergeItem> compared(List<WrittenPart> items, ListRules list) {
        return items.stream().map(item -> MergeItem.of(item.key(), item.meaning(), list)).toList();
    }

    private Optional<WrittenPart> one(@Nullable WrittenPart base, @Nullable WrittenPart ours, @Nullable WrittenPart theirs, MergePath path,
            boolean isDivisible) {
        if (ours != null && theirs != null) {
            return Optional.of(merge(base, ours, theirs, path, isDivisible));
        }
        WrittenPart left = ours == null ? theirs : ours;
        if (base == null || left == null) {
            return Optional.ofNullable(left);
        }
        if (left.meaning().equals(base.meaning())) {
            return Optional.empty();
        }
        conflicts.add(path);
        removals.add(path);
        return Optional.ofNullable(side == Side.BASE ? base : side == Side.OURS ? ours : theirs);
    }

    private static Map<Object, WrittenPart> byKey(List<WrittenPart> parts) {
        Map<Object, WrittenPart> byKey = new LinkedHashMap<>();
        parts.forEach(part -> byKey.put(part.key(), part));
        return byKey;
    }

    /// Parts that stand together as they did not before: the first one has no comma before it, or stands on the line of a dash.
    private static WrittenPart joined(WrittenPart whole, List<WrittenPart> parts) {
        if (parts.isEmpty() && whole.shape().kind() == Kind.BLOCK) {
            return whole.emptied();
        }
        List<WrittenPart> joined = new ArrayList<>();
        boolean isFlow = whole.shape().kind() == Kind.FLOW;
        boolean isOnDash = !isFlow && !whole.parts().getFirst().beginsLine();
        for (WrittenPart part : parts) {
            boolean isFirst = joined.isEmpty();
            if (isFlow) {
                String comma = part.above().isEmpty() ? ", " : part.above();
                joined.add(part.with(isFirst ? "" : comma, part.beside(), part.behind()));
            } else if (isFirst && isOnDash && part.beginsLine()) {
                joined.add(part.moved(part.head().stripLeading()));
            } else if (!isFirst && !part.beginsLine()) {
                joined.add(part.moved(" ".repeat(part.column()) + part.head()));
            } else {
                joined.add(part);
            }
        }
        return whole.with(joined);
    }

    private static String chosen(String base, String ours, String theirs) {
        return ours.equals(base) ? theirs : ours;
    }

    /// Our lines without those that they have removed, and with those that they have added.
    private static String lines(String base, String ours, String theirs) {
        if (ours.equals(base) || theirs.equals(base)) {
            return chosen(base, ours, theirs);
        }
        List<String> before = base.lines().toList();
        List<String> their = theirs.lines().toList();
        List<String> lines = new ArrayList<>(ours.lines().filter(line -> !before.contains(line) || their.contains(line)).toList());
        their.stream().filter(line -> !before.contains(line) && !lines.contains(line)).toList().forEach(lines::add);
        return lines.stream().map(line -> line + "\n").collect(Collectors.joining());
    }

    /// The end of a line, with the comments of both, and the lines below it.
    private static String rest(String base, String ours, String theirs) {
        if (ours.equals(theirs) || ours.equals(base) || theirs.equals(base) || !ours.contains("\n") || !theirs.contains("\n")) {
            return chosen(base, ours, theirs);
        }
        List<String> ends = Stream.of(base, ours, theirs).map(text -> text.substring(0, Math.max(0, text.indexOf('\n')))).toList();
        List<String> below = Stream.of(base, ours, theirs).map(text -> text.substring(text.indexOf('\n') + 1)).toList();
        boolean hasBoth = !ends.get(1).equals(ends.get(2)) && !ends.get(1).equals(ends.get(0)) && !ends.get(2).equals(ends.get(0));
        String end = hasBoth ? ends.get(1) + (ends.get(1).isBlank() ? ends.get(2) : " " + ends.get(2).strip())
                : chosen(ends.get(0), ends.get(1), ends.get(2));
        return end.stripTrailing() + "\n" + lines(below.get(0), below.get(1), below.get(2));
    }

    /// What one has written new and what has no place in the words of the other stands above them.
    private static WrittenPart withAllRemarks(WrittenPart merged, @Nullable WrittenPart base, WrittenPart ours, WrittenPart theirs) {
        String text = merged.text();
        List<String> known = base == null ? List.of() : base.remarks();
        String lost = Stream.concat(ours.remarksOutside(text), theirs.remarksOutside(text))
                .filter(remark -> !known.contains(remark)).distinct()
                .map(remark -> " ".repeat(merged.column()) + "#" + remark + "\n").collect(Collectors.joining());
        return lost.isEmpty() ? merged : merged.with(merged.above() + lost, merged.beside(), merged.behind());
    }
}
