package org.quorate.lab;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceAgentTimes;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.FenceLogin;
import org.quorate.analysis.fencing.FenceWiring;
import org.quorate.analysis.fencing.Fencing;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.FencingLevel;
import org.quorate.model.Host;
import org.quorate.model.Numbers;

/// Answers the calls of fence agents. A device powers off what it is wired to, which need not be its target.
record FenceStandIns(Facts facts, Hardware hardware, ResourceStandIns resources, Journal journal) {

    private static final long POLL_LAG = 5_000;
    private static final long BEFORE_TIMEOUT = 1_000;

    Reply answer(String caller, Request.Call call) {
        return facts.fencing().device(call.instance())
                .flatMap(device -> facts.nodes().find(caller).map(node -> answer(device, node, call))).orElse(Reply.ERROR);
    }

    private Reply answer(FenceDevice device, Node caller, Request.Call call) {
        Optional<Node> target = facts.nodes().find(call.target());
        if (Set.of("off", "reboot").contains(call.action())) {
            return target.map(node -> fence(device, caller, node, call)).orElse(Reply.ERROR);
        }
        if (isDown(device, caller)) {
            return call.hasWaited() ? Reply.ERROR : new Reply.Wait(untilFailure(device));
        }
        if (call.action().equals("on")) {
            target.ifPresent(node -> hardware.powerOn(switched(device, node)));
        }
        return call.action().equals("list") ? new Reply.Exit(0, targets(device).stream()
                .flatMap(node -> Stream.concat(Stream.of(node.name()), device.ports(node.name()).stream()))
                .collect(Collectors.joining(" ")).replace('\n', ' ')) : Reply.SUCCESS;
    }

    private List<Node> targets(FenceDevice device) {
        return facts.nodes().all().stream()
                .filter(node -> node.kind() != Node.Kind.GUEST && device.reach(node.name()) != FenceDevice.Reach.NO).toList();
    }

    private boolean isDown(FenceDevice device, Node caller) {
        List<Node> targets = targets(device);
        return device.agent() != FenceAgent.KDUMP && !targets.isEmpty()
                && targets.stream().noneMatch(node -> responds(device, caller, node));
    }

    private Reply fence(FenceDevice device, Node caller, Node target, Request.Call call) {
        boolean responds = responds(device, caller, target);
        if (!call.hasWaited()) {
            FenceAgentTimes times = facts.fenceTimeouts().times(device);
            return new Reply.Wait(times.delay() + (responds ? times.typical() : untilFailure(device)));
        }
        journal.add(responds ? Observation.Kind.DEVICE_SUCCEEDED : Observation.Kind.DEVICE_FAILED, target.name(), device.name());
        if (!responds) {
            return Reply.ERROR;
        }
        hardware.powerOff(switched(device, target));
        if (call.action().equals("reboot")) {
            hardware.powerOn(switched(device, target));
        }
        return Reply.SUCCESS;
    }

    /// An agent that waits until Pacemaker ends it fails just before that, so that the journal has its attempt.
    private long untilFailure(FenceDevice device) {
        if (FenceLogin.lacking(device).contains(FenceLogin.ADDRESS)) {
            return 0;
        }
        FenceAgentTimes times = facts.fenceTimeouts().times(device);
        long latest = Math.max(0, facts.fenceTimeouts().ofPacemaker(device).millis() - times.delay() - BEFORE_TIMEOUT);
        return Math.min(times.silence().orElse(latest), latest);
    }

    private boolean responds(FenceDevice device, Node caller, Node target) {
        Optional<Host> host = facts.fenceWiring().behind(device, target.name());
        return resources.network().fencing().responds(device, host.map(Host::id).flatMap(facts.nodes()::on).orElse(target), caller,
                hardware.outage());
    }

