package org.quorate.compose.fencing;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.Fencing;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.FencingLevel;

/// The existing fencing of one node, by method.
///
/// @param devices the device names of each method, in the order in which the methods are tried
/// @param levels  those that apply to the node
/// @param custom  whether one level per method, targeted by name, cannot express it
record NodeFencing(Map<FencingMethod, List<String>> devices, List<FencingLevel> levels, boolean custom) {

    static NodeFencing of(Node node, Facts facts) {
        Fencing fencing = facts.fencing();
        List<FencingLevel> levels = fencing.levels(node.name());
        Map<FencingMethod, List<String>> devices = new LinkedHashMap<>();
        boolean custom = levels.stream().anyMatch(level -> !(level.target() instanceof FencingLevel.NodeTarget));
        for (Fencing.Step step : fencing.steps(node.name())) {
            FencingMethod method = method(step.devices(), fencing);
            boolean repeated = devices.containsKey(method);
            // All PDUs belong in one level. Other devices of one kind are alternatives.
            custom |= repeated && method != FencingMethod.PDU;
            if (!repeated || method == FencingMethod.PDU) {
                devices.merge(method, step.devices(), (some, more) -> Stream.concat(some.stream(), more.stream()).distinct().toList());
            }
        }
        if (fencing.isByWatchdog(node)) {
            devices.putIfAbsent(FencingMethod.WATCHDOG, List.of(Fencing.WATCHDOG));
        }
        return new NodeFencing(devices, levels, custom);
    }

    private static FencingMethod method(List<String> names, Fencing fencing) {
        List<FencingMethod> methods = names.stream()
                .map(name -> fencing.device(name).map(device -> FencingMethod.of(device.behaviour()))
                        .orElse(name.equals(Fencing.WATCHDOG) ? FencingMethod.WATCHDOG : FencingMethod.OTHER))
                .distinct().toList();
        return methods.size() == 1 ? methods.getFirst() : FencingMethod.OTHER;
    }

    List<String> devices(FencingMethod method) {
        return devices.getOrDefault(method, List.of());
    }

    boolean uses(String device) {
        return devices.values().stream().anyMatch(names -> names.contains(device));
    }

    /// Whether Pacemaker tries exactly these groups of devices, in this order. Without levels, only the watchdog has a fixed place.
    boolean tries(List<List<String>> steps) {
        if (!levels.isEmpty()) {
            return levels.stream().map(level -> Set.copyOf(level.devices())).toList().equals(steps.stream().map(Set::copyOf).toList());
        }
        return List.copyOf(devices.values()).equals(steps)
                && steps.stream().flatMap(List::stream).filter(name -> !name.equals(Fencing.WATCHDOG)).count() <= 1;
    }
}
