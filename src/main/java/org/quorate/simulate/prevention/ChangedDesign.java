package org.quorate.simulate.prevention;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.model.Design;
import org.quorate.model.Machine;
import org.quorate.model.edit.Assumed;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.goal.cause.ReplayedMiss;
import org.quorate.simulate.goal.search.GoalSearch;
import org.quorate.simulate.prevention.Candidate.Effort;
import org.quorate.simulate.safety.ChangeGuard;
import org.quorate.simulate.safety.Price;
import org.quorate.simulate.whatif.WhatIf;

/// A design after some countermeasures.
///
/// @param changes each is one countermeasure, applied to one or more objects with the same weakness
record ChangedDesign(List<List<Candidate>> changes, Design design, Facts facts, boolean hasRelocated) {

    /// Configuration comes before hardware, then fewer changes, then cheaper ones.
    record Cost(boolean needsHardware, int changes, int effort) {

        static final Comparator<Cost> ORDER =
                Comparator.comparing(Cost::needsHardware).thenComparingInt(Cost::changes).thenComparingInt(Cost::effort);
    }

    Cost costWith(Candidate next) {
        List<Effort> efforts = Stream.concat(candidates(), Stream.of(next)).map(Candidate::effort).toList();
        return new Cost(efforts.stream().anyMatch(effort -> effort.compareTo(Effort.EQUIPMENT) >= 0), changes.size() + 1,
                efforts.stream().mapToInt(effort -> effort.compareTo(Effort.OPTION)).sum());
    }

    WhatIf whatIf() {
        return GoalSearch.of(facts).whatIf();
    }

    Trouble trouble(ReplayedMiss miss) {
        return Trouble.of(design, whatIf(), miss.instants(), miss.outcomes());
    }

    Optional<ChangedDesign> with(Countermeasure measure, Candidate next) {
        return new ChangedDesign(changes, design, facts, hasRelocated || measure.relocates()).applying(next, changes, List.of(next));
    }

    /// Extends the last change to another object.
    Optional<ChangedDesign> repeating(Candidate next) {
        return applying(next, changes.subList(0, changes.size() - 1), Stream.concat(changes.getLast().stream(), Stream.of(next)).toList());
    }

    /// Only the user knows the addresses of new ports, so a candidate that invents them is rejected.
    private Optional<ChangedDesign> applying(Candidate next, List<List<Candidate>> earlier, List<Candidate> last) {
        Design changed = next.edit().apply(design);
        Facts after = Facts.withoutFixes(changed.topology(), Optional.empty());
        return addresses(changed) > addresses(design) || isUndoneIn(changed) || !ChangeGuard.passesScreening(facts, after)
                ? Optional.empty()
                : Optional.of(new ChangedDesign(Stream.concat(earlier.stream(), Stream.of(last)).toList(), changed, after, hasRelocated));
    }

    /// A quorum device removes the quorum options that exclude it, which an earlier change may have set.
    private boolean isUndoneIn(Design changed) {
        return candidates().filter(each -> each.effort() == Effort.OPTION).map(each -> each.edit().apply(changed))
                .anyMatch(again -> !again.topology().cluster().corosync().equals(changed.topology().cluster().corosync()));
    }

    private static long addresses(Design design) {
        return design.topology().all(Machine.class).flatMap(each -> each.ports().stream()).flatMap(port -> port.address().stream()).count();
    }

    Stream<Candidate> candidates() {
        return changes.stream().flatMap(List::stream);
    }

    List<Edit> edits() {
        return changes.stream().map(ChangedDesign::together).toList();
    }

    Edit edit() {
        return edits().stream().reduce(Edit::and).orElseThrow();
    }

    GoalAdvice.Found advice(Design unchanged, String result, List<Price> prices) {
        Edit edit = edit();
        Stream<String> caveats = candidates().flatMap(each -> each.caveat().stream()).distinct();
        return new GoalAdvice.Found(edits().stream().map(Edit::label).toList(),
                NeededHardware.between(unchanged.topology(), design.topology()), result, prices,
                Stream.concat(caveats, Assumed.said(edit.assumed()).stream()).toList(), edit);
    }

    private static Edit together(List<Candidate> alike) {
        Edit all = alike.stream().map(Candidate::edit).reduce(Edit::and).orElseThrow();
        String label = "%s, and do the same in %d more places".formatted(alike.getFirst().edit().label(), alike.size() - 1);
        return alike.size() <= 2 ? all : Edit.of(label, all.change()).assuming(all.assumed());
    }
}
