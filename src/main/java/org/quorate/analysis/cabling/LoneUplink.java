package org.quorate.analysis.cabling;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.NetworkPath;
import org.quorate.analysis.paths.Route;
import org.quorate.model.Switch;
import org.quorate.model.SwitchPairs;
import org.quorate.model.Topology;

/// The only `uplinks` entry that puts one switch behind another. The user may have meant a pair of core switches.
public record LoneUplink(Switch below, Switch core) {

    /// Returns the entry because of which a part that has failed was the only way to the clients, or to another site.
    public static Optional<LoneUplink> cutting(Topology topology, Route route, List<Part> cutBy) {
        if (cutBy.size() != 1 || cutBy.getFirst().aspect() != Part.Aspect.WHOLE) {
            return Optional.empty();
        }
        return topology.find(cutBy.getFirst().element(), Switch.class).filter(core -> core.uplinks().isEmpty())
                .flatMap(core -> to(core, topology))
                .filter(uplink -> route.flow().purpose() == Flow.Purpose.CLIENTS || uplink.leadsToOtherSite(route, topology));
    }

    private boolean leadsToOtherSite(Route route, Topology topology) {
        for (NetworkPath path : route.paths()) {
            boolean changesSite = !path.from().entrySite(topology).equals(path.to().entrySite(topology));
            if (changesSite && path.chains().stream().anyMatch(chain -> chain.contains(Part.of(below.id())))) {
                return true;
            }
        }
        return false;
    }

    private static Optional<LoneUplink> to(Switch core, Topology topology) {
        List<Switch> below = topology.all(Switch.class).filter(each -> SwitchPairs.uplinksInSite(topology, each).contains(core)).toList();
        return below.size() == 1 && below.getFirst().uplinks().size() == 1 ? Optional.of(new LoneUplink(below.getFirst(), core))
                : Optional.empty();
    }
}
