package org.quorate.report;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.model.ElementId;
import org.quorate.model.Resource;
import org.quorate.rules.FindingEntry;
import org.quorate.rules.GoalImpact;
import org.quorate.rules.Harm;
import org.quorate.rules.RulePage;
import org.quorate.simulate.DisabledResources;
import org.quorate.simulate.found.FoundState;
import org.quorate.simulate.sweep.Assurance;
import org.quorate.simulate.sweep.Fenceability;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Names the three worst risks for page 1: the findings that can cause an outage or a loss of data, in the order of `check`, and
/// then the widest outages.
final class WorstRisks {

    private static final int SHOWN = 3;
    private static final String NO_RISK =
            "If fencing works, neither the findings nor the simulated failures show a risk of a lasting outage or of data loss.";

    private WorstRisks() {
    }

    static List<Html> of(Review review, FailureResults results, ExternalRisks external) {
        List<Html> risks = new ArrayList<>();
        if (!review.isRefused() && !review.unmanaged().isEmpty()) {
            risks.add(Html.of("li", Sign.WARNING.html(), Html.of("b", Services.unrecovered(review.unmanaged()))));
        }
        List<FindingEntry> entries = review.entries().stream()
                .filter(entry -> entry.findings().stream().anyMatch(finding -> isRisk(review, finding))).toList();
        entries.stream().limit(SHOWN - risks.size()).forEach(entry -> risks.add(finding(review, entry)));

        FailureWords words = new FailureWords(review, results);
        List<FailureResult> outages = results.all().stream().filter(each -> !each.isTolerated())
                .filter(each -> results.category(each) != FailureResults.Category.MISSED).sorted(FailureResult.BY_IMPACT.reversed())
                .toList();
        List<Finding> listed = entries.stream().flatMap(entry -> entry.findings().stream()).toList();
        List<FailureResult> further = risks.size() == SHOWN ? List.of()
                : outages.stream().filter(outage -> !isExplained(review, outage, listed)).toList();
        for (List<FailureResult> group : words.folded(further).stream().limit(SHOWN - risks.size()).toList()) {
            boolean isAccepted = group.stream().allMatch(each -> results.category(each) == FailureResults.Category.ACCEPTED);
            risks.add(Html.of("li", outage(words, group), isAccepted ? " This risk is accepted." : ""));
        }
        external.all().stream().limit(SHOWN - risks.size())
                .forEach(risk -> risks.add(Html.of("li", Html.of("b", risk.what() + ": "), risk.stops() + ".")));

        Html heading = Html.of("h2", "Worst risks");
        List<String> remarks = fencingRisks(review, listed);
        if (risks.isEmpty() && remarks.isEmpty() && review.hasFailureNow()) {
            remarks.add("The failure above is not resolved.");
        }
        if (risks.isEmpty() && !review.corrections().isEmpty()) {
            remarks.add("Lesser risks are under %s.".formatted(FindingSections.FIXES));
        }
        if (risks.isEmpty() && remarks.isEmpty()) {
            return results.all().isEmpty() ? List.of() : List.of(heading, Html.of("p", NO_RISK));
        }
        return risks.isEmpty() ? List.of(heading, Html.of("p", String.join(" ", remarks)))
                : List.of(Scope.DESIGN.mark(heading),
                        Html.of("div", Html.of("ol", risks), remarks.isEmpty() ? "" : Html.of("p", String.join(" ", remarks))));
    }

    /// A rule that lacks data reports no finding, but unknown is not safe.
    private static List<String> fencingRisks(Review review, List<Finding> listed) {
        List<String> sentences = new ArrayList<>();
        List<String> unknown = Fenceability.of(review.facts()).nodes().stream().filter(each -> each.assurance() == Assurance.UNKNOWN)
                .map(each -> each.node().name()).toList();
        if (!unknown.isEmpty()) {
            sentences.add("It is unknown whether %s can be fenced. If not, recovery hangs.".formatted(Names.listed(unknown, SHOWN)));
        }
        boolean isRaceListed = listed.stream().anyMatch(finding -> finding.has(Trait.FENCE_RACE));
        if (!isRaceListed && SplitSurvivor.ofPair(review).filter(SplitSurvivor::isSimultaneous).isPresent()) {
            sentences.add("In a split, both nodes may be fenced.");
        }
        return sentences;
    }

