package org.quorate.simulate.goal.cause;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.work.LongWork;
import org.quorate.model.FailureKind;
import org.quorate.model.Settings;
import org.quorate.simulate.goal.GoalFailure;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.GoalService;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.goal.search.GoalSearch;
import org.quorate.simulate.whatif.impact.ServiceEffect;
import org.quorate.simulate.whatif.timeline.Downtime;
import org.quorate.text.Count;
import org.quorate.text.Ranges;

/// Missed goals with one cause: a failure, the larger failures that include it, the same failure of alike objects, and other failures
/// whose chain of causes has the same root. Open misses and risks that were accepted on different terms are never in one cause.
///
/// @param misses at least one; the first is the counterexample to show
/// @param chain  explains that counterexample
public record GoalCause(List<GoalMiss> misses, CauseChain chain) {

    private enum Shortfall { DOWN, LOSES_DATA, TOO_FEW, TOO_SLOW }

    /// Groups open and accepted misses. Causes that miss an entry of `goals` come first, then outages.
    /// The cure for a link or feed does not cure the loss of its site, so a site shares a cause only by its own chain.
    public static List<GoalCause> of(Facts facts, List<GoalMiss> misses) {
        return of(facts, misses, miss -> miss.kind() == FailureKind.SITE);
    }

    /// The same for advice, which proves its changes for each miss. It cures a site together with the smaller failures in it.
    public static List<GoalCause> forAdvice(Facts facts, List<GoalMiss> misses) {
        return of(facts, misses, _ -> false);
    }

    private static List<GoalCause> of(Facts facts, List<GoalMiss> misses, Predicate<GoalMiss> isOwnRoot) {
        RootFailures roots = new RootFailures(facts);
        Map<Object, List<GoalMiss>> byRoot = new LinkedHashMap<>();
        for (List<GoalMiss> own : grouped(misses, miss -> List.of(miss.service().name(), category(miss)))) {
            List<GoalFailure> failures = own.stream().map(miss -> miss.trial().failure()).toList();
            for (GoalMiss miss : own) {
                GoalFailure failure = miss.trial().failure();
                GoalFailure root = isOwnRoot.test(miss) ? failure : roots.root(failure, failures);
                byRoot.computeIfAbsent(List.of(root.name(), category(miss)), _ -> new ArrayList<>()).add(miss);
            }
        }
        List<List<GoalMiss>> single = byRoot.values().stream().map(same -> withExampleFirst(same, roots)).toList();
        // a chain costs a simulation, so alike failures share one
        List<GoalCause> traced = LongWork.map("explaining goals", List.copyOf(grouped(single, GoalCause::likeness)), alike -> {
            List<GoalMiss> all = withExampleFirst(alike.stream().flatMap(List::stream).toList(), roots);
            return new GoalCause(all, CauseChain.of(GoalSearch.of(facts).whatIf(), all.getFirst()));
        });
        return grouped(traced, GoalCause::weakness).stream().map(same -> merged(same, roots))
                .sorted(Comparator.comparing((GoalCause cause) -> !cause.isGoal()).thenComparing(cause -> shortfall(cause.example())))
                .toList();
    }

    private static GoalCause merged(List<GoalCause> same, RootFailures roots) {
        List<GoalMiss> all = withExampleFirst(same.stream().flatMap(cause -> cause.misses.stream()).toList(), roots);
        return new GoalCause(all, same.stream().filter(cause -> cause.example().equals(all.getFirst())).findFirst().orElseThrow().chain);
    }

    /// The example of a slow recovery is the slowest one. That of an outage is the smallest failure with the shortest replay.
    private static List<GoalMiss> withExampleFirst(List<GoalMiss> misses, RootFailures roots) {
        Comparator<GoalMiss> order = Comparator.comparing(miss -> !miss.requirement().isGoal());
        if (shortfall(misses.getFirst()) == Shortfall.TOO_SLOW) {
            order = order.thenComparing(GoalMiss::trial, GoalTrial.BY_IMPACT.reversed());
        }
        return misses.stream().sorted(order.thenComparingInt(miss -> miss.trial().preparation().size())
                .thenComparingInt(miss -> roots.extent(miss.trial().failure()))).toList();
    }

