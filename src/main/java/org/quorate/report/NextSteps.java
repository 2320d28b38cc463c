package org.quorate.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.quorate.advice.recovery.RecoverySteps;
import org.quorate.analysis.Facts;
import org.quorate.finding.Finding;
import org.quorate.finding.Trait;
import org.quorate.model.RiskTasks;
import org.quorate.rules.Cause;
import org.quorate.rules.CheckResult;
import org.quorate.rules.Checker;
import org.quorate.rules.FindingEntry;
import org.quorate.rules.FixForecast;
import org.quorate.simulate.found.FoundState;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Tells the reader of page 1 what to do, in order.
final class NextSteps {

    private static final String FURTHER = "Further steps";

    private final Review review;
    private final int decisions;

    NextSteps(Review review, int decisions) {
        this.review = review;
        this.decisions = decisions;
    }

    /// @param first   the section on page 1
    /// @param further the steps that a short page 1 leaves to a later page
    record Sections(List<Html> first, List<Html> further) {}

    Sections sections() {
        List<String> recovery = review.found().map(this::recovery).orElse(List.of());
        List<Html> steps = steps(recovery).stream().<Html>map(step -> Html.of("li", step)).toList();
        int shown = review.isForOwner() ? 1 : steps.size();
        List<Html> rest = steps.subList(shown, steps.size());
        Html pointer = Html.of("p", "Continue under %s.".formatted(FURTHER)).styled("small");
        List<Html> first = List.of(Html.of("h2", "Next steps"), Html.of("div", Html.of("ol", steps.subList(0, shown)),
                rest.isEmpty() ? "" : pointer));
        return new Sections(first,
                rest.isEmpty() ? List.of() : List.of(Html.of("h2", FURTHER), Html.of("ol", rest).with("start", String.valueOf(shown + 1))));
    }

    /// Returns the steps that the status calls for. With errors, the state is not taken for intended: their fixes come first.
    private List<String> recovery(Facts found) {
        List<String> steps = new ArrayList<>(RecoverySteps.of(found));
        review.result().findings().stream().filter(NextSteps::preventsEveryStart).findFirst()
                .ifPresent(error -> steps.addFirst(remedy(error)));
        boolean isUnexplained = steps.isEmpty() && !review.isRefused() && !FoundState.of(found).orElseThrow().entries().isEmpty();
        return isUnexplained ? List.of("Check whether the state above is intended.") : steps;
    }

    private static boolean preventsEveryStart(Finding finding) {
        return finding.has(Trait.NO_FENCE_DEVICE);
    }

    /// Also names the finding that causes the error. The review's entries keep the two apart if the fix of that finding is unsafe.
    private String remedy(Finding error) {
        String cause = Cause.of(review.checker(), review.design(), review.checker().check(review.design())).stream()
                .filter(each -> each.consequences().stream().anyMatch(NextSteps::preventsEveryStart)).findFirst()
                .map(each -> " Related (%s): %s".formatted(each.finding().rule(), each.finding().message())).orElse("");
        return "%s Until then, no resource can start (%s).%s".formatted(Wording.remedy(error, review.rules()), error.rule(), cause);
    }

