package org.quorate.simulate.safety;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.agents.OwnerConflicts;
import org.quorate.analysis.nodes.Node;
import org.quorate.finding.Severity;
import org.quorate.finding.Trait;
import org.quorate.model.PlaceTree;
import org.quorate.model.Scenario;
import org.quorate.model.SharedStorage;
import org.quorate.model.Topology;
import org.quorate.simulate.comparison.CellChange;
import org.quorate.simulate.comparison.Harm;
import org.quorate.simulate.comparison.HarmChange;
import org.quorate.simulate.comparison.ResultComparison;
import org.quorate.simulate.comparison.ScenarioChange;
import org.quorate.simulate.goal.Assumption;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalGap;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalVerdict;
import org.quorate.simulate.safety.Price.Kind;
import org.quorate.text.Groups;
import org.quorate.text.Names;

/// Turns the results that a change makes worse into prices.
final class WorseResultPrices {

    private static final int NAMED = 4;

    private final CheckedDesign before;
    private final CheckedDesign after;
    private final ResultComparison results;

    WorseResultPrices(CheckedDesign before, CheckedDesign after) {
        this.before = before;
        this.after = after;
        results = new ResultComparison(before.facts(), after.facts());
    }

    /// Finds the promised goals and met scenarios that no longer hold. A verdict that a finding puts in doubt is no promise, because
    /// a fault can make a failure look harmless.
    List<Price> ofPromises() {
        GoalMatrix earlier = before.goals();
        boolean promisesAny = earlier.cells().stream().anyMatch(GoalCell::isPromised)
                || earlier.scenarios().stream().anyMatch(each -> each.verdict().isSatisfied());
        if (!promisesAny) {
            return List.of();
        }
        List<CellChange> cells = results.cells(earlier, after.goals());
        List<Price> prices = brokenGoals(cells);
        newConditions(cells).ifPresent(prices::add);
        for (ScenarioChange change : results.scenarios(earlier, after.goals())) {
            if (change.direction() < 0 && change.old().filter(old -> old.verdict().isSatisfied()).isPresent()) {
                prices.add(price(change.now().scenario()));
            }
        }
        return prices;
    }

    private Price price(Scenario scenario) {
        return results.endsBetter(scenario)
                ? new Price(Kind.OUTDATED_SCENARIO, "Update the scenario \"%s\", which expects the outage.".formatted(scenario.name()))
                : new Price(Kind.SCENARIO,
                        "The scenario \"%s\" expects another result. Update it first if it is outdated.".formatted(scenario.name()));
    }

    /// Finds a goal that is missed after another failure, or more gravely than before.
    List<Price> ofMissedGoals() {
        return results.cells(before.goals(), after.goals()).stream().flatMap(change -> change.addedMisses().stream()).limit(1)
                .map(miss -> new Price(Kind.GOAL,
                        "The failure of %s would have a worse impact on %s.".formatted(miss.trial().failure().name(),
                                miss.service().name())))
                .toList();
    }

    /// Names the required recovery that loses the most time.
    List<Price> ofSlowerRecovery() {
        Optional<CellChange> slowest = results.cells(before.goals(), after.goals()).stream()
                .filter(change -> change.now().requirement().isPresent() && change.addedSeconds() > 0)
                .max(Comparator.comparingLong(CellChange::addedSeconds));
        return slowest.stream().map(change -> new Price(Kind.SLOWER_RECOVERY, "%s needs %d s more to recover from the failure of %s."
                .formatted(change.now().service().name(), change.addedSeconds(), change.now().worst().orElseThrow().failure().name())))
                .toList();
    }

    /// Detects a change that only moves an impact to another failure.
    ///
    /// @param start the design before all steps of the plan. A failure that ends no worse than it did there has no price
    List<Price> ofSingleFailures(CheckedDesign start) {
        if (OwnerConflicts.of(after.facts()).count() > OwnerConflicts.of(before.facts()).count()) {
            return List.of(new Price(Kind.ERROR, "Conflicting resources could run on one node after a failover."));
        }
        Map<String, HarmChange> singles = results.singles(_ -> true);
        ResultComparison sinceStart = new ResultComparison(start.facts(), after.facts());
        List<Price> prices = new ArrayList<>();
        for (Map.Entry<String, HarmChange> single : singles.entrySet()) {
            String failure = single.getKey();
            if (endsWorse(single.getValue(), before) && !replacesLocalStorage(failure, singles)
                    && sinceStart.singles(failure::equals).values().stream().anyMatch(change -> endsWorse(change, start))) {
                if (holdsOnlyDiskOfRemoteNodes(failure)) {
                    prices.add(new Price(Kind.SINGLE_SBD_DISK, "If %s fails, sbd resets the remote nodes: %s. Three SBD disks avoid that."
                            .formatted(failure, single.getValue().now().text())));
                    continue;
                }
                String text = "Another failure gets worse: if %s, %s.".formatted(results.after().phrase(failure, ""),
                        single.getValue().now().text());
                return List.of(new Price(Kind.WORSE_FAILURE, text, Optional.empty(), Optional.of(results.after().event(failure))));
            }
        }
        return prices;
    }

