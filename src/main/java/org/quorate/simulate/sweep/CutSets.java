package org.quorate.simulate.sweep;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Outage;
import org.quorate.simulate.whatif.event.Event;

/// The smallest sets of parts that do harm: the set does, and none of its proper subsets. Sets come in the order of their size; the
/// empty one says that it is so without any failure.
///
/// This needs no promise that more failures do more harm, which does not hold: a dead rival cannot take the quorum device's vote.
final class CutSets {

    private final SingleFailures singles;
    private final List<List<Event>> quorum = new ArrayList<>();
    private final Map<String, List<List<Event>>> fencing = new LinkedHashMap<>();
    private final Map<String, List<List<Event>>> services = new LinkedHashMap<>();

    CutSets(SingleFailures singles, List<Node> targets) {
        this.singles = singles;
        targets.forEach(node -> fencing.put(node.name(), new ArrayList<>()));
        singles.services().forEach(service -> services.put(service, new ArrayList<>()));
    }

    void add(List<Event> set, CombinedFailures.Effect effect) {
        if ((effect.failure().isHarmless() && effect.endangered().isEmpty()) || isRedundant(set)) {
            return;
        }
        if (!effect.failure().quorate()) {
            addTo(quorum, set);
        }
        effect.endangered().forEach(node -> addTo(fencing.computeIfAbsent(node.name(), _ -> new ArrayList<>()), set));
        effect.failure().down().forEach(service -> addTo(services.computeIfAbsent(service, _ -> new ArrayList<>()), set));
    }

    /// {rack A, host in rack A} is {rack A}
    private boolean isRedundant(List<Event> set) {
        List<Part> parts = FailureList.parts(set);
        for (int i = 0; parts.size() > 1 && i < parts.size(); i++) {
            Outage outage = singles.plan(List.of(set.get(i))).failures().outage();
            if (parts.stream().filter(part -> !outage.works(part)).count() > 1) {
                return true;
            }
        }
        return false;
    }

    private static void addTo(List<List<Event>> minimal, List<Event> set) {
        if (minimal.stream().takeWhile(smaller -> smaller.size() < set.size()).noneMatch(set::containsAll)) {
            minimal.add(set);
        }
    }

    SweepResult result(List<SweepResult.Failure> failures, int tried, int distinct) {
        return new SweepResult(failures, tried, distinct, quorum, fencing, services);
    }
}
