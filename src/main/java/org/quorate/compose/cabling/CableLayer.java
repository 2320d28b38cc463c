package org.quorate.compose.cabling;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.address.IpAddress;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.work.Lazy;
import org.quorate.compose.DesignOrigin;
import org.quorate.model.Design;
import org.quorate.model.DirectCable;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.ManagementController;
import org.quorate.model.Network;
import org.quorate.model.Pdu;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Adds the cables that the rows require. It removes no cable, and moves only those out of a site that has no switch.
final class CableLayer {

    private static final int NAMED = 4;

    private final CablingDraft draft;
    private final CabledDevices devices;
    private final List<CableRow> rows;
    private final boolean proposesAddresses;
    private final Lazy<SwitchChoice> switches;
    private final FreeAddresses addresses;
    private final RingLinks rings;
    private final ConnectionAddresses connections;
    private final BmcAddresses bmcAddresses;
    private final List<String> sharing = new ArrayList<>();
    private final Map<ElementId, Integer> cables = new HashMap<>();
    private final List<String> misplaced = new ArrayList<>();

    /// @param proposesAddresses whether a device that is new to a network gets a free address
    CableLayer(Design design, Facts facts, CabledDevices devices, List<CableRow> rows, boolean proposesAddresses) {
        this.proposesAddresses = proposesAddresses;
        draft = new CablingDraft(design);
        this.devices = devices;
        this.rows = rows.stream().map(row -> devices.isDirect(row.id()) ? row.withPattern(CablePattern.DIRECT) : row).toList();
        switches = new Lazy<>(() -> new SwitchChoice(draft, devices));
        addresses = new FreeAddresses(design.topology());
        rings = new RingLinks(draft, facts, devices, addresses);
        connections = new ConnectionAddresses(draft, facts, devices, addresses);
        bmcAddresses = new BmcAddresses(facts);
    }

    /// Also equips each site that has no switch like the others.
    CablingResult equipAndLay() {
        SiteCables sites = new SiteCables(draft.original(), draft);
        List<ElementId> networks = rows.stream().filter(CableRow::isWanted).map(CableRow::id).toList();
        Stream.of(devices.hosts(), devices.arrays(), devices.pdus()).flatMap(List::stream).forEach(each -> sites.equip(each, networks));
        addCables();
        sites.completeFirstSwitches();
        return result(sites.note());
    }

    CablingResult lay() {
        addCables();
        return result(Optional.empty());
    }

    private void addCables() {
        List<CableRow> wanted = rows.stream().filter(row -> row.isWanted() && (isUsed(row) || devices.isDirect(row.id()))).toList();
        wanted.forEach(this::provideNetwork);
        wanted.stream().filter(row -> row.link().isPresent()).forEach(rings::assign);
        for (CableRow row : wanted) {
            if (row.pattern() == CablePattern.DIRECT) {
                cableDirectly(row, devices.directEnds(row));
                continue;
            }
            devices.on(row, rows).forEach(device -> cable(device.id(), row));
            if (cables.containsKey(row.id())) {
                draft.markBonded(row.id());
            }
            draft.extendSiteLinks(row.id());
        }
        devices.hosts().forEach(host -> cableBmc(draft.get(host.id(), Host.class)));
        devices.pdus().forEach(pdu -> cablePdu(draft.get(pdu.id(), Pdu.class)));
        connections.assign(wanted);
        PairLinks.add(draft, devices::isFibreChannel);
    }

    private CablingResult result(Optional<String> moves) {
        List<String> added = draft.added(Switch.class).stream().map(Switch::name).toList();
        int uplinks = uplinks(draft.all(Switch.class).stream()) - uplinks(draft.original().all(Switch.class));
        List<String> notes = Stream.concat(moves.stream(), notes(added).stream()).toList();
        return new CablingResult(rings.appliedTo(draft.result()), added, cables, uplinks, draft.added(SiteLink.class).size(), notes);
    }

    /// Two switches that list each other share one cable.
    private static int uplinks(Stream<Switch> all) {
        return (int) all.flatMap(device -> device.uplinks().stream().map(other -> Set.copyOf(List.of(device.id(), other)))).distinct()
                .count();
    }

    /// No network is created without a cable.
    private boolean isUsed(CableRow row) {
        Stream<Optional<CableRow>> ofSinglePorts =
                Stream.concat(devices.hosts().stream().map(this::rowOfBmc), devices.pdus().stream().map(this::rowOfPdu));
        return !devices.on(row, rows).isEmpty() || ofSinglePorts.anyMatch(Optional.of(row)::equals);
    }

