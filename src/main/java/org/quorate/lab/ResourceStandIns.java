package org.quorate.lab;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.quorate.analysis.Facts;
import org.quorate.analysis.OperationTimes;
import org.quorate.analysis.ReplicaSet;
import org.quorate.model.Primitive;

/// Answers the calls of resource agents, and so knows where each resource really runs.
final class ResourceStandIns {

    private static final Reply NOT_RUNNING = new Reply.Exit(7, "");
    private static final Reply RUNNING_PROMOTED = new Reply.Exit(8, "");

    /// @param instance has a number only in a globally unique clone
    private record Slot(String instance, String node) {

        String resource() {
            return instance.replaceFirst(":\\d+$", "");
        }
    }

    private record Fault(String action, String resource, String node) {}

    private final Facts facts;
    private final Hardware hardware;
    private final Journal journal;
    /// Whether each running instance is promoted.
    private final Map<Slot, Boolean> running = new LinkedHashMap<>();
    private final Set<Slot> unnoticed = new HashSet<>();
    private final Set<Fault> faults = new HashSet<>();
    private final Map<String, ReplicaStandIn> replicas = new HashMap<>();

    ResourceStandIns(Facts facts, Hardware hardware, Journal journal) {
        this.facts = facts;
        this.hardware = hardware;
        this.journal = journal;
        ReplicaSet.of(facts).forEach(set -> replicas.put(set.resource().name(), new ReplicaStandIn(set)));
    }

    Reply answer(String node, Request.Call call) {
        Slot slot = new Slot(call.instance(), node);
        String action = call.action();
        if (action.equals("monitor") || action.equals("migrate_from")) {
            if (unnoticed.remove(slot)) {
                journal.add(Observation.Kind.OPERATION_FAILED, node, slot.resource());
            }
            return !running.containsKey(slot) ? NOT_RUNNING : running.get(slot) ? RUNNING_PROMOTED : Reply.SUCCESS;
        }
        if (!call.hasWaited() && (action.equals("start") || running.containsKey(slot))) {
            if (action.equals("start") || action.equals("stop")) {
                journal.add(action.equals("start") ? Observation.Kind.STARTING : Observation.Kind.STOPPING, node, slot.resource());
            }
            return new Reply.Wait(primitive(slot.resource()).map(each -> OperationTimes.of(facts, each, action)).orElse(0L));
        }
        if (fails(action, slot)) {
            journal.add(Observation.Kind.OPERATION_FAILED, node, slot.resource());
            return Reply.ERROR;
        }
        unnoticed.remove(slot);
        if (action.equals("start") || running.containsKey(slot)) {
            finish(slot, call);
        }
        return Reply.SUCCESS;
    }

    private boolean fails(String action, Slot slot) {
        return faults.contains(new Fault(action, slot.resource(), slot.node())) || switch (action) {
            case "start" -> !isSupported(slot) || replica(slot.resource()).filter(each -> each.refusesStart(slot.node())).isPresent();
            case "promote", "migrate_to" -> !running.containsKey(slot);
            default -> false;
        };
    }

    private void finish(Slot slot, Request.Call call) {
        switch (call.action()) {
            case "start" -> run(slot, Observation.Kind.STARTED);
            case "promote" -> run(slot, Observation.Kind.PROMOTED);
            case "demote" -> run(slot, Observation.Kind.DEMOTED);
            case "migrate_to" -> {
                running.remove(slot);
                run(new Slot(slot.instance(), call.target()), Observation.Kind.MIGRATED);
            }
            case "stop" -> {
                running.remove(slot);
                journal.add(Observation.Kind.STOPPED, slot.node(), slot.resource());
            }
            default -> {
            }
        }
    }

    private void run(Slot slot, Observation.Kind kind) {
        running.put(slot, kind == Observation.Kind.PROMOTED);
        journal.add(kind, slot.node(), slot.resource());
    }

    void crash(String resource, Optional<String> node) {
        crash(slot -> slot.resource().equals(resource) && node.map(slot.node()::equals).orElse(true));
    }

    private void crash(Predicate<Slot> which) {
        for (Slot slot : running.keySet().stream().filter(which).toList()) {
            if (running.remove(slot) != null) {
                unnoticed.add(slot);
                journal.add(Observation.Kind.CRASHED, slot.node(), slot.resource());
                replica(slot.resource()).flatMap(each -> each.crashed(slot.node()))
                        .ifPresent(leader -> crash(slot.resource(), Optional.of(leader)));
            }
        }
    }

    void crashUnsupported() {
        crash(slot -> !isSupported(slot));
    }

    void poweredOff(String node) {
        crash(slot -> slot.node().equals(node));
        unnoticed.removeIf(slot -> slot.node().equals(node));
        faults.removeIf(fault -> fault.node().equals(node) && fault.action().equals("stop"));
    }

    void makeFail(String action, String resource, String node) {
        faults.add(new Fault(action, resource, node));
    }

    void repair(String resource) {
        faults.removeIf(fault -> fault.resource().equals(resource));
        replica(resource).ifPresent(ReplicaStandIn::repair);
    }

    boolean hasUnnoticedCrash() {
        return !unnoticed.isEmpty();
    }

    List<LabState.Instance> instances() {
        return running.entrySet().stream()
                .map(each -> new LabState.Instance(each.getKey().resource(), each.getKey().node(), each.getValue()))
                .toList();
    }

    List<String> nodes(String resource) {
        return running.keySet().stream().filter(slot -> slot.resource().equals(resource)).map(Slot::node).toList();
    }

    void replicate() {
        replicas.forEach((name, replica) -> replica.update(instances().stream().filter(each -> each.resource().equals(name)).toList()));
    }

    /// Returns the transient attributes that the agents on a node set.
    Map<String, String> attributes(String node) {
        Map<String, String> attributes = new TreeMap<>();
        for (Slot slot : running.keySet()) {
            if (slot.node().equals(node)) {
                primitive(slot.resource()).ifPresent(each -> attributes.putAll(facts.agent(each).attributes()));
            }
        }
        replicas.values().forEach(each -> attributes.putAll(each.attributes(node)));
        return attributes;
    }

    Optional<ReplicaStandIn> replica(String resource) {
        return Optional.ofNullable(replicas.get(resource));
    }

    private boolean isSupported(Slot slot) {
        return primitive(slot.resource()).map(hardware::supports).orElse(true);
    }

    /// Empty for a resource that the user has added in a node's shell.
    private Optional<Primitive> primitive(String name) {
        return facts.resources().find(name).filter(Primitive.class::isInstance).map(Primitive.class::cast);
    }
}