    private List<Object> steps(List<String> recovery) {
        List<Object> steps = new ArrayList<>(recovery);
        if (!review.facts().origins().cib() || review.facts().nodes().clusterNodes().isEmpty()) {
            steps.add("Import the complete CIB (the output of cibadmin --query).");
        }
        fixes().ifPresent(steps::add);
        if (decisions > 0) {
            // Page 1 may have no room for that table.
            List<Html> recorded =
                    RiskTasks.risks(review.design().info()).stream().<Html>map(risk -> Html.of("div", " " + RiskTasks.text(risk))).toList();
            steps.add(List.of("Decide the %s under Required decisions.".formatted(Count.form(decisions, "risk", decisions + " risks")),
                    recorded));
        }
        tasks().ifPresent(steps::add);
        corosync().ifPresent(steps::add);
        if (review.uncompared().isPresent()) {
            steps.add("Compare the design with all files of the cluster.");
        }
        if (review.needsWorkOnHosts()) {
            steps.add("Reconfigure the hosts as described above.");
        }
        if (review.isRefused() || review.hasOpenGoals()) {
            steps.add("Create a new report from the corrected design.");
        } else if (!review.unmanaged().isEmpty()) {
            steps.add("Create a new report once the cluster manages all services again.");
        } else {
            steps.add((review.isAheadOfCluster() ? "Apply the changes. " : "")
                    + (review.hasFailureNow() ? "Wait until the cluster has recovered. " : "")
                    + (review.isInstalled() ? "Run the acceptance tests in a maintenance window, and sign the report."
                            : "Go through the preparation checklist, run the acceptance tests, and sign the report."));
        }
        return steps;
    }

    private Optional<List<Object>> tasks() {
        int count = Checklist.tasks(review).size();
        List<Html> shown = Checklist.onFirstPage(review).stream().<Html>map(task -> Html.of("div", Table.box(), " " + task + " ")).toList();
        String step = shown.size() == count ? Checklist.OUTSIDE + ": "
                : "Do the %s under %s%s ".formatted(Count.of(count, "task"), Checklist.OUTSIDE, shown.isEmpty() ? "." : ", including:");
        return count == 0 ? Optional.empty() : Optional.of(List.of(step, shown));
    }

    private Optional<String> fixes() {
        List<FindingEntry> entries = review.corrections();
        if (entries.isEmpty()) {
            return Optional.empty();
        }
        boolean isExact = review.assessment().check().canTryFixes();
        long offered = review.entries().stream().flatMap(entry -> entry.causes().stream()).map(Cause::finding)
                .filter(finding -> !finding.fixes().isEmpty() && !finding.fixes().getFirst().choice()).count();
        long automatic = isExact && offered > 0 ? appliedFixes() : offered;
        String bound = isExact ? "" : "up to ";
        FindingSections table = new FindingSections(review);
        List<String> last =
                IntStream.range(0, entries.size()).filter(i -> table.isLast(entries.get(i))).mapToObj(i -> "entry " + (i + 1)).toList();
        return Optional.of("%s the %s under %s.%s%s".formatted(review.isRefused() ? "Resolve" : "Fix or accept",
                Count.form(entries.size(), "entry", entries.size() + " entries"), FindingSections.FIXES,
                last.isEmpty() ? "" : " Fix %s last, or the cluster acts on the other faults.".formatted(Names.listed(last)),
                automatic == 0 ? "" : " quorate fix applies %s%s to the design.".formatted(bound,
                        Count.of(automatic, "automatic fix", "automatic fixes"))));
    }

    private int appliedFixes() {
        Facts facts = review.found().filter(_ -> review.changes().isEmpty()).orElse(review.facts());
        // Given a cluster's files, the command omits the rules that concern only a design file.
        Checker checker = review.files().isEmpty() ? review.checker() : review.checker().forCluster();
        return FixForecast.appliedFixes(checker, review.design(), facts);
    }

    /// The only place that reports the missing file. Results that depend on it are marked as assumed.
    private Optional<String> corosync() {
        long skipped = review.result().unjudged().stream().filter(review::lacksOnlyCorosync).map(CheckResult.Unjudged::rule).distinct()
                .count();
        long all = review.result().unjudged().stream().map(CheckResult.Unjudged::rule).distinct().count();
        String rules = skipped == all ? Count.of(skipped, "skipped rule") : "%d of the %d skipped rules".formatted(skipped, all);
        return review.quorum().missingFile().map(assumed -> assumed
                + " Copy /etc/corosync/corosync.conf from a node, and import it with the CIB."
                + (skipped == 0 ? "" : " %s %s the file.".formatted(rules, Count.form(skipped, "needs", "need"))));
    }
}
