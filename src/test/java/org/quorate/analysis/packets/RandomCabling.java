package org.quorate.analysis.packets;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.IntFunction;

/// Writes a small random design with sites in a chain. Network `netN` has the subnet `10.0.N.0/24`.
public final class RandomCabling {

    private static final List<Integer> NETWORKS = List.of(0, 1, 2);

    /// @param networks empty: all
    private record Device(String name, int site, List<Integer> networks, boolean hasUplinks) {

        boolean carries(int network) {
            return networks.isEmpty() || networks.contains(network);
        }
    }

    private final Random random;
    private final int sites;
    private final boolean mayHaveRings;
    /// Whether one cable, and no site link, joins the last site to the others.
    private final boolean isLastSiteCabled;
    private final Map<String, List<String>> lists = new LinkedHashMap<>();
    private final List<Device> switches = new ArrayList<>();
    private final List<String> hosts = new ArrayList<>();
    /// The addresses of each object by network.
    private final Map<String, Map<Integer, String>> addresses = new LinkedHashMap<>();
    private int lastAddress;

    private RandomCabling(long seed, boolean mayHaveRings) {
        random = new Random(new SplittableRandom(seed).nextLong());
        sites = List.of(2, 3, 2, 3, 1).get(Math.floorMod(seed, 5));
        this.mayHaveRings = mayHaveRings;
        isLastSiteCabled = !mayHaveRings && sites > 1 && Math.floorMod(seed, 4) == 3;
    }

    public static String design(long seed) {
        return write(new RandomCabling(seed, true));
    }

    /// Returns a design whose sites form no ring, so that bridges without a spanning tree can carry its traffic.
    static String withoutRings(long seed) {
        return write(new RandomCabling(seed, false));
    }

    private static String write(RandomCabling cabling) {
        cabling.addSites();
        cabling.addSwitches();
        cabling.addMachines();
        cabling.addStorage();
        String topology = cabling.takeLists();
        cabling.addNodes();
        cabling.addResources();
        String links = cabling.chance(50) ? "  corosync: {links: [{number: 0, network: net0}, {number: 1, network: net1}]}\n" : "";
        return "quorate: 4\ntopology:\n" + topology + "cluster:\n  name: demo\n  sbd: {disks: [/dev/sbd]}\n" + links + cabling.takeLists();
    }

    private void addSites() {
        NETWORKS.forEach(network -> add("networks", "name: net%d, purpose: cluster, subnet: 10.0.%d.0/24".formatted(network, network)));
        for (int site = 0; site < sites; site++) {
            add("sites", "name: site" + site);
            add("racks", "name: rack%d, site: site%d".formatted(site, site));
            int links = site == 0 || isCabled(site) ? 0 : random.nextInt(1, 3);
            for (int link = 0; link < links; link++) {
                add("siteLinks", "name: link%d-%d, from: site%d, to: site%d, networks: %s".formatted(site, link, site - 1, site,
                        names(chance(60) ? someNetworks() : List.of())));
            }
        }
    }

    private void addSwitches() {
        for (int site = 0; site < sites; site++) {
            for (int left = random.nextInt(2, 5); left > 0; left--) {
                List<String> uplinks = uplinks(site);
                Device added = new Device("sw" + switches.size(), site, chance(25) ? List.of() : someNetworks(), !uplinks.isEmpty());
                switches.add(added);
                add("switches", "name: %s, place: %s, networks: %s, uplinks: %s".formatted(added.name(), place(site),
                        names(added.networks()), uplinks));
            }
        }
    }

    /// Two uplinks lead to switches that are connected anyway, so that no spanning tree is needed.
    private List<String> uplinks(int site) {
        if (isCabled(site) && switches.getLast().site() != site) {
            return List.of(pick(switches).name());
        }
        List<String> cores = switches.stream().filter(each -> each.site() == site && !each.hasUplinks()).map(Device::name).toList();
        if (cores.size() == 2 && chance(60)) {
            return cores;
        }
        List<Device> earlier = switches.stream().filter(each -> each.site() == site || (chance(15) && mayJoin(site, each.site()))).toList();
        return earlier.isEmpty() || chance(50) ? List.of() : List.of(pick(earlier).name());
    }

    private boolean isCabled(int site) {
        return isLastSiteCabled && site == sites - 1;
    }

    private boolean mayJoin(int site, int earlierSite) {
        return mayHaveRings || (earlierSite == site - 1 && !isCabled(site));
    }

    private void addMachines() {
        add("pdus", "name: pdu, rack: rack0, " + appliance("pdu", 0));
        addHost("n1", List.of(0, 1));
        addHost("n2", List.of(0, 1));
        for (String name : List.of("n3", "remote", "witness")) {
            List<Integer> networks = name.equals("n3") ? List.of(0, 1) : List.of(pick(NETWORKS));
            if (chance(50)) {
                addHost(name, networks);
            } else {
                add("virtualMachines", "name: %s, host: %s, ports: %s".formatted(name, pick(hosts), ports(name, networks, _ -> "")));
            }
        }
        add("virtualMachines", "name: guest, ports: " + ports("guest", someNetworks(), _ -> ""));
    }

