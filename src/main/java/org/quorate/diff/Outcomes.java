package org.quorate.diff;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.LongWork;
import org.quorate.diff.Failures.Pair;
import org.quorate.finding.Severity;
import org.quorate.model.ElementId;
import org.quorate.text.Names;

/// The same failures, tried on two designs. Only services of both designs are compared: that a new service can fail is no loss.
///
/// @param services that run in both
/// @param renamed  new names of nodes, by their old ones
record Outcomes(Failures before, Failures after, Set<String> services, Map<String, String> renamed) {

    private static final String FINE = "no service stays stopped";
    private static final int NAMED = 3;

    static Outcomes of(Failures before, Failures after) {
        Set<String> services = new LinkedHashSet<>(before.services());
        services.retainAll(after.services());
        return new Outcomes(before, after, services, before.namesIn(after));
    }

    /// What one failure does in each design.
    ///
    /// @param old all that it does, also to services that only one of the designs has; so is `now`
    /// @param own of a pair: what it does in one of the designs, and neither of its parts does alone
    private record Outcome(Harm old, Harm now, Harm own, boolean isWorse) {

        Consequence consequence(String key, String topic, String kind, List<ElementId> subjects) {
            return new Consequence(key, topic, isWorse ? Optional.of(Severity.WARNING) : Optional.empty(), text(old), text(now), subjects,
                    !old.unfenced().isEmpty(), Optional.empty(), kind + old.pattern() + now.pattern());
        }

        /// It is no gain that a new service is lost in the place of an old one.
        boolean counts() {
            return isWorse || now.weight() < old.weight();
        }

        private static String text(Harm harm) {
            return harm.isNone() ? FINE : harm.text();
        }
    }

    /// The single failures that do something else now.
    List<Consequence> singles(Predicate<String> wanted) {
        List<Consequence> found = new ArrayList<>();
        Map<String, Harm> earlierHarms = before.singles(wanted.or(name -> !after.has(name)));
        after.singles(wanted).forEach((name, harm) -> {
            Optional<Harm> earlier = Optional.ofNullable(earlierHarms.get(name)).map(each -> each.renamed(renamed));
            if (earlier.isEmpty() && replacesPart(harm, earlierHarms)) {
                return;
            }
            Harm old = earlier.orElse(Harm.NONE).among(services);
            Harm now = harm.among(services);
            Harm added = now.without(old);
            boolean isWorse = !added.lost().isEmpty() || !added.isNone() && now.weight() >= old.weight();
            Outcome outcome = new Outcome(earlier.orElse(Harm.NONE), harm, now, isWorse);
            if (!old.equals(now) && outcome.counts()) {
                found.add(outcome.consequence(Consequence.OF_SINGLE + name,
                        "If " + after.phrase(name, earlier.isEmpty() ? " (new)" : ""),
                        after.kind(name), List.of(after.element(name))));
            }
        });
        return found;
    }

    /// Whether a new part does no more harm than a removed one did, as after a rename.
    private boolean replacesPart(Harm now, Map<String, Harm> earlier) {
        return earlier.entrySet().stream()
                .anyMatch(old -> !after.has(old.getKey()) && now.among(services).without(old.getValue().renamed(renamed)).isNone());
    }

    /// The pairs that do something together in one of the designs which they do not do in the other.
    List<Pair> telling(Set<ElementId> changed) {
        return LongWork.mapInParallel("simulating double failures", before.pairs(after, changed), pair -> outcome(pair).map(_ -> pair))
                .stream().flatMap(Optional::stream).toList();
    }

    private Optional<Outcome> outcome(Pair pair) {
        Harm allBefore = before.of(pair);
        Harm allAfter = after.of(pair);
        Set<String> compared = comparable(allBefore, allAfter);
        Harm earlier = allBefore.among(compared);
        Harm old = earlier.renamed(renamed);
        Harm now = allAfter.among(compared);
        Harm worse = after.together(pair, now).without(old);
        Harm better = before.together(pair, earlier).renamed(renamed).without(now);
        boolean isBetter = !better.isNone() && now.weight() < old.weight();
        return !worse.isNone() ? Optional.of(new Outcome(allBefore.renamed(renamed), allAfter, worse, true))
                : isBetter ? Optional.of(new Outcome(allBefore.renamed(renamed), allAfter, better, false)).filter(Outcome::counts)
                : Optional.empty();
    }

    /// A node that cannot be fenced holds on to whatever happens to run there. That other services do so now is no gain and no loss.
    private Set<String> comparable(Harm old, Harm now) {
        Set<String> stuck = now.unfenced();
        return stuck.isEmpty() || !stuck.equals(old.unfenced()) ? services
                : services.stream().filter(each -> before.runsOn(each, stuck) == after.runsOn(each, stuck)).collect(Collectors.toSet());
    }

    /// One for all pairs that gain or lose the same. What else they do may differ.
    List<Consequence> pairs(List<Pair> tried) {
        Map<String, List<Pair>> alike = new LinkedHashMap<>();
        Map<String, Outcome> outcomes = new LinkedHashMap<>();
        Set<String> mixed = new HashSet<>();
        tried.stream().filter(pair -> before.has(pair) && after.has(pair)).forEach(pair -> outcome(pair).ifPresent(outcome -> {
            String key = Consequence.OF_PAIRS + outcome.isWorse() + " " + outcome.own().text();
            alike.computeIfAbsent(key, _ -> new ArrayList<>()).add(pair);
            if (!outcomes.computeIfAbsent(key, _ -> outcome).equals(outcome)) {
                mixed.add(key);
            }
        }));
        return alike.entrySet().stream().map(entry -> {
            List<Pair> pairs = entry.getValue();
            return Objects.requireNonNull(outcomes.get(entry.getKey())).consequence(entry.getKey(),
                    "If " + Names.first(pairs.stream().map(pair -> pair.one() + " + " + pair.other()).toList(), NAMED) + " fail"
                            + (mixed.contains(entry.getKey()) ? " (results for the first pair)" : ""), Consequence.OF_PAIRS,
                    pairs.stream().flatMap(pair -> Stream.of(pair.one(), pair.other())).map(after::element).distinct().toList());
        }).toList();
    }
}
