package org.quorate.rules.fencing.levels;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.hardware.Platform;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Design;
import org.quorate.model.edit.Edit;
import org.quorate.rules.BuiltInRule;
import org.quorate.rules.Problem;
import org.quorate.rules.fencing.FenceRemedy;
import org.quorate.simulate.fencing.FencingBuilder;
import org.quorate.text.Names;

/// Devices of different kinds that fence the same node, and nothing that says which is the first.
final class Fen56OrderOfDevices extends BuiltInRule {

    private static final String RACE = "Pacemaker can try any device first, so a delay on only one of them does not prevent a fence race.";
    private static final String ORDER = "Use %s as fencing level 1 and %s as level 2";

    Fen56OrderOfDevices() {
        super(declare("FEN-56"));
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        return Stream.concat(unordered(facts), facts.fencing().devices().stream()
                .filter(device -> device.agent() == FenceAgent.KDUMP && device.enabled() && facts.fencing().isEnabled())
                .flatMap(kdump -> interruptedDump(facts, kdump).stream()));
    }

    private static Optional<Problem> interruptedDump(Facts facts, FenceDevice kdump) {
        List<Node> targets = new ArrayList<>();
        for (Node node : facts.fencing().reachedBy(kdump)) {
            boolean hasOther = facts.fencing().covering(node.name()).anyMatch(device -> switchesOff(device) && isSure(device, node));
            if (node.kind() != Node.Kind.GUEST && isSure(kdump, node) && facts.fencing().levels(node.name()).isEmpty() && hasOther) {
                targets.add(node);
            }
        }
        if (targets.isEmpty()) {
            return Optional.empty();
        }
        String nodes = Names.listed(targets.stream().map(Node::name).toList(), 3);
        return Optional.of(Problem.of("%s is in no fencing level of %s.".formatted(kdump.name(), nodes), kdump.primitive().id())
                .withCase("kdump").because("Pacemaker can try another device first, which resets the node during its crash dump.")
                .fix(Edit.of("Use %s as fencing level 1".formatted(kdump.name()), design -> withLevels(design, kdump, targets))));
    }

    private static Design withLevels(Design design, FenceDevice kdump, List<Node> nodes) {
        FencingBuilder builder = new FencingBuilder(design);
        nodes.forEach(node -> builder.addFirstLevel(node, List.of(kdump.name())));
        return builder.build();
    }

    private static Stream<Problem> unordered(Facts facts) {
        Map<List<FenceDevice>, List<Node>> unordered = new LinkedHashMap<>();
        facts.nodes().all().stream().filter(node -> facts.fencing().isEnabled() && node.kind() != Node.Kind.GUEST)
                .filter(node -> facts.fencing().levels(node.name()).isEmpty()).forEach(node -> {
                    List<FenceDevice> devices = facts.fencing().covering(node.name()).filter(Fen56OrderOfDevices::switchesOff)
                            .filter(device -> isSure(device, node)).toList();
                    if (devices.stream().map(device -> device.primitive().agent()).distinct().count() > 1) {
                        unordered.computeIfAbsent(devices, _ -> new ArrayList<>()).add(node);
                    }
                });
        return Problem.byCause(unordered.entrySet().stream().map(entry -> new Unordered(entry.getKey(), entry.getValue())).toList(),
                each -> each.devices().stream().map(device -> device.primitive().agent()).toList(),
                same -> same.size() == 1 ? problem(same.getFirst().devices(), same.getFirst().nodes()) : merged(same));
    }

    private record Unordered(List<FenceDevice> devices, List<Node> nodes) {
    }

    /// The nodes have different devices of the same agents.
    private static Problem merged(List<Unordered> same) {
        List<String> agents = same.getFirst().devices().stream().map(device -> device.primitive().agent().type()).toList();
        Problem problem = Problem.of("Devices with the agents %s can each fence %s, but no fencing levels specify their order.".formatted(
                Names.listed(agents.stream().distinct().toList(), 3),
                Names.listed(same.stream().flatMap(each -> each.nodes().stream()).map(Node::name).toList(), 3)),
                Stream.concat(same.stream().flatMap(each -> each.devices().stream()).map(device -> device.primitive().id()),
                        same.stream().flatMap(each -> each.nodes().stream()).map(Node::element)).distinct().toList()).because(RACE);
        for (int first : agents.size() == 2 ? List.of(0, 1) : List.<Integer>of()) {
            Map<Node, List<List<String>>> levels = new LinkedHashMap<>();
            same.forEach(each -> each.nodes().forEach(node -> levels.put(node,
                    List.of(List.of(each.devices().get(first).name()), List.of(each.devices().get(1 - first).name())))));
            problem = problem.choice(FenceRemedy.addLevels(ORDER.formatted(agents.get(first), agents.get(1 - first)), levels.keySet(),
                    node -> levels.getOrDefault(node, List.of())));
        }
        return problem;
    }

    /// Whether it fences the node: those of SBD and of clouds do without a list, and of others nobody knows.
    private static boolean isSure(FenceDevice device, Node node) {
        return device.reach(node.name()) == FenceDevice.Reach.YES || device.agent() == FenceAgent.SBD
                || Platform.of(device.behaviour()).isPresent();
    }

    private static boolean switchesOff(FenceDevice device) {
        return switch (device.agent()) {
            case CONTROLLER, OUTLET, CHASSIS, HYPERVISOR, FABRIC, SBD, OTHER -> true;
            case WATCHDOG, KDUMP, SOFTWARE, PRETENCE -> false;
        };
    }

    private static Problem problem(List<FenceDevice> devices, List<Node> nodes) {
        List<String> names = devices.stream().map(FenceDevice::name).toList();
        Problem problem = Problem.of("%s can each fence %s, but no fencing levels specify their order.".formatted(Names.listed(names, 3),
                Names.listed(nodes.stream().map(Node::name).toList(), 3)),
                Stream.concat(devices.stream().map(device -> device.primitive().id()), nodes.stream().map(Node::element)).toList())
                .because(RACE);
        return devices.size() != 2 ? problem
                : problem.choice(inOrder(names.getFirst(), names.getLast(), nodes))
                        .choice(inOrder(names.getLast(), names.getFirst(), nodes));
    }

    private static Edit inOrder(String first, String second, List<Node> nodes) {
        return FenceRemedy.addLevels(ORDER.formatted(first, second), nodes, _ -> List.of(List.of(first), List.of(second)));
    }
}
