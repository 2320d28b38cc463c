package org.quorate.report;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.model.FailureKind;
import org.quorate.simulate.goal.AlikeConditions;
import org.quorate.simulate.goal.Assumption;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalFailure;
import org.quorate.simulate.goal.GoalGap;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.simulate.goal.GoalTrial;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.goal.ScenarioVerdict;
import org.quorate.simulate.goal.cause.CauseChain;
import org.quorate.simulate.goal.cause.GoalCause;
import org.quorate.text.Groups;
import org.quorate.text.Names;
import org.quorate.text.Sentence;

/// Lists what must be decided before sign-off: missed goals, failed scenarios, conditions, unknown verdicts, and outages without a goal.
final class Decisions {

    private static final int MOST_ROWS = 20;

    private final Review review;
    private final FailureResults results;
    private final FailureWords words;
    private final Table table = new Table().column("Failure", 22).column("Impact", 57).column("Decision", 11).column("Owner", 10);
    private int count;
    private int advised;

    Decisions(Review review, FailureResults results, ExternalRisks external) {
        this.review = review;
        this.results = results;
        words = new FailureWords(review, results);
        addMissedGoals();
        addScenarios();
        addConditions();
        addUnknownGoals();
        if (!review.isRefused()) {
            words.folded(results.in(FailureResults.Category.UNDECIDED).stream().map(results::open).toList())
                    .forEach(group -> add(Sign.ONLY, group, "No goal covers this failure."));
        }
        external.all().forEach(risk -> add(Sign.ONLY, risk.what(), risk.stops() + ".", risk.advice().orElse("")));
    }

    int count() {
        return count;
    }

    FirstPage.Section section() {
        String more = count <= MOST_ROWS ? "" : "%d more not shown. Run quorate sweep to list all failures.".formatted(count - MOST_ROWS);
        String warnings = review.isRefused() || review.corrections().isEmpty() ? "" : " Fix or accept each warning under Required fixes.";
        return new FirstPage.Section("Required decisions", table, "decide", ((count == 0 ? "None." : more) + warnings).strip());
    }

    /// A failure with several causes is listed under the first one.
    private void addMissedGoals() {
        Set<GoalFailure.Key> listed = new HashSet<>();
        for (GoalCause cause : GoalCause.of(review.fresh().facts(), review.goals().misses().stream().filter(GoalMiss::isOpen).toList())) {
            List<FailureResult> group = cause.failures().stream().filter(each -> listed.add(each.key())).map(results::of).toList();
            if (!group.isEmpty()) {
                List<String> goals = results.misses(group.getFirst()).stream().filter(GoalMiss::isOpen)
                        .map(miss -> miss.requirement().text(miss.kind())).distinct().toList();
                add(Sign.ERROR, group.stream().map(results::open).toList(), "Goal: %s.".formatted(Names.listed(goals, 2)));
            }
        }
    }

    private void addScenarios() {
        for (ScenarioVerdict saved : review.goals().scenarios()) {
            if (saved.verdict() == GoalVerdict.NOT_MET || saved.verdict() == GoalVerdict.UNKNOWN) {
                add(Sign.of(saved.verdict()), "Scenario: " + saved.scenario().name(), String.join(" ", saved.problems()), "");
            }
        }
    }

    private void addConditions() {
        for (AlikeConditions alike : AlikeConditions.openIn(review.goals().cells())) {
            Set<Assumption> own = Set.copyOf(alike.all());
            List<GoalCell> cells = review.goals().cells().stream()
                    .filter(cell -> cell.isConditional() && cell.conditions().stream().anyMatch(own::contains)).toList();
            String services = Wording.services(cells.stream().map(cell -> cell.service().name()).distinct().toList());
            add(Sign.UNKNOWN, Sentence.capitalised(Promises.failures(review, cells)),
                    "The goal of %s is met only if %s.".formatted(services, alike.clause()),
                    "Specify the %s of %s, or accept the assumption.".formatted(alike.fact().label(), alike.objects()),
                    List.of("add data", "accept"));
        }
    }

    private void addUnknownGoals() {
        List<GoalCell> unknown =
                review.goals().cells().stream().filter(cell -> cell.is(GoalVerdict.UNKNOWN) && !cell.isConditional()).toList();
        for (List<GoalCell> cells : Groups.of(unknown, cell -> cell.gap().map(GoalGap::label))) {
            String services = Wording.services(cells.stream().map(cell -> cell.service().name()).toList());
            add(Sign.UNKNOWN, Sentence.capitalised(Promises.failures(review, cells)),
                    "The goal of %s cannot be checked.".formatted(services),
                    cells.getFirst().gap().map(GoalGap::text).orElse(""));
        }
    }

    private void add(Sign sign, List<FailureResult> group, String goal) {
        Optional<GoalTrial> example = group.getFirst().trials().stream().findFirst().filter(_ -> count < MOST_ROWS);
        // The trial alone does not tell whether the data, the failover or the failback misses the goal.
        Optional<GoalMiss> ambiguous = results.misses(group.getFirst()).stream().filter(GoalMiss::isOpen)
                .filter(miss -> example.filter(trial -> !trial.effect().isDown()).isPresent())
                .filter(miss -> miss.kind() == FailureKind.RETURN || miss.requirement().isDataLost(miss.trial().effect())).findFirst();
        Optional<String> advice = ambiguous.map(miss -> CauseChain.of(review.fresh(), miss).summary())
                .or(() -> example.map(trial -> new RiskAdvice(review).of(trial, advised++)));
        add(sign, words.named(group), words.wholeImpact(group), goal + advice.map(" "::concat).orElse(""));
    }

    private void add(Sign sign, String failure, String impact, String detail) {
        add(sign, failure, impact, detail, List.of(sign == Sign.UNKNOWN ? "add data" : "accept", "change"));
    }

    private void add(Sign sign, String failure, String impact, String detail, List<String> options) {
        if (++count <= MOST_ROWS) {
            Html choices = Html.of("td", options.stream().map(option -> Html.of("div", Table.box(), " " + option)).toList()).styled("dec");
            table.row(List.of(sign.html(), failure), List.of(impact, Html.of("small", detail)), choices, Table.blank());
        }
    }
}
