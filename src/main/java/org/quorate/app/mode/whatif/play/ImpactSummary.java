package org.quorate.app.mode.whatif.play;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.simulate.goal.search.StepGoals;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.impact.ServiceImpact;
import org.quorate.simulate.whatif.impact.Services;

/// The text of a [ServiceImpact], computed in the background together with its outcome.
///
/// @param details the worst case and the lost redundancy, a sentence each
/// @param affected the first service that stays down, or else the first that is interrupted
public record ImpactSummary(String verdict, List<String> details, List<StepGoals.Line> goals, boolean isRecovered, boolean needsAttention,
        Optional<String> affected) {

    public ImpactSummary {
        details = List.copyOf(details);
        goals = List.copyOf(goals);
    }

    public boolean meetsGoals() {
        return goals.stream().allMatch(StepGoals.Line::isMet);
    }

    public static ImpactSummary of(WhatIf whatIf, StepGoals goals, List<Outcome> past, Outcome outcome) {
        ServiceImpact impact = ServiceImpact.of(whatIf, outcome);
        List<StepGoals.Line> results = goals.of(impact, past, outcome);
        List<String> redundancy = impact.isRecovered() ? impact.lostRedundancy() : List.of();
        List<String> details = Stream.of(impact.longest().map(time -> "Worst-case downtime: %d s.".formatted(time.worstSeconds())).stream(),
                impact.neverRunning().stream(), impact.disabled().stream(), redundancy.stream()).flatMap(each -> each).toList();
        Optional<String> affected = Stream.concat(impact.down().stream(), impact.interrupted().stream())
                .map(Services.Unit::name).findFirst();
        return new ImpactSummary(impact.verdict(past), details, results, impact.isRecovered(),
                impact.needsAttention() || impact.neverRunning().isPresent() || !results.stream().allMatch(StepGoals.Line::isMet),
                affected);
    }
}
