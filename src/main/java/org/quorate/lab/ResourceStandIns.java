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
import java.util.stream.Stream;
import org.quorate.agents.Verb;
import org.quorate.analysis.Facts;
import org.quorate.analysis.operations.OperationTimes;
import org.quorate.analysis.replicas.ReplicaSet;
import org.quorate.analysis.values.Durations;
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
    /// The attributes that each instance set at its start or last monitor.
    private final Map<Slot, Map<String, String>> reported = new HashMap<>();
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
            return monitor(slot, call.checkLevel());
        }
        if (!call.hasWaited() && (action.equals("start") || running.containsKey(slot))) {
            if (action.equals("start") || action.equals("stop")) {
                journal.add(action.equals("start") ? Observation.Kind.STARTING : Observation.Kind.STOPPING, node, slot.resource());
            }
            return new Reply.Wait(primitive(slot.resource()).map(each -> OperationTimes.needed(facts, each, action)).orElse(0L));
        }
        if (fails(call, slot)) {
            journal.add(Observation.Kind.OPERATION_FAILED, node, slot.resource());
            return Reply.ERROR;
        }
        unnoticed.remove(slot);
        if (action.equals("start") || running.containsKey(slot)) {
            finish(slot, call);
        }
        return Reply.SUCCESS;
    }

    long bootTime(LabMachine machine) {
        return machine.vm().flatMap(this::primitive).map(vm -> OperationTimes.needed(facts, vm, "boot")).orElse(OperationTimes.BOOT);
    }

    private Reply monitor(Slot slot, String checkLevel) {
        if (unnoticed.remove(slot)) {
            journal.add(Observation.Kind.OPERATION_FAILED, slot.node(), slot.resource());
        }
        if (!running.containsKey(slot)) {
            return NOT_RUNNING;
        }
        report(slot);
        if (!checks(slot).allMatch(each -> each.passMonitor(checkLevel))) {
            journal.add(Observation.Kind.OPERATION_FAILED, slot.node(), slot.resource());
            return Reply.ERROR;
        }
        return running.get(slot) ? RUNNING_PROMOTED : Reply.SUCCESS;
    }

    private void report(Slot slot) {
        checks(slot).forEach(each -> reported.put(slot, each.attributes()));
    }

    private Stream<AgentChecks> checks(Slot slot) {
        return primitive(slot.resource()).map(each -> new AgentChecks(network(), each, slot.node())).stream();
    }

    private boolean fails(Request.Call call, Slot slot) {
        return faults.contains(new Fault(call.action(), slot.resource(), slot.node())) || switch (call.action()) {
            case "start" -> !isSupported(slot) || !checks(slot).allMatch(AgentChecks::allowStart)
                    || replica(slot.resource()).filter(each -> each.refusesStart(slot.node())).isPresent();
            case "promote" -> !running.containsKey(slot);
            case "migrate_to" -> !running.containsKey(slot) || !canMigrate(slot, call.target());
            default -> false;
        };
    }

    private boolean canMigrate(Slot slot, String target) {
        return primitive(slot.resource()).stream()
                .allMatch(each -> network().canMigrate(each, slot.node(), target) && network().hasStorage(each, target));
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
        report(slot);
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

    /// Whether the next monitor of an instance may fail or change an attribute.
    boolean awaitsMonitor() {
        return !unnoticed.isEmpty() || running.keySet().stream()
                .anyMatch(slot -> checks(slot).anyMatch(each -> each.canFailMonitor() || !each.attributes().equals(reported.get(slot))));
    }

    LabNetwork network() {
        Map<String, String> placement = new HashMap<>();
        running.keySet().stream().filter(slot -> facts.resources().cloneOf(slot.resource()).isEmpty())
                .forEach(slot -> placement.putIfAbsent(slot.resource(), slot.node()));
        return new LabNetwork(facts, hardware, placement);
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
        replicas.forEach((name, replica) -> replica.update(instances().stream().filter(each -> each.resource().equals(name)).toList(),
                network()));
    }

    /// Returns the transient attributes that the agents on a node set.
    Map<String, String> attributes(String node) {
        Map<String, String> attributes = new TreeMap<>();
        for (Slot slot : running.keySet()) {
            if (slot.node().equals(node)) {
                attributes.putAll(reported.getOrDefault(slot, Map.of()));
            }
        }
        replicas.values().forEach(each -> attributes.putAll(each.attributes(node)));
        return attributes;
    }

    /// Returns how long Pacemaker collects changes of an attribute before it acts, in ms.
    Optional<Long> dampening(String attribute) {
        return facts.topology().all(Primitive.class).map(facts::agent).filter(agent -> agent.attributes().containsKey(attribute))
                .flatMap(agent -> agent.value(Verb.DETECTS, "dampen").flatMap(Durations::millis).stream()).findFirst();
    }

    Optional<ReplicaStandIn> replica(String resource) {
        return Optional.ofNullable(replicas.get(resource));
    }

    /// As in predictions, a resource fails when its storage is lost to all nodes, whatever its monitor checks.
    private boolean isSupported(Slot slot) {
        LabNetwork network = network();
        return primitive(slot.resource()).stream()
                .allMatch(each -> hardware.supports(each) && (network.hasStorage(each, slot.node()) || network.hasStorageAnywhere(each)));
    }

    /// Empty for a resource that the user has added in a node's shell.
    private Optional<Primitive> primitive(String name) {
        return facts.resources().find(name).filter(Primitive.class::isInstance).map(Primitive.class::cast);
    }
}
