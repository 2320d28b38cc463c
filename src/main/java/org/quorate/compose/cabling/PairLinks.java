package org.quorate.compose.cabling;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.quorate.model.ElementId;
import org.quorate.model.Network;
import org.quorate.model.PhysicalElement;
import org.quorate.model.Switch;
import org.quorate.model.SwitchPairs;
import org.quorate.model.Topology;

/// Links the two switches of a new bond, because a bond that fails over must still reach the devices on the other switch.
final class PairLinks {

    private PairLinks() {
    }

    /// Leaves out switches that had a bond before, or that are joined through their uplinks.
    ///
    /// @param isFibreChannel whether a network has separate fabrics instead of bonds
    static void add(CablingDraft draft, Predicate<Network> isFibreChannel) {
        Topology cabled = draft.result().topology();
        List<Network> ethernet = cabled.all(Network.class).filter(isFibreChannel.negate()).toList();
        Set<SwitchPair> pairs = bondedPairs(cabled, ethernet);
        pairs.removeAll(bondedPairs(draft.original(), ethernet));
        for (SwitchPair pair : pairs) {
            Switch one = draft.get(pair.first(), Switch.class);
            Switch other = draft.get(pair.second(), Switch.class);
            if (SwitchPairs.uplinksInSite(cabled, one).isEmpty() && SwitchPairs.uplinksInSite(cabled, other).isEmpty()
                    && !SwitchPairs.areApart(cabled, one, other)) {
                draft.put(Uplinks.with(one, other.id()));
                draft.put(Uplinks.with(other, one.id()));
            }
        }
    }

    private static Set<SwitchPair> bondedPairs(Topology topology, List<Network> networks) {
        Set<SwitchPair> pairs = new LinkedHashSet<>();
        for (PhysicalElement device : topology.all(PhysicalElement.class).toList()) {
            for (Network network : networks) {
                List<ElementId> switches = CablingDraft.switchesOn(device, network.id()).stream()
                        .filter(id -> topology.find(id, Switch.class).isPresent()).sorted().toList();
                for (int i = 0; i < switches.size(); i++) {
                    for (ElementId other : switches.subList(i + 1, switches.size())) {
                        pairs.add(new SwitchPair(switches.get(i), other));
                    }
                }
            }
        }
        return pairs;
    }
}