    /// A switch and a rack that each cause loss of quorum need different fixes.
    private Object weakness() {
        return List.of(category(example()), chain.root(), chain.root().kind() == CauseChain.Kind.QUORUM ? example().kind().word() : "");
    }

    /// A cold start, a second outage and an unmanaged service have causes of their own.
    private static Object category(GoalMiss miss) {
        boolean isFailback = shortfall(miss) == Shortfall.TOO_SLOW && miss.trial().effect().comeback().secondOutage().isPresent();
        return List.of(shortfall(miss), miss.kind() == FailureKind.COLD_START, isFailback, miss.service().isUnmanaged(),
                miss.waiver().map(waiver -> List.of(waiver.reason(), waiver.by(), waiver.until())));
    }

    /// A service that is too slow after several failures has one problem.
    private static Object likeness(List<GoalMiss> misses) {
        GoalMiss example = misses.getFirst();
        String failure = shortfall(example) == Shortfall.TOO_SLOW ? "" : withoutNumbers(example.trial().failure().name());
        return List.of(category(example), failure, example.trial().effect().state(),
                misses.stream().map(miss -> withoutNumbers(miss.service().name())).collect(Collectors.toSet()));
    }

    /// A single letter numbers an object too: `rack-a`.
    private static String withoutNumbers(String name) {
        return name.replaceAll("(?<=[-_])[a-zA-Z]\\d*\\b|\\d+", "0");
    }

    private static Shortfall shortfall(GoalMiss miss) {
        ServiceEffect effect = miss.trial().effect();
        if (effect.isDown()) {
            return Shortfall.DOWN;
        }
        if (effect.instances() < miss.requirement().instances()) {
            return Shortfall.TOO_FEW;
        }
        return miss.requirement().isDataLost(effect) ? Shortfall.LOSES_DATA : Shortfall.TOO_SLOW;
    }

