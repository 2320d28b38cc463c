package org.quorate.report;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.unknown.Gap;
import org.quorate.rules.SurvivalCaveat;
import org.quorate.simulate.goal.GoalFailure;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.PredictionCaveats;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.fencing.GuestFencing;
import org.quorate.simulate.whatif.impact.ServiceImpact;
import org.quorate.simulate.whatif.state.Warning;
import org.quorate.simulate.whatif.timeline.Downtime;
import org.quorate.simulate.whatif.timeline.TimelineStep;
import org.quorate.text.Count;
import org.quorate.text.Groups;
import org.quorate.text.Names;
import org.quorate.text.Ranges;

/// Lists the failures that are not on page 1: the outages that no goal covers, and the tolerated failures.
final class FailuresSection {

    /// So many failures of a row are simulated again for their details.
    private static final int EXAMPLES = 3;

    private final Review review;
    private final FailureResults results;
    private final FailureWords words;
    /// The nodes that cannot be fenced while some parts are down.
    private final Map<List<Event>, List<String>> unfenceable = new HashMap<>();
    private final List<Outcome> examples = new ArrayList<>();
    private final List<List<FailureResult>> tolerated;
    private final Table table = new Table().column("Failure", 27).column("Worst impact on services and redundancy", 53)
            .numbers("Downtime", 10).numbers("Timeouts", 10);

    FailuresSection(Review review, FailureResults results) {
        this.review = review;
        this.results = results;
        words = new FailureWords(review, results);
        review.failures().fencing()
                .forEach((node, sets) -> sets.forEach(set -> unfenceable.computeIfAbsent(set, _ -> new ArrayList<>()).add(node)));
        tolerated = review.isRefused() ? List.of() : Groups.of(results.in(FailureResults.Category.TOLERATED), this::likeness);
        tolerated.forEach(this::addRow);
        if (!review.isRefused()) {
            review.goals().slowest().ifPresent(trial -> examples.add(trial.outcome(review.fresh())));
        }
    }

    /// Returns the failures of each row in the table of tolerated failures.
    List<List<FailureResult>> tolerated() {
        return tolerated;
    }

    /// Returns the missing values for which the predictions use assumptions.
    List<Gap> gaps() {
        return review.fresh().gaps(examples);
    }

    List<Html> section(ExternalRisks external) {
        List<Html> section = new ArrayList<>();
        if (review.isRefused()) {
            return section;
        }
        Table outages = new Table().column("Failure", 23).column("Impact until repair", 77);
        words.folded(results.in(FailureResults.Category.NOT_REQUIRED).stream().map(results::open).toList())
                .forEach(group -> outages.row(words.named(group), words.wholeImpact(group)));
        if (!outages.isEmpty()) {
            section.addAll(List.of(Html.of("h2", "Outages that no goal covers"), outages.html("survive")));
        }
        if (!table.isEmpty()) {
            String title = review.unmanaged().isEmpty() ? "Tolerated failures" : "Failures that may stop unmanaged services";
            section.addAll(List.of(Html.of("h2", title), table.html("survive"),
                    Html.of("p", "Timeouts: the downtime if every step takes as long as its timeout allows.").styled("small")));
        }
        Stream.concat(new FailureNotes(review, results).all(), external.spared().stream()).forEach(text -> section.add(Html.of("p", text)));
        return section;
    }

    private Object likeness(FailureResult result) {
        return List.of(words.kind(result), result.downtime().isPresent(), result.trials().isEmpty() && !unfenceable(result).isEmpty());
    }

    private List<String> unfenceable(FailureResult result) {
        return result.failure().restart().isPresent() ? List.of() : unfenceable.getOrDefault(result.failure().events(), List.of());
    }

