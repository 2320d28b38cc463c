package org.quorate.diff;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.effective.Observed;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.work.Lazy;
import org.quorate.export.change.HardwareMatch;
import org.quorate.export.change.ObjectChange;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.rules.Checker;
import org.quorate.simulate.StartState;
import org.quorate.simulate.Status;
import org.quorate.simulate.comparison.FailureHarms;

/// The two sides of a comparison as the rules and the scheduler see them. It also judges variants of them in the same way.
final class ComparedDesigns {

    private final Alignment applied;
    private final Lazy<Replacements> replacements;
    private final Lazy<Alignment> aligned = new Lazy<>(this::withNewNames);
    private final Optional<Observed> status;
    private final Checker checker;
    private final Facts earlier;
    private final Facts later;
    private final Lazy<HardwareMatch> hardware;
    private final Lazy<Design> renamed = new Lazy<>(() -> replacements().renamed(applied().before()));
    /// The facts of the later design, in the state from which its failures begin.
    private final Lazy<Facts> settled = new Lazy<>(() -> facts(applied().after(), known(), statusFor(applied().after())));
    private final Lazy<Verdicts> old;
    private final Lazy<Verdicts> now;
    private final Lazy<GoalComparison> goals = new Lazy<>(() -> new GoalComparison(old().check(), now().check()));

    ComparedDesigns(Alignment applied, List<ObjectChange> changes, Optional<Observed> status, Checker checker, KnownFacts known) {
        this.applied = applied;
        this.status = status;
        this.checker = checker;
        earlier = facts(applied.before(), known, status);
        later = facts(applied.after(), new KnownFacts(List.of(earlier)).and(known), status);
        replacements = new Lazy<>(() -> new Replacements(earlier, later, changes));
        hardware = new Lazy<>(() -> new HardwareMatch(applied.before().topology(), applied.after().topology()));
        old = new Lazy<>(() -> verdicts(aligned().before(), facts(aligned().before()), Scope.everything(List.of())));
        now = new Lazy<>(() -> verdicts(applied.after(), settled.get(), Scope.everything(List.of())));
    }

    /// A new name breaks the scheduler's ties differently, which is neither better nor worse. So the earlier design is judged with the
    /// new names, unless they cause or hide a kind of finding.
    private Alignment withNewNames() {
        if (!hasRenames()) {
            return applied;
        }
        Alignment candidate = applied.from(renamed.get());
        return kindsOfFindings(candidate.before()).equals(kindsOfFindings(applied.before())) ? candidate : applied;
    }

    private Set<List<?>> kindsOfFindings(Design design) {
        return checker.check(design, facts(design, known(), Optional.empty()), _ -> true).findings().stream()
                .<List<?>>map(finding -> List.of(finding.rule(), finding.severity())).collect(Collectors.toSet());
    }

    private boolean hasRenames() {
        return !renamed.get().equals(applied.before());
    }

    /// The status describes the earlier design. It lacks the nodes that a variant adds, which will have joined. It also has the old names,
    /// so after a rename every design is judged after a fresh start.
    private Optional<Observed> statusFor(Design variant) {
        if (status.isEmpty() || hasRenames()) {
            return Optional.empty();
        }
        if (!StartState.of(earlier).isImported()) {
            // The status could be healthy for a design without the failed node. All must begin alike.
            return status.filter(_ -> variant.topology().equals(applied.before().topology()));
        }
        List<String> members = earlier.nodes().clusterNodes().stream().map(Node::name).toList();
        List<String> added = variant.topology().all(ClusterNode.class).map(ClusterNode::name).filter(name -> !members.contains(name))
                .toList();
        return status.map(each -> each instanceof Status found && !added.isEmpty() ? found.rejoined(added) : each);
    }

    /// Returns the two designs as they are judged.
    Alignment aligned() {
        return aligned.get();
    }

    /// Returns the two designs as Pacemaker has them, which stops and starts a renamed resource.
    Alignment applied() {
        return applied;
    }

    Replacements replacements() {
        return replacements.get();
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
        return facts(variant, known().and(new KnownFacts(List.of(settled.get()))), statusFor(variant));
    }

    /// The same for a variant of the [#applied] designs, which always has the status.
    Facts appliedFacts(Design variant) {
        return facts(variant, known(), status);
    }

    private Facts facts(Design design, KnownFacts known, Optional<Observed> start) {
        return known.of(checker.described(design).topology(), start);
    }

    Verdicts verdicts(Design variant, Facts facts, Scope scope) {
        return Verdicts.of(variant, facts, checker, scope, id -> replacements().successor(hardware.get().successor(id)));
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
