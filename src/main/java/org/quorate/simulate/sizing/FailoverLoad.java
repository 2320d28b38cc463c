package org.quorate.simulate.sizing;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.state.ClusterCondition;

/// The connections per member after the failure of each single member.
///
/// @param failures empty if no node is connected
public record FailoverLoad(List<Failure> failures) {

    /// @param held the connections of each surviving member
    /// @param lost the connections that no member takes over
    public record Failure(String member, Map<String, Integer> held, int lost) {

        public int most() {
            return held.values().stream().mapToInt(Integer::intValue).max().orElse(0);
        }
    }

    public static FailoverLoad of(Facts facts, WhatIf whatIf) {
        return of(facts, whatIf, whatIf.running(), () -> false);
    }

    /// @param cancelled ends the work early; the result is then incomplete
    public static FailoverLoad of(Facts facts, WhatIf whatIf, ClusterCondition before, BooleanSupplier cancelled) {
        Connections now = Connections.in(facts, before);
        if (now.most() == 0 || whatIf.refusal().isPresent()) {
            return new FailoverLoad(List.of());
        }
        return new FailoverLoad(facts.nodes().clusterNodes().stream().filter(member -> before.up().contains(member.name()))
                .takeWhile(_ -> !cancelled.getAsBoolean())
                .map(member -> failure(member, now,
                        Connections.in(facts, whatIf.next(before, List.of(new Event.Fail(Part.of(member.element())))).after())))
                .toList());
    }

    private static Failure failure(Node failed, Connections before, Connections after) {
        Map<String, Integer> held = new HashMap<>();
        after.members().stream().filter(member -> !member.equals(failed.name()))
                .forEach(member -> held.put(member, after.heldBy(member).size()));
        long lost = after.notConnected().stream().filter(each -> before.find(each.node()).flatMap(Connection::holder).isPresent()).count();
        return new Failure(failed.name(), Map.copyOf(held), (int) lost);
    }

    /// Returns the failure that leaves the most connections on one member.
    public Optional<Failure> worst() {
        return failures.stream().max(Comparator.comparingInt(Failure::most));
    }

    /// Returns the failure that leaves the most nodes unconnected, if any does.
    public Optional<Failure> mostLost() {
        return failures.stream().filter(failure -> failure.lost > 0).max(Comparator.comparingInt(Failure::lost));
    }

    /// Returns the most connections that a member holds after another member fails.
    public Optional<Integer> peak(String member) {
        return failures.stream().flatMap(failure -> Stream.ofNullable(failure.held.get(member))).max(Integer::compare);
    }
}