    /// An existing network keeps everything but a missing subnet.
    private void provideNetwork(CableRow row) {
        draft.put(draft.original().find(row.id(), Network.class)
                .map(old -> new Network(old.id(), old.name(), old.purpose(), old.subnet().or(row.network()::subnet), old.bonded(),
                        old.openPorts()))
                .orElse(row.network()));
    }

    private void cable(ElementId id, CableRow row) {
        int wanted = row.purpose() == Network.Purpose.MANAGEMENT ? 1 : row.switches();
        Element device = draft.get(id, Element.class);
        boolean isNewToNetwork = Ports.on(device, row.id()).isEmpty();
        int before = cables.getOrDefault(row.id(), 0);
        while (CablingDraft.switchesOn(device, row.id()).size() < wanted || hasOpenPort(device, row)) {
            device = PortEdits.plugged(device, row.id(), Optional.of(connect(row, device, leastUsed(row, device, wanted))));
        }
        if (cables.getOrDefault(row.id(), 0) > before) {
            draft.put(addressed(device, row, isNewToNetwork && proposesAddresses));
        }
    }

    private void cableDirectly(CableRow row, List<Host> ends) {
        for (Host end : ends) {
            Host peer = ends.get(1 - ends.indexOf(end));
            Element cabled = PortEdits.plugged(draft.get(end.id(), Host.class), row.id(), Optional.of(peer.id()));
            draft.put(addressed(cabled, row, Ports.on(end, row.id()).isEmpty() && proposesAddresses));
            cables.put(row.id(), 1);
        }
    }

    private static boolean hasOpenPort(Element device, CableRow row) {
        return Ports.on(device, row.id()).stream().anyMatch(port -> port.through().isEmpty());
    }

    /// Returns the index of the switch to which a device has the fewest cables.
    private int leastUsed(CableRow row, Element device, int wanted) {
        List<Optional<ElementId>> used = Ports.on(device, row.id()).stream().map(Port::through).toList();
        int first = Collections.frequency(used, Optional.of(switches.get().get(row, device, 0)));
        return wanted > 1 && first > 0 && Collections.frequency(used, Optional.of(switches.get().get(row, device, 1))) < first ? 1 : 0;
    }

    private ElementId connect(CableRow row, Element device, int index) {
        ElementId through = switches.get().get(row, device, index);
        switches.get().count(through, row.id(), DevicePlace.of(draft.original(), device));
        cables.merge(row.id(), 1, Integer::sum);
        return through;
    }

    /// The first port of a bond has the address: that of its node, or else a free one if the device is new to the network.
    private Element addressed(Element device, CableRow row, boolean isNewToNetwork) {
        List<Port> own = Ports.on(device, row.id());
        if (own.stream().anyMatch(port -> port.address().isPresent())) {
            return device;
        }
        List<String> others = Ports.of(device).stream().flatMap(port -> port.address().stream()).toList();
        Optional<String> ofNode = rings.addressOf(device.id(), row).or(() -> devices.remoteAddress(device.id()).filter(row::contains));
        Optional<String> address = ofNode.isPresent() || !isNewToNetwork ? ofNode.filter(each -> IpAddress.parse(each).isPresent())
                : addresses.take(row, others);
        Part first = Part.port(device.id(), Ports.of(device).indexOf(own.getFirst()) + 1);
        return PortEdits.with(device, first, Optional.of(new Port(row.id(), own.getFirst().through(), address)));
    }

    private Optional<CableRow> rowOfBmc(Host host) {
        return CabledDevices.rowOf(host.bmcPort(), host.controller().flatMap(ManagementController::address), rows);
    }

    private Optional<CableRow> rowOfPdu(Pdu pdu) {
        return CabledDevices.rowOf(pdu.port(), pdu.address(), rows);
    }

    private void cableBmc(Host host) {
        if (host.portSharedWithBmc().isPresent()) {
            return;
        }
        Optional<CableRow> row = rowOfBmc(host);
        Optional<Host> connected = row.filter(each -> each.isWanted() && each.pattern() == CablePattern.HOST_PORT)
                .flatMap(each -> sharingPort(host, each))
                .or(() -> singleCable(host, host.bmcPort(), row, 0, "the BMC of " + host.name())
                        .map(port -> (Host) PortEdits.with(host, Part.controller(host.id()), Optional.of(port))));
        connected.ifPresent(each -> draft.put(withBmcAddress(each, row.orElseThrow())));
    }

