package org.quorate.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Gap;
import org.quorate.analysis.Node;
import org.quorate.analysis.Verdict;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.finding.SimilarFindings;
import org.quorate.model.Cluster;
import org.quorate.model.Elements;
import org.quorate.model.Note;
import org.quorate.rules.ActivatingFixes;
import org.quorate.rules.Cause;
import org.quorate.rules.CheckResult;
import org.quorate.rules.FixForecast;
import org.quorate.rules.Harm;
import org.quorate.rules.RulePage;
import org.quorate.simulate.DisabledResources;
import org.quorate.simulate.StartState;
import org.quorate.simulate.goal.AlikeConditions;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.text.Count;
import org.quorate.text.Names;
import org.quorate.text.Ranges;

/// Provides the title, the verdict and the required fixes.
final class FrontPage {

    private static final String OTHER = "Other findings";
    private static final int MOST_ASSUMPTIONS = 3;
    private static final int MOST_RULES = 4;

    private final Review review;
    private final int decisions;
    private final List<Gap> gaps;
    private final List<Cause> corrections;

    FrontPage(Review review, int decisions, List<Gap> gaps) {
        this.review = review;
        this.decisions = decisions;
        this.gaps = gaps;
        corrections = review.corrections();
    }

    Html head() {
        return Html.of("header", Html.of("p", "Cluster design review").styled("what"), Html.of("h1", review.title()),
                Html.of("p", facts()).styled("facts"), Html.of("p", reviewer()).styled("facts"));
    }

    /// No clock is asked, so that the same design gives the same bytes: the date is written by hand, like those of the signatures.
    private String reviewer() {
        String author = review.design().info().author();
        return (author.isBlank() ? "" : "Author: " + author + " · ") + "Reviewed by %s on %s".formatted("_".repeat(28), "_".repeat(14));
    }

    private String facts() {
        String revision = review.design().info().revision();
        List<String> counts = new ArrayList<>();
        for (Node.Kind kind : Node.Kind.values()) {
            long number = review.facts().nodes().of(kind).count();
            if (number > 0) {
                counts.add(Count.of(number, kind.term()));
            }
        }
        counts.add(Count.of(Services.of(review.facts()).names().size(), "service"));
        String size = String.join(", ", counts);
        List<String> parts =
                new ArrayList<>(List.of(revision.isBlank() ? "" : "Revision " + revision,
                        review.title().contains(size) ? "" : size, origin()));
        parts.removeIf(String::isEmpty);
        return String.join(" · ", parts);
    }

    /// A design that began as a cluster may have been corrected since, and the cluster not.
    private String origin() {
        Cluster cluster = review.design().topology().cluster();
        String epoch = Optional.ofNullable(cluster.cibAttributes().get("epoch")).map(", CIB epoch "::concat).orElse("")
                + Optional.ofNullable(cluster.cibAttributes().get("cib-last-written")).map(", written "::concat).orElse("");
        if (!review.files().isEmpty()) {
            return "Imported from " + Names.listed(review.files(), 4) + epoch;
        }
        return cluster.validateWith().isEmpty() ? ""
                : review.changes().flatMap(Changes::asFound).isPresent() ? "Imported from a cluster" + epoch
                : "Imported from a cluster%s. This report checks the design. Later edits affect the cluster only after you apply them."
                        .formatted(epoch);
    }

    // ---- the verdict

