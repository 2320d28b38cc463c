package org.quorate.advice.cure;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.quorate.advice.cure.Candidate.Effort;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.availability.FenceDelays;
import org.quorate.analysis.nodes.Node;
import org.quorate.fencing.DeviceDelays;
import org.quorate.simulate.fencing.FenceRace;
import org.quorate.text.Names;

/// Of two nodes that fence each other, who shoots at the one that matters more has to wait, so that this one survives.
///
/// Source: Pacemaker Explained, Fencing, `pcmk_delay_base` (with `node:delay` pairs since 2.1.2)
final class DelayFencing implements Cure {

    @Override
    public List<Candidate> against(Trouble trouble) {
        if (!FenceDelays.of(trouble.facts()).isRace()) {
            return List.of();
        }
        FenceRace race = new FenceRace(trouble.facts());
        return !race.canChooseWinner() ? List.of() : trouble.facts().nodes().clusterNodes().stream().sorted(Comparator.comparing(node -> -load(node, trouble)))
                .map(node -> delaying(node, race)).toList();
    }

    /// how much runs on a node before anything happens
    private static long load(Node node, Trouble trouble) {
        return trouble.outcomes().getFirst().fates().stream().filter(fate -> fate.from().equals(Optional.of(node.name()))).count();
    }

    private static Candidate delaying(Node survivor, FenceRace race) {
        List<FenceDevice> devices = race.devices(survivor);
        return Candidate.of("Set pcmk_delay_base=%s on %s, so that %s wins a fence race".formatted(DeviceDelays.LEAD,
                        Names.listed(devices.stream().map(FenceDevice::name).toList(), 3), survivor.name()),
                devices.stream().map(device -> device.primitive().id()).findFirst(), Effort.OPTION, race.wonBy(survivor)::apply);
    }
}
