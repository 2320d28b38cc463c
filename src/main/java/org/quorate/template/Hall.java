package org.quorate.template;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.fencing.DeviceLogin;
import org.quorate.fencing.FenceDevices;
import org.quorate.model.ClusterNode;
import org.quorate.model.ElementId;
import org.quorate.model.Foreign;
import org.quorate.model.Host;
import org.quorate.model.ManagementController;
import org.quorate.model.Network;
import org.quorate.model.Pdu;
import org.quorate.model.Port;
import org.quorate.model.PowerFeed;
import org.quorate.model.PowerSupply;
import org.quorate.model.Rack;
import org.quorate.model.SharedStorage;
import org.quorate.model.Site;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;

/// A machine room of a draft: a site with two feeds, a switch for each ring, two for management, and racks with two PDUs
/// each, one on either feed. Hosts have two supplies, a management controller, a watchdog.
final class Hall {

    /// what all halls of a design share
    record Networks(ElementId ring0, ElementId ring1, ElementId management, Optional<ElementId> service,
            Optional<ElementId> storage) {

        static Networks in(Draft draft) {
            return new Networks(add(draft, "ring0", Network.Purpose.CLUSTER, "10.0.0.0/24"), add(draft, "ring1", Network.Purpose.CLUSTER, "10.0.1.0/24"),
                    add(draft, "management", Network.Purpose.MANAGEMENT, "10.0.9.0/24"), Optional.empty(), Optional.empty());
        }

        /// Also creates a network for clients, remote connections and storage. Each host has a bond to both cluster switches for it.
        static Networks withService(Draft draft) {
            Networks basic = in(draft);
            Network service = new Network(ElementId.of("service"), "service", Network.Purpose.SERVICE, Optional.of("10.0.2.0/24"), true);
            return new Networks(basic.ring0, basic.ring1, basic.management, Optional.of(draft.add(service)), Optional.empty());
        }

        /// Also creates a network for storage alone. Each host has a cable to both cluster switches for it.
        static Networks withStorage(Draft draft) {
            Networks basic = in(draft);
            Network storage = new Network(ElementId.of("storage"), "storage", Network.Purpose.STORAGE, Optional.of("10.0.2.0/24"), true);
            return new Networks(basic.ring0, basic.ring1, basic.management, Optional.empty(), Optional.of(draft.add(storage)));
        }

        /// Returns the network that hosts and arrays reach through both cluster switches.
        private Optional<ElementId> bonded() {
            return service.or(() -> storage);
        }

        /// Returns an address on the service network, or else on the first ring.
        String serviceAddress(int number) {
            return (service.isPresent() ? "10.0.2." : "10.0.0.") + number;
        }

        private List<ElementId> sharingSwitchWith(ElementId network) {
            return Stream.concat(Stream.of(network), bonded().filter(_ -> rings().contains(network)).stream()).toList();
        }

        private static ElementId add(Draft draft, String name, Network.Purpose purpose, String subnet) {
            return draft.add(new Network(ElementId.of(name), name, purpose, Optional.of(subnet), false));
        }

        List<ElementId> rings() {
            return List.of(ring0, ring1);
        }
    }

    private record PduPair(String a, String b) {
    }

    private final Draft draft;
    private final Networks networks;
    private final String suffix;
    private final ElementId site;
    private final ElementId feedA;
    private final ElementId feedB;
    private final ElementId switch0;
    private final ElementId switch1;
    private final ElementId controllers;
    private final ElementId pdus;
    private final Map<String, PduPair> racks = new LinkedHashMap<>();
    private final Map<String, Map<String, Integer>> outlets = new LinkedHashMap<>();
    private final Map<String, String> rackOf = new LinkedHashMap<>();

    /// @param suffix tells the hall's parts from those of other halls; may be empty
    Hall(Draft draft, Networks networks, String siteName, String suffix) {
        this.draft = draft;
        this.networks = networks;
        this.suffix = suffix;
        site = draft.add(new Site(ElementId.of(siteName), siteName, Optional.empty()));
        feedA = feed("feed-a", "A");
        feedB = feed("feed-b", "B");
        switch0 = networkSwitch("sw-1", networks.ring0());
        switch1 = networkSwitch("sw-2", networks.ring1());
        controllers = networkSwitch("sw-m1", networks.management());
        pdus = networkSwitch("sw-m2", networks.management());
    }

    ElementId site() {
        return site;
    }

    private ElementId feed(String name, String letter) {
        return draft.add(new PowerFeed(ElementId.of(name + suffix), name + suffix, Optional.of(site), Optional.of(letter), Optional.empty(), false));
    }

    private ElementId networkSwitch(String name, ElementId network) {
        return draft.add(new Switch(ElementId.of(name + suffix), name + suffix, Optional.of(site), networks.sharingSwitchWith(network),
                List.of(supply(feedA, 0), supply(feedB, 0)), List.of()));
    }

    private static PowerSupply supply(ElementId source, int outlet) {
        return new PowerSupply(Optional.of(source), outlet == 0 ? Optional.empty() : Optional.of(Integer.toString(outlet)));
    }

    /// @param number counts the racks of the whole design from 1
    void rack(String name, int number) {
        ElementId rack = draft.add(new Rack(ElementId.of(name), name, Optional.of(site)));
        String letter = name.substring(name.lastIndexOf('-') + 1);
        PduPair pair = new PduPair("pdu-" + letter + "1", "pdu-" + letter + "2");
        pdu(pair.a(), rack, feedA, 200 + 2 * number - 1);
        pdu(pair.b(), rack, feedB, 200 + 2 * number);
        racks.put(name, pair);
        outlets.put(name, new LinkedHashMap<>());
    }

