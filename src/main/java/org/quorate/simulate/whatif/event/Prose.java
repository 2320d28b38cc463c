package org.quorate.simulate.whatif.event;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Several names in a sentence.
public final class Prose {

    /// so many are named, the rest is counted
    public static final int MOST = 6;

    private Prose() {
    }

    /// `a and b run on node1, c runs on node2`
    ///
    /// @param places   each name with where it is
    /// @param singular what stands between: `runs on`
    public static String places(Map<String, String> places, String singular, String plural) {
        Map<String, List<String>> byPlace = places.keySet().stream().collect(Collectors.groupingBy(places::get, LinkedHashMap::new, Collectors.toList()));
        List<String> clauses = byPlace.entrySet().stream().map(entry -> "%s %s %s"
                .formatted(Names.listed(entry.getValue(), MOST), Count.form(entry.getValue().size(), singular, plural), entry.getKey())).toList();
        return clauses.size() > MOST ? "%s and %d more".formatted(String.join(", ", clauses.subList(0, MOST)), byPlace.values().stream().skip(MOST).mapToInt(List::size).sum())
                : String.join(", ", clauses);
    }

    /// `node1`, `node1, node2`, `5 nodes`
    public static String targets(Map<String, String> places) {
        List<String> targets = places.values().stream().distinct().toList();
        return targets.size() > 2 ? targets.size() + " nodes" : String.join(", ", targets);
    }
}
