package org.quorate.lab;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.failover.Reconnection;
import org.quorate.analysis.hardware.Part;
import org.quorate.model.Bundle;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.simulate.whatif.event.Event;

/// Applies events to the hardware and the stand-ins, and translates the administrator's events into commands.
record EventEffects(Facts facts, Hardware hardware, ResourceStandIns resources) {

    private static final String NO_COLD_START = "The lab cannot apply a cold start. Fail all hosts, and let them return in the next step.";

    /// @param node empty: any cluster node
    record NodeCommand(Optional<String> node, List<String> words) {}

    /// An operation that fails from now on.
    ///
    /// @param isRunning whether the resource runs on that node
    private record Fault(String action, String resource, String node, boolean isRunning) {}

    /// Applies the events of one step. They happen at the same time, so an operation fails where its resource ran before any of them.
    List<NodeCommand> apply(List<Event> events) {
        Map<Event, List<Fault>> faults = new HashMap<>();
        events.forEach(event -> faults.put(event, faults(event).toList()));
        List<NodeCommand> commands = new ArrayList<>();
        for (Event event : events) {
            apply(event, faults.getOrDefault(event, List.of()), commands);
        }
        return commands;
    }

    private Stream<Fault> faults(Event event) {
        return switch (event) {
            case Event.StartFails(String resource, String node) -> primitives(resource).limit(1)
                    .map(each -> new Fault("start", each.name(), node, resources.nodes(each.name()).contains(node)));
            case Event.StopFails(String resource) -> primitives(resource).limit(1).map(Primitive::name)
                    .flatMap(name -> resources.nodes(name).stream().sorted().limit(1).map(node -> new Fault("stop", name, node, true)));
            default -> Stream.empty();
        };
    }

    private void apply(Event event, List<Fault> faults, List<NodeCommand> commands) {
        switch (event) {
            case Event.Reachability _ -> repair(() -> hardware.updateUnreachable(event), Stream.empty(), commands);
            case Event.Fail(Part part) -> hardware.fail(part);
            case Event.Crash(Part part, Optional<String> node) -> crash(part, node, commands);
            case Event.Return(Part part) -> repair(() -> {
                hardware.restore(part);
                hardware.updateUnreachable(event);
            }, primitives(part), commands);
            case Event.Split(List<Set<String>> groups) -> hardware.split(groups);
            case Event.Move move -> commands.add(new MoveConstraint(facts, move).create());
            case Event.ColdStart _ -> throw new IllegalArgumentException(NO_COLD_START);
            case Event.Join _ -> hardware.split(List.of());
            case Event.Standby(String node, boolean on) -> commands.add(attribute(node, "standby", on));
            case Event.Maintenance(String node, boolean on) -> commands.add(attribute(node, "maintenance", on));
            case Event.Ticket(String name, boolean granted) ->
                    commands.add(anywhere("crm_ticket", "--ticket=" + name, granted ? "--grant" : "--revoke", "--force"));
            case Event.Shutdown(Part part) ->
                    hardware.machines().stream().filter(each -> each.is(part)).forEach(each -> commands.add(signal(each.name(), "TERM")));
            case Event.Cut(String resource, String node, boolean on) ->
                    primitives(resource).flatMap(each -> resources.replica(each.name()).stream()).forEach(each -> each.setLink(node, on));
            case Event.StartFails _, Event.StopFails _ -> faults.forEach(fault -> makeFail(fault, commands));
        }
    }

    /// Returns the reason why the lab cannot apply an event.
    static Optional<String> unsupported(Facts facts, Event event) {
        if (event instanceof Event.ColdStart) {
            return Optional.of(NO_COLD_START);
        }
        if (event instanceof Event.Move move) {
            return facts.resources().find(move.resource()).map(facts.resources()::outermost).filter(Bundle.class::isInstance)
                    .map(bundle -> "The lab cannot move %s, because it runs no bundles.".formatted(bundle.name()));
        }
        Optional<Resource> subject = switch (event) {
            case Event.StartFails start -> facts.resources().find(start.resource());
            case Event.StopFails stop -> facts.resources().find(stop.resource());
            case Event.Crash crash -> facts.topology().find(crash.part().element(), Resource.class)
                    .filter(each -> !(each instanceof Primitive primitive && facts.isRemoteConnection(primitive)));
            default -> Optional.empty();
        };
        return subject.filter(each -> facts.resources().outermost(each) instanceof Bundle
                || facts.resources().primitives(each)
                        .anyMatch(primitive -> facts.isFenceDevice(primitive) || facts.isRemoteConnection(primitive)))
                .map(each -> "The lab cannot make single operations of %s fail. Fail its hardware instead.".formatted(each.name()));
    }

