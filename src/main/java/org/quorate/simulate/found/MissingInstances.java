package org.quorate.simulate.found;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.quorate.analysis.Facts;
import org.quorate.simulate.Status;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.schedule.FailedOperation;
import org.quorate.simulate.schedule.ReportedStatus;

/// Finds the active resources that lack an instance, because its start is pending or a probe keeps it off a node.
final class MissingInstances {

    private MissingInstances() {
    }

    /// Returns the nodes of the missing instances, by resource.
    static Map<String, List<String>> of(Facts facts, ReportedStatus status) {
        List<FailedOperation> probes = status.banningProbes();
        Assignment plan = status.plan();
        if (!probes.isEmpty() && facts.observed().orElseThrow() instanceof Status found) {
            plan = ReportedStatus.of(facts, found.cleanedUp(probes).cib()).plan();
        }
        Map<String, List<String>> possible = nodes(status, plan);
        Map<String, List<String>> missing = new LinkedHashMap<>();
        nodes(status, status.present()).forEach((resource, active) -> {
            List<String> wanted = possible.getOrDefault(resource, List.of());
            if (wanted.size() > active.size()) {
                missing.put(resource, wanted.stream().filter(node -> !active.contains(node)).toList());
            }
        });
        return missing;
    }

    private static Map<String, List<String>> nodes(ReportedStatus status, Assignment assignment) {
        Map<String, List<String>> nodes = new LinkedHashMap<>();
        assignment.nodes().forEach((instance, node) -> {
            if (status.problem().isWorkload(instance)) {
                nodes.computeIfAbsent(status.problem().owner(instance), _ -> new ArrayList<>()).add(node);
            }
        });
        return nodes;
    }
}