    private void pdu(String name, ElementId rack, ElementId feed, int address) {
        String text = "10.0.9." + address;
        draft.add(new Pdu(ElementId.of(name), name, Optional.of(rack), Optional.of(feed), Optional.of(text),
                Optional.of(new Port(networks.management(), Optional.of(pdus), Optional.empty())), Optional.of(24), Optional.of(16)));
    }

    /// A host with a cluster node on it.
    void clusterNode(String name, String rack, int number) {
        ElementId host = host(name, rack, 10 + number, 2, Optional.of("KVM"));
        draft.add(new ClusterNode(Draft.id(ClusterNode.class, name), name, Optional.of(Integer.toString(number)), Optional.of(host),
                List.of("10.0.0." + (10 + number), "10.0.1." + (10 + number)), Optional.empty(), List.of(), List.of(), Foreign.NONE));
    }

    /// A host to be a remote node, reached over the service network, or else the first ring.
    ElementId remoteHost(String name, String rack, int number) {
        return host(name, rack, 60 + number, networks.service().isPresent() ? 0 : 1, Optional.empty());
    }

    private ElementId host(String name, String rack, int address, int rings, Optional<String> hypervisor) {
        PduPair pair = racks.get(rack);
        int outlet = outlets.get(rack).size() + 1;
        outlets.get(rack).put(name, outlet);
        rackOf.put(name, rack);
        List<Port> ports = new ArrayList<>();
        if (rings > 0) {
            ports.add(new Port(networks.ring0(), Optional.of(switch0), Optional.of("10.0.0." + address)));
        }
        if (rings > 1) {
            ports.add(new Port(networks.ring1(), Optional.of(switch1), Optional.of("10.0.1." + address)));
        }
        ports.addAll(bond(address));
        ManagementController controller = new ManagementController(Optional.of("10.0.9." + address),
                Optional.of(new Port(networks.management(), Optional.of(controllers), Optional.empty())), Optional.empty(),
                        Optional.empty());
        return draft.add(new Host(ElementId.of(name), name, Optional.of(ElementId.of(rack)),
                List.of(supply(ElementId.of(pair.a()), outlet), supply(ElementId.of(pair.b()), outlet)), ports, Optional.of(controller),
                Optional.of("/dev/watchdog"), Optional.of(16), Optional.of(64 * 1024), hypervisor, Map.of(), Map.of()));
    }

    private List<Port> bond(int address) {
        return networks.bonded().map(network -> List.of(new Port(network, Optional.of(switch0), Optional.of("10.0.2." + address)),
                new Port(network, Optional.of(switch1), Optional.empty()))).orElse(List.of());
    }

    static SharedStorage.Lun lun(String name) {
        return new SharedStorage.Lun(name, Optional.of("/dev/disk/by-id/" + name), Optional.of(2048), List.of(), List.of(),
                Optional.empty());
    }

    /// @param number counts the arrays of the whole design from 1
    ElementId storage(String name, int number, SharedStorage.Lun... luns) {
        return draft.add(new SharedStorage(ElementId.of(name), name, Optional.of(site), Optional.of("iSCSI"), List.of(luns),
                List.of(supply(feedA, 0), supply(feedB, 0)), bond(240 + number)));
    }

    /// Connects the hall to another site.
    ///
    /// @param roundTrip in milliseconds
    void link(ElementId other, double roundTrip) {
        String name = site + "-" + other;
        draft.add(new SiteLink(ElementId.of(name), name, site, other, Optional.of(roundTrip), List.of()));
    }

    /// Fence devices for all hosts so far: one for each management controller, one for each PDU that feeds a host.
    void fenceDevices() {
        rackOf.keySet().forEach(this::fenceController);
        racks.forEach((rack, pair) -> {
            if (!outlets.get(rack).isEmpty()) {
                fencePdu(pair.a(), outlets.get(rack));
                fencePdu(pair.b(), outlets.get(rack));
            }
        });
    }

    private void fenceController(String host) {
        String name = FenceDevices.nameFor(host);
        draft.add(FenceDevices.bmc(Draft.resource(name), name, host, Optional.of(controllerAddress(host)), DeviceLogin.BMC));
    }

    private String controllerAddress(String host) {
        return draft.find(ElementId.of(host), Host.class).controller().orElseThrow().address().orElseThrow();
    }

    private void fencePdu(String pdu, Map<String, Integer> hosts) {
        Map<String, List<String>> map = new LinkedHashMap<>();
        hosts.forEach((host, outlet) -> map.put(host, List.of(outlet.toString())));
        String name = FenceDevices.nameFor(pdu);
        draft.add(FenceDevices.pdu(Draft.resource(name), name, draft.find(ElementId.of(pdu), Pdu.class), DeviceLogin.PDU, map));
    }

    /// Levels for all hosts: management controller, then both outlets together, then the watchdog.
    void levels() {
        rackOf.forEach((host, rack) -> draft.levels(host, List.of(List.of("fence-" + host),
                List.of("fence-" + racks.get(rack).a(), "fence-" + racks.get(rack).b()), List.of("watchdog"))));
    }

    List<String> hosts() {
        return List.copyOf(rackOf.keySet());
    }
}
