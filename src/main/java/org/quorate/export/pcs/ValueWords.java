package org.quorate.export.pcs;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.quorate.export.change.ConfigurationValues;
import org.quorate.export.pcs.command.Pairs;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;

/// Changes of values in pcs's words: `name=value`, and `name=` for what goes.
final class ValueWords {

    private ValueWords() {
    }

    static List<String> pairs(List<NvSet> before, List<NvSet> after) {
        return pairs(before, after, Set.of());
    }

    /// @param without names that other words are for
    static List<String> pairs(List<NvSet> before, List<NvSet> after, Set<String> without) {
        Map<String, String> old = named(before);
        Map<String, String> now = named(after);
        List<String> words = new ArrayList<>();
        now.forEach((name, word) -> {
            if (!without.contains(name) && !word.equals(old.get(name))) {
                words.add(word);
            }
        });
        old.keySet().stream().filter(name -> !without.contains(name) && !now.containsKey(name)).forEach(name -> words.add(name + "="));
        return words;
    }

    private static Map<String, String> named(List<NvSet> sets) {
        Map<String, String> words = new LinkedHashMap<>();
        sets.forEach(set -> set.pairs().forEach(pair -> words.put(pair.name(), Pairs.word(pair))));
        return words;
    }

    /// Operations that change.
    ///
    /// @param updated those that are new or have other values, without ids
    /// @param gone    the places of those in the old list that go
    record Operations(List<Operation> updated, List<Integer> gone) {
        Operations {
            updated = List.copyOf(updated);
            gone = List.copyOf(gone);
        }
    }

    /// Empty where pcs has no words: it updates the first operation of a name, and adds no second one.
    static Optional<Operations> operations(List<Operation> before, List<Operation> after) {
        Set<String> names = new LinkedHashSet<>();
        after.forEach(operation -> names.add(operation.name()));
        before.forEach(operation -> names.add(operation.name()));
        List<Operation> updated = new ArrayList<>();
        List<Integer> gone = new ArrayList<>();
        for (String name : names) {
            List<Operation> old = before.stream().filter(operation -> operation.name().equals(name)).toList();
            List<Operation> now = after.stream().filter(operation -> operation.name().equals(name)).toList();
            if (old.stream().map(ValueWords::meaning).sorted().toList().equals(now.stream().map(ValueWords::meaning).sorted().toList())) {
                continue;
            }
            if (now.isEmpty()) {
                IntStream.range(0, before.size()).filter(i -> before.get(i).name().equals(name)).forEach(gone::add);
            } else if (old.size() <= 1 && now.size() == 1) {
                updated.add(now.getFirst().withId(Optional.empty()));
            } else {
                return Optional.empty();
            }
        }
        return Optional.of(new Operations(updated, gone));
    }

    private static String meaning(Operation operation) {
        List<String> words = new ArrayList<>(List.of(ConfigurationValues.seconds(operation.interval())));
        operation.options().forEach((name, value) -> words.add(name + "=" + ConfigurationValues.seconds(value)));
        words.addAll(Pairs.of(operation.attributes()));
        return words.stream().sorted().toList().toString();
    }
}
