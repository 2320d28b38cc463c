package org.quorate.report;

import java.util.ArrayList;
import java.util.List;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.rules.FindingEntry;
import org.quorate.text.Count;
import org.quorate.text.Groups;

/// Names the three worst risks for page 1: errors and warnings in the order of `check`, and then the widest outages.
final class WorstRisks {

    private static final int SHOWN = 3;

    private WorstRisks() {
    }

    static List<Html> of(Review review, FailureResults results, ExternalRisks external) {
        List<Html> risks = new ArrayList<>();
        List<FindingEntry> entries = review.entries().stream().filter(entry -> entry.severity() != Severity.INFO).toList();
        Groups.of(entries, WorstRisks::kind).stream().limit(SHOWN).forEach(alike -> risks.add(finding(alike)));

        FailureWords words = new FailureWords(review, results);
        List<FailureResult> outages = results.all().stream().filter(each -> !each.isTolerated())
                .filter(each -> results.category(each) != FailureResults.Category.MISSED).sorted(FailureResult.BY_IMPACT.reversed())
                .toList();
        for (List<FailureResult> group : words.folded(outages).stream().limit(SHOWN - risks.size()).toList()) {
            boolean isAccepted = group.stream().allMatch(each -> results.category(each) == FailureResults.Category.ACCEPTED);
            risks.add(Html.of("li", Html.of("b", words.named(group) + ": "), words.impact(group) + ".", isAccepted
                    ? " This risk is accepted." : ""));
        }
        external.all().stream().limit(SHOWN - risks.size())
                .forEach(risk -> risks.add(Html.of("li", Html.of("b", risk.what() + ": "), risk.stops() + ".")));

        Html heading = Html.of("h2", "Worst risks");
        if (risks.isEmpty()) {
            return results.all().isEmpty() ? List.of()
                    : List.of(heading, Html.of("p", "No error or warning is open, and no simulated failure leaves a service stopped."));
        }
        return List.of(Scope.DESIGN.mark(heading), Html.of("ol", risks));
    }

    /// The same mistake in three objects is one risk. Each missed goal has its own cause.
    private static Object kind(FindingEntry entry) {
        Finding finding = entry.finding();
        return finding.counterexample().isPresent() ? finding.id() : List.of(finding.rule(), finding.caseId(), entry.severity());
    }

    private static Html finding(List<FindingEntry> alike) {
        FindingEntry entry = alike.getFirst();
        Finding finding = entry.finding();
        List<String> sentences = new ArrayList<>();
        entry.commonCause().ifPresent(cause -> sentences.add(cause + "."));
        sentences.add(finding.message());
        finding.because().stream().limit(1).forEach(sentences::add);
        int more = alike.stream().mapToInt(each -> each.findings().size()).sum() - 1;
        if (more > 0 && entry.commonCause().isEmpty()) {
            sentences.add("(And %s.)".formatted(Count.of(more, "related finding")));
        }
        return Html.of("li", Sign.of(entry.severity()).orElseThrow().html(), Html.of("b", sentences.removeFirst()),
                " " + String.join(" ", sentences) + " ", FindingSections.rules(entry));
    }
}