    private static <T> Collection<List<T>> grouped(List<T> items, Function<T, Object> key) {
        return items.stream().collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList())).values();
    }

    public GoalMiss example() {
        return misses.getFirst();
    }

    /// Whether an entry of `goals` is missed, and not only an intention.
    public boolean isGoal() {
        return example().requirement().isGoal();
    }

    /// Whether the services recover, but later than required.
    public boolean isTooSlow() {
        return shortfall(example()) == Shortfall.TOO_SLOW;
    }

    /// Whether the services do not fit on the remaining nodes.
    public boolean isOverload() {
        return example().trial().effect().state() == ServiceEffect.State.OVERLOADED;
    }

    /// Returns one of the waivers if the risk is accepted. All have the same reason, owner and date.
    public Optional<Settings.Waiver> waiver() {
        return example().waiver();
    }

    public List<GoalService> services() {
        return grouped(misses, miss -> miss.service().name()).stream().map(own -> own.getFirst().service()).toList();
    }

    public List<GoalFailure> failures() {
        return grouped(misses, miss -> miss.trial().failure().name()).stream().map(same -> same.getFirst().trial().failure()).toList();
    }

    /// Describes the example, without a full stop: `If sw-san fails, shop and web1 to web6 stop`.
    public String title() {
        if (example().service().isUnmanaged()) {
            return "Pacemaker neither starts nor recovers " + Ranges.sorted(names(inTitle()));
        }
        GoalTrial trial = example().trial();
        String effects = grouped(inTitle(), miss -> miss.trial().effect().state()).stream().map(GoalCause::effect)
                .collect(Collectors.joining(", and "));
        return "%s %s%s, %s".formatted(trial.failure().events().isEmpty() ? "Even if" : "If", trial.failure().phrase(), trial.condition(),
                effects);
    }

    /// Says what goes wrong and why, and what else this cause affects.
    public String description() {
        return title() + ". " + chain.summary() + others().stream().map(" "::concat).collect(Collectors.joining());
    }

    /// Returns sentences that name the services and failures that the title omits.
    public List<String> others() {
        return Stream.concat(otherServices().stream(), otherFailures().stream()).toList();
    }

    public Optional<String> otherServices() {
        Set<String> services = names(misses);
        services.removeAll(names(inTitle()));
        return services.isEmpty() ? Optional.empty() : Optional.of("Also affects %s.".formatted(Ranges.sorted(services)));
    }

    public List<String> otherFailures() {
        List<String> sentences = new ArrayList<>();
        List<GoalMiss> others = misses.stream().filter(miss -> !label(miss).equals(label(example()))).toList();
        // A larger failure can also stop the second writer.
        List<GoalMiss> rest = others.stream().filter(miss -> hasTwoWriters(miss) || !hasTwoWriters(example())).toList();
        Set<String> direct = labels(rest.stream().filter(miss -> miss.trial().preparation().isEmpty()).toList());
        if (!direct.isEmpty()) {
            sentences.add("Other failures that miss the goal: %s.".formatted(Ranges.sorted(direct)));
        }
        List<GoalMiss> prepared = rest.stream().filter(miss -> !direct.contains(label(miss))).toList();
        if (!prepared.isEmpty()) {
            sentences.add("Other failures that miss the goal%s: %s.".formatted(condition(prepared), Ranges.sorted(labels(prepared))));
        }
        Set<String> milder = new HashSet<>(labels(others));
        milder.removeAll(labels(rest));
        if (!milder.isEmpty()) {
            sentences.add("Failures that miss the goal without two writers: %s.".formatted(Ranges.sorted(milder)));
        }
        return sentences;
    }

    private static boolean hasTwoWriters(GoalMiss miss) {
        return miss.trial().effect().state() == ServiceEffect.State.TWO_WRITERS;
    }

    /// Says what precedes some failures, because they may meet the goal in the start state.
    private static String condition(List<GoalMiss> prepared) {
        if (prepared.stream().map(miss -> miss.trial().preparation()).distinct().count() == 1) {
            return prepared.getFirst().trial().condition();
        }
        boolean hasMaintenance = prepared.stream().anyMatch(miss -> miss.requirement().duringMaintenance());
        return hasMaintenance ? " during maintenance or after a move" : " after a move";
    }

    private static Set<String> labels(List<GoalMiss> misses) {
        return misses.stream().map(GoalCause::label).collect(Collectors.toSet());
    }

    private static String label(GoalMiss miss) {
        GoalFailure failure = miss.trial().failure();
        return failure.restart().isPresent() ? failure.name() : failure.label("+");
    }

    private List<GoalMiss> inTitle() {
        GoalMiss example = example();
        List<List<String>> steps = example.trial().steps();
        return misses.stream().filter(miss -> miss.trial().steps().equals(steps)).filter(miss -> switch (shortfall(miss)) {
            case DOWN, LOSES_DATA -> true;
            case TOO_FEW -> miss.service().equals(example.service());
            case TOO_SLOW -> miss.requirement().within().equals(example.requirement().within())
                    && miss.trial().effect().downtime().equals(example.trial().effect().downtime());
        }).toList();
    }

    private static Set<String> names(List<GoalMiss> misses) {
        return misses.stream().map(miss -> miss.service().name()).collect(Collectors.toCollection(HashSet::new));
    }

    private static String effect(List<GoalMiss> same) {
        GoalMiss first = same.getFirst();
        ServiceEffect effect = first.trial().effect();
        Set<String> names = names(same);
        return Ranges.sorted(names) + " " + switch (shortfall(first)) {
            case DOWN -> effect.state().text(names.size());
            case LOSES_DATA -> "may lose committed data";
            case TOO_FEW -> "has %s; the goal is %d".formatted(Count.of(effect.instances(), "instance"), first.requirement().instances());
            case TOO_SLOW -> {
                Downtime time = effect.downtime().orElseThrow();
                yield "%s down for %s %d s; the goal is %d s".formatted(Count.form(names.size(), "is", "are"),
                        time.isPartial() ? "at least" : "about", time.seconds(), first.requirement().within().orElseThrow());
            }
        };
    }
}
