package org.quorate.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// Changing one name in a list of sets.
final class NvSetEdit {

    private NvSetEdit() {
    }

    static List<NvSet> with(List<NvSet> sets, String name, Optional<Value> value) {
        List<NvSet> result = new ArrayList<>(sets);
        List<Integer> holders = NvSet.holders(sets, name);
        List<Integer> places = !holders.isEmpty() ? holders : IntStream.range(0, sets.size())
                .filter(at -> sets.get(at).rule().isEmpty() && sets.get(at).reference().isEmpty()).limit(1).boxed().toList();
        if (places.isEmpty()) {
            value.ifPresent(v -> result.add(NvSet.of(List.of(new Nv(name, v, Optional.empty())))));
        }
        for (int at : places.reversed()) {
            NvSet changed = changed(sets.get(at), name, value);
            if (changed.pairs().isEmpty() && changed.foreign().isEmpty() && value.isEmpty()) {
                result.remove(at);
            } else {
                result.set(at, changed);
            }
        }
        return List.copyOf(result);
    }

    static NvSet changed(NvSet set, String name, Optional<Value> value) {
        List<Nv> pairs = new ArrayList<>();
        boolean found = false;
        for (Nv pair : set.pairs()) {
            if (!pair.name().equals(name)) {
                pairs.add(pair);
            } else if (!found) {
                found = true;
                value.ifPresent(v -> pairs.add(new Nv(name, v, pair.id())));
            }
        }
        if (!found) {
            value.ifPresent(v -> pairs.add(new Nv(name, v, Optional.empty())));
        }
        return set.withPairs(pairs);
    }
}
