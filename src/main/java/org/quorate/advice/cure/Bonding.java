package org.quorate.advice.cure;

import java.util.List;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.Network;
import org.quorate.model.PhysicalElement;
import org.quorate.model.Ports;
import org.quorate.model.SharedStorage;
import org.quorate.model.Topology;
import org.quorate.text.Ranges;

/// Describes the work on the devices that second ports need. No export configures it.
final class Bonding {

    private Bonding() {
    }

    /// Adds the manual work for the ports that a candidate adds to networks on which their devices already are.
    static Candidate needed(Candidate candidate, Design before) {
        Topology after = candidate.edit().apply(before).topology();
        Candidate result = candidate;
        for (Network network : before.topology().all(Network.class).toList()) {
            List<String> devices = after.all(PhysicalElement.class).filter(device -> hasNewPort(device, network, before.topology()))
                    .map(Element::name).toList();
            if (!devices.isEmpty()) {
                result = result.needing(work(network, Ranges.all(devices), after));
            }
        }
        return result;
    }

    private static boolean hasNewPort(Element device, Network network, Topology before) {
        int earlier = before.find(device.id()).map(old -> Ports.on(old, network.id()).size()).orElse(0);
        return earlier > 0 && Ports.on(device, network.id()).size() > earlier;
    }

    private static String work(Network network, String devices, Topology topology) {
        List<String> protocols = topology.all(SharedStorage.class).filter(array -> !Ports.on(array, network.id()).isEmpty())
                .flatMap(array -> array.protocol().stream()).toList();
        boolean isForStorage = network.purpose() == Network.Purpose.STORAGE;
        if (isForStorage && protocols.stream().anyMatch("FC"::equalsIgnoreCase)) {
            return "Set up multipath over the %s ports of %s.".formatted(network.name(), devices);
        }
        boolean allowsMultipath = isForStorage && protocols.stream().anyMatch("iSCSI"::equalsIgnoreCase);
        return "Bond the %s ports of %s%s.".formatted(network.name(), devices,
                allowsMultipath ? ", or give each port an address and set up multipath" : "");
    }
}
