package org.quorate.diff;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.quorate.simulate.comparison.FailureHarms;
import org.quorate.simulate.comparison.Harm;
import org.quorate.text.Names;

/// Which single failures do one kind of harm, in each of two designs.
///
/// @param what   they do: `causes loss of quorum`, `stops web or db`
/// @param before how many did so in the earlier design; where these are few, their names
/// @param now    the same of the later one
/// @param trend  more than 0: worse than before; less: better
/// @param isUnchecked whether more failures would do so with the facts that the later design omits
public record Survival(String what, String before, String now, int trend, boolean isUnchecked) {

    private static final int NAMED = 2;
    private static final int SERVICES = 3;

    /// The single failures of both designs that do some harm, by name.
    private record Both(List<String> before, List<String> now, boolean isUnchecked) {

        static Both of(Map<String, Harm> before, Map<String, Harm> now, Map<String, Harm> restored, Predicate<Harm> harm) {
            List<String> harmful = names(now, harm);
            List<String> hidden = names(restored, harm).stream().filter(name -> !harmful.contains(name)).toList();
            List<String> earlier = names(before, harm);
            return new Both(earlier, harmful, hidden.stream().anyMatch(earlier::contains));
        }

        private static List<String> names(Map<String, Harm> singles, Predicate<Harm> harm) {
            return singles.entrySet().stream().filter(single -> harm.test(single.getValue())).map(Map.Entry::getKey).toList();
        }

        boolean isNone() {
            return before.isEmpty() && now.isEmpty();
        }

        /// A row is worse only if the comparison lists one of its new failures as a regression.
        int trend(Set<String> regressions) {
            boolean isWorse = now.stream().anyMatch(name -> !before.contains(name) && regressions.contains(Consequence.OF_SINGLE + name));
            return isWorse ? 1 : isUnchecked ? 0 : Math.min(0, Integer.compare(now.size(), before.size()));
        }

        /// @param subjects how many things are harmed, each by as many failures
        Survival survival(String what, int subjects, Set<String> regressions) {
            int trend = trend(regressions);
            boolean isUnknown = isUnchecked && trend == 0;
            return new Survival(what, said(before, subjects), isUnknown ? "unknown" : said(now, subjects), trend, isUnknown);
        }

        private static String said(List<String> names, int subjects) {
            return names.isEmpty() ? "none" : subjects > 1 ? names.size() + " each"
                    : names.size() <= NAMED ? Names.listed(names) : String.valueOf(names.size());
        }
    }

    /// What became worse comes first. Services that the same number of failures stops stand together.
    ///
    /// @param restored the later design with the facts that it omits
    static List<Survival> of(Outcomes outcomes, FailureHarms restored, List<Consequence> consequences) {
        Set<String> regressions = consequences.stream().filter(Consequence::isRegression).map(Consequence::key).collect(Collectors.toSet());
        List<Survival> rows = new ArrayList<>();
        Map<String, Harm> before = outcomes.results().before().singles(_ -> true);
        Map<String, Harm> now = outcomes.results().after().singles(_ -> true);
        Map<String, Harm> withFacts = restored.singles(_ -> true);
        Both quorum = Both.of(before, now, withFacts, Harm::quorumLost);
        rows.add(quorum.survival("causes loss of quorum", 1, regressions));
        Both fencing = Both.of(before, now, withFacts, harm -> !harm.unfenced().isEmpty());
        if (!fencing.isNone()) {
            rows.add(fencing.survival("leaves a node that cannot be fenced", 1, regressions));
        }
        Map<List<?>, Map<String, Both>> alike = new LinkedHashMap<>();
        for (String service : outcomes.results().services()) {
            Both stopped = Both.of(before, now, withFacts, harm -> harm.lost().contains(service));
            if (!stopped.isNone()) {
                alike.computeIfAbsent(List.of(stopped.before().size(), stopped.now().size(), stopped.trend(regressions), stopped
                        .isUnchecked()),
                        _ -> new LinkedHashMap<>()).put(service,
                                stopped);
            }
        }
        alike.values().forEach(group -> rows.add(group.values().iterator().next()
                .survival("stops " + Names.listed(List.copyOf(group.keySet()), SERVICES), group.size(), regressions)));
        rows.sort(Comparator.comparingInt((Survival row) -> -row.trend()));
        return List.copyOf(rows);
    }
}
