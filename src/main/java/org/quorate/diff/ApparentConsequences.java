package org.quorate.diff;

import java.util.List;
import org.quorate.analysis.Facts;
import org.quorate.analysis.work.Lazy;
import org.quorate.export.change.ObjectChange;
import org.quorate.export.change.ObjectKey.Type;
import org.quorate.model.Design;
import org.quorate.model.Topology;
import org.quorate.model.edit.Removal;
import org.quorate.simulate.comparison.FailureHarms;
import org.quorate.simulate.safety.ErasedFacts;

/// Finds the consequences that arise only because one design says less than the other: it omits facts, or it asks for less.
final class ApparentConsequences {

    private final ComparedDesigns designs;
    private final List<ObjectChange> paperwork;

    /// The later design with the facts that only the earlier one states.
    private final Lazy<Completed> later;
    private final Lazy<Completed> earlier;

    /// @param omits whether the design lacked any of these facts
    private record Completed(Design design, Facts facts, boolean omits) {}

    ApparentConsequences(ComparedDesigns designs, List<ObjectChange> paperwork) {
        this.designs = designs;
        this.paperwork = paperwork;
        later = new Lazy<>(() -> completed(designs.aligned().before(), designs.aligned().after()));
        earlier = new Lazy<>(() -> completed(designs.aligned().after(), designs.aligned().before()));
    }

    private Completed completed(Design stating, Design omitting) {
        Topology topology = ErasedFacts.restored(RemainingHardware.of(stating, omitting.topology()), omitting.topology());
        boolean omits = !topology.equals(omitting.topology());
        Design design = omits ? Removal.withoutDangling(omitting.withTopology(topology)) : omitting;
        return new Completed(design, designs.facts(design), omits);
    }

    /// Whether the later design lacks facts that the earlier one states.
    boolean omitsFacts() {
        return later.get().omits();
    }

    /// Such a difference is not known to prevent a problem, or to be harmless.
    boolean omitsFacts(ObjectChange change) {
        Topology written = designs.aligned().after().topology();
        return change.element().filter(id -> !written.find(id).equals(later.get().design().topology().find(id))).isPresent();
    }

    /// Returns the facts of the later design with all that it omits.
    Facts completedFacts() {
        return later.get().facts();
    }

    /// Replaces each gain that the later design loses if it gets the omitted facts, or the earlier goals and intentions, back.
    List<Consequence> withoutUnfoundedGains(List<Consequence> all, List<FailureHarms.Pair> pairs) {
        List<Consequence> result = all;
        if (result.stream().anyMatch(Consequence::isGain) && omitsFacts()) {
            result = confirmed(result, later.get().design(), pairs, Consequence.OMITS_DATA);
        }
        List<ObjectChange> demands = paperwork.stream().filter(this::mayAskForLess).toList();
        if (result.stream().anyMatch(Consequence::isGain) && !demands.isEmpty()) {
            result = confirmed(result, designs.aligned().without(demands), pairs, Consequence.ASKS_FOR_LESS);
        }
        return result;
    }

    /// A goal also changes if its service is renamed. The earlier goals then apply to nothing.
    private boolean mayAskForLess(ObjectChange change) {
        boolean keepsServices = designs.aligned().before().goals().stream().flatMap(goal -> goal.services().stream())
                .allMatch(name -> designs.old().facts().resources().find(name).isEmpty()
                        || designs.later().resources().find(name).isPresent());
        return change.key().type() == Type.INTENTIONS || (change.key().type() == Type.GOAL && keepsServices);
    }

    private List<Consequence> confirmed(List<Consequence> all, Design variant, List<FailureHarms.Pair> pairs, String reason) {
        List<Consequence> gains = all.stream().filter(Consequence::isGain).toList();
        List<Consequence> left = designs.consequencesOf(variant, designs.facts(variant), gains, pairs);
        return all.stream().map(each -> each.isGain() && left.stream().noneMatch(each::isSameClaim) ? each.unchecked(reason) : each)
                .toList();
    }

    /// Returns the new findings and the worse failures that the earlier design shares if it gets the facts of the later one.
    List<Consequence> revealedRegressions(List<Consequence> all, List<FailureHarms.Pair> pairs) {
        Verdicts now = designs.now();
        List<Consequence> worse = all.stream().filter(Consequence::isRegression)
                .filter(each -> each.isOfPairs() || each.key().startsWith(Consequence.OF_SINGLE) || now.finding(each).isPresent()).toList();
        if (worse.isEmpty() || !earlier.get().omits()) {
            return List.of();
        }
        Scope scope = Scope.of(worse, pairs);
        List<String> left = Verdicts.between(designs.verdicts(earlier.get().design(), earlier.get().facts(), scope), now, scope).stream()
                .map(Consequence::key).toList();
        return worse.stream().filter(each -> !left.contains(each.key())).toList();
    }
}
