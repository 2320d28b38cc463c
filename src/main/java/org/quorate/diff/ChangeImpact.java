package org.quorate.diff;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.quorate.export.change.ObjectChange;
import org.quorate.simulate.comparison.FailureHarms;

/// What is true of only one of two designs.
///
/// @param pairs           that do something else together than before
/// @param consequences    the worst first, gains last
/// @param revealsProblems whether the earlier design has some of the regressions too, once it has the facts of the later one
record ChangeImpact(List<FailureHarms.Pair> pairs, WorseResults results, List<Consequence> consequences, boolean revealsProblems) {

    static ChangeImpact simulate(ComparedDesigns designs, List<ObjectChange> changes, ApparentConsequences apparent) {
        List<FailureHarms.Pair> pairs = List.of();
        List<Consequence> all = new ArrayList<>();
        if (!changes.isEmpty()) {
            pairs = Outcomes.of(designs.old(), designs.now())
                    .telling(changes.stream().flatMap(change -> change.element().stream()).collect(Collectors.toSet()));
            all.addAll(Verdicts.between(designs.old(), designs.now(), Scope.everything(pairs)));
        }
        all.addAll(designs.goals().verdicts());
        WorseResults results = designs.goals().results(all);
        all.addAll(results.consequences());
        List<Consequence> revealed = apparent.revealedRegressions(all, pairs);
        List<Consequence> consequences = apparent.withoutUnfoundedGains(all, pairs).stream()
                .map(each -> revealed.contains(each) && designs.now().finding(each).isEmpty()
                        ? each.withBefore("unknown, because the old design omits data") : each)
                .sorted(Comparator.comparingInt(Consequence::rank)).toList();
        return new ChangeImpact(pairs, results, consequences, !revealed.isEmpty());
    }
}
