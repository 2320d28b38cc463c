package org.quorate.simulate.whatif.outage;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.paths.Outage;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.state.ClusterCondition;

/// Applies events to the cluster, and finds what is down.
public final class OutageStage {

    private final Facts facts;
    private final Upkeep upkeep;
    private final Happenings happenings;

    public OutageStage(Facts facts, Upkeep upkeep) {
        this.facts = facts;
        this.upkeep = upkeep;
        happenings = new Happenings(facts);
    }

    public Failures after(ClusterCondition before, List<Event> events) {
        if (Event.ColdStart.isAmong(events)) {
            return new PowerLoss(facts).after(happenings.after(before, events, Set.of()));
        }
        Set<String> crashed = crashed(before, events);
        ClusterCondition changed = happenings.after(before, events, crashed);
        Outage outage = changed.outage(facts);
        Map<String, String> unstoppable = new LinkedHashMap<>(changed.owed());
        unstoppable.putAll(FailedOperations.fenced(facts, before, events, crashed));
        crashed.addAll(upkeep.machinesOf(unstoppable.keySet()));
        // The replica of a bundle is fenced by a restart of its container.
        unstoppable.keySet().forEach(node -> before.running().problem().container(node).ifPresent(crashed::add));
        Set<String> left = happenings.left(before, outage, events);
        return new Failures(changed, outage, left, crashed, FailedOperations.stopped(before, events), unstoppable);
    }

    /// Adds the consequences of operations that time out during the recovery.
    public Failures withTimeouts(Failures failures, List<TimedOut> timeouts) {
        return timeouts.isEmpty() ? failures : TimeoutEffects.added(failures, timeouts, upkeep);
    }

    private Set<String> crashed(ClusterCondition before, List<Event> events) {
        Set<String> crashed = new HashSet<>(before.paths().failedMonitors().keySet());
        for (Event event : events) {
            if (event instanceof Event.Crash(Part part, Optional<String> node) && happenings.isRecovered(part)) {
                upkeep.crashed(part, before).stream()
                        .filter(instance -> node.isEmpty() || node.get().equals(before.placement().get(instance))).forEach(crashed::add);
            }
        }
        return crashed;
    }
}
