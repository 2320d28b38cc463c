package org.quorate.designfile.yaml;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

/// Finds the original in the base list of each item of one side of a merge.
///
/// An item has an original if it has the same label, the same content or the same identity, or if it is at the original's position and
/// differs from it in one value. Items with several equally good candidates remain unmatched.
final class ListEdit {

    static final int NONE = -1;

    private final List<MergeItem> base;
    private final List<MergeItem> items;
    private final int[] originals;
    private final int[] successors;

    /// The indexes in the base of the nearest matched items before and after a position.
    record Gap(int before, int after) {

        boolean touches(Gap other) {
            return before == other.before || after == other.after;
        }
    }

    /// @param byIndex whether items at equal indexes are the same; both lists then have the same length
    ListEdit(List<MergeItem> base, List<MergeItem> items, boolean byIndex) {
        this.base = base;
        this.items = items;
        originals = new int[items.size()];
        successors = new int[base.size()];
        Arrays.setAll(originals, index -> byIndex ? index : NONE);
        Arrays.setAll(successors, index -> byIndex ? index : NONE);
        if (!byIndex) {
            matchEqualEnds();
            matchEqualItems();
            matchClosest((old, now) -> base.get(old).identity().equals(items.get(now).identity()));
            matchClosest((old, now) -> base.get(old).distance(items.get(now)) <= 1 && isInPlaceOf(now, old));
        }
    }

    MergeItem item(int index) {
        return items.get(index);
    }

    int size() {
        return items.size();
    }

    /// Returns the index in the base, or [#NONE].
    int original(int index) {
        return originals[index];
    }

    /// Returns the index of a base item in this side, or [#NONE].
    int successor(int old) {
        return successors[old];
    }

    /// Whether an item has an original with another identity.
    boolean hasNewIdentity(int index) {
        return originals[index] != NONE && !base.get(originals[index]).identity().equals(items.get(index).identity());
    }

    /// Whether an unmatched item is located where an unmatched base item was.
    boolean isInPlaceOf(int index, int old) {
        return gap(index).touches(new Gap(nearestMatched(successors, old, -1), nearestMatched(successors, old, 1)));
    }

    Gap gap(int index) {
        int before = nearestMatched(originals, index, -1);
        int after = nearestMatched(originals, index, 1);
        return new Gap(before == NONE ? NONE : originals[before], after == NONE ? NONE : originals[after]);
    }

    private static int nearestMatched(int[] matches, int start, int step) {
        for (int at = start + step; at >= 0 && at < matches.length; at += step) {
            if (matches[at] != NONE) {
                return at;
            }
        }
        return NONE;
    }

    private void match(int old, int now) {
        originals[now] = old;
        successors[old] = now;
    }

    /// Tells equal items apart by their positions.
    private void matchEqualEnds() {
        int shorter = Math.min(base.size(), items.size());
        int start = 0;
        while (start < shorter && isUnchangedValue(start, start)) {
            match(start, start);
            start++;
        }
        for (int end = 1; end <= shorter - start && isUnchangedValue(base.size() - end, items.size() - end); end++) {
            match(base.size() - end, items.size() - end);
        }
    }

    private boolean isUnchangedValue(int old, int now) {
        return !base.get(old).isLabelled() && base.get(old).equals(items.get(now));
    }

    private void matchEqualItems() {
        Map<Object, Deque<Integer>> unmatched = new HashMap<>();
        for (int old : unmatched(successors)) {
            unmatched.computeIfAbsent(fingerprint(base.get(old)), _ -> new ArrayDeque<>()).add(old);
        }
        for (int now : unmatched(originals)) {
            Deque<Integer> equal = unmatched.get(fingerprint(items.get(now)));
            if (equal != null && !equal.isEmpty()) {
                match(equal.remove(), now);
            }
        }
    }

    private static Object fingerprint(MergeItem item) {
        return item.isLabelled() ? item.label() : item;
    }

    /// Matches the candidates that are closer to each other than to any other candidate.
    private void matchClosest(BiPredicate<Integer, Integer> isCandidate) {
        List<Integer> removed = unmatched(successors).stream().filter(old -> !base.get(old).isLabelled()).toList();
        List<Integer> added = unmatched(originals).stream().filter(now -> !items.get(now).isLabelled()).toList();
        Map<Integer, Closest> forRemoved = new HashMap<>();
        Map<Integer, Closest> forAdded = new HashMap<>();
        for (int old : removed) {
            for (int now : added) {
                if (isCandidate.test(old, now)) {
                    int distance = base.get(old).distance(items.get(now));
                    forRemoved.merge(old, new Closest(now, distance), Closest::closer);
                    forAdded.merge(now, new Closest(old, distance), Closest::closer);
                }
            }
        }
        forRemoved.forEach((old, closest) -> {
            if (new Closest(old, closest.distance()).equals(forAdded.get(closest.index()))) {
                match(old, closest.index());
            }
        });
    }

    /// @param index [#NONE] if several items are equally close
    private record Closest(int index, int distance) {

        Closest closer(Closest other) {
            return distance == other.distance ? new Closest(NONE, distance) : distance < other.distance ? this : other;
        }
    }

    private static List<Integer> unmatched(int[] matches) {
        return IntStream.range(0, matches.length).filter(index -> matches[index] == NONE).boxed().toList();
    }
}
