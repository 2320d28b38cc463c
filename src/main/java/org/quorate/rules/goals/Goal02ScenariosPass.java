package org.quorate.rules.goals;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.finding.Counterexample;
import org.quorate.finding.Finding;
import org.quorate.finding.FindingTarget;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.CheckResult;
import org.quorate.rules.Coverage;
import org.quorate.rules.GoalRule;
import org.quorate.rules.MissingData;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.rules.Rules;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.ScenarioVerdict;

final class Goal02ScenariosPass extends BuiltInRule implements GoalRule {

    Goal02ScenariosPass() {
        super(declare("GOAL-02").inputs(RequiredInputs.ANY_FILE.only()).coverage(Coverage.NOT_NEEDED));
    }

    @Override
    public List<Miss> misses(Facts facts, GoalMatrix matrix, List<Finding> others, Rules known) {
        List<Miss> misses = new ArrayList<>();
        for (int i = 0; i < matrix.scenarios().size(); i++) {
            ScenarioVerdict result = matrix.scenarios().get(i);
            if (result.verdict() == GoalVerdict.NOT_MET || result.verdict() == GoalVerdict.ACCEPTED) {
                misses.add(miss(result, i));
            }
        }
        return misses;
    }

    private static Miss miss(ScenarioVerdict result, int position) {
        String name = result.scenario().name();
        Problem problem = Problem.of("Scenario \"%s\" does not end as expected.".formatted(name)).because(result.problems())
                .atRequirement(FindingTarget.SCENARIO, String.valueOf(position));
        List<Counterexample.Risk> risks = List.of(new Counterexample.Risk(Optional.empty(), name, name));
        return new Miss(problem, new Counterexample(risks, List.of("--scenario", name), Optional.empty()), result.waiver());
    }

    @Override
    public List<CheckResult.Unjudged> unknown(GoalMatrix matrix) {
        return matrix.scenarios().stream().filter(result -> result.verdict() == GoalVerdict.UNKNOWN)
                .map(result -> new CheckResult.Unjudged(id(), "The result of scenario \"%s\" is unknown. %s"
                        .formatted(result.scenario().name(), String.join(" ", result.problems())), MissingData.OTHER))
                .toList();
    }
}
