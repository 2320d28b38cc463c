package org.quorate.simulate.lasting;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.work.LongWork;
import org.quorate.simulate.goal.search.AlikeCrashes;
import org.quorate.simulate.lasting.FaultTrial.Result;
import org.quorate.simulate.lasting.OtherServices.Effect;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;

/// The faults that a restart does not cure, tried for each running resource. No goal covers them.
///
/// @param starts those that stop another service
/// @param stops  one for each kind of node that runs a resource
public record LastingFaults(List<FailedStart> starts, List<FailedStops> stops) {

    public static final LastingFaults NONE = new LastingFaults(List.of(), List.of());

    /// @param node       where the resource runs before its fault
    /// @param isInstance whether other nodes run it too
    public record FailedStart(String resource, String node, boolean isInstance, OtherServices others) {
    }

    /// @param others the services that any of them stops
    /// @param most   the largest number of other services that one of them stops
    public record FailedStops(Node.Kind nodeKind, List<StopResponse> responses, OtherServices others, int most) {
    }

    public static LastingFaults of(WhatIf whatIf) {
        AlikeCrashes alike = new AlikeCrashes(whatIf);
        FaultTrial trial = new FaultTrial(whatIf);
        Map<Event.Crash, Result> results = new HashMap<>();
        LongWork.mapInParallel("simulating faults that last", alike.groups(), group -> results(group, alike, trial))
                .forEach(results::putAll);
        return of(alike.all(), trial, crash -> Objects.requireNonNull(results.get(crash)));
    }

    static LastingFaults of(List<Event.Crash> crashes, FaultTrial trial, Function<Event.Crash, Result> results) {
        List<FailedStart> starts = new ArrayList<>();
        for (Event.Crash crash : crashes) {
            OtherServices others = OtherServices.of(results.apply(crash).start());
            if (others.count() > 0) {
                starts.add(new FailedStart(trial.resource(crash).name(), trial.node(crash), crash.at().isPresent(), others));
            }
        }
        List<FailedStops> stops = new ArrayList<>();
        for (Node.Kind kind : Node.Kind.values()) {
            List<Result> own = crashes.stream().filter(crash -> trial.nodeKind(crash) == kind).map(results).toList();
            if (!own.isEmpty()) {
                stops.add(new FailedStops(kind, own.stream().map(Result::response).distinct().sorted().toList(),
                        OtherServices.worstOf(own.stream().map(Result::stop).toList()),
                        own.stream().mapToInt(each -> each.stop().size()).max().orElseThrow()));
            }
        }
        return new LastingFaults(starts, stops);
    }

    /// Simulates the first of some alike faults, and the others only if its result cannot be transferred.
    private static Map<Event.Crash, Result> results(List<Event.Crash> group, AlikeCrashes alike, FaultTrial trial) {
        Result first = trial.of(group.getFirst());
        Map<Event.Crash, Result> results = new HashMap<>(Map.of(group.getFirst(), first));
        Optional<Function<Event.Crash, List<Map<String, Effect>>>> transfer =
                group.size() == 1 ? Optional.empty() : alike.transfer(group.getFirst(), List.of(first.start(), first.stop()));
        for (Event.Crash other : group.subList(1, group.size())) {
            Optional<List<Map<String, Effect>>> effects = transfer.map(each -> each.apply(other));
            results.put(other, effects.map(both -> new Result(both.getFirst(), both.getLast(), first.response()))
                    .orElseGet(() -> trial.of(other)));
        }
        return results;
    }
}
