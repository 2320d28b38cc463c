package org.quorate.report;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.finding.Finding;
import org.quorate.finding.SimilarFindings;
import org.quorate.model.Elements;
import org.quorate.model.Settings;
import org.quorate.rules.CheckResult;
import org.quorate.simulate.goal.AlikeConditions;
import org.quorate.simulate.goal.Assumption;
import org.quorate.simulate.goal.GoalMiss;
import org.quorate.text.Groups;
import org.quorate.text.Ranges;

/// Lists the accepted goals, assumptions, scenarios and findings, with reason, owner and date.
final class AcceptedRisks {

    private final Review review;
    private final FailureResults results;
    private final FailureWords words;
    private final Table table = new Table().column("Risk", 41).column("Reason", 35).column("Owner", 13).column("Expires", 11);

    AcceptedRisks(Review review, FailureResults results) {
        this.review = review;
        this.results = results;
        words = new FailureWords(review, results);
        List<GoalMiss> misses = review.goals().misses().stream().filter(miss -> !miss.isOpen()).toList();
        Groups.of(misses, miss -> terms(miss.waiver().orElseThrow())).forEach(this::addGoals);
        List<Assumption> assumptions = review.goals().assumptions().stream().filter(each -> !each.isOpen()).toList();
        Groups.of(assumptions, each -> terms(each.waiver().orElseThrow())).forEach(this::addAssumptions);
        review.goals().scenarios().forEach(saved -> saved.waiver().ifPresent(
                waiver -> add(List.of("Scenario: " + saved.scenario().name(), Html.of("small", String.join(" ", saved.problems()))),
                        waiver)));
        List<CheckResult.Muted> findings = review.result().muted().stream().filter(muted -> muted.waiver().isPresent()).toList();
        Groups.of(findings, muted -> terms(muted.waiver().orElseThrow())).forEach(this::addFindings);
    }

    FirstPage.Section section() {
        return new FirstPage.Section("Accepted risks", table, "accepted", table.isEmpty() ? FirstPage.NONE : "");
    }

    private static Object terms(Settings.Waiver waiver) {
        return List.of(waiver.reason(), waiver.by(), waiver.until());
    }

    private void addGoals(List<GoalMiss> misses) {
        List<FailureResult> accepted = new ArrayList<>();
        Set<String> notRequired = new HashSet<>();
        for (List<GoalMiss> own : Groups.of(misses, miss -> miss.trial().failure().key())) {
            FailureResult whole = results.of(own.getFirst().trial().failure());
            Set<String> services = own.stream().map(miss -> miss.service().name()).collect(Collectors.toSet());
            accepted.add(whole.only(trial -> services.contains(trial.service())));
            if (results.category(whole) == FailureResults.Category.ACCEPTED) {
                notRequired.addAll(results.open(whole).down());
            }
        }
        accepted.sort(FailureResult.BY_IMPACT.reversed());
        String others = notRequired.isEmpty() ? "" : " Also down, outside any goal: %s.".formatted(Ranges.sorted(notRequired));
        add(List.of(words.named(accepted), Html.of("small", words.wholeImpact(accepted) + others)),
                misses.getFirst().waiver().orElseThrow());
    }

    private void addAssumptions(List<Assumption> assumptions) {
        for (AlikeConditions alike : AlikeConditions.of(assumptions)) {
            String missing = "The design does not specify the %s of %s.".formatted(alike.fact().label(), alike.objects());
            add(List.of("Assumed: %s.".formatted(alike.clause()), Html.of("small", missing)),
                    assumptions.getFirst().waiver().orElseThrow());
        }
    }

    private void addFindings(List<CheckResult.Muted> muted) {
        Elements elements = review.design().topology().elements();
        for (SimilarFindings similar : SimilarFindings.of(muted.stream().map(CheckResult.Muted::finding).toList(), elements)) {
            Finding finding = similar.first();
            add(List.of(Sign.of(finding.severity()).map(Sign::html).stream().toList(), finding.message(),
                    Wording.others(similar.others(elements)),
                    Html.of("small", String.join(" ", finding.because()) + " ", Html.of("span", finding.rule()).styled("rule"))),
                    muted.getFirst().waiver().orElseThrow());
        }
    }

    private void add(List<Object> risk, Settings.Waiver waiver) {
        table.row(risk, waiver.reason(), waiver.by().isBlank() ? Table.blank() : waiver.by(),
                waiver.until().map(Object::toString).orElse("never"));
    }
}
