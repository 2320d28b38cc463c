package org.quorate.analysis;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.agents.Verb;

/// The shared disks that a node can still write to after storage fencing has succeeded.
///
/// @param devices the fence devices that report success
public record UncutDisks(List<String> devices, List<String> disks) {

    /// The first attempt that reports success and leaves the node a disk which another of its devices would cut off.
    public static Optional<UncutDisks> of(Facts facts, FencingMatrix.ByDevice row) {
        List<String> shared = facts.fencing().covering(row.node().name()).flatMap(UncutDisks::cutBy).distinct().toList();
        return row.possible().stream().filter(_ -> shared.size() > 1).flatMap(way -> {
            List<FenceDevice> devices = way.cells().stream().flatMap(cell -> facts.fencing().device(cell.device()).stream())
                    .filter(device -> device.agent() != FenceAgent.PRETENCE).toList();
            // a device without a list of disks cuts power, or finds its disks itself
            if (devices.isEmpty() || way.uses(Fencing.WATCHDOG) || devices.stream().anyMatch(device -> cutBy(device).findAny().isEmpty())) {
                return Stream.empty();
            }
            List<String> cut = devices.stream().flatMap(UncutDisks::cutBy).toList();
            return Stream.of(new UncutDisks(devices.stream().map(FenceDevice::name).toList(),
                    shared.stream().filter(disk -> !cut.contains(disk)).toList()));
        }).filter(shortfall -> !shortfall.disks().isEmpty()).findFirst();
    }

    private static Stream<String> cutBy(FenceDevice device) {
        return device.behaviour().value(Verb.DISKS).filter(_ -> device.agent() == FenceAgent.FABRIC).stream()
                .flatMap(list -> Stream.of(list.split("[,\\s]+"))).filter(disk -> !disk.isEmpty());
    }
}
