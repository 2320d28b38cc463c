package org.quorate.compose.cabling;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.address.Subnet;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.interfaces.PortBond;
import org.quorate.analysis.paths.Links;
import org.quorate.compose.Fresh;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Host;
import org.quorate.model.Machine;
import org.quorate.model.ManagementController;
import org.quorate.model.Network;
import org.quorate.model.Pdu;
import org.quorate.model.Port;
import org.quorate.model.Ports;
import org.quorate.model.Switch;
import org.quorate.model.SwitchPairs;
import org.quorate.model.Topology;

/// Proposes a row for each network of a design, and for each usual network that the design lacks.
final class RowProposal {

    private static final int USUAL_RINGS = 2;

    private final Topology topology;
    private final Facts facts;
    private final CabledDevices devices;
    private final KnownAddresses known;
    private final Fresh fresh;
    private final List<CableRow> rows = new ArrayList<>();
    /// A design that has cables gets further networks only on request, or for devices that would otherwise get no cable.
    private final boolean isUncabled;
    private final Optional<Network> spareRing;

    private RowProposal(Design design, Facts facts, CabledDevices devices) {
        topology = design.topology();
        this.facts = facts;
        this.devices = devices;
        known = new KnownAddresses(topology, facts);
        fresh = new Fresh(design, Design.EMPTY);
        isUncabled = ports().allMatch(port -> topology.find(port.through(), Switch.class).isEmpty());
        spareRing = SpareRings.secondLink(topology, facts);
    }

    static List<CableRow> of(Design design, Facts facts, CabledDevices devices) {
        RowProposal proposal = new RowProposal(design, facts, devices);
        proposal.addRings();
        proposal.addOthers();
        proposal.addSubnets();
        return proposal.rows.stream().map(proposal::unlessIdle).map(proposal::withPattern).toList();
    }

    private Stream<Port> ports() {
        return topology.elements().stream().flatMap(element -> Ports.all(element).stream());
    }

    private void addRings() {
        Links links = Links.of(facts);
        int count = Math.max(links.count(), Math.min(USUAL_RINGS, links.most()));
        for (int link = 0; link < count; link++) {
            Optional<Network> existing = link == 1 && spareRing.isPresent() ? spareRing : networkOfLink(link);
            boolean isWanted = link < Math.max(1, links.count()) || (isUncabled && wantsSecondRing()) || spareRing.isPresent();
            Network network = existing.isPresent() ? existing.get() : newNetwork("ring" + link, Network.Purpose.CLUSTER);
            if (!hasRow(network)) {
                add(network, OptionalInt.of(link), isWanted);
            }
        }
    }

    /// DLM cannot use several links without further settings.
    private boolean wantsSecondRing() {
        return facts.primitives(AgentTrait.LOCK_MANAGER).findAny().isEmpty()
                && facts.nodes().clusterNodes().stream().allMatch(node -> devices.includes(node.machine()));
    }

    /// Returns the specified network, else that of the link's addresses, else an unused cluster network that they can be on.
    private Optional<Network> networkOfLink(int link) {
        List<String> addresses = known.onLink(link);
        List<ElementId> assigned = topology.cluster().corosync().links().stream().flatMap(each -> each.network().stream()).toList();
        List<Network> free = topology.all(Network.class).filter(network -> !hasRow(network) && !assigned.contains(network.id()))
                .filter(network -> addresses.stream().noneMatch(row(network, OptionalInt.empty(), true)::excludes)).toList();
        Optional<Network> byAddress = free.stream().filter(network -> addresses.stream().anyMatch(each -> has(network, each))).findFirst();
        return topology.find(Links.of(facts).network(link), Network.class).or(() -> byAddress)
                .or(() -> free.stream().filter(network -> network.purpose() == Network.Purpose.CLUSTER).findFirst());
    }