    Html verdict() {
        if (review.isRefused() && review.result().count(Severity.ERROR) == 0) {
            return verdict(Sign.UNKNOWN, "Not ready: cluster data is missing",
                    "%s Import the complete CIB (the output of cibadmin --query)."
                            .formatted(review.facts().origins().cib() ? "The design has no cluster nodes."
                                    : "The resources, constraints and fencing configuration are unknown."));
        }
        String found = Stream.of(review.changes().flatMap(Changes::asFound), review.uncompared()).flatMap(Optional::stream)
                .collect(Collectors.joining(" "));
        if (review.isRefused()) {
            return verdict(Sign.ERROR, "Not ready: %s required".formatted(Count.of(similar(corrections).size(), "fix", "fixes")),
                    found, wrong(), (review.hasOpenGoals() ? review.goals().headline() + ". " : "")
                            + "Nothing is promised until the errors are fixed.");
        }
        List<String> open = Stream.of(review.isAheadOfCluster() ? "the changes are applied" : "",
                review.changes().filter(changes -> !changes.found().refuted().isEmpty()).isEmpty() ? "" : "the hosts are reconfigured",
                StartState.of(review.facts()).replaced().isEmpty() ? "" : "the cluster status is reviewed",
                review.uncompared().isEmpty() ? "" : "all cluster files are compared",
                review.facts().origins().corosync() ? "" : "corosync.conf is reviewed",
                corrections.isEmpty() ? "" : openWarnings(),
                decisions == 0 ? "" : Count.of(decisions, "risk is", "risks are") + " decided").filter(text -> !text.isEmpty()).toList();
        GoalMatrix goals = review.goals();
        if (review.hasOpenGoals()) {
            String headline = goals.headline();
            return withPromises(Sign.of(goals.verdict().orElseThrow()), "Not ready: " + Character.toLowerCase(headline.charAt(0))
                    + headline.substring(1), "The design can be signed once %s. %s".formatted(Names.listed(open), found));
        }
        boolean hasAcceptedRisk = goals.verdict().filter(GoalVerdict.ACCEPTED::equals).isPresent();
        return withPromises(open.isEmpty() && !hasAcceptedRisk ? Sign.OK : Sign.ONLY,
                "Ready for acceptance tests" + (open.isEmpty() ? "" : ", once " + Names.listed(open)), goals.headline() + ". " + found);
    }

    private String openWarnings() {
        List<Finding> warnings = warnings().stream().filter(Review::needsCorrection).toList();
        return "%s (%s) %s resolved".formatted(Count.of(warnings.size(), "warning"),
                Names.listed(warnings.stream().map(Finding::rule).distinct().toList(), MOST_RULES),
                Count.form(warnings.size(), "is", "are"));
    }

    /// Counts like `check`, although the table of fixes merges the findings that have one cause.
    private List<Finding> warnings() {
        return review.result().findings().stream().filter(finding -> finding.severity() == Severity.WARNING).toList();
    }

    private Html withPromises(Sign sign, String headline, String summary) {
        Promises promises = new Promises(review);
        if (review.goals().cells().isEmpty()) {
            return verdict(sign, headline, summary, "The cluster has no services, so the report cannot predict downtime.", right());
        }
        return verdict(sign, headline, summary, List.of(Html.of("b", "Promised: "), promises.promised()), conditions(promises),
                List.of(Html.of("b", "Not promised: "), promises.notPromised()), promises.slowest(), Html.of("small", right()));
    }

    /// Returns the conditional promises, with a numbered line for each kind of condition; an empty text if there are none.
    private Object conditions(Promises promises) {
        List<AlikeConditions> open = AlikeConditions.openIn(review.goals().cells());
        if (open.isEmpty()) {
            return "";
        }
        List<Object> lines = new ArrayList<>(List.of(Html.of("b", "Only under conditions: "), promises.conditional()));
        for (int i = 0; i < open.size(); i++) {
            lines.addAll(List.of(Html.of("br"), " %d. Met if %s.".formatted(i + 1, open.get(i).clause())));
        }
        return lines;
    }

    /// @param paragraphs empty ones are left out
    private Html verdict(Sign sign, String headline, Object... paragraphs) {
        StartState start = StartState.of(review.facts());
        Optional<String> degraded = start.description().filter(_ -> start.isDegraded())
                .map("The diagrams and procedures are for a degraded cluster, with %s. Goals are checked for a healthy one."::formatted)
                .or(() -> start.replaced().map(_ -> start.notice()));
        return Html.of("section", Html.of("h2", sign.html(), headline), degraded.map(text -> Html.of("p", text)).stream().toList(),
                Stream.of(paragraphs).filter(each -> !"".equals(each)).map(each -> Html.of("p", each)).toList())
                .styled("verdict " + sign.name().toLowerCase(java.util.Locale.ROOT));
    }