    /// Shares the last cabled Ethernet port, because the first one usually carries Corosync link 0.
    private Optional<Host> sharingPort(Host host, CableRow row) {
        if (host.bmcPort().flatMap(Port::through).isPresent()) {
            return Optional.empty();
        }
        for (int number = host.ports().size(); number > 0; number--) {
            Port port = host.ports().get(number - 1);
            if (port.through().isPresent() && !DirectCable.isIn(draft.original(), port)
                    && draft.get(port.network(), Network.class).purpose() != Network.Purpose.STORAGE) {
                draft.carry(port.through().get(), row.id());
                sharing.add(host.name());
                Port vlan = new Port(row.id(), Optional.empty(), host.bmcPort().flatMap(Port::address));
                Host connected = (Host) PortEdits.with(host, Part.controller(host.id()), Optional.of(vlan));
                Optional<Integer> shared = Optional.of(number);
                return Optional.of(connected.withController(connected.controller().map(bmc -> bmc.withSharedPort(shared))));
            }
        }
        return Optional.empty();
    }

    /// In an imported cluster the address stays unknown, because a fence device with a guessed address can power off another host.
    private Host withBmcAddress(Host host, CableRow row) {
        if (DesignOrigin.isImported(draft.original()) || bmcAddresses.of(host).isPresent()) {
            return host;
        }
        List<String> others = host.ports().stream().flatMap(port -> port.address().stream()).toList();
        return addresses.take(row, others).map(address -> BmcAddresses.with(host, address)).orElse(host);
    }

    private boolean assumesRouteToBmcs() {
        List<Host> hosts = devices.hosts().stream().map(host -> draft.get(host.id(), Host.class)).toList();
        List<Port> bmcs = hosts.stream().flatMap(host -> host.bmcPort().stream()).toList();
        List<ElementId> reached = hosts.stream().flatMap(host -> host.ports().stream()).map(Port::network).distinct().toList();
        return bmcs.stream().anyMatch(bmc -> !reached.contains(bmc.network()));
    }

    private void cablePdu(Pdu pdu) {
        int index =
                rowOfPdu(pdu).filter(row -> row.pattern() == CablePattern.TWO_SWITCHES && !devices.hosts().isEmpty()).isPresent() ? 1 : 0;
        singleCable(pdu, pdu.port(), rowOfPdu(pdu), index, pdu.name()).ifPresent(port -> draft.put(pdu.withPort(Optional.of(port))));
    }

    private Optional<Port> singleCable(Element device, Optional<Port> old, Optional<CableRow> row, int index, String name) {
        if (row.isEmpty() && CabledDevices.first(rows, Network.Purpose.MANAGEMENT).isPresent()) {
            misplaced.add(name);
        }
        return row.filter(each -> each.isWanted() && old.flatMap(Port::through).isEmpty())
                .map(each -> new Port(each.id(), Optional.of(connect(each, device, index)), old.flatMap(Port::address)));
    }

    private List<String> notes(List<String> newSwitches) {
        List<String> notes = new ArrayList<>();
        if (!newSwitches.isEmpty()) {
            notes.add("New %s: %s.".formatted(Count.form(newSwitches.size(), "switch", "switches"), Names.listed(newSwitches, 2 * NAMED)));
        }
        List<String> extended = new ArrayList<>();
        draft.original().all(Switch.class).filter(old -> !old.networks().equals(draft.get(old.id(), Switch.class).networks()))
                .forEach(old -> extended.add(old.name()));
        draft.original().all(SiteLink.class).filter(old -> !old.equals(draft.get(old.id(), SiteLink.class)))
                .forEach(old -> extended.add(old.name()));
        if (!extended.isEmpty()) {
            notes.add("Adds networks to %s.".formatted(Names.listed(extended, NAMED)));
        }
        if (!sharing.isEmpty()) {
            notes.add("The BMC shares a port of its host, and fails with that port: %s.".formatted(Names.listed(sharing, NAMED)));
        }
        notes.addAll(rings.notes());
        if (addresses.assigned() > 0) {
            notes.add("Assigns %s.".formatted(Count.of(addresses.assigned(), "free IP address", "free IP addresses")));
        }
        connections.note().ifPresent(notes::add);
        if (assumesRouteToBmcs()) {
            notes.add("The nodes are assumed to reach the BMCs through a router.");
        }
        if (!misplaced.isEmpty()) {
            notes.add("Not cabled, because no subnet contains the address: %s.".formatted(Names.listed(misplaced, NAMED)));
        }
        return notes;
    }
}
