package org.quorate.diff;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Lazy;
import org.quorate.analysis.Observed;
import org.quorate.export.change.HardwareMatch;
import org.quorate.model.Design;
import org.quorate.rules.Checker;
import org.quorate.simulate.comparison.FailureHarms;

/// The two sides of a comparison as the rules and the scheduler see them. It also judges variants of them in the same way.
final class ComparedDesigns {

    private final Alignment aligned;
    private final Optional<Observed> status;
    private final Checker checker;
    private final Facts earlier;
    private final Facts later;
    private final Lazy<HardwareMatch> hardware;
    private final Lazy<Verdicts> old;
    private final Lazy<Verdicts> now;
    private final Lazy<GoalComparison> goals = new Lazy<>(() -> new GoalComparison(old().check(), now().check()));

    ComparedDesigns(Alignment aligned, Optional<Observed> status, Checker checker, KnownFacts known) {
        this.aligned = aligned;
        this.status = status;
        this.checker = checker;
        earlier = facts(aligned.before(), known);
        later = facts(aligned.after(), new KnownFacts(List.of(earlier)).and(known));
        hardware = new Lazy<>(() -> new HardwareMatch(aligned.before().topology(), aligned.after().topology()));
        old = new Lazy<>(() -> verdicts(aligned.before(), earlier, Scope.everything(List.of())));
        now = new Lazy<>(() -> verdicts(aligned.after(), later, Scope.everything(List.of())));
    }

    Alignment aligned() {
        return aligned;
    }

    Facts earlier() {
        return earlier;
    }

    Facts later() {
        return later;
    }

    Verdicts old() {
        return old.get();
    }

    Verdicts now() {
        return now.get();
    }

    GoalComparison goals() {
        return goals.get();
    }

    KnownFacts known() {
        return new KnownFacts(List.of(earlier, later));
    }

    /// A design with some differences taken back can be one of the two sides.
    Facts facts(Design variant) {
        return facts(variant, known());
    }

    private Facts facts(Design design, KnownFacts known) {
        return known.of(checker.described(design).topology(), status);
    }

    Verdicts verdicts(Design variant, Facts facts, Scope scope) {
        return Verdicts.of(variant, facts, checker, scope, hardware.get()::successor);
    }

    /// Compares the earlier design with a variant of the later one, far enough to tell whether it has some consequences too.
    List<Consequence> consequencesOf(Design variant, Facts facts, List<Consequence> asked, List<FailureHarms.Pair> pairs) {
        List<Consequence> left = new ArrayList<>();
        if (asked.stream().anyMatch(each -> !each.isOfGoals() && !each.isOfResults())) {
            Scope scope = Scope.of(asked, pairs);
            left.addAll(Verdicts.between(old(), verdicts(variant, facts, scope), scope));
        }
        if (asked.stream().anyMatch(Consequence::isOfGoals)) {
            left.addAll(goals().verdicts(variant, facts));
        }
        return left;
    }
}
