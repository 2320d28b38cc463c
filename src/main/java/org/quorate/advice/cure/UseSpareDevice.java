package org.quorate.advice.cure;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.advice.cure.Candidate.Effort;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.Fencing;
import org.quorate.analysis.nodes.Node;
import org.quorate.model.Design;
import org.quorate.simulate.fencing.FencingBuilder;
import org.quorate.text.Names;

/// A fence device that knows the node and stands in none of its levels, where it is never used, becomes a further level. Devices that
/// switch outlets become one level together, since a host runs on what is left.
///
/// Source: daemons/fenced/fenced_remote.c (`advance_topology_level`)
final class UseSpareDevice implements Cure {

    /// A node with devices that could be its next level.
    private record Spare(Node node, List<String> devices) {
    }

    @Override
    public List<Candidate> against(Trouble trouble) {
        List<Spare> spares = trouble.unfenced().stream().filter(node -> !trouble.facts().fencing().levels(node.name()).isEmpty() && FencingBuilder.hasRoom(trouble.facts(), node))
                .flatMap(node -> spare(node, trouble.facts().fencing())).toList();
        return spares.isEmpty() ? List.of() : List.of(Candidate.of("Add a fencing level for %s".formatted(Names.listed(spares.stream()
                        .map(spare -> spare.node().name() + " with " + Names.listed(spare.devices(), 3)).toList(), 3)),
                trouble.facts().fencing().device(spares.getFirst().devices().getFirst()).map(device -> device.primitive().id()), Effort.CONFIGURATION, design -> levelled(design, spares)));
    }

    private static Stream<Spare> spare(Node node, Fencing fencing) {
        List<FenceDevice> unused = fencing.covering(node.name()).filter(device -> device.reach(node.name()) == FenceDevice.Reach.YES)
                .filter(device -> fencing.levels(node.name()).stream().noneMatch(level -> level.devices().contains(device.name()))).toList();
        List<String> outlets = unused.stream().filter(device -> device.agent() == FenceAgent.OUTLET).map(FenceDevice::name).toList();
        Optional<String> other = unused.stream().filter(device -> device.agent() != FenceAgent.OUTLET).map(FenceDevice::name).findFirst();
        return other.map(name -> new Spare(node, List.of(name))).or(() -> Optional.of(new Spare(node, outlets)).filter(spare -> !outlets.isEmpty())).stream();
    }

    private static Design levelled(Design design, List<Spare> spares) {
        FencingBuilder builder = new FencingBuilder(design);
        spares.forEach(spare -> builder.addLevel(spare.node(), spare.devices()));
        return builder.build();
    }
}