    private boolean has(Network network, String address) {
        return row(network, OptionalInt.empty(), true).contains(address)
                || ports().anyMatch(port -> port.network().equals(network.id()) && port.address().equals(Optional.of(address)));
    }

    private void addOthers() {
        addExisting(Network.Purpose.CLUSTER);
        addUsual(Network.Purpose.SERVICE, "clients", isUncabled || devices.hasBareOutsider());
        boolean needsOwnNetwork = isUncabled || CabledDevices.first(rows, Network.Purpose.SERVICE).isEmpty();
        addUsual(Network.Purpose.STORAGE, "storage",
                needsOwnNetwork && devices.arrays().stream().anyMatch(array -> array.ports().isEmpty()));
        addUsual(Network.Purpose.MANAGEMENT, "management",
                isUncabled || devices.hosts().stream().anyMatch(host -> host.controller().isPresent() && host.bmcPort().isEmpty()));
    }

    private void addExisting(Network.Purpose purpose) {
        topology.all(Network.class).filter(network -> network.purpose() == purpose && !hasRow(network))
                .forEach(network -> add(network, OptionalInt.empty(), true));
    }

    private void addUsual(Network.Purpose purpose, String name, boolean isNeeded) {
        addExisting(purpose);
        if (rows.stream().noneMatch(row -> row.purpose() == purpose && !(isNeeded && devices.isDirect(row.id())))) {
            add(newNetwork(name, purpose), OptionalInt.empty(), isNeeded);
        }
    }

    private Network newNetwork(String wanted, Network.Purpose purpose) {
        String name = fresh.wanted(wanted);
        return new Network(fresh.id(Network.class, name), name, purpose, Optional.empty(), false);
    }

    private boolean hasRow(Network network) {
        return rows.stream().anyMatch(row -> row.id().equals(network.id()));
    }

    private void add(Network network, OptionalInt link, boolean isWanted) {
        rows.add(row(network, link, isWanted));
    }

    private static CableRow row(Network network, OptionalInt link, boolean isWanted) {
        return new CableRow(network, link, isWanted, CablePattern.ONE_SWITCH, false);
    }

    /// Subnets that follow from addresses come first, so that no unused subnet takes their place.
    private void addSubnets() {
        SubnetChoice subnets = new SubnetChoice(topology);
        Set<ElementId> withoutAddresses = new HashSet<>();
        rows.replaceAll(row -> {
            boolean needsAddresses = spareRing.equals(Optional.of(row.network()));
            if (row.network().subnet().isPresent() || (isCabled(row) && !needsAddresses) || devices.isFibreChannel(row.network())) {
                return row;
            }
            List<String> addresses = new ArrayList<>(known.on(row));
            if (row.purpose() == Network.Purpose.SERVICE) {
                addresses.addAll(subnets.outside(known.ofServices()));
            } else if (row.purpose() == Network.Purpose.MANAGEMENT) {
                addresses.addAll(subnets.outside(known.ofManagement()));
            }
            if (addresses.isEmpty() && !(row.link().isPresent() && known.bindsToNetwork())) {
                withoutAddresses.add(row.id());
            }
            return row.withSubnet(subnets.around(addresses).map(Subnet::toString));
        });
        int count = (int) topology.all(Machine.class).count();
        rows.replaceAll(row -> withoutAddresses.contains(row.id())
                ? row.withSubnet(subnets.unused(usualNumber(row), count).map(Subnet::toString)) : row);
    }

    private static int usualNumber(CableRow row) {
        return switch (row.purpose()) {
            case CLUSTER -> row.link().orElse(0);
            case SERVICE -> 2;
            case STORAGE -> 3;
            case MANAGEMENT -> 9;
        };
    }

    private boolean isCabled(CableRow row) {
        return ports().anyMatch(port -> port.network().equals(row.id()) && port.through().isPresent());
    }

