package org.quorate.lesson;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.model.Scenario;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.ScenarioRun;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.UnclearEventException;
import org.quorate.simulate.whatif.impact.ServiceImpact;
import org.quorate.simulate.whatif.placement.Fate;
import org.quorate.simulate.whatif.state.Warning;
import org.quorate.simulate.whatif.timeline.Downtime;
import org.quorate.text.Names;
import org.quorate.text.Sentence;

/// Simulates a scenario of a lesson on the learner's design, and words its result.
final class PlayedScenario {

    private final WhatIf whatIf;
    private final ScenarioRun run;
    private final Outcome outcome;
    private final ServiceImpact impact;
    private final Scenario.Expectation expected;

    PlayedScenario(WhatIf whatIf, Scenario scenario) throws UnclearEventException {
        this.whatIf = whatIf;
        run = ScenarioRun.of(whatIf, scenario);
        outcome = run.outcomes().getLast();
        impact = ServiceImpact.of(whatIf, outcome);
        expected = scenario.expected();
    }

    List<ScenarioRun.Check> checks() {
        return run.checks();
    }

    /// Returns the result in one sentence.
    String verdict() {
        return impact.verdict(run.outcomes().subList(0, run.outcomes().size() - 1));
    }

    /// Returns what goes wrong; empty if the scenario ends as expected.
    ///
    /// @param namesCause false if the learner is to find the cause
    Optional<Consequence> consequence(boolean namesCause) {
        Optional<ScenarioRun.Check> missed = checks().stream().filter(check -> !check.isMet()).findFirst();
        if (missed.isEmpty()) {
            return Optional.empty();
        }
        List<String> deleted = expected.runs().keySet().stream().map(name -> name.replaceFirst(":.*", ""))
                .filter(name -> !whatIf.facts().resources().exists(name)).toList();
        if (!deleted.isEmpty()) {
            return Optional.of(new Consequence(Consequence.Rank.DELETED_SERVICE,
                    "%s would never run, because the design has no such resource".formatted(listed(deleted))));
        }
        List<String> idle = expected.runs().keySet().stream().filter(this::isIdle).toList();
        if (!idle.isEmpty()) {
            return Optional.of(new Consequence(Consequence.Rank.FAILURE, listed(idle) + " would not run, even without a failure"));
        }
        String result = lostQuorum().or(this::openRace).or(() -> misplaced(namesCause)).or(this::unfenced).or(this::slow)
                .orElseGet(() -> "the result is wrong. Required: %s, but %s".formatted(missed.get().expected(),
                        missed.get().actual().orElse("")));
        List<String> events = run.outcomes().stream().flatMap(step -> step.events().stream()).map(whatIf.words()::phrase).toList();
        return Optional.of(new Consequence(Consequence.Rank.FAILURE, "if %s, %s".formatted(listed(events), result)));
    }

    private boolean isIdle(String resource) {
        return impact.results().units().stream().filter(impact.results()::isIdle)
                .anyMatch(unit -> unit.name().equals(resource) || unit.members().contains(resource));
    }

    private Optional<String> lostQuorum() {
        boolean isLost = expected.quorate().orElse(false) && !outcome.isQuorate();
        return isLost ? Optional.of(impact.endState()) : Optional.empty();
    }

    /// The prediction of a race assumes a winner, so its placement is no certain consequence.
    private Optional<String> openRace() {
        boolean isOpen = outcome.warnings().stream().anyMatch(each -> each instanceof Warning.FencingRace
                || each instanceof Warning.RandomRace);
        return isOpen ? Optional.of("the nodes fence each other, and any of them can be powered off") : Optional.empty();
    }

    private Optional<String> misplaced(boolean namesCause) {
        Prediction prediction = new Prediction(whatIf.facts(), outcome);
        for (Map.Entry<String, String> wanted : expected.runs().entrySet()) {
            String resource = wanted.getKey();
            List<String> places = outcome.fate(resource).map(fate -> fate.to().stream().toList()).orElseGet(() -> prediction.places(
                    resource));
            if (places.isEmpty()) {
                List<String> sentences = new ArrayList<>(List.of(resource + " stays stopped"));
                if (namesCause) {
                    prediction.fates(resource).filter(fate -> fate.to().isEmpty()).map(Fate::reason).flatMap(Optional::stream).findFirst()
                            .ifPresent(reason -> sentences.add(Sentence.withoutStop(reason.capitalised())));
                }
                return Optional.of(String.join(". ", sentences));
            }
            if (!wanted.getValue().equals(Scenario.Expectation.ANY) && !places.contains(wanted.getValue())) {
                return Optional.of("%s runs on %s instead of %s".formatted(resource, listed(places), wanted.getValue()));
            }
        }
        return Optional.empty();
    }

    private Optional<String> unfenced() {
        List<String> nodes = new ArrayList<>(expected.fenced());
        nodes.removeAll(new Fact(Fact.Kind.FENCED, "").answer(new Prediction(whatIf.facts(), outcome)));
        return nodes.isEmpty() ? Optional.empty() : Optional.of("the cluster does not fence " + listed(nodes));
    }

    private Optional<String> slow() {
        long seconds = Downtime.toSeconds(outcome.settled());
        return expected.within().filter(limit -> seconds > limit)
                .map(limit -> "recovery takes about %d s. The limit is %d s".formatted(seconds, limit));
    }

    private static String listed(List<String> names) {
        return Names.listed(names, Consequence.MOST_NAMES);
    }
}
