package org.quorate.analysis.paths;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Flow;
import org.quorate.analysis.Part;
import org.quorate.model.Switch;
import org.quorate.model.SwitchPairs;
import org.quorate.model.Topology;

/// The only `uplinks` entry that puts one switch behind another. The user may have meant a pair of core switches.
public record LoneUplink(Switch below, Switch core) {

    /// Returns the entry because of which a part that has failed was the only way to the clients.
    public static Optional<LoneUplink> cutting(Topology topology, Flow flow, List<Part> cutBy) {
        if (flow.purpose() != Flow.Purpose.CLIENTS || cutBy.size() != 1 || cutBy.getFirst().aspect() != Part.Aspect.WHOLE) {
            return Optional.empty();
        }
        return topology.find(cutBy.getFirst().element(), Switch.class).filter(core -> core.uplinks().isEmpty())
                .flatMap(core -> to(core, topology));
    }

    private static Optional<LoneUplink> to(Switch core, Topology topology) {
        List<Switch> below = topology.all(Switch.class).filter(each -> SwitchPairs.uplinksInSite(topology, each).contains(core)).toList();
        return below.size() == 1 && below.getFirst().uplinks().size() == 1 ? Optional.of(new LoneUplink(below.getFirst(), core))
                : Optional.empty();
    }
}
