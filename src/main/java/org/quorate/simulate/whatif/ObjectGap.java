package org.quorate.simulate.whatif;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.analysis.unknown.Gap;
import org.quorate.simulate.whatif.event.Prose;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Describes an assumption about one object. A prediction states it once for all objects that share it.
///
/// @param kind equal if the assumptions differ only in their subjects
record ObjectGap(List<?> kind, String subject, Function<Subjects, Gap> words) {

    record Subjects(List<String> names) {

        /// Lists every name, for the option of a [Gap].
        String all() {
            return Names.listed(names);
        }

        /// Lists the first names, for a sentence.
        String some() {
            return Names.listed(names, Prose.MOST);
        }

        String form(String one, String many) {
            return Count.form(names.size(), one, many);
        }
    }

    static Stream<Gap> merged(Stream<ObjectGap> gaps) {
        Map<List<?>, ObjectGap> first = new LinkedHashMap<>();
        Map<List<?>, Set<String>> subjects = new LinkedHashMap<>();
        for (ObjectGap gap : gaps.toList()) {
            first.putIfAbsent(gap.kind, gap);
            subjects.computeIfAbsent(gap.kind, _ -> new LinkedHashSet<>()).add(gap.subject);
        }
        return first.values().stream().map(gap -> gap.words.apply(new Subjects(List.copyOf(subjects.getOrDefault(gap.kind, Set.of())))));
    }
}
