package org.quorate.simulate.comparison;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.analysis.work.Lazy;
import org.quorate.model.Resource;
import org.quorate.model.Scenario;
import org.quorate.simulate.goal.GoalCell;
import org.quorate.simulate.goal.GoalMatrix;
import org.quorate.simulate.goal.GoalService;
import org.quorate.simulate.goal.ScenarioVerdict;
import org.quorate.simulate.whatif.ScenarioRun;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.UnclearEventException;

/// Pairs the results of two designs, and decides which of them are worse. `diff` words these changes, the guard turns them into prices,
/// and the advisor tries to remove them.
///
/// Only the services of both designs are compared, because it is no loss that a new service can fail.
public final class ResultComparison {

    private final Facts earlier;
    private final Facts later;
    private final Lazy<Set<String>> services = new Lazy<>(this::commonServices);
    private final Lazy<Map<String, String>> newNodeNames;

    public ResultComparison(Facts earlier, Facts later) {
        this.earlier = earlier;
        this.later = later;
        newNodeNames = new Lazy<>(() -> new Counterparts(earlier, later).nodeNames());
    }

    public FailureHarms before() {
        return FailureHarms.of(earlier);
    }

    public FailureHarms after() {
        return FailureHarms.of(later);
    }

    /// Returns the services that run in both designs.
    public Set<String> services() {
        return services.get();
    }

    private Set<String> commonServices() {
        Set<String> common = new LinkedHashSet<>(before().services());
        common.retainAll(after().services());
        return common;
    }

    /// Returns the single failures with a better or worse result, by name.
    public Map<String, HarmChange> singles(Predicate<String> wanted) {
        Map<String, HarmChange> changes = new LinkedHashMap<>();
        Map<String, Harm> earlierHarms = before().singles(wanted.or(name -> !after().has(name)));
        after().singles(wanted).forEach((name, harm) -> {
            Harm known = earlierHarms.getOrDefault(name, Harm.NONE).renamed(newNodeNames.get());
            Harm old = atStake(known, services());
            Harm now = atStake(harm, services());
            Harm compared = old.unfenced().isEmpty() ? now : now.withoutNodes(newNodes(now.unfenced()));
            HarmChange change = new HarmChange(known, harm, now, compared.isWorseThan(old));
            boolean isRenamed = !earlierHarms.containsKey(name) && replacesPart(now, earlierHarms);
            if (!isRenamed && !old.equals(now) && change.counts()) {
                changes.put(name, change);
            }
        });
        return changes;
    }

    /// Returns the harm to some services, and to the nodes that can lose something. Like a stopped service, a remote or guest node
    /// that cannot start in the earlier design has nothing to lose.
    private Harm atStake(Harm harm, Set<String> compared) {
        Set<String> stopped = new HashSet<>();
        for (String name : harm.unfenced()) {
            earlier.nodes().find(name).flatMap(node -> earlier.topology().find(node.element(), Resource.class))
                    .filter(provider -> !before().runs(earlier.resources().outermost(provider))).ifPresent(_ -> stopped.add(name));
        }
        return harm.among(compared).withoutNodes(stopped);
    }

    /// Returns those that only the later design has. They add nothing to a recovery that is already blocked.
    private Set<String> newNodes(Set<String> nodes) {
        return nodes.stream().filter(node -> earlier.nodes().find(node).isEmpty() && !newNodeNames.get().containsValue(node))
                .collect(Collectors.toSet());
    }

    /// Whether a new part does no more harm than a removed one did.
    private boolean replacesPart(Harm now, Map<String, Harm> earlierHarms) {
        return earlierHarms.entrySet().stream()
                .anyMatch(old -> !after().has(old.getKey()) && now.without(old.getValue().renamed(newNodeNames.get())).isNone());
    }

    /// Returns empty unless two parts do something together in one design that they do not do in the other.
    public Optional<HarmChange> pair(FailureHarms.Pair pair) {
        Harm allBefore = before().of(pair);
        Harm allAfter = after().of(pair);
        // The comparison of single failures reports those.
        boolean omitsWriters = (allBefore.twoWriters() || allAfter.twoWriters())
                && (before().hasTwoWritersAlone(pair) || after().hasTwoWritersAlone(pair));
        return omitsWriters ? pair(pair, allBefore.outage(), allAfter.outage()) : pair(pair, allBefore, allAfter);
    }

