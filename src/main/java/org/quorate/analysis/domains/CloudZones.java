package org.quorate.analysis.domains;

import java.util.Optional;
import java.util.function.Predicate;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.hardware.Platform;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.unknown.Gap;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Rack;
import org.quorate.model.VirtualMachine;

/// Identifies the sites that are availability zones, and states what predictions assume about their loss.
public final class CloudZones {

    private CloudZones() {
    }

    public static boolean isZone(Facts facts, ElementId site) {
        return facts.topology().all(VirtualMachine.class).anyMatch(vm -> vm.isInZone() && vm.zone().equals(Optional.of(site)));
    }

    /// Returns whether a VM can be dropped on a site. In a site with racks or hosts, such a drop has missed its host.
    public static boolean acceptsVms(Facts facts, ElementId site) {
        return isZone(facts, site) || (facts.topology().all(Rack.class).map(Rack::site).noneMatch(Optional.of(site)::equals)
                && facts.topology().all(Host.class).map(Host::place).noneMatch(Optional.of(site)::equals));
    }

    /// Returns the assumption under which a device fences a node whose zone is down.
    ///
    /// @return empty if the device uses no cloud, or the node is in no zone that is down
    public static Optional<Gap> assumption(Facts facts, FenceDevice device, Node target, Predicate<Part> isDown) {
        return Platform.of(device.behaviour()).filter(_ -> target.machine().flatMap(FailureDomains.of(facts)::site)
                .filter(zone -> isDown.test(Part.of(zone.element()))).isPresent())
                .map(cloud -> Gap.ofValue(cloud.api().element().value(), "confirms fencing in a zone that is down",
                        ("It is unknown whether %s confirms the fencing of a VM whose zone is down: assuming that it does. "
                                + "To see the other case, also fail %s").formatted(cloud.title(), cloud.api().element())));
    }
}
