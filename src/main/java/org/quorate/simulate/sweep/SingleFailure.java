package org.quorate.simulate.sweep;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.analysis.Part;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.impact.ServiceImpact;
import org.quorate.simulate.whatif.impact.ServiceResult;
import org.quorate.simulate.whatif.timeline.Downtime;

/// The simulated failure of one component, and its impact on services.
public record SingleFailure(Part part, Outcome outcome, ServiceImpact impact) {

    /// Orders failures by their longest downtime, then by the time until the cluster is stable.
    public static final Comparator<SingleFailure> BY_DOWNTIME =
            Comparator.comparing(each -> RecoveryTimes.of(each.outcome(), each.impact()), RecoveryTimes.BY_DOWNTIME);

    /// Returns the failure with the longest downtime, whether or not it also stops other services.
    public static Optional<SingleFailure> slowest(List<SingleFailure> failures) {
        return failures.stream().max(BY_DOWNTIME);
    }

    /// Returns another failure that may be slower than the slowest, because a part of its downtime is unknown.
    public static Optional<SingleFailure> possiblySlower(List<SingleFailure> failures) {
        return slowest(failures.stream().filter(each -> each.downtime().filter(Downtime::isPartial).isPresent()).toList())
                .filter(partial -> !partial.part().equals(slowest(failures).orElseThrow().part()));
    }

    public static SingleFailure of(WhatIf whatIf, Part part) {
        Outcome outcome = whatIf.next(whatIf.running(), List.of(new Event.Fail(part)));
        return new SingleFailure(part, outcome, ServiceImpact.of(whatIf, outcome));
    }

    public Optional<Downtime> downtime() {
        return impact.longest();
    }

    /// Whether a service is interrupted or a node is fenced.
    public boolean isDisruptive() {
        return downtime().isPresent() || !outcome.fenced().isEmpty();
    }

    /// Whether all services are known to be available in the end, within the design's goals.
    public boolean isAcceptable() {
        return impact.isRecovered() && !impact.needsAttention();
    }

    /// Returns the names of the services that stay stopped or blocked.
    public List<String> stopped() {
        return impact.down().stream().map(ServiceResult::name).toList();
    }

    /// Returns a sentence for each of the design's goals that applies; empty if none does.
    public String goals() {
        return impact.goals().stream().map(goal -> "Goal for this failure: " + goal.text()).collect(Collectors.joining(" "));
    }
}
