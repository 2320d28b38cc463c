package org.quorate.diff;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.analysis.work.LongWork;
import org.quorate.finding.Severity;
import org.quorate.model.ElementId;
import org.quorate.simulate.comparison.FailureHarms;
import org.quorate.simulate.comparison.FailureHarms.Pair;
import org.quorate.simulate.comparison.Harm;
import org.quorate.simulate.comparison.HarmChange;
import org.quorate.simulate.comparison.ResultComparison;
import org.quorate.text.Names;

/// Words the failures whose results differ in two designs.
record Outcomes(ResultComparison results) {

    private static final String FINE = "no service stays stopped";
    private static final int NAMED = 3;

    static Outcomes of(Verdicts before, Verdicts after) {
        return new Outcomes(new ResultComparison(before.facts(), after.facts()));
    }

    List<Consequence> singles(Predicate<String> wanted) {
        FailureHarms after = results.after();
        List<Consequence> found = new ArrayList<>();
        results.singles(wanted).forEach((name, change) -> {
            // WorseResults names the services that can have two writers.
            if (change.old().outage().equals(change.now().outage())) {
                return;
            }
            boolean isNew = !results.before().has(name);
            Consequence consequence = consequence(change, Consequence.OF_SINGLE + name, "If " + after.phrase(name, isNew ? " (new)" : ""),
                    after.kind(name), List.of(after.element(name)));
            found.add(isNew ? consequence.withBefore("not in the design, so not simulated") : consequence);
        });
        return found;
    }

    private static Consequence consequence(HarmChange change, String key, String topic, String kind, List<ElementId> subjects) {
        return new Consequence(key, topic, change.isWorse() ? Optional.of(Severity.WARNING) : Optional.empty(), text(change.old()),
                text(change.now()), subjects, !change.old().unfenced().isEmpty(), Optional.empty(),
                kind + change.old().pattern() + change.now().pattern());
    }

    private static String text(Harm harm) {
        return harm.isNone() ? FINE : harm.text();
    }

    /// The pairs that do something together in one of the designs which they do not do in the other.
    List<Pair> telling(Set<ElementId> changed) {
        return LongWork.mapInParallel("simulating double failures", results.before().pairs(results.after(), changed),
                pair -> results.pair(pair).map(_ -> pair)).stream().flatMap(Optional::stream).toList();
    }

    /// One for all pairs that gain or lose the same. What else they do may differ.
    List<Consequence> pairs(List<Pair> tried) {
        Map<String, List<Pair>> alike = new LinkedHashMap<>();
        Map<String, HarmChange> outcomes = new LinkedHashMap<>();
        Set<String> mixed = new HashSet<>();
        tried.stream().filter(pair -> results.before().has(pair) && results.after().has(pair))
                .forEach(pair -> results.pair(pair).ifPresent(outcome -> {
                    String key = Consequence.OF_PAIRS + outcome.isWorse() + " " + outcome.own().text();
                    alike.computeIfAbsent(key, _ -> new ArrayList<>()).add(pair);
                    if (!outcomes.computeIfAbsent(key, _ -> outcome).equals(outcome)) {
                        mixed.add(key);
                    }
                }));
        return alike.entrySet().stream().map(entry -> {
            List<Pair> pairs = entry.getValue();
            return consequence(Objects.requireNonNull(outcomes.get(entry.getKey())), entry.getKey(),
                    "If " + Names.first(pairs.stream().map(pair -> pair.one() + " + " + pair.other()).toList(), NAMED) + " fail"
                            + (mixed.contains(entry.getKey()) ? " (results for the first pair)" : ""), Consequence.OF_PAIRS,
                    pairs.stream().flatMap(pair -> Stream.of(pair.one(), pair.other())).map(results.after()::element).distinct().toList());
        }).toList();
    }
}
