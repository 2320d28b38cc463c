package org.quorate.simulate.fencing;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.fencing.FenceTargets;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.FencingLevel;
import org.quorate.model.Host;
import org.quorate.model.Primitive;

/// Keeps the host maps and levels of PDU fence devices in step with the outlets of hosts. A host map that contradicted the old
/// outlets stays as it is, because a finding reports it.
public final class OutletFencing {

    private final Facts facts;
    private final Function<ElementId, Primitive> present;
    private final Consumer<Element> writer;
    /// The device with a host map of each PDU.
    private final Map<ElementId, FenceDevice> devices = new LinkedHashMap<>();

    /// @param present returns a device with its inherited values and all changes so far
    public OutletFencing(Facts facts, Function<ElementId, Primitive> present, Consumer<Element> writer) {
        this.facts = facts;
        this.present = present;
        this.writer = writer;
        facts.fencing().devices().stream().filter(device -> device.agent() == FenceAgent.OUTLET)
                .filter(device -> !device.ports().isEmpty() || !device.listed())
                .forEach(device -> facts.fenceWiring().pdu(device).ifPresent(pdu -> devices.putIfAbsent(pdu.id(), device)));
    }

    public void follow(String node, Host before, Host after) {
        if (!devices.isEmpty()) {
            follow(node, outlets(before), outlets(after));
        }
    }

    private void follow(String node, Map<ElementId, Set<String>> before, Map<ElementId, Set<String>> after) {
        if (before.equals(after) || before.isEmpty()) {
            return;
        }
        List<FencingLevel> levels = facts.fencing().levels(node).stream()
                .filter(level -> devices.values().stream().anyMatch(device -> level.devices().contains(device.name()))).toList();
        if (levels.isEmpty() && devices.values().stream().allMatch(device -> device.ports(node).isEmpty())) {
            return;
        }
        Set<String> left = new HashSet<>();
        List<String> joined = new ArrayList<>();
        devices.forEach((pdu, device) -> {
            Set<String> old = before.getOrDefault(pdu, Set.of());
            Set<String> now = after.getOrDefault(pdu, Set.of());
            Set<String> mapped = Set.copyOf(device.ports(node));
            if (!old.equals(now) && (old.equals(mapped) || (old.isEmpty() && now.equals(mapped)))) {
                writeHostMap(device, node, now);
                (now.isEmpty() ? left : joined).add(device.name());
            }
            if (!before.containsKey(pdu) && device.ports(node).isEmpty() && now.isEmpty()) {
                left.add(device.name());
            }
        });
        levels.stream().filter(level -> level.target() instanceof FencingLevel.NodeTarget).forEach(level -> {
            List<String> names = Stream.concat(level.devices().stream().filter(name -> !left.contains(name)),
                    joined.stream().filter(name -> levels.size() == 1)).distinct().toList();
            // A level cannot be empty. It keeps its last device, and a finding reports that the device lacks the node.
            if (!names.isEmpty()) {
                writer.accept(level.withDevices(names));
            }
        });
    }

    private void writeHostMap(FenceDevice device, String node, Set<String> outlets) {
        FenceTargets targets = FenceTargets.of(present.apply(device.primitive().id()), device.description());
        Map<String, List<String>> ports = new LinkedHashMap<>();
        targets.named().stream().filter(other -> !other.equalsIgnoreCase(node)).forEach(other -> ports.put(other, List.of()));
        if (!outlets.isEmpty()) {
            ports.put(node, List.copyOf(outlets));
        }
        writer.accept(targets.set(ports));
    }

    /// The known outlets of a host on each of its PDUs.
    private static Map<ElementId, Set<String>> outlets(Host host) {
        Map<ElementId, Set<String>> outlets = new HashMap<>();
        host.supplies().forEach(supply -> supply.source()
                .ifPresent(pdu -> outlets.computeIfAbsent(pdu, _ -> new LinkedHashSet<>()).addAll(supply.outlet().stream().toList())));
        return outlets;
    }
}
