package org.quorate.advice.cure;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.Host;
import org.quorate.model.Network;
import org.quorate.model.PlaceTree;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.Switch;
import org.quorate.model.Topology;
import org.quorate.simulate.fencing.PowerSources;
import org.quorate.text.Groups;
import org.quorate.text.Ranges;

/// Connects everything that depends on one feed to a second feed, with the PDUs and power supplies that this needs.
///
/// Many switches cannot take a second supply, so the first candidate puts the two switches of a pair on different feeds instead.
final class SecondFeed implements StandardDesign {

    @Override
    public List<Candidate> against(Trouble trouble) {
        return trouble.powerLoss().map(SecondFeed::candidates).orElse(List.of());
    }

    private static List<Candidate> candidates(PowerLoss loss) {
        Trouble trouble = loss.trouble();
        List<Equipment> down = loss.down();
        PowerSources sources = loss.sources();
        Set<Set<ElementId>> feeds = down.stream().map(sources::origins).filter(origins -> origins.size() == 1).collect(Collectors.toSet());
        List<Equipment> dependent = trouble.topology().all(Equipment.class)
                .filter(each -> feeds.contains(sources.origins(each)) && (down.contains(each) || isUsed(each, trouble))).toList();
        if (dependent.isEmpty()) {
            return List.of();
        }
        List<Equipment> doubled = new ArrayList<>();
        List<Equipment> moved = new ArrayList<>();
        List<ElementId> staying = new ArrayList<>();
        for (Equipment equipment : dependent) {
            if (!(equipment instanceof Switch device) || device.supplies().size() > 1) {
                doubled.add(equipment);
                continue;
            }
            Set<ElementId> partners = partners(device, trouble.facts().topology());
            if (!Collections.disjoint(partners, staying)) {
                moved.add(device);
            } else if (!partners.isEmpty()) {
                staying.add(device.id());
            } else if (!isOnlyForManagement(device, trouble.topology())) {
                doubled.add(device);
            }
        }
        List<Candidate> candidates = new ArrayList<>();
        if (doubled.size() < dependent.size() && !(doubled.isEmpty() && moved.isEmpty())) {
            candidates.add(candidate(doubled, moved, trouble));
        }
        candidates.add(candidate(dependent, List.of(), trouble));
        return candidates;
    }

    private static Candidate candidate(List<Equipment> doubled, List<Equipment> moved, Trouble trouble) {
        List<String> names = Stream.concat(doubled.stream(), moved.stream()).map(Element::name).toList();
        String cords = moved.isEmpty() ? "" : ", with one supply in each switch of a pair";
        return new Repowering(trouble, doubled, moved).candidate("Connect %s to a second power feed%s".formatted(Ranges.of(names), cords),
                Candidate.Effort.EQUIPMENT);
    }

    /// Whether the cluster can depend on an object. A host must carry a node, a VM, storage or qnetd.
    private static boolean isUsed(Equipment equipment, Trouble trouble) {
        return !(equipment instanceof Host) || trouble.facts().nodes().on(equipment.id()).isPresent()
                || trouble.topology().elements().stream().anyMatch(each -> PlaceTree.place(each).equals(Optional.of(equipment.id())));
    }

    /// Returns the switches that give an object a second path beside this switch, for a network with the same purpose.
    private static Set<ElementId> partners(Switch device, Topology topology) {
        Set<ElementId> partners = new HashSet<>();
        for (Equipment user : topology.all(Equipment.class).toList()) {
            for (List<Port> alike : Groups.of(Ports.of(user), port -> topology.find(port.network(), Network.class).map(Network::purpose))) {
                List<ElementId> switches = alike.stream().flatMap(port -> port.through().stream()).toList();
                if (switches.contains(device.id())) {
                    partners.addAll(switches);
                }
            }
        }
        partners.remove(device.id());
        return partners;
    }

    /// BMCs and PDUs are needed only for fencing, and no node needs fencing while all keep their power.
    private static boolean isOnlyForManagement(Switch device, Topology topology) {
        return !device.networks().isEmpty() && device.networks().stream().flatMap(id -> topology.find(id, Network.class).stream())
                .allMatch(network -> network.purpose() == Network.Purpose.MANAGEMENT);
    }
}
