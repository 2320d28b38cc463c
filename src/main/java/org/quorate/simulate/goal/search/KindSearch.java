package org.quorate.simulate.goal.search;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.work.Lazy;
import org.quorate.model.FailureKind;
import org.quorate.simulate.goal.GoalFailure;
import org.quorate.simulate.goal.GoalService;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.Requirement;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.timeline.Downtime;

/// Simulates the failures of one kind: all of them in the start state, and then after moves. A large search uses [Shortcuts] where
/// they are sound. If they leave a doubt about a service, it is searched again without them.
final class KindSearch {

    /// A larger cluster always uses the shortcuts. The results of a smaller one are read failure by failure.
    private static final int MOST_NODES_IN_DETAIL = 32;

    /// The trials that decide whether a service meets a requirement.
    ///
    /// @param trials those that miss the requirement are the service's own
    record Evidence(List<GoalTrial> trials, SearchExtent extent) {
    }

    private record Moves(MoveSearch search, SearchExtent extent) {
    }

    private final KindFailures failures;
    private final SearchLimits limits;
    private final Optional<Shortcuts> shortcuts;
    private final boolean skipsUnaffected;
    private final List<GoalFailure> listed;
    private final List<GoalFailure> simulated;
    private final Map<String, List<GoalTrial>> atStart;
    private final Lazy<Moves> withShortcuts;
    private final Lazy<Moves> withoutShortcuts;
    private final Lazy<Map<Long, AlikeServices>> alike = new Lazy<>(this::poolAlikeServices);
    private final Lazy<Long> longestFencing = new Lazy<>(this::findLongestFencing);

    /// @param isShown whether the trials are shown. Otherwise only their verdicts count, and the search is always short
    KindSearch(KindFailures failures, SearchLimits limits, boolean isShown) {
        this.failures = failures;
        this.limits = limits;
        boolean isDetailed = isShown && failures.context().whatIf().facts().nodes().all().size() <= MOST_NODES_IN_DETAIL
                && MoveSearch.workWithoutShortcuts(failures) + failures.workInOneState() <= limits.withoutShortcuts();
        shortcuts = isDetailed || failures.singles().isEmpty() ? Optional.empty() : Shortcuts.of(failures);
        skipsUnaffected = isDetailed && !failures.singles().isEmpty() && Shortcuts.leaveOthersUnaffected(failures);
        listed = failures.duringMaintenance() ? List.of() : failures.listed(shortcuts.map(Shortcuts::start));
        // Equivalent returns share no simulation, so many of them need the shortcuts and the limit.
        boolean isPostponed = failures.kind() == FailureKind.RETURN && failures.workInOneState() > limits.withoutShortcuts();
        simulated = isPostponed ? List.of() : listed;
        String phase = "simulating %s failures".formatted(failures.kind().word());
        TrialRunner runner = failures.context().runner();
        List<GoalTrial> trials = isShown || shortcuts.isEmpty() ? runner.run(phase, simulated)
                : runner.runOneOfEachColour(phase, simulated, shortcuts.get().start());
        atStart = trials.stream().collect(Collectors.groupingBy(GoalTrial::service));
        withoutShortcuts = new Lazy<>(() -> search(Optional.empty()));
        withShortcuts = shortcuts.isEmpty() ? withoutShortcuts : new Lazy<>(() -> search(shortcuts));
    }

    /// Returns the failures of the start state.
    List<GoalFailure> failures() {
        return listed;
    }

    private Moves search(Optional<Shortcuts> used) {
        MoveSearch search = new MoveSearch(failures, used, used.isPresent() || skipsUnaffected, limits.most());
        return new Moves(search, failures.singles().isEmpty() ? SearchExtent.COMPLETE : search.run(Set.copyOf(simulated)));
    }

    private List<GoalTrial> trials(String service, Moves moves) {
        return Stream.concat(atStart.getOrDefault(service, List.of()).stream(), moves.search().trials(service).stream()).toList();
    }

    /// @param isAccepted whether the risk of a failure is accepted for the service
    /// @param repeats    repeats the misses of alike services for this one; see [#newRepeats]
    Evidence evidence(String service, Requirement requirement, Predicate<GoalFailure> isAccepted, MoveSearch repeats) {
        Moves first = withShortcuts.get();
        List<GoalTrial> own = new ArrayList<>(trials(service, first));
        Predicate<GoalTrial> misses = trial -> requirement.verdict(trial.effect()) == GoalVerdict.NOT_MET;
        Predicate<GoalTrial> isOpenMiss = misses.and(trial -> !isAccepted.test(trial.failure()));
        if (shortcuts.isEmpty() || own.stream().anyMatch(isOpenMiss)) {
            return new Evidence(own, first.extent());
        }
        AlikeServices others = Objects.requireNonNull(alike.get().get(shortcuts.get().start().of(service)));
        boolean isInDoubt = others.displacement().filter(time -> exceeds(time, requirement)).isPresent();
        for (GoalTrial miss : others.misses(requirement)) {
            boolean isRiskAccepted = shortcuts.get().counterparts(miss.failure(), miss.service(), service).filter(all -> all.stream()
                    .allMatch(isAccepted)).isPresent();
            if (isRiskAccepted && own.stream().anyMatch(misses)) {
                continue;
            }
            Optional<List<Event.Move>> moves = shortcuts.get().counterpart(first.search().steps(miss), miss.service(), service);
            if (moves.isEmpty()) {
                continue;
            }
            repeats.runFor(service, moves.get());
            own.addAll(repeats.trials(service));
            if (own.stream().anyMatch(isOpenMiss)) {
                return new Evidence(own, first.extent());
            }
            isInDoubt |= !isRiskAccepted || own.stream().noneMatch(misses);
        }
        if (isInDoubt) {
            Moves second = withoutShortcuts.get();
            own.addAll(second.search().trials(service));
            return new Evidence(own, second.extent());
        }
        own.addAll(others.worstWithoutMiss(requirement, own));
        return new Evidence(own, first.extent());
    }

    /// Returns a search for [#evidence] that is limited by itself, so that no result depends on the requirements asked for earlier.
    MoveSearch newRepeats() {
        return new MoveSearch(failures, shortcuts, shortcuts.isPresent(), limits.most());
    }

    /// A displaced service stops, waits for the fencing of the failed nodes, and starts elsewhere.
    private boolean exceeds(Downtime displacement, Requirement requirement) {
        boolean isLimited = requirement.within().isPresent();
        return isLimited && alike.get().values().stream().anyMatch(AlikeServices::isInterrupted) && (displacement.isPartial()
                || Downtime.toSeconds(displacement.typical() + longestFencing.get()) > requirement.within().orElseThrow());
    }

    private long findLongestFencing() {
        return listed.stream().filter(failure -> failure.events().getFirst() instanceof Event.Fail)
                .mapToLong(failure -> failures.context().fencingTime(failure)).max().orElse(0);
    }

    private Map<Long, AlikeServices> poolAlikeServices() {
        Moves moves = withShortcuts.get();
        Map<Long, AlikeServices> byColour = new HashMap<>();
        for (GoalService service : failures.context().effects().services()) {
            AlikeServices pool = byColour.computeIfAbsent(shortcuts.orElseThrow().start().of(service.name()),
                    _ -> new AlikeServices(shortcuts.orElseThrow()));
            pool.add(trials(service.name(), moves), moves.search().displacement(service.name()));
        }
        return byColour;
    }
}
