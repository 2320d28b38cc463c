package org.quorate.simulate.goal;

import java.util.List;
import java.util.Optional;
import org.quorate.model.Scenario;
import org.quorate.model.Settings;
import org.quorate.simulate.whatif.ScenarioRun;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.UnclearEventException;

/// The result of a saved scenario.
///
/// @param problems a sentence for each expectation that is missed or unknown
/// @param waiver   present if a miss is accepted
public record ScenarioVerdict(Scenario scenario, GoalVerdict verdict, List<String> problems, Optional<Settings.Waiver> waiver) {

    /// The rule that reports a failed scenario. The `failure` of its waivers is the scenario's name.
    public static final String RULE = "GOAL-02";

    public static ScenarioVerdict of(WhatIf whatIf, Scenario scenario, List<Settings.Waiver> waivers) {
        List<ScenarioRun.Check> open;
        try {
            open = ScenarioRun.check(whatIf, scenario).stream().filter(check -> !check.isMet()).toList();
        } catch (UnclearEventException unclear) {
            return missed(scenario, List.of(String.valueOf(unclear.getMessage())), waivers);
        }
        List<String> problems =
                open.stream().map(check -> "Expected that %s, but %s.".formatted(check.expected(), check.actual().orElseThrow())).toList();
        if (open.stream().allMatch(ScenarioRun.Check::isUnknown)) {
            return new ScenarioVerdict(scenario, open.isEmpty() ? GoalVerdict.MET : GoalVerdict.UNKNOWN, problems, Optional.empty());
        }
        return missed(scenario, problems, waivers);
    }

    private static ScenarioVerdict missed(Scenario scenario, List<String> problems, List<Settings.Waiver> waivers) {
        Optional<Settings.Waiver> waiver = waivers.stream()
                .filter(each -> each.rule().equals(RULE) && each.failure().map(scenario.name()::equals).orElse(true)).findFirst();
        return new ScenarioVerdict(scenario, waiver.isPresent() ? GoalVerdict.ACCEPTED : GoalVerdict.NOT_MET, problems, waiver);
    }
}
