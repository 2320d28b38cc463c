package org.quorate.designfile.yaml;

import static org.quorate.designfile.yaml.ListEdit.NONE;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.quorate.designfile.yaml.TreeMerge.Side;

/// Gives the items of the three versions of a list keys that are equal for the same object.
///
/// If it is uncertain whether both sides edited the same object, their items get one key and are indivisible. They then conflict unless
/// they are equal, and the merge neither keeps both nor combines them.
final class MatchedItems {

    private final List<MergeItem> base;
    private final Edited ours;
    private final Edited theirs;
    private final List<Key> keys = new ArrayList<>();
    private final Set<Object> indivisible = new HashSet<>();
    private final boolean isOrderedByRule;

    /// Base items have their index as the number.
    private record Key(int number, String name) {

        @Override
        public String toString() {
            return name;
        }
    }

    /// One side, with the number of each item's key.
    private static final class Edited {

        private final ListEdit edit;
        private final int[] numbers;

        Edited(ListEdit edit) {
            this.edit = edit;
            numbers = IntStream.range(0, edit.size()).map(edit::original).toArray();
        }

        List<Integer> withoutKey() {
            return IntStream.range(0, numbers.length).filter(index -> numbers[index] == NONE).boxed().toList();
        }

        /// Returns the indexes of the edited items that now describe another object.
        List<Integer> retargeted(List<MergeItem> base) {
            return IntStream.range(0, numbers.length).filter(index -> edit.original(index) != NONE)
                    .filter(index -> !base.get(edit.original(index)).hasIdentityOf(edit.item(index))).boxed().toList();
        }

        Optional<MergeItem> item(int number) {
            return IntStream.range(0, numbers.length).filter(index -> numbers[index] == number).mapToObj(edit::item).findFirst();
        }

        boolean lacks(int number) {
            return IntStream.of(numbers).noneMatch(each -> each == number);
        }
    }

    MatchedItems(List<MergeItem> base, List<MergeItem> ourItems, List<MergeItem> theirItems, ListRules rules) {
        this.base = base;
        isOrderedByRule = rules.isOrdered();
        boolean byIndex = rules.isIndexed() && base.size() == ourItems.size() && base.size() == theirItems.size()
                && base.stream().allMatch(item -> item.content() instanceof String);
        ours = new Edited(new ListEdit(base, ourItems, byIndex));
        theirs = new Edited(new ListEdit(base, theirItems, byIndex));
        for (int old = 0; old < base.size(); old++) {
            newKey(base.get(old), old);
            if (hasIncompatibleIdentities(old, rules)) {
                indivisible.add(keys.get(old));
            }
        }
        if (areOrdered() && !rules.isIndexed()) {
            joinEqualReplacements();
        }
        joinAdditionWithEdit(ours, theirs);
        joinAdditionWithEdit(theirs, ours);
        if (rules.isIndexed()) {
            joinAdditions((our, their) -> ours.edit.gap(our).touches(theirs.edit.gap(their)));
        } else {
            joinAdditions((our, their) -> ourItems.get(our).equals(theirItems.get(their)));
            joinAdditions((our, their) -> ourItems.get(our).identity().equals(theirItems.get(their).identity()));
        }
        for (int old = 0; old < base.size(); old++) {
            matchReplacement(old, ours, theirs);
            matchReplacement(old, theirs, ours);
        }
        for (Edited side : List.of(ours, theirs)) {
            side.withoutKey().forEach(index -> side.numbers[index] = newKey(side.edit.item(index), index));
        }
    }

    /// Returns the values of one version by their keys.
    ///
    /// @param values one for each item of that version
    <T> Map<Object, T> byKey(Side side, List<T> values) {
        Map<Object, T> byKey = new LinkedHashMap<>();
        for (int index = 0; index < values.size(); index++) {
            int number = side == Side.BASE ? index : (side == Side.OURS ? ours : theirs).numbers[index];
            byKey.put(keys.get(number), values.get(index));
        }
        return byKey;
    }

    /// Whether different changes of both sides conflict even if they affect different values of the item.
    boolean isIndivisible(Object key) {
        return indivisible.contains(key);
    }

    /// Whether both sides have an indivisible item, each in a different version of its own.
    boolean isDisputed(Object key) {
        if (!isIndivisible(key) || !(key instanceof Key(int number, _))) {
            return false;
        }
        Optional<MergeItem> our = ours.item(number);
        Optional<MergeItem> their = theirs.item(number);
        Optional<MergeItem> old = number < base.size() ? Optional.of(base.get(number)) : Optional.empty();
        return our.isPresent() && their.isPresent() && !our.equals(their) && !our.equals(old) && !their.equals(old);
    }

    /// Whether the order of the items can have a meaning. That of plain values always can, and that of objects with an id cannot.
    boolean areOrdered() {
        return IntStream.range(0, ours.edit.size()).mapToObj(ours.edit::item)
                .allMatch(item -> item.content() instanceof String || (isOrderedByRule && !item.isLabelled()));
    }

