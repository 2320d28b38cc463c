package org.quorate.simulate.comparison;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.quorate.simulate.sweep.SweepResult;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.fencing.FencingPlan;
import org.quorate.simulate.whatif.impact.ImpactStage;
import org.quorate.simulate.whatif.impact.ServiceEffect;
import org.quorate.simulate.whatif.state.Warning;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// The lasting result of a failure, and the one order that decides which of two results is worse.
///
/// @param twoWriters whether the recovery does not wait until a lost node has stopped, so that a resource can run twice
/// @param quorumLost whether no partition continues
/// @param unfenced   nodes that are lost and cannot be fenced
/// @param lost       services that are down
/// @param running    those of them that run, but are unavailable
public record Harm(boolean twoWriters, boolean quorumLost, Set<String> unfenced, Set<String> lost, Set<String> running) {

    public static final Harm NONE = new Harm(false, false, Set.of(), Set.of(), Set.of());

    /// Orders results from the mildest to the worst. An earlier criterion outweighs all later ones.
    static final Comparator<Harm> ORDER = Comparator.comparing(Harm::twoWriters).thenComparingInt(harm -> harm.lost.size())
            .thenComparing(Harm::quorumLost).thenComparingInt(harm -> harm.unfenced.size());

    private static final int NAMED = 4;

    /// Returns all that any of some failures does.
    static Harm of(List<SweepResult.Failure> failures, List<Warning> warnings) {
        boolean twoWriters = risksTwoWriters(warnings) || failures.stream().flatMap(each -> each.effects().values().stream())
                .anyMatch(effect -> effect.state() == ServiceEffect.State.TWO_WRITERS);
        boolean quorumLost = failures.stream().anyMatch(each -> !each.quorate());
        Harm all = new Harm(twoWriters, quorumLost, new LinkedHashSet<>(), new LinkedHashSet<>(), new HashSet<>());
        for (SweepResult.Failure failure : failures) {
            all.unfenced.addAll(failure.unfenceable());
            all.lost.addAll(failure.down());
            all.running.addAll(failure.unavailable().keySet());
        }
        return all;
    }

    /// Returns the harm that votes and fencing decide, without any service.
    public static Harm of(FencingPlan plan) {
        Set<String> unfenced = new LinkedHashSet<>();
        plan.duties().stream().filter(duty -> !duty.isPossible()).forEach(duty -> unfenced.add(duty.target().name()));
        return new Harm(risksTwoWriters(plan.warnings()), !plan.isQuorate(), unfenced, Set.of(), Set.of());
    }

    /// Returns the harm that remains after a step. Without quorum, no node counts as unfenced.
    public static Harm of(WhatIf whatIf, Outcome outcome) {
        Set<String> unfenced = new TreeSet<>(outcome.isQuorate() ? outcome.after().stuck() : Set.of());
        Harm harm = new Harm(risksTwoWriters(outcome.warnings()), !outcome.isQuorate(), unfenced, new LinkedHashSet<>(), new HashSet<>());
        ImpactStage results = ImpactStage.after(whatIf, outcome);
        results.units(ServiceEffect::isDown).forEach(unit -> harm.lost.add(unit.name()));
        results.units(ServiceEffect::isUnavailable).forEach(unit -> harm.running.add(unit.name()));
        return harm;
    }

    /// Fencing that misses its target counts even if that node happens to be powered off, or to run nothing.
    private static boolean risksTwoWriters(List<Warning> warnings) {
        return warnings.stream().anyMatch(each -> each.danger() == Warning.Danger.TWICE || each instanceof Warning.FencingMissed);
    }

    /// Follows [#ORDER], but a new victim is not made up for by sparing another one. So each of two results can be worse than the other.
    public boolean isWorseThan(Harm other) {
        if (ORDER.compare(this, other) > 0) {
            return true;
        }
        if (twoWriters != other.twoWriters || (other.quorumLost && !quorumLost)) {
            return false;
        }
        Harm added = without(other);
        // It is chance which services wait for a node that cannot be fenced, so only their number counts.
        return added.quorumLost || !added.unfenced.isEmpty() || (other.unfenced.isEmpty() && !added.lost.isEmpty());
    }

    public boolean isNone() {
        return !twoWriters && !quorumLost && unfenced.isEmpty() && lost.isEmpty();
    }

    public Harm without(Harm other) {
        return new Harm(twoWriters && !other.twoWriters, quorumLost && !other.quorumLost, rest(unfenced, other.unfenced),
                rest(lost, other.lost), running);
    }

    /// Returns the harm without the risk of two writers.
    public Harm outage() {
        return new Harm(false, quorumLost, unfenced, lost, running);
    }

    Harm withoutNodes(Set<String> nodes) {
        return new Harm(twoWriters, quorumLost, rest(unfenced, nodes), lost, running);
    }

    /// Without the services that are not among these.
    Harm among(Set<String> services) {
        Set<String> known = new LinkedHashSet<>(lost);
        known.retainAll(services);
        return new Harm(twoWriters, quorumLost, unfenced, known, running);
    }

    /// @param names new names of nodes, by their old ones
    public Harm renamed(Map<String, String> names) {
        Set<String> nodes = new LinkedHashSet<>(unfenced.stream().map(node -> names.getOrDefault(node, node)).toList());
        return new Harm(twoWriters, quorumLost, nodes, lost, running);
    }

    private static Set<String> rest(Set<String> all, Set<String> without) {
        Set<String> rest = new LinkedHashSet<>(all);
        rest.removeAll(without);
        return rest;
    }

    /// The same for harms that differ only in names.
    public List<?> pattern() {
        return List.of(twoWriters, quorumLost, unfenced.size(), lost.size(), running.size());
    }

    public String text() {
        List<String> texts = new ArrayList<>();
        if (twoWriters) {
            texts.add("resources can run twice");
        }
        if (quorumLost) {
            texts.add("quorum is lost");
        }
        if (!unfenced.isEmpty()) {
            texts.add(Names.first(List.copyOf(unfenced), NAMED) + " cannot be fenced");
        }
        Set<String> stopped = rest(lost, running);
        if (!stopped.isEmpty()) {
            texts.add(Names.first(List.copyOf(stopped), NAMED) + Count.form(stopped.size(), " stays stopped", " stay stopped"));
        }
        List<String> cutOff = List.copyOf(rest(lost, stopped));
        if (!cutOff.isEmpty()) {
            texts.add(Names.first(cutOff, NAMED) + Count.form(cutOff.size(), " runs, but is unavailable", " run, but are unavailable"));
        }
        return String.join("; ", texts);
    }
}
