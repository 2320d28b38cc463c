package org.quorate.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.quorate.model.Primitive;
import org.quorate.simulate.sweep.SingleFailure;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// The first paragraphs of the verdict: which services are down after a single failure, for how long, and whether that meets the goal.
record ServiceSummary(Review review, Recoveries recoveries) {

    private static final int NAMED = 4;

    /// Describes the slowest automatic recovery; empty if no failure interrupts a service.
    String failover() {
        List<SingleFailure> failovers = recoveries.all().stream().filter(each -> each.downtime().isPresent()).toList();
        return SingleFailure.slowest(failovers).map(each -> "Slowest automatic failover: " + withGoals(each)).orElse("")
                + SingleFailure.possiblySlower(failovers).map(each -> " Possibly slower: " + withGoals(each)).orElse("");
    }

    private String withGoals(SingleFailure failure) {
        return (verdict(failure) + " " + failure.goals()).strip();
    }

    /// Describes the failures from which the cluster does not recover.
    String outages() {
        List<SingleFailure> all = recoveries.all();
        List<String> sentences = new ArrayList<>();
        if (review.facts().topology().all(Primitive.class).allMatch(Primitive::isFenceDevice)) {
            sentences.add("The cluster has no services, so the report cannot predict downtime.");
        } else {
            sentences.addAll(stopped(all));
            long others = all.stream().filter(each -> !each.impact().stopsServices() && !each.stopped().isEmpty()).count();
            if (others > 0) {
                sentences.add(Count.of(others, "failure stops", "failures stop") + " only guest VMs or supporting resources.");
            }
            review.granted().storage().stream().findFirst().ifPresent(sentences::add);
        }
        List<String> inquorate = all.stream().filter(each -> !each.outcome().isQuorate()).map(this::name).toList();
        if (inquorate.size() > 1 || all.stream().anyMatch(each -> !each.outcome().isQuorate() && !each.impact().stopsServices())) {
            sentences.add("Single failures that cause loss of quorum: %s.".formatted(Names.listed(inquorate, NAMED)));
        }
        return String.join(" ", sentences);
    }

    private List<String> stopped(List<SingleFailure> all) {
        List<SingleFailure> outages = all.stream().filter(each -> each.impact().stopsServices()).toList();
        Optional<SingleFailure> worst = outages.stream().max(
                Comparator.comparing((SingleFailure each) -> !each.outcome().isQuorate()).thenComparingInt(each -> each.stopped().size()));
        if (worst.isEmpty()) {
            return List.of("No simulated single failure leaves a service stopped (%d simulated).".formatted(all.size()));
        }
        String goal = review.design().topology().intentions().failOver().map(", which misses the goal of failover within %d s"::formatted)
                .orElse("");
        return List.of("%d of %s %s services down until repair%s.".formatted(outages.size(), Count.of(all.size(), "single failure"),
                Count.form(outages.size(), "leaves", "leave"), goal),
                "Worst failure: " + verdict(worst.get()));
    }

    private String verdict(SingleFailure failure) {
        return "if %s fails, %s.".formatted(name(failure), failure.impact().result());
    }

    private String name(SingleFailure failure) {
        return new FailureWords(review).one(failure.part());
    }
}