    private Optional<HarmChange> pair(FailureHarms.Pair pair, Harm allBefore, Harm allAfter) {
        Set<String> compared = comparable(allBefore, allAfter);
        Harm known = atStake(allBefore, compared);
        Harm old = known.renamed(newNodeNames.get());
        Harm now = atStake(allAfter, compared);
        Harm worse = after().together(pair, now).without(old);
        if (!worse.isNone() && (now.twoWriters() || !old.twoWriters())) {
            return Optional.of(new HarmChange(allBefore.renamed(newNodeNames.get()), allAfter, worse, true));
        }
        Harm better = before().together(pair, known).renamed(newNodeNames.get()).without(now);
        return Optional.of(new HarmChange(allBefore.renamed(newNodeNames.get()), allAfter, better, false))
                .filter(change -> !better.isNone() && Harm.ORDER.compare(now, old) < 0 && change.counts());
    }

    /// A node that cannot be fenced blocks whatever happens to run there. It is no gain and no loss that other services do so now.
    private Set<String> comparable(Harm old, Harm now) {
        Set<String> stuck = now.unfenced();
        if (stuck.isEmpty() || !stuck.equals(old.unfenced())) {
            return services();
        }
        return services().stream().filter(each -> before().runsOn(each, stuck) == after().runsOn(each, stuck)).collect(Collectors.toSet());
    }

    /// Pairs each later cell with the earlier ones of its service. A change may rename a service, or put it into a group or clone.
    public List<CellChange> cells(GoalMatrix before, GoalMatrix after) {
        Map<String, List<GoalCell>> byLaterName = before.cells().stream().collect(Collectors.groupingBy(cell -> laterName(cell.service())));
        List<CellChange> changes = new ArrayList<>();
        for (GoalCell now : after.cells()) {
            List<GoalCell> same =
                    byLaterName.getOrDefault(now.service().name(), List.of()).stream().filter(old -> old.kind() == now.kind()).toList();
            if (same.isEmpty()) {
                changes.add(new CellChange(Optional.empty(), now));
            }
            same.forEach(old -> changes.add(new CellChange(Optional.of(old), now)));
        }
        return changes;
    }

    /// Returns the comparison of the failures within the [#cells].
    public TrialComparison trials(GoalMatrix before) {
        return new TrialComparison(earlier, later, this, before);
    }

    private String laterName(GoalService service) {
        return later.resources().find(service.name()).or(() -> later.topology().find(service.resource().id(), Resource.class))
                .map(later.resources()::outermost).map(Resource::name).orElse(service.name());
    }

    /// Pairs each later scenario with the earlier one of its name.
    public List<ScenarioChange> scenarios(GoalMatrix before, GoalMatrix after) {
        List<ScenarioChange> changes = new ArrayList<>();
        for (ScenarioVerdict now : after.scenarios()) {
            Optional<ScenarioVerdict> old = before.scenarios().stream().filter(each -> each.scenario().name().equals(now.scenario().name()))
                    .min(Comparator.comparing(each -> !each.scenario().equals(now.scenario())));
            changes.add(new ScenarioChange(old, now));
        }
        return changes;
    }

    /// Whether the steps of a scenario end with less harm in the later design.
    public boolean endsBetter(Scenario scenario) {
        try {
            Harm old = finalHarm(earlier, scenario);
            Harm now = finalHarm(later, scenario);
            return old.isWorseThan(now) && !now.isWorseThan(old);
        } catch (UnclearEventException objectIsMissing) {
            return false;
        }
    }

    private static Harm finalHarm(Facts facts, Scenario scenario) throws UnclearEventException {
        WhatIf whatIf = WhatIf.of(facts.withoutStatus());
        return Harm.of(whatIf, ScenarioRun.play(whatIf, scenario.steps()).getLast());
    }
}