    private String wrong() {
        long findings = corrections.stream().flatMap(Cause::findings).count();
        List<List<Cause>> fixes = similar(corrections);
        long own = fixes.stream().map(List::getFirst).map(Cause::finding)
                .filter(finding -> finding.fixes().stream().findFirst().filter(fix -> !fix.choice()).isPresent()).count();
        String worst = corrections.stream().findFirst().map(Cause::finding).map(finding -> Stream.concat(
                page(finding).flatMap(RulePage::harm).map(harm -> danger(harm) + ":").stream(),
                Stream.concat(Stream.of(finding.message()), finding.because().stream().limit(1))).collect(Collectors.joining(" ")))
                .orElse("");
        String bound = FixForecast.applies(review.design(), review.result()) ? "" : "up to ";
        return "%s %s. Quorate can apply %s automatically.".formatted(
                worst,
                fixes.size() == findings
                        ? Count.of(findings, "finding needs", "findings need") + " a fix"
                        : "%s %s all %d findings".formatted(Count.of(fixes.size(), "fix", "fixes"),
                                Count.form(fixes.size(), "resolves", "resolve"), findings),
                own == 0 ? "no fix" : bound + Count.of(own, "fix", "fixes"));
    }

    private String right() {
        List<String> sentences = new ArrayList<>();
        long accepted = review.result().muted().stream().filter(muted -> muted.waiver().isPresent()).count();
        long silent = review.result().unjudged().stream().map(CheckResult.Unjudged::rule).distinct().count();
        long notes = review.notes().stream().filter(finding -> finding.severity() == Severity.INFO).count();
        sentences.add((review.hasOpenGoals() ? "Apart from its goals, the design has " : "The design has ")
                + (warnings().isEmpty() ? "no errors or warnings" : Count.of(warnings().size(), "warning"))
                + (accepted == 0 ? "" : "; " + Count.of(accepted, "finding is", "findings are") + " accepted")
                + (notes == 0 ? "" : "; " + Count.of(notes, "info finding is", "info findings are") + " listed below")
                + (silent == 0 ? "" : "; " + Count.of(silent, "rule was", "rules were") + " skipped") + ".");
        sentences.add("Quorum: %s%s.".formatted(review.allowance(),
                review.facts().origins().corosync() ? "" : ", assuming default settings in corosync.conf"));
        unproven().ifPresent(nodes -> sentences.add("Fencing of %s is assumed to work and must be tested.".formatted(nodes)));
        sentences.addAll(review.granted().hosts());
        sentences.addAll(assumptions());
        List<String> idle = review.idle();
        if (!idle.isEmpty()) {
            sentences.add(DisabledResources.of(review.facts()).whyIdle(idle) + " The predictions cover only running resources.");
        }
        // an option is one word; the other gaps are told further on
        List<String> guessed = gaps.stream().filter(gap -> !gap.option().contains(" "))
                .map(gap -> gap.option() + ": " + gap.taken().split("[,;]", 2)[0]).toList();
        if (!guessed.isEmpty()) {
            sentences.add("The predictions use assumed values (%s).".formatted(String.join("; ", guessed)));
        }
        return String.join(" ", sentences);
    }

    /// Assumed values have their own sentence.
    private List<String> assumptions() {
        List<String> values = gaps.stream().map(gap -> gap.text() + ".").toList();
        List<String> all = review.otherAssumptions().stream().filter(text -> !values.contains(text)).toList();
        List<String> shown = new ArrayList<>(all.stream().limit(MOST_ASSUMPTIONS).toList());
        if (all.size() > shown.size()) {
            shown.add(Count.of(all.size() - shown.size(), "more assumption follows", "more assumptions follow") + " on later pages.");
        }
        return shown;
    }

