package org.quorate.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.quorate.model.Primitive;
import org.quorate.simulate.sweep.SingleFailure;
import org.quorate.simulate.whatif.impact.ServiceImpact;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// The first paragraphs of the verdict: which services are down after a single failure, for how long, and whether that meets the goal.
record ServiceSummary(Review review, Recoveries recoveries) {

    private static final int NAMED = 4;

    /// Describes the slowest automatic recovery; empty if no tolerated failure interrupts a service.
    String failover() {
        return SingleFailure
                .slowest(recoveries.all().stream().filter(each -> each.impact().isRecovered() && each.downtime().isPresent()).toList())
                .map(slowest -> ("Slowest automatic failover: " + verdict(slowest) + " " + slowest.goals()).strip()).orElse("");
    }

    /// Describes the failures from which the cluster does not recover.
    String outages() {
        List<SingleFailure> all = recoveries.all();
        List<String> sentences = new ArrayList<>();
        if (review.facts().topology().all(Primitive.class).allMatch(Primitive::isFenceDevice)) {
            sentences.add("The cluster has no services, so the report cannot predict downtime.");
        } else {
            sentences.addAll(stopped(all));
            review.granted().storage().stream().findFirst().ifPresent(sentences::add);
        }
        List<String> inquorate = all.stream().filter(each -> !each.outcome().isQuorate()).map(this::name).toList();
        if (inquorate.size() > 1 || !inquorate.isEmpty() && review.services().isEmpty()) {
            sentences.add("Single failures that cause loss of quorum: %s.".formatted(Names.listed(inquorate, NAMED)));
        }
        return String.join(" ", sentences);
    }

    private List<String> stopped(List<SingleFailure> all) {
        List<SingleFailure> outages = all.stream().filter(each -> !each.impact().isRecovered()).toList();
        Optional<SingleFailure> worst = outages.stream().max(
                Comparator.comparing((SingleFailure each) -> !each.outcome().isQuorate()).thenComparingInt(each -> each.stopped().size()));
        if (worst.isEmpty()) {
            return List.of("No simulated single failure leaves a service stopped (%d simulated).".formatted(all.size()));
        }
        String goal = review.design().topology().intentions().failOver().map(", which misses the goal of failover within %d s"::formatted)
                .orElse("");
        boolean hasVms = outages.stream().flatMap(each -> each.impact().stopped().stream()).anyMatch(ServiceImpact.Entry::isGuestVm);
        return List.of("%d of %s %s %s down until repair%s.".formatted(outages.size(), Count.of(all.size(), "single failure"),
                Count.form(outages.size(), "leaves", "leave"), hasVms ? "services or guest VMs" : "services", goal),
                "Worst failure: " + verdict(worst.get()));
    }

    private String verdict(SingleFailure failure) {
        return "if %s fails, %s.".formatted(name(failure), failure.impact().result());
    }

    private String name(SingleFailure failure) {
        return new FailureWords(review).one(failure.part());
    }
}