    private void addHost(String name, List<Integer> networks) {
        int site = random.nextInt(sites);
        hosts.add(name);
        add("hosts", "name: %s, place: %s, supplies: [%s], controller: {%s}, ports: %s".formatted(name, place(site),
                site == 0 && chance(40) ? "{source: pdu}" : "", appliance(name + "/bmc", site),
                ports(name, networks, network -> through(site, network))));
    }

    private void addStorage() {
        addArray("array1", "{name: data, device: /dev/data, mirrors: [%s]}".formatted(chance(70) ? "array2" : ""));
        addArray("array2", "{name: sbd, device: /dev/sbd}");
    }

    private void addArray(String name, String volume) {
        int site = random.nextInt(sites);
        String location = chance(30) ? pick(List.of("n1", "n3", "witness", "guest"))
                : place(site) + ", ports: " + ports(name, List.of(pick(NETWORKS)), network -> through(site, network));
        add("storage", "name: %s, luns: [%s], place: %s".formatted(name, volume, location));
    }

    private void addNodes() {
        for (String node : List.of("n1", "n2", "n3")) {
            add("nodes", "node: %s, machine: %s, addresses: [%s, %s]".formatted(node, node, of(node).get(0), of(node).get(1)));
        }
        add("quorumDevices", "name: qnetd, net: {host: %s}%s".formatted(address("witness"), chance(50) ? ", place: witness" : ""));
    }

    private void addResources() {
        addResource("remote", "ocf:pacemaker:remote", "machine: remote, parameters: {server: %s}".formatted(address("remote")));
        addResource("vm", "ocf:heartbeat:VirtualDomain",
                "machine: guest, meta: {remote-node: guest, remote-addr: %s}".formatted(address("guest")));
        addResource("bmc", "stonith:fence_ipmilan", "parameters: {ip: %s, pcmk_host_list: n1}".formatted(address("n1/bmc")));
        addResource("outlet", "stonith:fence_apc_snmp", "parameters: {ip: %s, pcmk_host_map: 'n1:1'}".formatted(address("pdu")));
        addResource("mount", "ocf:heartbeat:Filesystem", "parameters: {device: /dev/data, directory: /data, fstype: xfs}");
        addResource("nfs", "ocf:heartbeat:Filesystem",
                "parameters: {device: '%s:/export', directory: /nfs, fstype: nfs}".formatted(address("witness")));
        addResource("ping", "ocf:pacemaker:ping", "parameters: {host_list: 10.0.%d.254}".formatted(pick(NETWORKS)));
        addResource("vip", "ocf:heartbeat:IPaddr2", "parameters: {ip: 10.0.%d.200}".formatted(pick(NETWORKS)));
    }

    private void addResource(String name, String agent, String keys) {
        add("resources", "primitive: %s, agent: '%s', %s".formatted(name, agent, keys));
    }

    private String appliance(String name, int site) {
        int network = pick(NETWORKS);
        return "address: %s, port: {network: net%d%s}".formatted(newAddress(name, network), network, through(site, network));
    }

    private List<String> ports(String owner, List<Integer> required, IntFunction<String> through) {
        List<String> ports = new ArrayList<>();
        for (int network : NETWORKS) {
            if (required.contains(network) || chance(80)) {
                ports.add("{network: net%d, address: %s%s}".formatted(network, newAddress(owner, network), through.apply(network)));
                if (chance(25)) {
                    ports.add("{network: net%d%s}".formatted(network, through.apply(network)));
                }
            }
        }
        return ports;
    }

    /// A few ports name no switch, one in another site, or one that lacks their network.
    private String through(int site, int network) {
        List<Device> fitting = switches.stream().filter(each -> each.site() == site && each.carries(network)).toList();
        return chance(3) ? "" : ", through: " + pick(fitting.isEmpty() || chance(12) ? switches : fitting).name();
    }

    private String newAddress(String owner, int network) {
        return of(owner).computeIfAbsent(network, _ -> "10.0.%d.%d".formatted(network, ++lastAddress));
    }

    private String address(String owner) {
        return pick(List.copyOf(of(owner).values()));
    }

    private Map<Integer, String> of(String owner) {
        return addresses.computeIfAbsent(owner, _ -> new TreeMap<>());
    }

    private String place(int site) {
        return (chance(50) ? "rack" : "site") + site;
    }

    private List<Integer> someNetworks() {
        int certain = pick(NETWORKS);
        return NETWORKS.stream().filter(each -> each == certain || chance(65)).toList();
    }

    private static List<String> names(List<Integer> networks) {
        return networks.stream().map(each -> "net" + each).toList();
    }

    private boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    private <T> T pick(List<T> items) {
        return items.get(random.nextInt(items.size()));
    }

    private void add(String list, String keys) {
        lists.computeIfAbsent(list, _ -> new ArrayList<>()).add("    - {" + keys + "}\n");
    }

    private String takeLists() {
        StringBuilder text = new StringBuilder();
        lists.forEach((name, items) -> text.append("  ").append(name).append(":\n").append(String.join("", items)));
        lists.clear();
        return text.toString();
    }
}