    private void addRow(List<FailureResult> group) {
        FailureResult worst = group.getFirst();
        List<Outcome> outcomes = group.stream().limit(EXAMPLES).map(each -> each.outcome(review.fresh())).toList();
        examples.addAll(outcomes);
        Outcome outcome = outcomes.getFirst();
        List<String> details = new ArrayList<>();
        if (outcome.fenced().isEmpty()) {
            outcome.timeline().stream().filter(TimelineStep::isGuestFencing).map(TimelineStep::text).forEach(details::add);
        } else {
            int hosts = outcome.fenced().size();
            long guests = outcome.fencedGuests().stream().filter(guest -> guest.method() == GuestFencing.Method.HOST_FENCING).count();
            details.add(guests == 0 ? Count.of(hosts, "node is", "nodes are") + " fenced."
                    : "%s and %s are fenced.".formatted(Count.of(hosts, "node"), Count.of(guests, "guest")));
        }
        List<String> lost = worst.downtime().isPresent() ? List.of() : ServiceImpact.of(review.fresh(), outcome).lostRedundancy();
        if (!lost.isEmpty()) {
            details.add((group.size() > 1 ? "For example: " : "") + String.join(" ", lost));
        }
        Set<GoalFailure> failures = group.stream().map(FailureResult::failure).collect(Collectors.toSet());
        Optional<SurvivalCaveat> caveat = SurvivalCaveat.of(review.assessment().check(), review.goals(), failures::contains);
        List<String> cautions = cautions(group, outcomes, caveat);
        details.addAll(cautions);
        Optional<Downtime> time = group.stream().flatMap(each -> each.downtime().stream()).reduce(Downtime::max);
        Sign sign = caveat.map(each -> Sign.of(each.verdict())).orElse(Sign.WARNING);
        List<Object> failure = List.of(cautions.isEmpty() ? "" : sign.html(), words.named(group));
        if (time.isEmpty()) {
            Html remarks = Html.of("span", String.join(" ", details)).styled("none");
            table.row(failure, Html.of("td", words.impact(group) + ". ", remarks).with("colspan", "3"));
        } else {
            table.row(failure, List.of(words.impact(group), Html.of("small", String.join(" ", details))),
                    Table.number(time.get().brief()), Table.number(time.get().worstSeconds() + " s"));
        }
    }

    private List<String> cautions(List<FailureResult> group, List<Outcome> outcomes, Optional<SurvivalCaveat> caveat) {
        Map<Object, String> risks = new LinkedHashMap<>();
        for (Outcome outcome : outcomes) {
            for (Warning warning : outcome.warnings()) {
                if (warning instanceof Warning.Replicas own) {
                    String phrase = Names.listed(outcome.events().stream().map(review.fresh().words()::phrase).toList());
                    risks.putIfAbsent(List.of(own.risk(), own.resource()), (group.size() > 1 ? "If " + phrase + ", " : "") + own.text());
                }
            }
        }
        List<String> cautions = new ArrayList<>(risks.values());
        group.stream().flatMap(each -> each.trials().stream()).flatMap(trial -> trial.effect().doubt().stream()).findFirst()
                .ifPresent(cautions::add);
        group.stream().flatMap(each -> each.trials().stream()).flatMap(trial -> trial.effect().comeback().manualSteps().stream()).distinct()
                .limit(EXAMPLES).forEach(cautions::add);
        outcomes.stream().flatMap(each -> PredictionCaveats.ofStorage(review.facts(), each::isDown).stream()).findFirst()
                .ifPresent(_ -> cautions.add("The impact on resources without a linked volume is unknown."));
        caveat.map(SurvivalCaveat::text).ifPresent(cautions::add);
        unfenced(group).ifPresent(nodes -> cautions.add("Until the repair, %s cannot be fenced.".formatted(nodes)));
        return cautions;
    }

    /// One device may be the only one for several nodes.
    private Optional<String> unfenced(List<FailureResult> group) {
        Set<String> nodes = group.stream().flatMap(each -> unfenceable(each).stream()).collect(Collectors.toSet());
        List<Integer> counts = group.stream().map(each -> unfenceable(each).size()).filter(count -> count > 0).distinct().toList();
        if (nodes.isEmpty()) {
            return Optional.empty();
        }
        String share = counts.equals(List.of(1)) ? "one of " : "one or more of ";
        return Optional.of((counts.equals(List.of(nodes.size())) ? "" : share) + Ranges.sorted(nodes));
    }
}