    /// The nodes of which the design does not show that fencing works.
    private Optional<String> unproven() {
        return Optional.of(review.facts().fencingMatrix().byDevice()
                .filter(row -> row.verdict().isPossible() && row.verdict().kind() != Verdict.Kind.WORKS).map(row -> row.node().name())
                .toList()).filter(nodes -> !nodes.isEmpty()).map(Ranges::of);
    }

    /// What the author has to say in words of their own: the notes of the design, and those on the drawing, which may be too small to read.
    List<Html> notes() {
        List<Html> lines =
                Stream.concat(Stream.of(review.design().info().notes()), review.design().topology().all(Note.class).map(Note::text))
                        .flatMap(String::lines).filter(line -> !line.isBlank()).<Html>map(line -> Html.of("p", line)).toList();
        return lines.isEmpty() ? List.of() : List.of(Html.of("h2", "Notes"), Html.of("div", lines));
    }

    // ---- corrections

    List<Html> corrections() {
        if (corrections.isEmpty()) {
            return List.of();
        }
        Map<String, List<Cause>> byHarm = new LinkedHashMap<>();
        for (Harm harm : Harm.values()) {
            byHarm.put(danger(harm), new ArrayList<>());
        }
        byHarm.put(OTHER, new ArrayList<>());
        corrections.stream().sorted(Comparator.comparing(Cause::finding, ActivatingFixes.LAST)).forEach(cause -> byHarm
                .computeIfAbsent(heading(cause.finding()),
                        _ -> new ArrayList<>())
                .add(cause));
        Table table = new Table().numbers("No.", 4).column("Finding and impact", 50).column("Fix", 29)
                .column("Owner", 12).column("Done", 5);
        int number = 1;
        for (Map.Entry<String, List<Cause>> group : byHarm.entrySet()) {
            if (!group.getValue().isEmpty()) {
                table.group(group.getKey());
            }
            for (List<Cause> similar : similar(group.getValue())) {
                Cause cause = similar.getFirst();
                table.row(Table.number(Integer.toString(number++)), wrong(similar), Wording.remedy(cause.finding(), review.rules()),
                        Table.blank(),
                        Html.of("td", Table.box()).styled("tick"));
            }
        }
        return List.of(Html.of("h2", "Required fixes, in order"), table.html("correct"));
    }

    private String heading(Finding finding) {
        return corrections.size() > 1 && ActivatingFixes.is(finding) ? "Fix last: these fixes make the cluster act on its configuration"
                : page(finding).flatMap(RulePage::harm).map(FrontPage::danger).orElse(OTHER);
    }

    /// none of it has happened yet
    private static String danger(Harm harm) {
        return switch (harm) {
            case DATA_DAMAGED -> "Data is at risk";
            case RECOVERY_HANGS -> "Recovery can hang";
            case NEEDLESS_FENCING -> "A node can be fenced unnecessarily";
            case WRONG_PLACE -> "A service can run on the wrong node or stay stopped";
        };
    }

    private List<List<Cause>> similar(List<Cause> causes) {
        return SimilarFindings.group(causes, Cause::finding, review.design().topology().elements());
    }

    private List<Html> wrong(List<Cause> similar) {
        Elements elements = review.design().topology().elements();
        Finding finding = similar.getFirst().finding();
        List<Finding> findings = similar.stream().flatMap(Cause::findings).toList();
        List<Object> small = new ArrayList<>();
        small.add(Wording.harm(finding, review.rules()) + " ");
        for (SimilarFindings group : SimilarFindings.of(findings, elements)) {
            if (!group.first().equals(finding)) {
                small.addAll(List.of(Html.of("br"), "Related: " + group.first().message() + " "));
            }
            group.others(elements).ifPresent(others -> small.add("Also " + others + ". "));
        }
        small.add(Html.of("span", String.join(", ", findings.stream().map(Finding::rule).distinct().toList())).styled("rule"));
        return List.of(Sign.of(finding.severity()).orElse(Sign.WARNING).html(), Html.of("b", finding.message()),
                Html.of("small", small));
    }

    private Optional<RulePage> page(Finding finding) {
        return review.rules().page(finding.rule());
    }
}