    private List<Part> switched(FenceDevice device, Node target) {
        FenceWiring wiring = facts.fenceWiring();
        Optional<Host> host = wiring.behind(device, target.name()).or(() -> facts.topology().find(target.machine(), Host.class));
        if (host.filter(each -> wiring.misses(device, target.name(), each)).isPresent()) {
            return List.of();
        }
        List<Part> whole = List.of(Part.of(host.map(Host::id).or(target::machine).orElse(target.element())));
        return switch (device.agent()) {
            case FABRIC, KDUMP, PRETENCE, WATCHDOG -> List.of();
            case OUTLET -> host.map(each -> IntStream.range(0, each.supplies().size())
                    .filter(index -> wiring.cut(device, target, each).contains(each.supplies().get(index)))
                    .mapToObj(index -> Part.supply(each.id(), index + 1)).toList()).filter(supplies -> !supplies.isEmpty()).orElse(whole);
            case CONTROLLER, CHASSIS, HYPERVISOR, SBD, SOFTWARE, OTHER -> whole;
        };
    }

    /// Lists the results since the last events. Pacemaker's first success for a node takes precedence over a reset or failure.
    ///
    /// @param isUnclean whether Pacemaker still waits for a node. Before 2.1.6, a watchdog wait that has timed out is listed as a success
    List<LabState.Fenced> fenced(Predicate<String> isUnclean) {
        Map<String, LabState.Fenced> fenced = new HashMap<>();
        for (Observation.Kind kind : List.of(Observation.Kind.FENCED, Observation.Kind.FENCING_FAILED, Observation.Kind.RESET)) {
            journal.observations().stream().filter(each -> each.kind() == kind)
                    .filter(each -> kind != Observation.Kind.FENCED || !isUnclean.test(each.node())
                            || journal.subjects(Observation.Kind.FENCING_FAILED, each.node()).isEmpty())
                    .filter(each -> kind != Observation.Kind.RESET
                            || facts.nodes().find(each.node()).filter(Node::isClusterNode).isPresent())
                    .forEach(each -> fenced.putIfAbsent(each.node(), result(each)));
        }
        return fenced.values().stream().sorted(Comparator.comparingLong(LabState.Fenced::millis).thenComparing(LabState.Fenced::node))
                .toList();
    }

    /// Pacemaker's history does not name the level. It is the first one whose devices have all succeeded; the watchdog calls no agent.
    private LabState.Fenced result(Observation end) {
        String node = end.node();
        if (end.kind() != Observation.Kind.FENCED) {
            boolean isReset = end.kind() == Observation.Kind.RESET;
            return new LabState.Fenced(node, isReset, Optional.empty(), isReset ? List.of(Fencing.WATCHDOG) : List.of(), end.millis());
        }
        List<String> succeeded = journal.subjects(Observation.Kind.DEVICE_SUCCEEDED, node).stream().distinct().toList();
        Optional<FencingLevel> level = facts.fencing().levels(node).stream()
                .filter(each -> each.devices().stream().allMatch(name -> succeeded.contains(name) || name.equals(Fencing.WATCHDOG)))
                .findFirst();
        List<String> devices = level.map(FencingLevel::devices).orElse(succeeded.isEmpty() ? List.of(Fencing.WATCHDOG) : succeeded);
        // The history is polled, so the time of the last device is more exact, unless the result has waited for a new membership.
        long millis = journal.observations().stream().filter(each -> each.kind() == Observation.Kind.DEVICE_SUCCEEDED
                && each.node().equals(node) && each.subject().equals(devices.getLast()) && end.millis() - each.millis() < POLL_LAG)
                .findFirst().orElse(end).millis();
        return new LabState.Fenced(node, true, level.map(FencingLevel::index).flatMap(Numbers::integer), devices, millis);
    }

    /// Halts the cluster nodes that were already without power when they were fenced, so that they too wait for their own return.
    void keepFencedNodesDown() {
        hardware.machines().stream().filter(each -> each.isClusterNode() && !hardware.canRun(each))
                .filter(each -> !journal.subjects(Observation.Kind.FENCED, each.name()).isEmpty()).forEach(hardware::halt);
    }
}
