package org.quorate.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.model.Scenario;
import org.quorate.report.AcceptanceTest.Line;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.Requirement;
import org.quorate.simulate.goal.ScenarioVerdict;
import org.quorate.simulate.goal.search.StepGoals;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.event.UnclearEventException;
import org.quorate.simulate.whatif.impact.ServiceEffect;
import org.quorate.simulate.whatif.timeline.Downtime;
import org.quorate.text.Count;
import org.quorate.text.Groups;

/// Finds the goals and saved scenarios that apply to a step of an acceptance test.
final class TestGoals {

    /// @param obstacles sentences about the requirements that the prediction misses
    record Demands(List<Line> lines, List<String> obstacles) {}

    private record Demand(String service, List<Requirement> requirements, ServiceEffect effect) {

        Optional<Integer> limit() {
            return requirements.stream().flatMap(each -> each.within().stream()).min(Comparator.naturalOrder())
                    .filter(_ -> effect.downtime().isPresent());
        }

        boolean keepsData() {
            return !requirements.stream().allMatch(Requirement::loseData);
        }

        boolean hasSecondOutage() {
            return effect.comeback().secondOutage().isPresent();
        }

        int instances() {
            return requirements.stream().mapToInt(Requirement::instances).max().orElse(1);
        }
    }

    private final Review review;
    private final StepGoals goals;

    TestGoals(Review review) {
        this.review = review;
        goals = new StepGoals(review.whatIf(), review.design(),
                review.goals().misses().stream().flatMap(miss -> miss.waiver().stream()).distinct().toList());
    }

    /// @param steps those of the test so far
    /// @param alike other failures with the result of the last step, whose goals apply if that step has none
    Demands of(List<Outcome> steps, List<Outcome> alike) {
        Demands demands = new Demands(new ArrayList<>(), new ArrayList<>());
        review.goals().scenarios().stream().filter(saved -> consistsOf(saved.scenario(), steps))
                .forEach(saved -> addScenario(saved, steps.getLast(), demands));
        Stream.concat(Stream.of(steps.getLast()), alike.stream()).map(last -> goals.results(steps.subList(0, steps.size() - 1), last))
                .filter(results -> !results.isEmpty()).findFirst().ifPresent(results -> addGoals(results, demands));
        return demands;
    }

    private boolean consistsOf(Scenario scenario, List<Outcome> steps) {
        try {
            return review.whatIf().words().instants(scenario.steps()).equals(steps.stream().map(Outcome::events).toList());
        } catch (UnclearEventException unclear) {
            return false;
        }
    }

    private static void addScenario(ScenarioVerdict saved, Outcome outcome, Demands demands) {
        if (saved.verdict() == GoalVerdict.NOT_MET || saved.verdict() == GoalVerdict.ACCEPTED) {
            demands.obstacles().addAll(saved.problems());
            saved.waiver().ifPresent(_ -> demands.obstacles().add("This risk is accepted, so omit the test."));
        }
        saved.scenario().expected().within().ifPresent(seconds -> demands.lines()
                .add(new Line("Goal: the cluster is stable within %d s.".formatted(seconds), outcome.settled(), seconds * 1000L)));
    }

    private static void addGoals(List<StepGoals.Result> results, Demands demands) {
        List<Demand> kept = new ArrayList<>();
        List<Demand> missed = new ArrayList<>();
        List<String> accepted = new ArrayList<>();
        List<StepGoals.Result> binding =
                results.stream().filter(each -> each.requirement().mustSurvive() || each.effect().downtime().isPresent()).toList();
        for (List<StepGoals.Result> own : Groups.of(binding, each -> each.service().name())) {
            StepGoals.Result first = own.getFirst();
            Demand demand = new Demand(first.service().name(), own.stream().map(StepGoals.Result::requirement).toList(), first.effect());
            if (own.stream().anyMatch(each -> each.verdict() == GoalVerdict.NOT_MET)) {
                missed.add(demand);
            } else if (own.stream().anyMatch(each -> each.verdict() == GoalVerdict.ACCEPTED)) {
                accepted.add(demand.service());
            } else {
                kept.add(demand);
            }
        }
        demands.lines().addAll(lines(kept));
        if (!accepted.isEmpty()) {
            demands.lines().add(new Line("Accepted risk: the goal of %s does not apply.".formatted(Wording.services(accepted)), 0, 0));
        }
        lines(missed).forEach(line -> demands.obstacles().add(line.text() + (line.bound() == 0 || line.typical() <= line.bound()
                ? " The prediction misses this goal."
                : " The prediction is %d s.".formatted(Downtime.toSeconds(line.typical())))));
    }

    private static List<Line> lines(List<Demand> demands) {
        return Groups.of(demands, each -> List.of(each.limit(), each.instances(), each.keepsData(), each.hasSecondOutage())).stream()
                .map(TestGoals::line).toList();
    }

    private static Line line(List<Demand> alike) {
        Demand first = alike.getFirst();
        String text = "Goal: %s %s available%s%s%s%s.".formatted(Wording.services(alike.stream().map(Demand::service).toList()),
                Count.form(alike.size(), "is", "are"), first.limit().map(" again within %d s"::formatted).orElse(" afterwards"),
                first.instances() > 1 ? " with at least %d instances".formatted(first.instances()) : "",
                first.hasSecondOutage() && first.limit().isPresent() ? ", counting both outages" : "",
                first.keepsData() ? ", and no committed data is lost" : "");
        long typical = alike.stream().flatMap(each -> each.effect().downtime().stream()).mapToLong(Downtime::typical).max().orElse(0);
        // Other lines count from the failure, so a downtime is shown only beside its limit.
        return new Line(text, first.limit().isPresent() ? typical : 0, first.limit().orElse(0) * 1000L);
    }
}