    /// One SBD disk on an existing array is a usual design. Its failure stops services, but cannot damage data.
    private boolean holdsOnlyDiskOfRemoteNodes(String failure) {
        Facts facts = after.facts();
        List<String> disks = facts.sbd().disks().value().orElse(List.of());
        boolean holdsDisk = disks.size() == 1 && facts.topology().named(SharedStorage.class, failure).stream()
                .flatMap(array -> array.luns().stream()).anyMatch(lun -> lun.holds(disks.getFirst()));
        return holdsDisk && before.facts().topology().named(SharedStorage.class, failure).isPresent()
                && facts.nodes().of(Node.Kind.REMOTE).anyMatch(facts.fencing()::isByDisk);
    }

    /// A node that cannot be fenced blocks the recovery until an administrator acts. Which services wait for that is chance, and a new
    /// node beside it adds nothing. With fencing disabled, or aimed at the wrong host, the same failure risked two writers. That is no
    /// better than a block, or than a loss of quorum that stops no further service, unless the new design has errors.
    private boolean endsWorse(HarmChange change, CheckedDesign earlier) {
        Harm added = change.now().without(change.old());
        boolean strandsKnownNode = added.unfenced().stream().anyMatch(node -> earlier.facts().nodes().find(node).isPresent());
        boolean wasBlocked = !change.old().unfenced().isEmpty() && !strandsKnownNode && !added.quorumLost();
        boolean wasMisdirected =
                earlier.findings().stream().anyMatch(each -> each.has(Trait.WRONG_TARGET) && each.severity() == Severity.ERROR);
        boolean isOnlyFencing = added.quorumLost() ? added.lost().isEmpty() && !change.old().lost().isEmpty() : !added.unfenced().isEmpty();
        boolean wasUnprotected = (wasMisdirected || !earlier.facts().fencing().isEnabled()) && isOnlyFencing
                && after.findings().stream().noneMatch(finding -> finding.severity() == Severity.ERROR);
        return change.isWorse() && !wasBlocked && !wasUnprotected;
    }

    /// Data that leaves a host must then depend on an array. That is no worse than depending on the host's own disks.
    private boolean replacesLocalStorage(String failure, Map<String, HarmChange> singles) {
        Topology topology = after.facts().topology();
        HarmChange array = singles.get(failure);
        if (array == null || topology.named(SharedStorage.class, failure).isEmpty()) {
            return false;
        }
        List<HarmChange> localDisks = topology.all(SharedStorage.class).filter(PlaceTree.of(topology)::isInMachine)
                .flatMap(local -> Stream.ofNullable(singles.get(local.name()))).toList();
        Harm added = array.now().without(array.old());
        for (HarmChange local : localDisks) {
            added = added.without(local.old().without(local.now()));
        }
        return !localDisks.isEmpty() && added.isNone();
    }

    private static List<Price> brokenGoals(List<CellChange> cells) {
        List<CellChange> broken = cells.stream().filter(CellChange::breaksPromise).toList();
        List<CellChange> missed = broken.stream().filter(change -> change.now().is(GoalVerdict.NOT_MET)).toList();
        List<Price> prices = new ArrayList<>();
        for (List<CellChange> sameGoal : Groups.of(missed, WorseResultPrices::goal)) {
            prices.add(new Price(Kind.GOAL, "%s could no longer %s.".formatted(services(sameGoal), goal(sameGoal.getFirst()))));
        }
        broken.stream().map(CellChange::now).filter(cell -> cell.is(GoalVerdict.UNKNOWN)).findFirst()
                .ifPresent(cell -> prices.add(new Price(Kind.GOAL, "The %s verdict for %s would then be unknown. %s"
                        .formatted(cell.kind().word(), cell.service().name(), cell.gap().map(GoalGap::text).orElse("")).strip())));
        return prices;
    }

    private static String goal(CellChange change) {
        return change.now().requirement().orElseThrow().text(change.now().kind());
    }

    private static String services(List<CellChange> changes) {
        return Names.listed(changes.stream().map(change -> change.old().orElseThrow().service().name()).distinct().toList(), NAMED);
    }

    private static Optional<Price> newConditions(List<CellChange> cells) {
        List<CellChange> weakened = cells.stream()
                .filter(change -> change.old().flatMap(GoalCell::verdict).filter(GoalVerdict::isSatisfied).isPresent())
                .filter(change -> !change.addedConditions().isEmpty()).toList();
        if (weakened.isEmpty()) {
            return Optional.empty();
        }
        List<String> kinds = weakened.stream().map(change -> change.now().kind().word()).distinct().toList();
        List<Assumption> conditions = weakened.stream().flatMap(change -> change.addedConditions().stream()).toList();
        return Optional.of(new Price(Kind.CONDITION,
                "%s would survive %s failures %s.".formatted(services(weakened), Names.listed(kinds), Assumption.onlyIf(conditions))));
    }
}
