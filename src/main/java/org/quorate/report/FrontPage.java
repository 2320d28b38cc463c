package org.quorate.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.fencing.availability.Verdict;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.unknown.Gap;
import org.quorate.finding.Finding;
import org.quorate.finding.Severity;
import org.quorate.model.Bundle;
import org.quorate.model.Cluster;
import org.quorate.model.Note;
import org.quorate.rules.CheckResult;
import org.quorate.rules.FindingEntry;
import org.quorate.simulate.DisabledResources;
import org.quorate.simulate.found.FoundState;
import org.quorate.simulate.goal.AlikeConditions;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.quorum.state.QuorumState;
import org.quorate.simulate.sweep.Fenceability;
import org.quorate.simulate.whatif.impact.Services;
import org.quorate.text.Count;
import org.quorate.text.Names;
import org.quorate.text.Ranges;

/// Provides the title and the verdict.
final class FrontPage {

    private static final String BASIS = "Basis of the verdict";
    private static final String NO_SERVICES = "The cluster has no services, so the report cannot predict downtime.";
    private static final int MOST_ASSUMPTIONS = 3;
    private static final int MOST_RULES = 4;
    /// A longer headline needs a second line.
    private static final int LETTERS_IN_HEADLINE = 60;

    private final Review review;
    private final int decisions;
    private final List<Gap> gaps;
    private final List<FindingEntry> corrections;

    FrontPage(Review review, int decisions, List<Gap> gaps) {
        this.review = review;
        this.decisions = decisions;
        this.gaps = gaps;
        corrections = review.corrections();
    }

    Html head() {
        return Html.of("header", Html.of("p", "Cluster design review").styled("what"), Html.of("h1", review.title()),
                Stream.of(facts(), origin(), reviewer()).filter(line -> !line.isEmpty()).map(line -> Html.of("p", line).styled("facts"))
                        .toList());
    }

    /// No clock is asked, so that the same design gives the same bytes: the date is written by hand, like those of the signatures.
    private String reviewer() {
        String author = review.design().info().author();
        if (author.isBlank() && review.isForOwner() && review.isOfCluster()) {
            // The signatures have a line for the reviewer.
            return "";
        }
        return (author.isBlank() ? "" : "Author: " + author + " · ") + "Reviewed by %s on %s".formatted("_".repeat(28), "_".repeat(14));
    }

    private String facts() {
        String revision = review.design().info().revision();
        List<String> counts = new ArrayList<>();
        int inBundles =
                review.facts().topology().all(Bundle.class).filter(each -> each.child().isPresent()).mapToInt(Bundle::replicas).sum();
        for (Node.Kind kind : Node.Kind.values()) {
            long number = review.facts().nodes().of(kind).count() + (kind == Node.Kind.GUEST ? inBundles : 0);
            if (number > 0) {
                counts.add(Count.of(number, kind.term()));
            }
        }
        counts.add(Count.of(Services.of(review.facts()).names().size(), "service"));
        String size = String.join(", ", counts);
        List<String> parts =
                new ArrayList<>(List.of(revision.isBlank() ? "" : "Revision " + revision,
                        review.title().contains(size) ? "" : size));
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
        return !cluster.importedCib() ? ""
                : review.changes().flatMap(Changes::asFound).isPresent() ? "Imported from a cluster" + epoch
                : "Imported from a cluster%s. This report checks the design. Later edits affect the cluster only after you apply them."
                        .formatted(epoch);
    }

    // ---- the verdict

    Html verdict() {
        if (review.isRefused() && review.result().count(Severity.ERROR) == 0) {
            return verdict(Sign.UNKNOWN, "Not ready: cluster data is missing",
                    review.facts().origins().cib() ? "The design has no cluster nodes."
                            : "The resources, constraints and fencing configuration are unknown.",
                    "The design has %s.".formatted(review.counts()));
        }
        String found = Stream.of(review.changes().flatMap(Changes::asFound), review.uncompared()).flatMap(Optional::stream)
                .collect(Collectors.joining(" "));
        if (review.isRefused()) {
            return verdict(Sign.ERROR, "Not ready: " + review.counts(), found,
                    (review.hasOpenGoals() ? review.goals().headline() + ". " : "") + "Nothing is promised until the errors are fixed.");
        }
        List<String> open = Stream.of(review.isAheadOfCluster() ? "the changes are applied" : "",
                review.needsWorkOnHosts() ? "the hosts are reconfigured" : "",
                review.found().flatMap(FoundState::of).filter(state -> !state.entries().isEmpty())
                        .map(state -> state.hasFailure() ? "the cluster has recovered" : "the cluster status is reviewed").orElse(""),
                review.uncompared().isEmpty() ? "" : "all cluster files are compared",
                review.facts().origins().corosync() ? "" : "corosync.conf is reviewed",
                corrections.isEmpty() ? "" : openWarnings(),
                decisions == 0 ? "" : Count.of(decisions, "risk is", "risks are") + " decided").filter(text -> !text.isEmpty()).toList();
        GoalMatrix goals = review.goals();
        if (review.hasOpenGoals()) {
            String headline = "Not ready: " + Character.toLowerCase(goals.headline().charAt(0)) + goals.headline().substring(1);
            boolean fits = headline.length() <= LETTERS_IN_HEADLINE;
            return withPromises(Sign.of(goals.verdict().orElseThrow()), fits ? headline : "Not ready: not all goals are met",
                    "%sThe design can be signed once %s. %s".formatted(fits ? "" : goals.headline() + ". ", Names.listed(open), found));
        }
        String summary = goals.headline() + (hasBasisLater() ? ", so nothing is promised. " : ". ") + found;
        if (review.hasFailureNow()) {
            return withPromises(Sign.ERROR, "Not ready: the cluster must recover first", hasBasisLater() ? found : summary);
        }
        if (!review.unmanaged().isEmpty()) {
            String unmanaged = Count.of(review.unmanaged().size(), "service is", "services are");
            return withPromises(Sign.ONLY, "Not ready: %s unmanaged".formatted(unmanaged), summary);
        }
        if (hasBasisLater() && !open.isEmpty()) {
            summary = "%s The design can be signed once %s.".formatted(summary.strip(), Names.listed(open));
        }
        boolean hasAcceptedRisk = goals.verdict().filter(GoalVerdict.ACCEPTED::equals).isPresent();
        return withPromises(open.isEmpty() && !hasAcceptedRisk ? Sign.OK : Sign.ONLY,
                "Ready for acceptance tests" + (open.isEmpty() ? "" : " after the next steps"), summary);
    }

