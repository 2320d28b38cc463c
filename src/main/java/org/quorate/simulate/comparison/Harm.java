package org.quorate.simulate.comparison;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.quorate.simulate.sweep.SweepResult;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.impact.ImpactStage;
import org.quorate.simulate.whatif.impact.ServiceEffect;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// What a failure does, or of that what another one does not.
///
/// @param quorumLost whether nobody goes on
/// @param unfenced   nodes that are lost and cannot be fenced
/// @param lost       services that are down
/// @param running    those of them that run, but are unavailable
public record Harm(boolean quorumLost, Set<String> unfenced, Set<String> lost, Set<String> running) {

    public static final Harm NONE = new Harm(false, Set.of(), Set.of(), Set.of());

    private static final int NAMED = 4;

    /// Returns all that any of some failures does.
    static Harm of(List<SweepResult.Failure> failures) {
        Harm all = new Harm(failures.stream().anyMatch(each -> !each.quorate()), new LinkedHashSet<>(), new LinkedHashSet<>(),
                new HashSet<>());
        for (SweepResult.Failure failure : failures) {
            all.unfenced.addAll(failure.unfenceable());
            all.lost.addAll(failure.down());
            all.running.addAll(failure.unavailable().keySet());
        }
        return all;
    }

    /// Returns the harm that remains after a step. Without quorum, no node counts as unfenced.
    public static Harm of(WhatIf whatIf, Outcome outcome) {
        Harm harm = new Harm(!outcome.isQuorate(), new TreeSet<>(outcome.isQuorate() ? outcome.after().stuck() : Set.of()),
                new LinkedHashSet<>(), new HashSet<>());
        ImpactStage results = ImpactStage.after(whatIf, outcome);
        results.units(ServiceEffect::isDown).forEach(unit -> harm.lost.add(unit.name()));
        results.units(ServiceEffect::isUnavailable).forEach(unit -> harm.running.add(unit.name()));
        return harm;
    }

    /// Whether another service is down, or other harm is added without removing more.
    public boolean isWorseThan(Harm other) {
        Harm added = without(other);
        return !added.lost.isEmpty() || (!added.isNone() && weight() >= other.weight());
    }

    public boolean isNone() {
        return !quorumLost && unfenced.isEmpty() && lost.isEmpty();
    }

    public Harm without(Harm other) {
        return new Harm(quorumLost && !other.quorumLost, rest(unfenced, other.unfenced), rest(lost, other.lost), running);
    }

    /// Without the services that are not among these.
    Harm among(Set<String> services) {
        Set<String> known = new LinkedHashSet<>(lost);
        known.retainAll(services);
        return new Harm(quorumLost, unfenced, known, running);
    }

    /// @param names new names of nodes, by their old ones
    Harm renamed(Map<String, String> names) {
        return new Harm(quorumLost, new LinkedHashSet<>(unfenced.stream().map(node -> names.getOrDefault(node, node)).toList()), lost,
                running);
    }

    private static Set<String> rest(Set<String> all, Set<String> without) {
        Set<String> rest = new LinkedHashSet<>(all);
        rest.removeAll(without);
        return rest;
    }

    /// The same for harms that differ only in names.
    public List<?> pattern() {
        return List.of(quorumLost, unfenced.size(), lost.size(), running.size());
    }

    /// The more, the worse.
    int weight() {
        return (quorumLost ? 1000 : 0) + 10 * unfenced.size() + lost.size();
    }

    public String text() {
        List<String> texts = new ArrayList<>();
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
