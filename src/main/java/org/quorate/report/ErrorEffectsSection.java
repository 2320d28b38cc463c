package org.quorate.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.nodes.Node;
import org.quorate.finding.Severity;
import org.quorate.model.CibBoolean;
import org.quorate.simulate.Idle;
import org.quorate.simulate.Placement;
import org.quorate.simulate.schedule.Reason;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.fencing.FencingOutcome;
import org.quorate.simulate.whatif.impact.ServiceImpact;
import org.quorate.simulate.whatif.membership.PartitionOutcome;
import org.quorate.text.Ranges;
import org.quorate.text.Sentence;

/// Report section on startup, a split and the worst single failure of a design with errors. The errors need not be the cause.
final class ErrorEffectsSection {

    private final Review review;
    private final FailureResults results;

    ErrorEffectsSection(Review review, FailureResults results) {
        this.results = results;
        this.review = review;
    }

    List<Html> section() {
        if (!review.isRefused()) {
            return List.of();
        }
        Table table = new Table().column("Event", 36).column("Impact", 64);
        Optional<String> refusal = review.fresh().refusal();
        if (refusal.isPresent()) {
            table.row("The cluster starts", "No node can start: " + refusal.get() + ".");
        } else {
            List<String> alone = Placement.estimate(review.fresh().facts()).unmanaged();
            boolean isInMaintenance =
                    review.design().topology().cluster().property("maintenance-mode").filter(CibBoolean::isTrue).isPresent();
            Set<String> disabled = Placement.estimate(review.fresh().facts()).idle().stream().filter(idle -> idle.root()
                    == Reason.TARGET_ROLE)
                    .map(Idle::resource).collect(Collectors.toSet());
            String follows = review.idle().stream().filter(name -> !disabled.contains(name))
                    .collect(Collectors.groupingBy(name -> isInMaintenance ? ": Pacemaker starts no resources in maintenance mode."
                            : alone.contains(name) ? ": Pacemaker does not start unmanaged resources or their dependents. "
                                    + "They may be running anyway." : " cannot run on any node.", LinkedHashMap::new, Collectors.toList()))
                    .entrySet().stream().map(each -> Ranges.of(each.getValue()) + each.getKey()).collect(Collectors.joining(" "));
            if (!follows.isEmpty()) {
                table.row(event("The cluster starts without any failure"), follows);
            }
            split().filter(_ -> hasErrorOfMembership()).ifPresent(event -> row(table, event));
            FailureWords words = new FailureWords(review, results);
            words.folded(results.in(FailureResults.Category.UNDECIDED).stream().map(results::open).toList()).stream().findFirst()
                    .ifPresent(worst -> table.row(event(words.named(worst)), words.wholeImpact(worst)));
        }
        return table.isEmpty() ? List.of() : List.of(Html.of("h2", "Outages in the current design"), table.html("survive"));
    }

    /// Only errors in quorum and fencing change the result of a split.
    private boolean hasErrorOfMembership() {
        return review.result().findings().stream().filter(finding -> finding.severity() == Severity.ERROR)
                .anyMatch(finding -> finding.rule().startsWith("QUO-") || finding.rule().startsWith("FEN-"));
    }

    private static List<Html> event(String text) {
        return List.of(Sign.ERROR.html(), Html.of("span", text));
    }

    private void row(Table table, Event event) {
        List<Object> follows = follows(review.fresh().next(review.fresh().running(), List.of(event)));
        String phrase = review.fresh().words().phrase(event);
        if (!follows.isEmpty()) {
            table.row(event(review.fresh().words().beginsWithName(event) ? phrase : Sentence.capitalised(phrase)), follows);
        }
    }

    private Optional<Event> split() {
        List<String> names = review.fresh().facts().nodes().clusterNodes().stream().map(Node::name).toList();
        int half = names.size() / 2;
        return half == 0 ? Optional.empty()
                : Optional.of(new Event.Split(List.of(ordered(names.subList(0, half)), ordered(names.subList(half, names.size())))));
    }

    private static Set<String> ordered(List<String> names) {
        return names.stream().collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /// Returns the lasting impact on services, followed by the causes; empty if there is nothing to report.
    private List<Object> follows(Outcome outcome) {
        List<String> sentences = new ArrayList<>();
        long acting = outcome.partitions().stream().filter(PartitionOutcome::acts).count();
        if (outcome.partitions().size() > 1 && acting > 1) {
            SplitSurvivor survivor = new SplitSurvivor(review.fresh().facts(), outcome);
            // With two_node, both nodes are meant to continue until a delay decides.
            boolean isIntended = review.fresh().facts().votes().twoNode() && !survivor.isSimultaneous();
            if (outcome.fenced().isEmpty()) {
                sentences.add("All partitions continue, and each may start the same services (split-brain).");
            } else if (!isIntended && !survivor.fenced().isEmpty()) {
                sentences.add("All partitions continue and fence each other. " + survivor.sentence());
            }
        }
        List<String> unfenced = outcome.fenced().stream().filter(fencing -> !fencing.possible()).map(FencingOutcome::node).toList();
        if (!unfenced.isEmpty()) {
            sentences.add("%s cannot be fenced. Recovery is blocked until the administrator confirms the fencing manually."
                    .formatted(Ranges.of(unfenced)));
        }
        ServiceImpact impact = ServiceImpact.of(review.fresh(), outcome);
        if (!impact.isRecovered()) {
            return List.of(impact.endState(), sentences.stream().map(sentence -> Html.of("small", sentence)).toList());
        }
        return sentences.isEmpty() ? List.of() : List.of(String.join(" ", sentences));
    }
}