    /// A running resource is reported as failed, so that Pacemaker attempts the operation.
    private void makeFail(Fault fault, List<NodeCommand> commands) {
        resources.makeFail(fault.action(), fault.resource(), fault.node());
        if (fault.isRunning()) {
            commands.add(anywhere("crm_resource", "--fail", "--resource=" + fault.resource(), "--node=" + fault.node()));
        }
    }

    private void crash(Part part, Optional<String> node, List<NodeCommand> commands) {
        List<Primitive> affected = Stream.concat(primitives(part), facts.topology().all(Primitive.class)
                .filter(each -> !facts.isRemoteConnection(each) && each.machine().map(Part::of).equals(Optional.of(part)))).toList();
        if (affected.isEmpty()) {
            hardware.fail(part);
        }
        for (Primitive primitive : affected) {
            if (facts.isRemoteConnection(primitive)) {
                commands.add(signal(primitive.name(), "KILL"));
            } else {
                resources.crash(primitive.name(), node);
            }
        }
    }

    /// Makes a change, and clears the failures of the resources that can run on more nodes after it, as the administrator would.
    /// A remote connection that needs this cleanup gets it only if the event names it.
    private void repair(Runnable change, Stream<Primitive> named, List<NodeCommand> commands) {
        List<LabMachine> nodes = hardware.machines().stream().filter(each -> each.role() != LabMachine.Role.QNETD)
                .filter(hardware::canRun).toList();
        Map<Primitive, List<LabMachine>> refused = new LinkedHashMap<>();
        facts.topology().all(Primitive.class)
                .forEach(each -> refused.put(each, nodes.stream().filter(node -> !canRun(each, node)).toList()));
        change.run();
        Stream<Primitive> repaired = refused.entrySet().stream()
                .filter(each -> each.getValue().stream().anyMatch(node -> canRun(each.getKey(), node))).map(Map.Entry::getKey)
                .filter(each -> Reconnection.of(facts, each.name()).map(Reconnection::returnsByItself).orElse(true));
        Stream.concat(named, repaired).map(Primitive::name).distinct().forEach(name -> {
            resources.repair(name);
            commands.add(anywhere("crm_resource", "--cleanup", "--resource=" + name));
        });
    }

    private boolean canRun(Primitive primitive, LabMachine node) {
        LabNetwork network = resources.network();
        Optional<String> remote = facts.isRemoteConnection(primitive) ? Optional.of(primitive.name()) : primitive.guestNode();
        boolean canConnect = remote.flatMap(hardware::machine).stream()
                .allMatch(server -> node.isClusterNode() && network.reaches(node, server));
        return hardware.supports(primitive) && canConnect && new AgentChecks(network, primitive, node.name()).allowStart();
    }

    private Stream<Primitive> primitives(Part part) {
        return facts.topology().find(part.element(), Resource.class).stream().flatMap(facts.resources()::primitives);
    }

    private Stream<Primitive> primitives(String resource) {
        return facts.resources().find(resource).stream().flatMap(facts.resources()::primitives);
    }

    private static NodeCommand attribute(String node, String name, boolean on) {
        return anywhere("crm_attribute", "--node=" + node, "--name=" + name, "--update=" + (on ? "on" : "off"));
    }

    private static NodeCommand signal(String node, String signal) {
        return new NodeCommand(Optional.of(node), List.of("sh", "-c", "kill -" + signal + " $(cat /run/lab/daemon)"));
    }

    private static NodeCommand anywhere(String... words) {
        return new NodeCommand(Optional.empty(), List.of(words));
    }
}
