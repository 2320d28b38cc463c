package org.quorate.simulate.schedule;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Keeps the numbers of clone instances. When nodes are gone, a scheduler counts the instances of an anonymous clone anew, node after node;
/// they are the same ones all the same, so an instance keeps the number that it had on its node.
///
/// Source: lib/pengine/unpack.c (`find_anonymous_clone`)
public final class CloneNumbers {

    private final Map<String, String> before;
    private final Map<String, String> names = new LinkedHashMap<>();

    private CloneNumbers(Map<String, String> before) {
        this.before = before;
    }

    /// The same places under the numbers that the instances had, in the same order of names.
    ///
    /// @param before where each instance ran
    public static Map<String, Placed> kept(Map<String, Placed> places, Map<String, String> before) {
        Map<String, List<String>> clones = new LinkedHashMap<>();
        places.keySet().stream().filter(CloneNumbers::isNumbered).forEach(instance -> clones.computeIfAbsent(resource(instance), _ -> new ArrayList<>()).add(instance));
        CloneNumbers numbers = new CloneNumbers(before);
        clones.values().forEach(instances -> numbers.match(instances, places));
        if (numbers.names.isEmpty()) {
            return places;
        }
        Map<String, Placed> named = new LinkedHashMap<>();
        places.forEach((instance, placed) -> named.put(numbers.names.getOrDefault(instance, instance), placed));
        Map<String, Placed> kept = new LinkedHashMap<>();
        places.keySet().forEach(instance -> kept.put(instance, named.getOrDefault(instance, places.get(instance))));
        return kept;
    }

    private void match(List<String> instances, Map<String, Placed> places) {
        SequencedSet<String> free = new LinkedHashSet<>(instances);
        free.removeIf(instance -> places.get(instance).before().contains(before.getOrDefault(instance, "")));
        List<String> open = List.copyOf(free);
        Map<String, List<Integer>> byNode = IntStream.range(0, open.size()).boxed()
                .collect(Collectors.groupingBy(position -> before.getOrDefault(open.get(position), "")));
        for (String instance : open) {
            int first = open.size();
            for (String node : places.get(instance).before()) {
                for (int position : byNode.getOrDefault(node, List.of())) {
                    if (position < first && free.contains(open.get(position))) {
                        first = position;
                    }
                }
            }
            if (first < open.size()) {
                take(instance, open.get(first), free);
            }
        }
        // what runs now takes the place of one that is gone, under its own number if it can
        SequencedSet<String> gone = free.stream().filter(before::containsKey).collect(Collectors.toCollection(LinkedHashSet::new));
        for (boolean runs : new boolean[] {true, false}) {
            for (String instance : open) {
                if (!names.containsKey(instance) && places.get(instance).runs() == runs) {
                    SequencedSet<String> choices = gone.isEmpty() ? free : gone;
                    String name = choices.contains(instance) ? instance : choices.getFirst();
                    take(instance, name, free);
                    gone.remove(name);
                }
            }
        }
    }

    private void take(String instance, String name, Set<String> free) {
        names.put(instance, name);
        free.remove(name);
    }

    private static boolean isNumbered(String instance) {
        return !Assignment.resource(instance).equals(instance);
    }

    private static String resource(String instance) {
        return instance.substring(0, instance.lastIndexOf(':'));
    }
}
