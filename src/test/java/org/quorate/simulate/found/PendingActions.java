package org.quorate.simulate.found;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.quorate.analysis.Facts;
import org.quorate.simulate.StartState;
import org.quorate.simulate.found.PacemakersView.Instance;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.ReportedStatus;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.fencing.PendingFencing;
import org.quorate.simulate.whatif.placement.Fate;

/// Puts the pending actions of Quorate and of crm_simulate into the same words. Like the announcement, it gives the net effect on each
/// resource, and omits fence devices, connections and the parts of bundles.
///
/// @param workloads the configured resource for each name that an instance has without its number
record PendingActions(Facts facts, Map<String, String> workloads, PacemakersView before, PacemakersRecovery after) {

    static PendingActions of(Facts facts, Path cib, PacemakersView before, Path folder) throws IOException {
        FoundState found = FoundState.of(facts).orElseThrow();
        Map<String, String> workloads = new HashMap<>();
        StartState.of(facts).recovery().orElseThrow().status().plan().places().keySet().stream().filter(found::isWorkload)
                .forEach(instance -> workloads.put(Assignment.resource(instance), found.resource(instance)));
        List<String> unfenced = found.fencing().stream()
                .filter(each -> each.target().isPlanned() && !each.canSucceed()).map(PendingFencing::node).toList();
        PacemakersRecovery after =
                unfenced.isEmpty() ? PacemakersRecovery.untilStable(cib, folder) : PacemakersRecovery.withoutFencingOf(unfenced, cib,
                        before);
        // An instance on a node that stays unclean is blocked.
        List<Instance> working =
                after.active().stream().filter(each -> found.fencing(each.node()).map(PendingFencing::canSucceed).orElse(true)).toList();
        return new PendingActions(facts, workloads, before, new PacemakersRecovery(working, after.started()));
    }

    /// Returns the actions of the line "Pending".
    List<String> announced() {
        RecoveryOutlook outlook = found().recovery();
        List<String> actions = new ArrayList<>();
        outlook.stopped().forEach(name -> actions.add("stop " + name));
        outlook.lastStopped().keySet().forEach(name -> actions.add("stop " + name));
        outlook.actions().forEach((action, names) -> names.forEach(name -> actions.add(action.name().toLowerCase(Locale.ROOT) + " "
                + name)));
        return actions;
    }

    List<String> planned() {
        List<String> actions = new ArrayList<>();
        for (String name : new TreeSet<>(workloads.values())) {
            Set<String> working = hosts(before.active(), name, instance -> found().fencing(instance.node()).isEmpty());
            boolean waitsForFencing = found().recovery().blocked().contains(name) || found().recovery().waiting().contains(name);
            Set<String> from = waitsForFencing ? working : hosts(before.active(), name, _ -> true);
            Set<String> to = hosts(after.active(), name, _ -> true);
            boolean restarts = from.containsAll(to) && !to.isEmpty() && after.started().stream().map(workloads::get).anyMatch(name::equals);
            // The restart of a resource that is active on several nodes includes its stops.
            boolean losesInstances = !to.containsAll(working) && !(restarts && found().multiplyActive().containsKey(name));
            if (!from.containsAll(to)) {
                actions.add((to.containsAll(from) ? "start " : "move ") + name);
            } else if (to.isEmpty() ? !from.isEmpty() : losesInstances) {
                actions.add("stop " + name);
            }
            if (restarts) {
                actions.add("restart " + name);
            }
            Set<String> promotedBefore = hosts(before.active(), name, Instance::isPromoted);
            Set<String> promotedAfter = hosts(after.active(), name, Instance::isPromoted);
            if (!promotedBefore.containsAll(promotedAfter)) {
                actions.add("promote " + name);
            } else if (promotedBefore.stream().anyMatch(host -> to.contains(host) && !promotedAfter.contains(host))) {
                actions.add("demote " + name);
            }
        }
        return actions;
    }

    /// Returns the instances in the table of `simulate --now`.
    List<Instance> predictedResult() {
        WhatIf whatIf = WhatIf.of(facts);
        List<Instance> active = new ArrayList<>();
        for (Fate fate : whatIf.next(whatIf.running(), List.of()).fates()) {
            fate.to().ifPresent(node -> active.add(new Instance(fate.resource(), node, fate.role().after())));
        }
        return ofWorkloads(active);
    }

    List<Instance> result() {
        return ofWorkloads(after.active());
    }

    private List<Instance> ofWorkloads(List<Instance> instances) {
        return instances.stream().filter(instance -> workloads.containsKey(instance.resource())).distinct().toList();
    }

    private Set<String> hosts(List<Instance> active, String resource, Predicate<Instance> which) {
        return active.stream().filter(instance -> resource.equals(workloads.get(instance.resource())) && which.test(instance))
                .map(instance -> host(instance.node(), active)).collect(Collectors.toSet());
    }

    private String host(String node, List<Instance> active) {
        String container = status().isOfBundle(node) ? status().problem().container(node).orElseThrow() : "";
        return active.stream().filter(instance -> instance.resource().equals(container)).map(Instance::node).findFirst().orElse(node);
    }

    private FoundState found() {
        return FoundState.of(facts).orElseThrow();
    }

    private ReportedStatus status() {
        return StartState.of(facts).recovery().orElseThrow().status();
    }
}