    /// Whether a side has put something else in the place of a base item, and has not only edited it.
    boolean isReplaced(Side side, Object key) {
        if (!(key instanceof Key(int number, _)) || number >= base.size()) {
            return false;
        }
        MergeItem old = base.get(number);
        MergeItem now = (side == Side.OURS ? ours : theirs).item(number).orElse(old);
        boolean namesOtherObject = isOrderedByRule && old.identity() instanceof Map && !now.identity().equals(old.identity());
        return namesOtherObject || !now.resembles(old);
    }

    private int newKey(MergeItem item, int index) {
        keys.add(new Key(keys.size(), item.name().isEmpty() ? "item " + (index + 1) : item.name()));
        return keys.size() - 1;
    }

    private boolean hasIncompatibleIdentities(int old, ListRules rules) {
        int our = ours.edit.successor(old);
        int their = theirs.edit.successor(old);
        if (our == NONE || their == NONE) {
            return false;
        }
        boolean areBothNew = ours.edit.hasNewIdentity(our) && theirs.edit.hasNewIdentity(their);
        return (areBothNew || rules.isBoundToIdentity()) && base.get(old).identity() instanceof Map
                && !ours.edit.item(our).identity().equals(theirs.edit.item(their).identity());
    }

    /// One side adds an item with the identity that the other side gave to an existing item.
    private void joinAdditionWithEdit(Edited adding, Edited editing) {
        for (int edited : editing.retargeted(base)) {
            MergeItem item = editing.edit.item(edited);
            Optional<Integer> added = adding.withoutKey().stream().filter(index -> adding.edit.item(index).hasIdentityOf(item)).findFirst();
            if (added.isPresent()) {
                int number = adding.lacks(editing.numbers[edited]) ? editing.numbers[edited] : newKey(item, edited);
                editing.numbers[edited] = number;
                adding.numbers[added.get()] = number;
                indivisible.add(keys.get(number));
            }
        }
    }

    /// Both sides have put the same item in the place of different ones. It counts as one addition, so that the result has it once.
    private void joinEqualReplacements() {
        List<Integer> candidates = new ArrayList<>(theirs.retargeted(base));
        for (int our : ours.retargeted(base)) {
            MergeItem item = ours.edit.item(our);
            Optional<Integer> their = candidates.stream().filter(each -> theirs.edit.item(each).equals(item)).findFirst();
            if (their.isPresent() && ours.numbers[our] != theirs.numbers[their.get()]) {
                candidates.remove(/* element */ their.get());
                int number = newKey(item, our);
                ours.numbers[our] = number;
                theirs.numbers[their.get()] = number;
            }
        }
    }

    private void joinAdditions(BiPredicate<Integer, Integer> isSame) {
        List<Integer> candidates = new ArrayList<>(theirs.withoutKey());
        for (int our : ours.withoutKey()) {
            Optional<Integer> their = candidates.stream().filter(each -> isSame.test(our, each)).findFirst();
            if (their.isEmpty()) {
                continue;
            }
            candidates.remove(/* element */ their.get());
            MergeItem item = ours.edit.item(our);
            int replaced = item.equals(theirs.edit.item(their.get())) ? replacedByBoth(our, their.get()) : NONE;
            int number = replaced == NONE ? newKey(item, our) : replaced;
            ours.numbers[our] = number;
            theirs.numbers[their.get()] = number;
            if (!item.isLabelled()) {
                indivisible.add(keys.get(number));
            }
        }
    }

    /// Returns the base item that both sides may have replaced with these items, or [ListEdit#NONE].
    private int replacedByBoth(int our, int their) {
        return IntStream.range(0, base.size())
                .filter(old -> mayReplace(ours, our, old) && mayReplace(theirs, their, old) && ours.lacks(old) && theirs.lacks(old))
                .findFirst().orElse(NONE);
    }

    /// Gives a removed item's key to the item that may have replaced it, if the other side also changed or removed it.
    private void matchReplacement(int old, Edited side, Edited other) {
        MergeItem item = base.get(old);
        int kept = other.edit.successor(old);
        // an object with another id is a different object; a change of the removed one conflicts in any case
        boolean isKept = kept != NONE && (item.isLabelled() || other.edit.item(kept).equals(item));
        if (isKept || side.edit.successor(old) != NONE || !side.lacks(old)) {
            return;
        }
        Optional<Integer> replacement = side.withoutKey().stream().filter(index -> mayReplace(side, index, old))
                .min(Comparator.comparing((Integer index) -> !item.resembles(side.edit.item(index)))
                        .thenComparingInt(index -> item.distance(side.edit.item(index))));
        if (replacement.isPresent()) {
            side.numbers[replacement.get()] = old;
            indivisible.add(keys.get(old));
        }
    }

    private boolean mayReplace(Edited side, int index, int old) {
        if (side.edit.successor(old) != NONE) {
            return false;
        }
        MergeItem item = base.get(old);
        MergeItem candidate = side.edit.item(index);
        return item.resembles(candidate) || side.edit.isInPlaceOf(index, old) && (!item.isLabelled() || item.distance(candidate) <= 2);
    }
}
