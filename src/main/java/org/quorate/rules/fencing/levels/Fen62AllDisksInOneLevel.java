package org.quorate.rules.fencing.levels;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.agents.Verb;
import org.quorate.analysis.Facts;
import org.quorate.analysis.FenceAgent;
import org.quorate.analysis.FenceDevice;
import org.quorate.analysis.Fencing;
import org.quorate.analysis.FencingMatrix;
import org.quorate.analysis.Node;
import org.quorate.rules.Problem;
import org.quorate.rules.Rule;
import org.quorate.text.Names;

/// Finds storage fencing that succeeds after cutting off only some of the shared disks.
final class Fen62AllDisksInOneLevel implements Rule {

    @Override
    public String id() {
        return "FEN-62";
    }

    private record Shortfall(List<String> devices, List<String> disks) {
    }

    @Override
    public Stream<Problem> check(Facts facts) {
        Map<Shortfall, List<Node>> nodes = new LinkedHashMap<>();
        facts.fencingMatrix().byDevice().filter(FencingMatrix.ByDevice::enabled).forEach(row -> shortfall(facts, row)
                .ifPresent(shortfall -> nodes.computeIfAbsent(shortfall, _ -> new ArrayList<>()).add(row.node())));
        return nodes.entrySet().stream().map(entry -> problem(facts, entry.getKey(), entry.getValue()));
    }

    /// The first attempt that reports success and leaves the node a disk which another of its devices would cut off.
    private static Optional<Shortfall> shortfall(Facts facts, FencingMatrix.ByDevice row) {
        List<String> shared = facts.fencing().covering(row.node().name()).flatMap(Fen62AllDisksInOneLevel::disks).distinct().toList();
        return row.possible().stream().filter(_ -> shared.size() > 1).flatMap(way -> {
            List<FenceDevice> devices = way.cells().stream().flatMap(cell -> facts.fencing().device(cell.device()).stream())
                    .filter(device -> device.agent() != FenceAgent.PRETENCE).toList();
            // a device without a list of disks cuts power, or finds its disks itself
            if (devices.isEmpty() || way.uses(Fencing.WATCHDOG) || devices.stream().anyMatch(device -> disks(device).findAny().isEmpty())) {
                return Stream.empty();
            }
            List<String> cut = devices.stream().flatMap(Fen62AllDisksInOneLevel::disks).toList();
            return Stream.of(new Shortfall(devices.stream().map(FenceDevice::name).toList(),
                    shared.stream().filter(disk -> !cut.contains(disk)).toList()));
        }).filter(shortfall -> !shortfall.disks().isEmpty()).findFirst();
    }

    private static Stream<String> disks(FenceDevice device) {
        return device.behaviour().value(Verb.DISKS).filter(_ -> device.agent() == FenceAgent.FABRIC).stream()
                .flatMap(list -> Stream.of(list.split("[,\\s]+"))).filter(disk -> !disk.isEmpty());
    }

    private static Problem problem(Facts facts, Shortfall shortfall, List<Node> nodes) {
        return Problem
                .of("%s can still write to %s after fencing by %s.".formatted(Names.listed(nodes.stream().map(Node::name).toList(), 3),
                        Names.listed(shortfall.disks(), 3), Names.listed(shortfall.devices())),
                        shortfall.devices().stream().flatMap(name -> facts.fencing().device(name).stream())
                                .map(device -> device.primitive().id()).toList())
                .because("The first device or fencing level that succeeds ends the fencing.");
    }
}
