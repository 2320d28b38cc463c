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
/// @param text     what it is
/// @param actual   how it is instead; empty: it is met
/// @param rule     the rule that is to find nothing, or something; empty: it is about something else
/// @param scenario what has to be played to see it; empty: it is seen at rest
/// @param fault    what its rule finds in the start, if that is to go
/// @param causes   the findings that keep it open
/// @param consequence what would go wrong; empty if it is met, or if another goal says that
public record Goal(String text, Optional<String> actual, Optional<String> rule, Optional<Scenario> scenario, Optional<String> fault,
        List<Cause> causes, Optional<Consequence> consequence) {

    private static final String AFTER_SCENARIO = ": ";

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
                List.of(), Optional.empty());
    }

    static Goal of(Scenario scenario, ScenarioRun.Check check) {
        return new Goal(scenario.name() + AFTER_SCENARIO + check.expected(), check.actual(), Optional.empty(), Optional.of(scenario),
                Optional.empty(), List.of(), Optional.empty());
    }

    Goal of(String newRule, Optional<String> found) {
        return new Goal(text, actual, Optional.of(newRule), scenario, found, causes, consequence);
    }

    Goal causedBy(List<Cause> findings) {
        return new Goal(text, actual, rule, scenario, fault, findings, consequence);
    }

    /// The same with what would go wrong, unless it is met.
    Goal risking(Consequence ifMissed) {
        return isMet() ? this : new Goal(text, actual, rule, scenario, fault, causes, Optional.of(ifMissed));
    }

    /// The same, and not met, unless it is missed anyway.
    Goal missed(String why) {
        return new Goal(text, actual.or(() -> Optional.of(why)), rule, scenario, fault, causes, consequence);
    }

    /// Returns its text without the name of its scenario.
    String expected() {
        return scenario.map(played -> text.substring(played.name().length() + AFTER_SCENARIO.length())).orElse(text);
    }

    public boolean isMet() {
        return actual.isEmpty();
    }

    /// Whether it only keeps learners from a way round the task, and is not worth a word while it is met.
    boolean isGuard() {
        return text.equals(Judge.UNTOUCHED) || text.equals(Judge.PLUGGED);
    }

    /// What it is, for those who do not know the rules by their ids.
    public String explained() {
        return text + title().map(" (%s)"::formatted).orElse("");
    }

    /// The title of its rule.
    public Optional<String> title() {
        return rule.flatMap(RuleCatalogue.standard()::page).map(RulePage::title);
    }
}