    private String openWarnings() {
        List<Finding> warnings = review.result().findings().stream().filter(Review::needsCorrection).toList();
        return "%s (%s) %s resolved".formatted(Count.of(warnings.size(), "warning"),
                Names.listed(warnings.stream().map(Finding::rule).distinct().toList(), MOST_RULES),
                Count.form(warnings.size(), "is", "are"));
    }

    private Html withPromises(Sign sign, String headline, String summary) {
        if (hasBasisLater()) {
            return verdict(sign, headline, "%s %s See %s.".formatted(summary.strip(), counts(), BASIS).strip());
        }
        Promises promises = new Promises(review);
        if (review.goals().cells().isEmpty()) {
            return verdict(sign, headline, summary, NO_SERVICES, counts() + " " + assumed());
        }
        List<Object> promised = promises.promised();
        String risks = promises.notPromised();
        Object notPromised = risks.isEmpty() ? "" : List.of(Html.of("b", "Not promised: "), risks);
        Html small = Html.of("small", counts() + " " + assumed());
        return review.goals().required().isEmpty() ? verdict(sign, headline, List.of(summary, " ", promised), notPromised, promises
                .slowest(), small)
                : verdict(sign, headline, summary, promised, conditions(promises), notPromised, promises.slowest(), small);
    }

    /// Without goals, nothing is promised, so the assumptions are no condition of the verdict.
    private boolean hasBasisLater() {
        return review.isForOwner() && !review.isRefused() && review.goals().required().isEmpty();
    }

    /// Returns what a short verdict leaves out.
    List<Html> basis() {
        if (!hasBasisLater()) {
            return List.of();
        }
        Promises promises = new Promises(review);
        Stream<Object> paragraphs = review.goals().cells().isEmpty() ? Stream.of(NO_SERVICES, assumed())
                : Stream.of(promises.promised(), promises.notPromised(), promises.slowest(), assumed());
        return List.of(Html.of("h2", BASIS), Html.of("div", paragraphs.filter(text -> !"".equals(text)).map(text -> Html.of("p", text))
                .toList()));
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
        return Html.of("section", Html.of("h2", sign.html(), headline),
                Stream.of(paragraphs).filter(each -> !"".equals(each)).map(each -> Html.of("p", each)).toList())
                .styled("verdict " + sign.name().toLowerCase(java.util.Locale.ROOT));
    }

    private String counts() {
        long accepted = review.result().muted().stream().filter(muted -> muted.waiver().isPresent()).count();
        long silent = review.result().unjudged().stream().map(CheckResult.Unjudged::rule).distinct().count();
        return "The design has " + review.counts()
                + (accepted == 0 ? "" : "; " + Count.of(accepted, "finding is", "findings are") + " accepted")
                + (silent == 0 ? "" : "; " + Count.of(silent, "rule was", "rules were") + " skipped") + ".";
    }

    private String assumed() {
        List<String> sentences = new ArrayList<>();
        sentences.add("Quorum with all nodes up: %s%s.".formatted(review.allowance(),
                review.quorum().isAssumed() ? ", " + QuorumState.ASSUMING : ""));
        unproven().ifPresent(nodes -> sentences.add("Fencing of %s is assumed to work and must be tested.".formatted(nodes)));
        sentences.addAll(review.granted().hosts());
        sentences.addAll(assumptions());
        List<String> idle = review.idle();
        if (!idle.isEmpty()) {
            sentences.add(DisabledResources.of(review.facts()).whyIdle(idle) + " The predictions cover only running resources.");
        }
        // The gaps without a value are told further on.
        List<String> guessed =
                gaps.stream().filter(gap -> gap.value().isPresent()).map(gap -> gap.option() + ": " + gap.value().get()).toList();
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

    /// The nodes that count as fenceable, although the design does not show that their fencing works.
    private Optional<String> unproven() {
        List<String> nodes = Fenceability.of(review.facts()).nodes().stream()
                .filter(each -> each.canBeFenced() && each.row().verdict().kind() != Verdict.Kind.WORKS).map(each -> each.node().name())
                .toList();
        return nodes.isEmpty() ? Optional.empty() : Optional.of(Ranges.of(nodes));
    }

    /// What the author has to say in words of their own: the notes of the design, and those on the drawing, which may be too small to read.
    List<Html> notes() {
        List<Html> lines =
                Stream.concat(Stream.of(review.design().info().notes()), review.design().topology().all(Note.class).map(Note::text))
                        .flatMap(String::lines).filter(line -> !line.isBlank()).<Html>map(line -> Html.of("p", line)).toList();
        return lines.isEmpty() ? List.of() : List.of(Html.of("h2", "Notes"), Html.of("div", lines));
    }
}