    /// A warning is no risk if the cluster has no service, if it concerns only disabled resources, or if its rule declares it harmless.
    private static boolean isRisk(Review review, Finding finding) {
        if (finding.severity() != Severity.WARNING) {
            return finding.severity() == Severity.ERROR;
        }
        boolean endangersData = review.rules().page(finding.rule()).flatMap(RulePage::harm).equals(Optional.of(Harm.DATA_DAMAGED));
        return !review.services().isEmpty() && !isDormant(review.facts(), finding)
                && (endangersData || review.rules().goalImpact(finding) != GoalImpact.HARMLESS);
    }

    private static boolean isDormant(Facts facts, Finding finding) {
        return !finding.subjects().isEmpty() && finding.subjects().stream()
                .allMatch(id -> facts.topology().find(id, Resource.class).filter(each -> isDisabledService(facts, each)).isPresent());
    }

    /// A disabled fence device or node affects other resources.
    private static boolean isDisabledService(Facts facts, Resource resource) {
        return DisabledResources.of(facts).contains(resource)
                && facts.resources().primitives(resource).allMatch(facts.topology()::isService);
    }

    /// Whether one of the findings already reports the cause of an outage.
    private static boolean isExplained(Review review, FailureResult outage, List<Finding> listed) {
        Set<ElementId> failed = outage.failure().parts().stream().map(Part::element).collect(Collectors.toSet());
        Set<String> withoutFailover = new HashSet<>();
        boolean hasFencingError = false;
        for (Finding finding : listed) {
            if (finding.has(Trait.ADVISED) && !failed.isEmpty() && finding.subjects().containsAll(failed)) {
                return true;
            }
            if (finding.has(Trait.NO_FAILOVER_NODE) || finding.has(Trait.ONE_PLACE)) {
                finding.subjects().stream().flatMap(id -> review.facts().topology().find(id, Resource.class).stream())
                        .forEach(resource -> withoutFailover.add(review.facts().resources().outermost(resource).name()));
            }
            hasFencingError |= finding.severity() == Severity.ERROR && finding.rule().startsWith("FEN-");
        }
        if (!outage.down().isEmpty() && withoutFailover.containsAll(outage.down())) {
            return true;
        }
        List<String> unfenceable = hasFencingError ? Fenceability.of(review.facts()).unfenceable() : List.of();
        return !unfenceable.isEmpty()
                && outage.outcome(review.fresh()).fenced().stream().anyMatch(fencing -> unfenceable.contains(fencing.node()));
    }

    /// Describes the first failure of a group, without the services that survive it.
    private static List<Object> outage(FailureWords words, List<FailureResult> group) {
        FailureResult first = group.getFirst();
        return List.of(Html.of("b", "If " + first.failure().phrase() + ", "), first.only(trial -> trial.effect().isDown()).impact() + ".",
                group.size() == 1 ? "" : " Failures of this kind: %s.".formatted(words.named(group)));
    }

    private static Html finding(Review review, FindingEntry entry) {
        Finding finding = entry.findings().stream().filter(each -> each.severity() == Severity.ERROR || !isDormant(review.facts(), each))
                .findFirst().orElse(entry.finding());
        List<String> sentences = new ArrayList<>();
        entry.commonCause().ifPresent(cause -> sentences.add(cause + "."));
        sentences.add(finding.message());
        // A long status leaves room only for the name of a risk. The table of fixes explains it.
        if (review.found().flatMap(FoundState::of).filter(state -> state.entries().size() > SHOWN).isEmpty()) {
            finding.because().stream().limit(1).forEach(sentences::add);
        }
        int more = entry.findings().size() - 1;
        if (more > 0 && entry.commonCause().isEmpty()) {
            sentences.add("(And %s.)".formatted(Count.of(more, "related finding")));
        }
        return Html.of("li", Sign.of(entry.severity()).orElseThrow().html(), Html.of("b", sentences.removeFirst()),
                " " + String.join(" ", sentences) + " ", FindingSections.rules(entry));
    }
}
