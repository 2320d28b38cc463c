package org.quorate.rules.goals;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.finding.FindingTarget;
import org.quorate.finding.Severity;
import org.quorate.finding.Similar;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ServiceGoal;
import org.quorate.model.Settings;
import org.quorate.model.Tag;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Coverage;
import org.quorate.rules.GoalRule;
import org.quorate.rules.Problem;
import org.quorate.rules.RequiredInputs;
import org.quorate.rules.Rules;
import org.quorate.simulate.goal.Assumption;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.MissingFact;
import org.quorate.simulate.goal.Requirements;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.text.Count;
import org.quorate.text.Ranges;

final class Goal03GoalsAreValid extends BuiltInRule {

    Goal03GoalsAreValid() {
        super(declare("GOAL-03").inputs(RequiredInputs.ANY_FILE.only()).coverage(Coverage.NOT_NEEDED).readsGoals());
    }

    /// Goals are not part of the facts.
    @Override
    public Stream<Problem> check(Facts facts) {
        return Stream.empty();
    }

    @Override
    public Stream<Problem> check(Facts facts, Design design, Rules known) {
        List<Problem> problems = new ArrayList<>();
        for (int i = 0; i < design.goals().size(); i++) {
            String position = String.valueOf(i);
            String label = "Goal " + (i + 1);
            ServiceGoal goal = design.goals().get(i);
            Stream.concat(ofNames(facts, goal, label).stream(), ofValues(facts, goal, label).stream())
                    .forEach(problem -> problems.add(problem.atRequirement(FindingTarget.GOAL, position)));
        }
        for (int entry : new Requirements(facts, design).emptyGoals()) {
            // Unusable names or values are an error already.
            ServiceGoal goal = design.goals().get(entry);
            if (goal.services().isEmpty() && ofValues(facts, goal, "").isEmpty()) {
                problems.add(withoutService(facts, entry));
            }
        }
        design.settings().waivers().stream().filter(waiver -> waiver.failure().isPresent()).map(Settings.Waiver::rule).distinct()
                .filter(rule -> known.check(rule).filter(each -> !(each instanceof GoalRule)).isPresent())
                .forEach(rule -> problems.add(Problem.of("An accepted finding of %s specifies a failure, which is ignored.".formatted(rule))
                        .withCase("ignored-failure").as(Severity.WARNING).at("rule", rule)));
        design.settings().waivers().stream().filter(waiver -> waiver.rule().equals(GoalMiss.RULE))
                .flatMap(waiver -> waiver.failure().stream()).distinct().forEach(failure -> misspelt(failure).ifPresent(problems::add));
        return problems.stream();
    }

    /// A `failure` is meant for an assumption if it begins like one, or differs from one in a few letters.
    private static Optional<Problem> misspelt(String failure) {
        List<String> valid = Stream.of(MissingFact.values()).filter(fact -> fact != MissingFact.OTHER)
                .map(fact -> Assumption.WAIVER_PREFIX + fact.word()).toList();
        String lowerCase = failure.toLowerCase(Locale.ROOT);
        Optional<String> meant = Similar.to(lowerCase, valid);
        if (valid.contains(failure) || (meant.isEmpty() && !lowerCase.matches("assum\\w*:.*"))) {
            return Optional.empty();
        }
        String advice = meant.map(" Did you mean %s?"::formatted).orElse(" Expected one of %s.".formatted(String.join(", ", valid)));
        return Optional.of(Problem.of("An accepted assumption specifies %s, which is no known fact, so it accepts nothing.%s"
                .formatted(failure, advice)).withCase("unknown-fact").as(Severity.WARNING).at("failure", failure));
    }

    private static Problem withoutService(Facts facts, int entry) {
        boolean hasNone = Services.of(facts).names().isEmpty();
        String reason = hasNone ? "the design has none" : "each service is named by another goal or is disabled";
        String advice = Services.of(facts).emptyGuestAdvice().map(" "::concat).orElse("");
        return Problem.of("Goal %d covers no service, because %s.%s".formatted(entry + 1, reason, advice))
                .withCase(hasNone ? "draft" : "empty")
                .as(Severity.WARNING).atRequirement(FindingTarget.GOAL, String.valueOf(entry));
    }

    private static List<Problem> ofNames(Facts facts, ServiceGoal goal, String label) {
        List<String> known = Stream.concat(facts.resources().all(), facts.topology().all(Tag.class)).map(Element::name).toList();
        List<String> unusable = goal.services().stream().distinct().filter(name -> Requirements.services(facts, name).isEmpty()).toList();
        List<String> missing = unusable.stream().filter(name -> !known.contains(name)).toList();
        List<String> others = unusable.stream().filter(known::contains).toList();
        List<Problem> problems = new ArrayList<>();
        if (!missing.isEmpty()) {
            problems.add(Problem.of("%s names %s, but no such resource or tag exists.%s".formatted(label, Ranges.of(missing),
                    Similar.hint(missing.getFirst(), known))).withCase("missing"));
        }
        if (!others.isEmpty()) {
            problems.add(Problem.of("%s names %s, which %s.".formatted(label, Ranges.of(others),
                    Count.form(others.size(), "is not a service", "are not services"))).withCase("no-service"));
        }
        return problems;
    }

    private static List<Problem> ofValues(Facts facts, ServiceGoal goal, String label) {
        List<Problem> problems = new ArrayList<>();
        if (goal.survive().isEmpty()) {
            problems.add(Problem.of(label + " lists no kind of failure.").withCase("no-kind"));
        }
        goal.within().filter(seconds -> seconds < 0).ifPresent(seconds -> problems
                .add(Problem.of("%s has within: %d; expected 0 or more seconds.".formatted(label, seconds)).withCase("within")));
        int instances = goal.instances().orElse(1);
        if (instances < 1) {
            problems.add(Problem.of("%s has instances: %d; expected at least 1.".formatted(label, instances)).withCase("instances"));
        }
        List<String> services = goal.services().stream().flatMap(name -> Requirements.services(facts, name).stream()).toList();
        boolean hasInstances = services.stream().flatMap(name -> facts.resources().find(name).stream())
                .anyMatch(each -> each instanceof Clone || each instanceof Bundle);
        if (instances > 1 && !services.isEmpty() && !hasInstances) {
            problems.add(Problem.of("%s requires %d instances of %s, but only clones and bundles have several instances."
                    .formatted(label, instances, Ranges.sorted(services))).withCase("instances"));
        }
        return problems;
    }
}
