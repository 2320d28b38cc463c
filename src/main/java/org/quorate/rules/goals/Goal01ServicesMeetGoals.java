package org.quorate.rules.goals;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.finding.Counterexample;
import org.quorate.finding.Finding;
import org.quorate.finding.FindingId;
import org.quorate.finding.FindingTarget;
import org.quorate.finding.Severity;
import org.quorate.model.ElementId;
import org.quorate.model.FailureKind;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.CheckResult;
import org.quorate.rules.Coverage;
import org.quorate.rules.GoalRule;
import org.quorate.rules.MissingData;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.rules.Rules;
import org.quorate.simulate.goal.AlikeConditions;
import org.quorate.simulate.goal.Assumption;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalGap;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.MissingFact;
import org.quorate.simulate.goal.Requirement;
import org.quorate.simulate.goal.cause.CauseChain;
import org.quorate.simulate.goal.cause.GoalCause;
import org.quorate.text.Ranges;

final class Goal01ServicesMeetGoals extends BuiltInRule implements GoalRule {

    Goal01ServicesMeetGoals() {
        super(declare("GOAL-01").inputs(RequiredInputs.ANY_FILE.only()).coverage(Coverage.NOT_NEEDED));
    }

    @Override
    public List<Miss> misses(Facts facts, GoalMatrix matrix, List<Finding> others, Rules known) {
        List<Miss> misses = new ArrayList<>();
        for (GoalCause cause : GoalCause.of(facts, matrix.misses())) {
            List<Counterexample.Risk> risks = cause.misses().stream()
                    .map(miss -> new Counterexample.Risk(Optional.of(miss.service().resource().id()), miss.trial().failure().name(),
                            miss.trial().failure().label()))
                    .distinct().toList();
            ReportedCause reported = new ReportedCause(facts, cause);
            Optional<FindingId> error = reported.predictingError(others, known);
            Counterexample example =
                    new Counterexample(risks, cause.example().trial().replay(), error.or(() -> reported.among(others, known)));
            Problem problem =
                    problem(cause).withCase(CauseCase.of(facts, cause.chain().root(), cause.example().kind()));
            misses.add(new Miss(error.isPresent() ? problem.as(Severity.WARNING) : problem, example, cause.waiver()));
        }
        return misses;
    }

    /// The message has the whole impact, because a list shows nothing else below the finding that reports the cause.
    private static Problem problem(GoalCause cause) {
        List<String> impact = new ArrayList<>(List.of(cause.title() + "."));
        cause.otherServices().ifPresent(impact::add);
        if (cause.example().trial().effect().mayLoseData() && cause.chain().root().kind() != CauseChain.Kind.DATA_LOSS) {
            impact.add("Committed data may be lost.");
        }
        List<String> because = new ArrayList<>(List.of(cause.chain().summary()));
        because.addAll(cause.example().trial().effect().comeback().manualSteps());
        because.addAll(cause.otherFailures());
        List<ElementId> subjects = cause.services().stream().map(service -> service.resource().id()).toList();
        Problem problem = Problem.of(String.join(" ", impact), subjects).because(because);
        return cause.example().requirement().entry().map(entry -> problem.atRequirement(FindingTarget.GOAL, entry.toString()))
                .orElseGet(() -> problem.as(Severity.WARNING).atRequirement(FindingTarget.INTENTION, intention(cause)));
    }

    private static String intention(GoalCause cause) {
        if (cause.isTooSlow()) {
            return "failOver";
        }
        return cause.example().kind() == FailureKind.SITE ? "siteFailOver" : "survive";
    }

    @Override
    public List<CheckResult.Unjudged> unknown(GoalMatrix matrix) {
        Map<Reason, List<GoalCell>> byReason = matrix.cells().stream().filter(cell -> cell.is(GoalVerdict.UNKNOWN))
                .collect(Collectors.groupingBy(Reason::of, LinkedHashMap::new, Collectors.toList()));
        return byReason.values().stream().map(this::skipped).toList();
    }

    /// Cells with the same reason share a line.
    ///
    /// @param facts the kinds of fact that are missing in a conditional cell
    private record Reason(boolean isGoal, Optional<String> label, Set<MissingFact> facts) {

        static Reason of(GoalCell cell) {
            Set<MissingFact> facts =
                    cell.conditions().stream().filter(Assumption::isOpen).map(Assumption::fact).collect(Collectors.toSet());
            return new Reason(Goal01ServicesMeetGoals.isGoal(cell), cell.gap().map(GoalGap::label), facts);
        }
    }

    private CheckResult.Unjudged skipped(List<GoalCell> cells) {
        String services = Ranges.sorted(cells.stream().map(cell -> cell.service().name()).toList());
        String kinds = cells.stream().map(GoalCell::kind).distinct().sorted().map(FailureKind::word).collect(Collectors.joining(", "));
        String clauses = AlikeConditions.openIn(cells).stream().map(AlikeConditions::clause).collect(Collectors.joining(", and if "));
        String text = cells.getFirst().isConditional() ? "conditional (%s). Met if %s.".formatted(kinds, clauses)
                : "unknown (%s).%s".formatted(kinds, cells.getFirst().gap().map(each -> " " + each.text()).orElse(""));
        return new CheckResult.Unjudged(id(), "The verdict for %s is %s".formatted(services, text),
                isGoal(cells.getFirst()) ? MissingData.GOAL_DATA : MissingData.OTHER);
    }

    private static boolean isGoal(GoalCell cell) {
        return cell.requirement().filter(Requirement::isGoal).isPresent();
    }
}
