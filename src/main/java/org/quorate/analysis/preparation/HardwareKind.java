package org.quorate.analysis.preparation;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import org.quorate.analysis.Facts;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.model.Element;
import org.quorate.model.Equipment;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.ManagementController;
import org.quorate.model.Pdu;
import org.quorate.model.Ports;
import org.quorate.model.PowerFeed;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Rack;
import org.quorate.model.SharedStorage;
import org.quorate.model.Site;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.model.Topology;
import org.quorate.text.Count;

/// Something that has to be bought or installed for a design.
public enum HardwareKind {
    SITE("site", "sites", Site.class),
    RACK("rack", "racks", Rack.class),
    HOST("host", "hosts", Host.class),
    ARRAY("array", "arrays", SharedStorage.class),
    SWITCH("switch", "switches", Switch.class),
    SITE_LINK("site link", "site links", SiteLink.class),
    GATEWAY("gateway", "gateways", topology -> topology.all(Site.class).filter(site -> site.gateway().orElse(false)).count()),
    POWER_FEED("power feed", "power feeds", PowerFeed.class),
    PDU("PDU", "PDUs", Pdu.class),
    PORT("port", "ports", topology -> topology.all(Equipment.class).mapToLong(each -> Ports.of(each).size()).sum()),
    UPLINK("uplink", "uplinks", HardwareKind::uplinks),
    POWER_CONNECTION("power connection", "power connections", HardwareKind::powerConnections),
    BMC("BMC", "BMCs", topology -> topology.all(Host.class).filter(host -> host.controller().isPresent()).count()),
    WATCHDOG("watchdog", "watchdogs", topology -> topology.all(Host.class).filter(host -> host.watchdog().isPresent()).count()),
    QNETD_HOST("qnetd host", "qnetd hosts", topology -> hasSeparateQnetd(topology) ? 1 : 0);

    private final String one;
    private final String many;
    private final Optional<Class<? extends Element>> type;
    @SuppressWarnings("ImmutableEnumChecker")
    private final ToLongFunction<Topology> counter;

    HardwareKind(String one, String many, Class<? extends Element> type) {
        this.one = one;
        this.many = many;
        this.type = Optional.of(type);
        counter = topology -> topology.all(type).count();
    }

    HardwareKind(String one, String many, ToLongFunction<Topology> counter) {
        this.one = one;
        this.many = many;
        this.type = Optional.empty();
        this.counter = counter;
    }

    public long count(Topology topology) {
        return counter.applyAsLong(topology);
    }

    /// Returns the objects of this kind. Ports and other parts of objects are only counted.
    public List<Element> objects(Topology topology) {
        return type.stream().<Element>flatMap(topology::all).toList();
    }

    /// `switches`
    public String many() {
        return many;
    }

    /// `1 switch`, `3 switches`
    public String counted(long count) {
        return Count.of(count, one, many);
    }

    /// Two switches that list each other have one cable.
    private static long uplinks(Topology topology) {
        return topology.all(Switch.class).flatMap(each -> each.uplinks().stream().map(other -> Set.copyOf(List.of(each.id(), other))))
                .distinct().count();
    }

    private static long powerConnections(Topology topology) {
        return topology.all(Equipment.class).mapToLong(each -> each.supplies().size()).sum()
                + topology.all(Host.class).filter(host -> host.controller().flatMap(ManagementController::power).isPresent()).count();
    }

    /// Whether a design has a qnetd host that is not one of its machines. Such a host can be moved.
    private static boolean hasSeparateQnetd(Topology topology) {
        return topology.all(QuorumDevice.class).map(device -> Endpoints.of(Facts.withoutFixes(topology, Optional.empty())).place(device))
                .anyMatch(place -> topology.find(place, Machine.class).isEmpty());
    }
}
