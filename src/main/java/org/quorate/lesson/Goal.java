package org.quorate.lesson;

import java.util.List;
import java.util.Optional;
import org.quorate.finding.FindingId;
import org.quorate.model.Scenario;
import org.quorate.rules.RulePage;
import org.quorate.rules.catalogue.RuleCatalogue;
import org.quorate.simulate.whatif.ScenarioRun;

/// One thing that a design has to be like.
///
/// @param expected what it is, without the name of its scenario
/// @param actual   how it is instead; empty: it is met
/// @param rule     the rule that is to find nothing, or something; empty: it is about something else
/// @param scenario what has to be played to see it; empty: it is seen at rest
/// @param fault    what its rule finds in the start, if that is to go
/// @param causes   the findings that keep it open
/// @param consequence what would go wrong; empty if it is met, or if another goal says that
/// @param isGuard  whether it only keeps learners from a way round the task, and is not worth a word while it is met
public record Goal(String expected, Optional<String> actual, Optional<String> rule, Optional<Scenario> scenario, Optional<String> fault,
        List<Cause> causes, Optional<Consequence> consequence, boolean isGuard) {

    /// A finding that keeps a goal open.
    ///
    /// @param isHidden whether the learner has yet to find it
    public record Cause(FindingId finding, boolean isHidden) {
    }

    public Goal {
        causes = List.copyOf(causes);
    }

    static Goal of(String text, boolean isMet, String actual) {
        return new Goal(text, isMet ? Optional.empty() : Optional.of(actual), Optional.empty(), Optional.empty(), Optional.empty(),
                List.of(), Optional.empty(), false);
    }

    static Goal of(Scenario scenario, ScenarioRun.Check check) {
        return new Goal(check.expected(), check.actual(), Optional.empty(), Optional.of(scenario),
                Optional.empty(), List.of(), Optional.empty(), false);
    }

    Goal of(String newRule, Optional<String> found) {
        return new Goal(expected, actual, Optional.of(newRule), scenario, found, causes, consequence, isGuard);
    }

    Goal causedBy(List<Cause> findings) {
        return new Goal(expected, actual, rule, scenario, fault, findings, consequence, isGuard);
    }

    /// The same with what would go wrong, unless it is met.
    Goal risking(Consequence ifMissed) {
        return isMet() ? this : new Goal(expected, actual, rule, scenario, fault, causes, Optional.of(ifMissed), isGuard);
    }

    /// The same, and not met, unless it is missed anyway.
    Goal missed(String why) {
        return new Goal(expected, actual.or(() -> Optional.of(why)), rule, scenario, fault, causes, consequence, isGuard);
    }

    Goal asGuard() {
        return new Goal(expected, actual, rule, scenario, fault, causes, consequence, true);
    }

    /// What it is, after the name of its scenario.
    public String text() {
        return scenario.map(played -> played.name() + ": " + expected).orElse(expected);
    }

    public boolean isMet() {
        return actual.isEmpty();
    }

    /// What it is, for those who do not know the rules by their ids.
    public String explained() {
        return text() + title().map(" (%s)"::formatted).orElse("");
    }

    /// The title of its rule.
    public Optional<String> title() {
        return rule.flatMap(RuleCatalogue.standard()::page).map(RulePage::title);
    }
}
