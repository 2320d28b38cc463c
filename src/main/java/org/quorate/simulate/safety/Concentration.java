package org.quorate.simulate.safety;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.analysis.Facts;
import org.quorate.analysis.domains.FailureDomain;
import org.quorate.analysis.domains.FailureDomains;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Foreign;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.model.edit.Edit;
import org.quorate.simulate.whatif.impact.Services;

/// Finds a change after which the failure of one node, host, rack or site interrupts more resources than any did before.
final class Concentration {

    private static final List<FailureDomain.Kind> PLACES =
            List.of(FailureDomain.Kind.HOST, FailureDomain.Kind.RACK, FailureDomain.Kind.SITE);

    /// Loads are compared among places of one kind: that of all resources, and that of the instances of each one.
    ///
    /// @param kind empty for nodes
    private record Measure(Optional<FailureDomain.Kind> kind, String counted) {
    }

    private final Facts before;
    private final Facts after;
    private final RunningResources earlier;
    /// The services and guest VMs of the later design. A dependent counts with the resource that it must run with.
    private final List<Resource> workloads;

    Concentration(Facts before, Facts after) {
        this.before = before;
        this.after = after;
        earlier = NodeOutages.of(before).withAllNodes();
        workloads = Services.of(after).workloads().map(Services.Unit::resource)
                .filter(resource -> after.colocations().followed(resource).isEmpty()).toList();
    }

    /// Any change can alter Pacemaker's choice among equal scores, so a second placement settles those as before.
    Optional<Price> price() {
        return growthIn(after).flatMap(_ -> growthIn(preferringEarlierNodes())).map(text -> new Price(Price.Kind.WORSE_FAILURE, text));
    }

    private Optional<String> growthIn(Facts changed) {
        RunningResources later = NodeOutages.of(changed).withAllNodes();
        // A further instance takes nothing away.
        List<Resource> compared = workloads.stream().filter(each -> nodes(later, each).size() <= nodes(earlier, each).size()).toList();
        Map<Measure, Map<String, Integer>> oldLoads = loads(before, earlier, compared);
        for (Map.Entry<Measure, Map<String, Integer>> loads : loads(changed, later, compared).entrySet()) {
            Map<String, Integer> old = oldLoads.get(loads.getKey());
            Map.Entry<String, Integer> fullest = Collections.max(loads.getValue().entrySet(), Map.Entry.comparingByValue());
            if (old != null && fullest.getValue() > Collections.max(old.values())) {
                return Optional.of("If %s fails, %d %s would stop at once instead of at most %d."
                        .formatted(fullest.getKey(), fullest.getValue(), loads.getKey().counted(), Collections.max(old.values())));
            }
        }
        return Optional.empty();
    }

    /// Counts the instances in each place, by its name.
    private Map<Measure, Map<String, Integer>> loads(Facts facts, RunningResources running, List<Resource> resources) {
        List<FailureDomain> places = PLACES.stream().flatMap(FailureDomains.of(facts)::of).toList();
        Map<Measure, Map<String, Integer>> loads = new LinkedHashMap<>();
        for (Resource resource : resources) {
            for (Node host : hosts(facts, running, resource)) {
                count(loads, resource, Optional.empty(), host.name());
                places.stream().filter(place -> host.machine().filter(place.machines()::contains).isPresent())
                        .forEach(place -> count(loads, resource, Optional.of(place.kind()), place.name()));
            }
        }
        return loads;
    }

    private static void count(Map<Measure, Map<String, Integer>> loads, Resource resource, Optional<FailureDomain.Kind> kind,
            String place) {
        for (String counted : List.of("instances of " + resource.name(), "resources")) {
            loads.computeIfAbsent(new Measure(kind, counted), _ -> new LinkedHashMap<>()).merge(place, 1, Integer::sum);
        }
    }

    /// Returns the node of each instance, but for a guest node the one that runs its VM.
    private List<Node> hosts(Facts facts, RunningResources running, Resource workload) {
        List<Node> hosts = new ArrayList<>();
        for (Node node : nodes(running, workload).stream().flatMap(name -> facts.nodes().find(name).stream()).toList()) {
            if (node.kind() == Node.Kind.GUEST) {
                running.nodes().getOrDefault(node.element(), Set.of()).forEach(host -> facts.nodes().find(host).ifPresent(hosts::add));
            } else {
                hosts.add(node);
            }
        }
        return hosts;
    }

    private Set<String> nodes(RunningResources running, Resource workload) {
        Set<String> nodes = new LinkedHashSet<>(running.nodes().getOrDefault(workload.id(), Set.of()));
        after.resources().primitives(workload).forEach(member -> nodes.addAll(running.nodes().getOrDefault(member.id(), Set.of())));
        return nodes;
    }

    /// Returns the later design, in which each workload prefers its earlier nodes by the smallest score.
    private Facts preferringEarlierNodes() {
        List<LocationConstraint> preferences = new ArrayList<>();
        for (Resource workload : workloads) {
            for (String node : nodes(earlier, workload)) {
                if (after.nodes().find(node).filter(each -> after.locations().allows(workload, each)).isPresent()) {
                    String name = "earlier-node-" + preferences.size();
                    preferences.add(new LocationConstraint(new ElementId(name), name, new LocationConstraint.Named(workload.name()),
                            Optional.empty(), new LocationConstraint.OnNode(node, Score.of(1)), Optional.empty(), Foreign.NONE));
                }
            }
        }
        return Facts.withoutFixes(Edit.put("", preferences).apply(Design.of(after.topology())).topology(), Optional.empty());
    }
}