    /// If the BMCs are on other networks, a PDU that has no address is no reason for a management network and its switch.
    private CableRow unlessIdle(CableRow row) {
        if (row.purpose() != Network.Purpose.MANAGEMENT || topology.find(row.id()).isPresent() || devices.hosts().isEmpty()) {
            return row;
        }
        Stream<Optional<CableRow>> ofBmcs = devices.hosts().stream()
                .map(host -> CabledDevices.rowOf(host.bmcPort(), host.controller().flatMap(ManagementController::address), rows));
        boolean isUsed = ofBmcs.anyMatch(Optional.of(row)::equals) || known.ofManagement().stream().anyMatch(row::contains);
        return row.withWanted(row.isWanted() && isUsed);
    }

    /// A network that has cables keeps their pattern.
    private CableRow withPattern(CableRow row) {
        if (devices.isDirect(row.id())) {
            return row.withPattern(CablePattern.DIRECT);
        }
        boolean hasBonds = topology.all(Host.class).anyMatch(host -> PortBond.of(host, row.network()).hasSeveralPorts());
        boolean isRedundant = row.purpose() == Network.Purpose.MANAGEMENT ? separatesPdus(row)
                : hasBonds || (!isCabled(row) && (row.network().bonded() || needsBonds(row)));
        if (row.purpose() == Network.Purpose.MANAGEMENT
                && topology.all(Host.class).anyMatch(host -> host.portSharedWithBmc().isPresent())) {
            return row.withPattern(CablePattern.HOST_PORT);
        }
        if (isInEachRack(row)) {
            return new CableRow(row.network(), row.link(), row.isWanted(), CablePattern.TOP_OF_RACK, hasBonds);
        }
        CablePattern pattern = isRedundant ? CablePattern.TWO_SWITCHES : CablePattern.ONE_SWITCH;
        return new CableRow(row.network(), row.link(), row.isWanted(), pattern, isRedundant && row.purpose() != Network.Purpose.MANAGEMENT);
    }

    /// A ring needs no bond if another ring replaces it and no service uses it.
    private boolean needsBonds(CableRow row) {
        long rings = rows.stream().filter(each -> each.isWanted() && each.link().isPresent()).count();
        return row.purpose() != Network.Purpose.CLUSTER || (rings < 2 && row.isWanted())
                || known.ofServices().stream().anyMatch(row::contains);
    }

    /// PDUs that fence are the fallback for BMCs, and should not share their switch.
    private boolean separatesPdus(CableRow row) {
        if (!isCabled(row)) {
            return devices.pdus().stream().anyMatch(pdu -> pdu.address().isPresent());
        }
        Set<ElementId> ofBmcs = topology.all(Host.class).flatMap(host -> host.controller().flatMap(ManagementController::port).stream())
                .flatMap(port -> port.through().stream()).collect(Collectors.toSet());
        return topology.all(Pdu.class).flatMap(pdu -> CablingDraft.switchesOn(pdu, row.id()).stream()).anyMatch(id -> !ofBmcs.contains(id));
    }

    /// Whether every host uses switches in its own rack, and a site has several such racks or the switches have uplinks.
    private boolean isInEachRack(CableRow row) {
        Set<DevicePlace> racks = new HashSet<>();
        boolean hasUplinks = false;
        for (Host host : topology.all(Host.class).toList()) {
            DevicePlace place = DevicePlace.of(topology, host);
            List<Switch> used = Ports.all(host).stream().filter(port -> port.network().equals(row.id()))
                    .flatMap(port -> topology.find(port.through(), Switch.class).stream()).toList();
            if (place.rack().isEmpty() || used.isEmpty()) {
                continue;
            }
            if (used.stream().anyMatch(device -> !device.place().equals(place.rack()))) {
                return false;
            }
            racks.add(place);
            hasUplinks |= used.stream().anyMatch(device -> !SwitchPairs.uplinks(topology, device).isEmpty());
        }
        return hasUplinks || racks.size() > racks.stream().map(DevicePlace::site).distinct().count();
    }
}
