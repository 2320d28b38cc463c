package org.quorate.simulate.sweep;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.hardware.Part;
import org.quorate.model.Ordered;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.impact.ServiceEffect;

/// What a sweep has found.
///
/// @param failures    every set that was tried, in the order of size, then of the design; of sets of three only those that do harm
/// @param tried       how many sets were tried
/// @param distinct    how many of them differ in their effect; each was evaluated once
/// @param quorum      the smallest sets whose failure loses quorum
/// @param fencing     node to the smallest sets whose failure makes it impossible to fence while quorum is kept; the empty set alone: nothing has to fail
/// @param services    service to the smallest sets whose failure leaves it nowhere to run
public record SweepResult(List<Failure> failures, int tried, int distinct, List<List<Event>> quorum, Map<String, List<List<Event>>> fencing,
                          Map<String, List<List<Event>>> services) {

    public SweepResult {
        failures = List.copyOf(failures);
        quorum = List.copyOf(quorum);
        fencing = Ordered.copyOf(fencing);
        services = Ordered.copyOf(services);
    }

    /// The result of one single failure, or of parts that fail together.
    ///
    /// @param unfenceable nodes that are lost and cannot be fenced
    /// @param lost        services that no longer run
    /// @param unavailable services that run but cannot serve, each with the reason
    /// @param spare       what the nodes that go on offer beyond what the virtual machines that run ask of them, by its name, memory in MiB; less than nothing: they are given
    ///                    more than they have; empty: not known, or nobody goes on
    /// @param times       only for a single failure
    /// @param effects     only for a single failure: the effect on each service that it affects
    public record Failure(List<Event> events, boolean quorate, List<String> unfenceable, List<String> lost, Map<String, String> unavailable,
            Map<String, Integer> spare, Optional<RecoveryTimes> times, Map<String, ServiceEffect> effects) {

        public Failure(List<Event> events, boolean quorate, List<String> unfenceable, List<String> lost, Map<String, String> unavailable,
                Map<String, Integer> spare) {
            this(events, quorate, unfenceable, lost, unavailable, spare, Optional.empty(), Map.of());
        }

        public Failure {
            events = List.copyOf(events);
            unfenceable = List.copyOf(unfenceable);
            lost = List.copyOf(lost);
            unavailable = Ordered.copyOf(unavailable);
            spare = Ordered.copyOf(spare);
            effects = Map.copyOf(effects);
        }

        /// Returns the same result for a combination with the same outage.
        Failure of(List<Event> combination) {
            return new Failure(combination, quorate, unfenceable, lost, unavailable, spare);
        }

        /// Returns the parts that fail or crash.
        public List<Part> failed() {
            return FailureList.parts(events);
        }

        public boolean isCrash() {
            return events.stream().anyMatch(Event.Crash.class::isInstance);
        }

        public boolean isHarmless() {
            return quorate && unfenceable.isEmpty() && lost.isEmpty() && unavailable.isEmpty();
        }

        /// Returns the services that are stopped or unavailable.
        public List<String> down() {
            return unavailable.isEmpty() ? lost : Stream.concat(lost.stream(), unavailable.keySet().stream()).toList();
        }
    }
}
