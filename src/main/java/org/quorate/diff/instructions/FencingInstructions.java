package org.quorate.diff.instructions;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.Fencing;
import org.quorate.analysis.nodes.Node;
import org.quorate.diff.instructions.Delta.Changed;
import org.quorate.fencing.FenceDevices;
import org.quorate.fencing.FenceTargets;
import org.quorate.model.Primitive;
import org.quorate.text.Count;
import org.quorate.text.Groups;
import org.quorate.text.Names;
import org.quorate.text.Ranges;

/// Describes the new ways to fence existing nodes, in place of their devices and levels. [NodeInstructions] names those of new nodes.
record FencingInstructions(Delta delta) {

    private static final String HOST_MAP = "pcmk_host_map";
    private static final List<String> DELAYS = List.of("pcmk_delay_base", "pcmk_delay_max");

    List<Instruction> all() {
        Map<String, List<Node>> nodesByMeans = new LinkedHashMap<>();
        List<Node> watched = new ArrayList<>();
        for (Node node : delta.later().nodes().all()) {
            Optional<Node> old = delta.earlier().nodes().find(node.name());
            List<FenceDevice> devices = addedDevices(node);
            if (old.isEmpty()) {
                coverDevicesAndLevels(node, devices);
                continue;
            }
            boolean isWatched = delta.later().fencing().isByWatchdog(node) && !delta.earlier().fencing().isByWatchdog(old.get());
            if (isWatched) {
                watched.add(node);
            }
            for (List<FenceDevice> alike : Groups.of(devices, FenceDevice::agent)) {
                if (alike.getFirst().agent() != FenceAgent.WATCHDOG) {
                    nodesByMeans.computeIfAbsent(means(node, alike), _ -> new ArrayList<>()).add(node);
                }
            }
            if (isWatched || !devices.isEmpty()) {
                coverDevicesAndLevels(node, devices);
            }
        }
        includeNewNodes(nodesByMeans);
        List<Instruction> sentences = new ArrayList<>();
        nodesByMeans.forEach((means, nodes) -> sentences
                .add(Instruction.about("Fence %s through %s".formatted(targets(nodes), means), Delta.elements(nodes))));
        if (!watched.isEmpty()) {
            String how = delta.earlier().fencing().isByWatchdog() ? FenceDevices.WATCHDOG_AGENT : "diskless SBD";
            sentences.add(Instruction.about("Enable watchdog fencing for %s (%s)".formatted(names(watched), how), Delta.elements(watched)));
        }
        sentences.addAll(ofDelays());
        sentences.addAll(ofOutlets());
        return sentences;
    }

    /// A list of the existing nodes alone would suggest that a new one is left out.
    private void includeNewNodes(Map<String, List<Node>> nodesByMeans) {
        for (Node node : delta.addedNodes()) {
            List<FenceDevice> disks = addedDevices(node).stream().filter(device -> device.agent() == FenceAgent.SBD).toList();
            if (!disks.isEmpty()) {
                Optional.ofNullable(nodesByMeans.get(means(node, disks))).ifPresent(nodes -> nodes.add(node));
            }
        }
    }

    /// An existing device that reaches the node only through its new parameters is described by those.
    private List<FenceDevice> addedDevices(Node node) {
        Fencing earlier = delta.earlier().fencing();
        Fencing later = delta.later().fencing();
        List<FenceDevice> old = delta.earlier().nodes().find(node.name()).map(earlier::devicesFor).orElse(List.of());
        List<String> oldNames = old.stream().map(FenceDevice::name).toList();
        boolean hasOtherLevels = !earlier.levels(node.name()).equals(later.levels(node.name()));
        return later.devicesFor(node).stream().filter(device -> !oldNames.contains(device.name()))
                .filter(device -> hasOtherLevels || delta.isNew(device.primitive().id())).toList();
    }

    private void coverDevicesAndLevels(Node node, List<FenceDevice> devices) {
        devices.forEach(device -> delta.cover(device.primitive().id()));
        delta.cover(delta.earlier().fencing().levels(node.name()));
        delta.cover(delta.later().fencing().levels(node.name()));
    }

    /// @param devices of one kind
    private String means(Node node, List<FenceDevice> devices) {
        FenceDevice first = devices.getFirst();
        String names = Ranges.sorted(devices.stream().map(FenceDevice::name).toList());
        List<Fencing.Step> steps = delta.later().fencing().steps(node.name());
        List<String> level = steps.stream().map(Fencing.Step::devices).filter(each -> each.contains(first.name())).findFirst()
                .orElseThrow();
        if (level.size() > devices.size()) {
            return Ranges.sorted(level) + " together";
        }
        String means = switch (first.agent()) {
            case SBD -> "the SBD " + Count.form(delta.later().sbd().disks().value().orElse(List.of()).size(), "disk", "disks");
            case CONTROLLER -> delta.isNew(first.primitive().id()) ? "the BMC" : names;
            case OUTLET -> "the PDU outlets (%s)".formatted(names);
            default -> names;
        };
        boolean isLastLevel = steps.size() > 1 && steps.getLast().level().isPresent() && steps.getLast().devices().equals(level);
        return means + (isLastLevel ? " as the last level" : "");
    }

    private String targets(List<Node> nodes) {
        boolean hasRemoteNodes = !nodes.stream().allMatch(Node::isClusterNode);
        return hasRemoteNodes && nodes.containsAll(delta.later().nodes().all()) ? "all nodes" : names(nodes);
    }

    private String names(List<Node> nodes) {
        List<Node> members = delta.later().nodes().clusterNodes();
        boolean hasAllMembers = members.size() > 1 && nodes.containsAll(members);
        List<String> named = nodes.stream().filter(node -> !hasAllMembers || !node.isClusterNode()).map(Node::name).toList();
        if (!hasAllMembers) {
            return Ranges.sorted(named);
        }
        return "all cluster nodes" + (named.isEmpty() ? "" : " and " + Ranges.sorted(named));
    }

    /// The delay of a new device decides which node survives a split.
    private List<Instruction> ofDelays() {
        Sentences sentences = new Sentences();
        for (Primitive device : delta.added(Primitive.class)) {
            for (String delay : DELAYS) {
                device.parameter(delay).ifPresent(value -> sentences.add("Delay fencing with %s=%s on".formatted(delay, value), device,
                        ""));
            }
        }
        return sentences.cover(delta, Delta::names);
    }

    private List<Instruction> ofOutlets() {
        Sentences sentences = new Sentences();
        for (Changed<Primitive> device : delta.changed(Primitive.class)) {
            boolean isRemapped = !device.old().parameter(HOST_MAP).equals(device.now().parameter(HOST_MAP));
            if (isRemapped && !delta.isCovered(device.now().id())) {
                List<String> added = Delta.without(mapEntries(device.now()), mapEntries(device.old()));
                String change = added.isEmpty() ? "Update" : "Set %s in".formatted(Names.listed(added));
                sentences.add("%s %s of".formatted(change, HOST_MAP), device.now(), "");
            }
        }
        return sentences.cover(delta, Delta::names);
    }

    private static List<String> mapEntries(Primitive device) {
        return FenceTargets.of(device).ports().entrySet().stream().map(each -> each.getKey() + ":" + String.join(",", each.getValue()))
                .toList();
    }
}
