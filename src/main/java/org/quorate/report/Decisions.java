package org.quorate.report;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.advice.Advice;
import org.quorate.model.RiskTasks;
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

/// Lists what must be decided before sign-off: recorded risks, missed goals, failed scenarios, conditions, unknown verdicts, and outages
/// without a goal.
final class Decisions {

    private static final int MOST_ROWS = 20;
    /// Limits objects times risks with advice, so that the report of a large design stays quick.
    private static final int EFFORT = 200;

    private final Review review;
    private final FailureResults results;
    private final FailureWords words;
    private final Table table = new Table().column("Failure", 22).column("Impact", 57).column("Decision", 11).column("Owner", 10);
    /// The outages that the goals of a design do not cover. They do not hold up the signature.
    private final Table uncovered = new Table().column("Failure", 22).column("Impact", 78);
    private int count;
    private int optional;
    private int advised;

    Decisions(Review review, FailureResults results, ExternalRisks external) {
        this.review = review;
        this.results = results;
        words = new FailureWords(review, results);
        RiskTasks.risks(review.design().info()).forEach(risk -> add(Sign.WARNING, "Recorded risk", risk, ""));
        addMissedGoals();
        addScenarios();
        addConditions();
        addUnknownGoals();
        if (!review.isRefused()) {
            words.folded(results.in(FailureResults.Category.UNDECIDED).stream().map(results::open).toList())
                    .forEach(this::addUncovered);
        }
        external.all().forEach(risk -> add(Sign.ONLY, risk.what(), risk.stops() + ".", risk.advice().orElse("")));
    }

    int count() {
        return count;
    }

    FirstPage.Section section() {
        String more = count <= MOST_ROWS ? "" : "%d more not shown. Run quorate sweep to list all failures.".formatted(count - MOST_ROWS);
        String warnings = review.isRefused() || review.corrections().isEmpty() ? "" : " Fix or accept each warning under Required fixes.";
        return new FirstPage.Section("Required decisions", table, "decide", ((count == 0 ? FirstPage.NONE : more) + warnings).strip());
    }

    Optional<FirstPage.Section> optionalSection() {
        String more =
                optional <= MOST_ROWS ? "" : " %d more not shown. Run quorate sweep to list all failures.".formatted(optional - MOST_ROWS);
        return Optional.of(new FirstPage.Section("Outages that no goal covers", uncovered, "decide", "These need no decision." + more))
                .filter(_ -> optional > 0);
    }

    /// A failure with several causes is listed under the first one.
    private void addMissedGoals() {
        Set<GoalFailure.Key> listed = new HashSet<>();
        for (GoalCause cause : GoalCause.of(review.fresh().facts(), review.goals().misses().stream().filter(GoalMiss::isOpen).toList())) {
            List<FailureResult> group = cause.failures().stream().filter(each -> listed.add(each.key())).map(results::of).toList();
            if (!group.isEmpty()) {
                List<String> goals = results.misses(group.getFirst()).stream().filter(GoalMiss::isOpen)
                        .map(miss -> miss.requirement().text(miss.kind())).distinct().toList();
                List<FailureResult> open = group.stream().map(results::open).toList();
                add(Sign.ERROR, words.named(open), words.wholeImpact(open),
                        "Goal: %s. %s".formatted(Names.listed(goals, 2), cause.chain().summary()));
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

    /// Without goals, nothing says that an outage is acceptable, so each needs a decision.
    private void addUncovered(List<FailureResult> group) {
        String detail =
                group.getFirst().trials().stream().findFirst().filter(_ -> count + optional < MOST_ROWS).map(this::explain).orElse("");
        if (review.design().goals().isEmpty()) {
            add(Sign.ONLY, words.named(group), words.wholeImpact(group), ("No goal covers this failure. " + detail).strip());
        } else if (++optional <= MOST_ROWS) {
            uncovered.row(List.of(Sign.WITHHELD.html(), words.named(group)), List.of(words.wholeImpact(group), Html.of("small", detail)));
        }
    }

    /// Names the cause, and for the first outages also safe advice with its price.
    private String explain(GoalTrial trial) {
        String cause = CauseChain.of(review.fresh(), trial).summary();
        if (!trial.effect().isDown() || trial.steps().size() != 1 || advised++ >= EFFORT / review.design().topology().elements().size()) {
            return cause;
        }
        List<Advice> advice = review.advisor().forScenario(List.of(trial.failure().events())).advice();
        return cause + advice.stream().limit(1).filter(each -> !each.isUnsafe()).flatMap(each -> each.lines().stream())
                .map(line -> " " + line.text()).collect(Collectors.joining());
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
