package org.quorate.simulate.found;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.Placed;
import org.quorate.simulate.schedule.Reason;
import org.quorate.simulate.whatif.fencing.PendingFencing;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// What the pending recovery of a [FoundState] achieves. Fence devices and connections are not listed among the resources.
///
/// @param fenced  the nodes whose fencing can succeed
/// @param started the resources that start, restart or move
/// @param stopped the resources that are active now, and run nowhere afterwards
/// @param blocked the resources that stay [blocked][BlockedResource]
/// @param waiting the other resources whose start waits for a fencing that fails
/// @param lastStopped the blocked or waiting resources whose working instances all stop, with the hosts of these instances
/// @param down    the guest nodes that do not start again after their fencing
public record RecoveryOutlook(List<String> fenced, List<String> started, List<String> stopped, List<String> blocked, List<String> waiting,
        Map<String, List<String>> lastStopped, List<String> down) {

    private static final int NAMED = 3;

    /// @param after the placement once the recovery is stable
    static RecoveryOutlook of(FoundState found, Assignment present, Assignment plan, Assignment after) {
        List<String> blocked = found.blocked().stream().map(BlockedResource::resource).distinct().toList();
        List<String> running = resources(found, after, Placed::runs);
        List<String> active = resources(found, present, Placed::runs);
        List<String> waiting = resources(found, after, Placed::isUndone).stream().filter(name -> !blocked.contains(name)).toList();
        List<String> held = resources(found, after, placed -> placed.stuck() || placed.reason().equals(Optional.of(Reason.HELD)));
        List<String> planned = resources(found, plan, placed -> placed.starts() || !placed.before().containsAll(placed.runsOn().stream()
                .toList()));
        List<String> started = running.stream().filter(name -> planned.contains(name) || !active.contains(name))
                .filter(name -> !blocked.contains(name) && !waiting.contains(name)).toList();
        List<String> stopped = active.stream().filter(name -> !running.contains(name) && !held.contains(name) && !waiting.contains(name)
                && !blocked.contains(name)).toList();
        List<String> fenced = found.fencing().stream().filter(PendingFencing::canSucceed).map(PendingFencing::node).toList();
        Map<String, List<String>> lastStopped = new LinkedHashMap<>();
        found.survivors().stopping().forEach((name, nodes) -> {
            if (!stopped.contains(name)) {
                lastStopped.put(name, nodes.stream().map(found::host).toList());
            }
        });
        List<String> down = found.fencing().stream().filter(found.survivors()::staysDown).map(PendingFencing::node).toList();
        return new RecoveryOutlook(fenced, started, stopped, blocked, waiting, lastStopped, down);
    }

    private static List<String> resources(FoundState found, Assignment assignment, Predicate<Placed> which) {
        return assignment.places().entrySet().stream().filter(each -> which.test(each.getValue()) && found.isWorkload(each.getKey()))
                .map(each -> found.resource(each.getKey())).distinct().toList();
    }

    /// `Pacemaker fences node2; starts web. db stays blocked.` Empty if nothing is pending.
    public Optional<String> text() {
        List<String> actions = new ArrayList<>();
        add(actions, "fences %s", fenced);
        add(actions, "stops %s", stopped);
        if (!lastStopped.isEmpty()) {
            List<String> hosts = lastStopped.values().stream().flatMap(List::stream).distinct().toList();
            actions.add("stops %s on %s, which leaves no working instance".formatted(Names.listed(List.copyOf(lastStopped.keySet()), NAMED),
                    Names.listed(hosts, NAMED)));
        }
        add(actions, "starts %s", started);
        List<String> sentences = new ArrayList<>();
        if (!actions.isEmpty()) {
            sentences.add("Pacemaker %s.".formatted(String.join("; ", actions)));
        }
        add(sentences, "%s " + Count.form(down.size(), "stays", "stay") + " down.", down);
        String where = !blocked.isEmpty() && lastStopped.keySet().containsAll(blocked) ? " on the other nodes" : "";
        add(sentences, "%s " + Count.form(blocked.size(), "stays", "stay") + " blocked" + where + ".", blocked);
        add(sentences, "%s " + Count.form(waiting.size(), "waits", "wait") + " for a fencing that fails.", waiting);
        return sentences.isEmpty() ? Optional.empty() : Optional.of(String.join(" ", sentences));
    }

    private static void add(List<String> texts, String pattern, List<String> names) {
        if (!names.isEmpty()) {
            texts.add(pattern.formatted(Names.listed(names, NAMED)));
        }
    }
}
