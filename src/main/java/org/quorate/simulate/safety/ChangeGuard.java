package org.quorate.simulate.safety;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.quorate.analysis.Facts;
import org.quorate.analysis.work.Lazy;
import org.quorate.finding.Finding;
import org.quorate.simulate.quorum.VoteRules;
import org.quorate.simulate.safety.Price.Kind;

/// Decides whether a fix or advice is safe, by comparing the designs before and after it.
///
/// A change is safe if it has no [Price]. The comparisons run on demand, the cheapest first. They can take seconds, so the window asks
/// in the background.
public final class ChangeGuard {

    private final List<Lazy<List<Price>>> comparisons = new ArrayList<>();
    /// The prices with which advice is still offered.
    private final Set<Kind> tolerated;

    private ChangeGuard(Set<Kind> tolerated) {
        this.tolerated = tolerated;
    }

    /// Judges the fix of a finding.
    public static ChangeGuard ofFix(Finding finding, CheckedDesign before, CheckedDesign after) {
        return ofChange(before, after).comparingPlacement(finding, before, after);
    }

    /// Judges a change that may be meant to alter where resources can run.
    public static ChangeGuard ofChange(CheckedDesign before, CheckedDesign after) {
        return ofFixWithoutFailures(before, after).comparing(new WorseResultPrices(before, after)::ofPromises);
    }

    /// Judges one of several fixes, if [#keepsGoals] is then asked once for all of them.
    public static ChangeGuard ofFixWithoutGoals(Finding finding, CheckedDesign before, CheckedDesign after) {
        return ofFixWithoutFailures(before, after).comparingPlacement(finding, before, after);
    }

    /// The same if [#keepsPlacement] is also asked.
    public static ChangeGuard ofFixWithoutFailures(CheckedDesign before, CheckedDesign after) {
        return common(before, after, Set.of());
    }

    /// Whether no loss or standby of a node gets worse, no services are concentrated, and no resource can run where it could not.
    ///
    /// @param isExempt see [CheckedDesign#isExempt]
    public static boolean keepsPlacement(CheckedDesign before, CheckedDesign after, boolean isExempt) {
        return PlacementChanges.between(before, after, isExempt).isEmpty();
    }

    public static boolean keepsGoals(CheckedDesign before, CheckedDesign after) {
        return new WorseResultPrices(before, after).ofPromises().isEmpty();
    }

    /// Judges advice, which must also make no missed goal and no single failure worse.
    ///
    /// @param start the design before the first step of its plan
    public static ChangeGuard ofAdvice(CheckedDesign start, CheckedDesign before, CheckedDesign after) {
        WorseResultPrices worse = new WorseResultPrices(before, after);
        return common(before, after,
                Set.of(Kind.REMOTE_WATCHDOG, Kind.WORSE_FAILURE, Kind.CONDITION, Kind.OUTDATED_SCENARIO, Kind.SLOWER_RECOVERY,
                        Kind.MANAGED_AGAIN))
                .comparing(worse::ofPromises).comparing(worse::ofMissedGoals).comparing(() -> worse.ofSingleFailures(start))
                .comparing(worse::ofSlowerRecovery).comparing(() -> ManagedAgain.between(before, after));
    }

    /// Returns the one price of advice that is about time; empty if no required recovery is slower.
    public static List<Price> slowerRecovery(CheckedDesign before, CheckedDesign after) {
        return new WorseResultPrices(before, after).ofSlowerRecovery();
    }

    /// Whether a change is unsafe for a reason that needs no rules or simulations.
    public static boolean isPlainlyUnsafe(Facts before, Facts after) {
        return !FencingLoss.newRemoteWatchdogs(before, after).isEmpty();
    }

    /// Whether a change stops a resource although nothing fails. A failure then seems to do less harm.
    public static boolean stopsResources(Facts before, Facts after) {
        return StoppedServices.stopsAny(before, after);
    }

    /// Rejects a candidate for advice without rules or simulations: it must erase no fact, Corosync must start, and each fencing
    /// method must work.
    public static boolean passesScreening(Facts before, Facts after) {
        if (!ErasedFacts.between(before.topology(), after.topology()).isEmpty()) {
            return false;
        }
        boolean starts = VoteRules.of(after).refusal().isEmpty() || VoteRules.of(before).refusal().isPresent();
        return starts && !FencingLoss.addsFailingMethod(before, after) && keepsFencing(before, after);
    }

    /// The comparison of fencing methods alone, for a rule that chooses its fix.
    public static boolean keepsFencing(Facts before, Facts after) {
        return FencingLoss.lostMethods(before, after).isEmpty();
    }

    /// Returns the new findings that make a change unsafe.
    public static List<Finding> causedFindings(CheckedDesign before, CheckedDesign after) {
        return CausedFindings.between(before, after).stream().flatMap(price -> price.finding().stream()).toList();
    }

    private static ChangeGuard common(CheckedDesign before, CheckedDesign after, Set<Kind> tolerated) {
        return new ChangeGuard(tolerated).comparing(() -> ErasedFacts.between(before, after))
                .comparing(() -> FencingLoss.lostMethods(before.facts(), after.facts()))
                .comparing(() -> FencingLoss.newRemoteWatchdogs(before.facts(), after.facts()))
                .comparing(() -> StoppedServices.between(before, after)).comparing(() -> CausedFindings.between(before, after));
    }

    private ChangeGuard comparingPlacement(Finding finding, CheckedDesign before, CheckedDesign after) {
        return comparing(() -> PlacementChanges.between(before, after, before.isExempt(finding)));
    }

    private ChangeGuard comparing(Supplier<List<Price>> comparison) {
        comparisons.add(new Lazy<>(comparison));
        return this;
    }

    /// Runs all comparisons.
    public List<Price> prices() {
        return comparisons.stream().flatMap(comparison -> comparison.get().stream()).toList();
    }

    /// Returns the first price that rules out advice. Advice with only other prices is offered, and must state them.
    public Optional<Price> objection() {
        for (Lazy<List<Price>> comparison : comparisons) {
            Optional<Price> grave = comparison.get().stream().filter(price -> !tolerated.contains(price.kind())).findFirst();
            if (grave.isPresent()) {
                return grave;
            }
        }
        return Optional.empty();
    }
}
