package org.quorate.advice;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import org.quorate.cli.GoalCases;
import org.quorate.model.Design;

/// A sound random design with remote nodes, and a draft of it that lacks two to four kinds of redundancy.
record FirstDraft(boolean hasRacks, boolean hasGuest, boolean fencesByPdu, Set<Redundancy> removed) {

    enum Redundancy {
        SECOND_SWITCH, SECOND_FEED, SECOND_REMOTE_NODE, SBD_DISK, THIRD_VOTE
    }

    @SuppressWarnings("InlineFormatString") // The design is too long to stand inside a method.
    private static final String DESIGN = """
            quorate: 6
            goals:
              - {survive: [host, network, power%s], within: 900}
            topology:
              sites: [{name: hall}]
              racks: [{name: rack1..rack3, site: hall}]
              feeds: [{name: feed-a, letter: A}%s]
              pdus:
            %s  networks:
                - {name: lan, purpose: cluster, subnet: 10.7.0.0/24%s}
                - {name: oob, purpose: management, subnet: 10.7.9.0/24}
              switches:
            %s    - {name: sw-m1, place: hall, networks: [oob], supplies: %s}
              storage:
                - {name: array, place: hall, protocol: FC, supplies: %6$s%s}
              hosts:
            %s%scluster:
              name: draft
              corosync: {totem: {crypto_cipher: aes256, crypto_hash: sha256}}
              resourceDefaults: {resource-stickiness: 100}
              nodes: [{node: node1..node%d}]
            %s  resources:
                - {primitive: app, agent: "systemd:app"}
            %s  constraints:
                - location: app-on-remote-nodes
                  resource: app
                  discovery: exclusive
                  rules: [{score: 0, expressions: [{attribute: "#kind", operation: eq, value: remote}]}]
            %s  fencing: {by: [controller%s], secret: bmc}
            %s""";

    static FirstDraft of(int seed) {
        Random random = new Random(new SplittableRandom(seed).nextLong());
        boolean hasRacks = random.nextBoolean();
        List<Redundancy> kinds = new ArrayList<>(List.of(Redundancy.values()));
        if (!hasRacks) {
            // Only the loss of a rack takes a BMC away, or needs more than two_node.
            kinds.removeAll(List.of(Redundancy.SBD_DISK, Redundancy.THIRD_VOTE));
        }
        Collections.shuffle(kinds, random);
        int count = Math.min(kinds.size(), 2 + random.nextInt(3));
        return new FirstDraft(hasRacks, random.nextBoolean(), random.nextBoolean(), EnumSet.copyOf(kinds.subList(0, count)));
    }

    /// Returns a draft with one array and up to three cluster nodes in each of two rooms, which must survive the loss of either room.
    static Design inTwoRooms(int seed) {
        Random random = new Random(new SplittableRandom(seed).nextLong());
        int east = 1 + random.nextInt(3);
        int nodes = east + 1 + random.nextInt(east);
        StringBuilder hosts = new StringBuilder();
        for (int n = 1; n <= nodes; n++) {
            hosts.append("    - {name: n%d, place: %s, controller: {address: 10.1.9.%1$d}}\n".formatted(n, n <= east ? "east" : "west"));
        }
        return GoalCases.parsed(
                """
                        quorate: 7
                        goals: [{survive: [host, site], within: %d}]
                        topology:
                          sites: [{name: east}, {name: west}]
                          siteLinks: [{name: fibre, from: east, to: west}]
                          storage: [{name: san, place: east, luns: [{name: data, device: /dev/mapper/data}]}]
                          hosts:
                            - {name: r1, place: east, controller: {address: 10.1.9.21}}
                            - {name: r2, place: west, controller: {address: 10.1.9.22}}
                        %scluster:
                          name: rooms
                          nodes: [{node: n1..n%d, addresses: ["10.1.0.{n}"]}]
                          resourceDefaults: {resource-stickiness: 100}
                          resources:
                            - primitive: r1..r2
                              agent: ocf:pacemaker:remote
                              parameters: {server: "10.1.0.{n+20}", reconnect_interval: 300}
                            - primitive: fs
                              agent: ocf:heartbeat:Filesystem
                              parameters: {device: /dev/mapper/data, directory: /srv, fstype: xfs}
                          constraints: [{location: on-r1..on-r2, resource: fs, node: "r{n}", score: 0, discovery: exclusive}]
                          fencing: {by: [controller]}
                        """
                        .formatted(random.nextBoolean() ? 300 : 600, hosts, nodes));
    }

    Design sound() {
        return new FirstDraft(hasRacks, hasGuest, fencesByPdu, Set.of()).design();
    }

    Design design() {
        return GoalCases.parsed(text());
    }

    String text() {
        String fromFeeds = has(Redundancy.SECOND_FEED) ? "[{source: feed-a}, {source: feed-b}]" : "[{source: feed-a}]";
        int nodes = has(Redundancy.THIRD_VOTE) ? 3 : 2;
        int remotes = has(Redundancy.SECOND_REMOTE_NODE) ? 2 : 1;
        return DESIGN.formatted(hasRacks ? ", rack" : "", has(Redundancy.SECOND_FEED) ? ", {name: feed-b, letter: B}" : "", pdus(),
                has(Redundancy.SECOND_SWITCH) ? ", bonded: true" : "", switches(), fromFeeds,
                hasSbd() ? ", luns: [{name: sbd, device: /dev/disk/by-id/sbd}]" : "", hosts("node", nodes, 1) + hosts("edge", remotes, 2),
                hasGuest ? "  virtualMachines: [{name: guest1, storage: [array]}]\n" : "", nodes,
                hasSbd() ? "  sbd: {disks: [/dev/disk/by-id/sbd], options: {SBD_DELAY_START: \"yes\"}}\n" : "", resources(remotes),
                hasGuest ? "    - {location: job-in-guest, resource: job, node: guest1, score: INFINITY, discovery: exclusive}\n" : "",
                fencesByPdu ? ", pdus" : "", sbdLevels(nodes, remotes));
    }

    private boolean has(Redundancy kind) {
        return !removed.contains(kind);
    }

    private boolean hasSbd() {
        return hasRacks && has(Redundancy.SBD_DISK);
    }

    private String pdus() {
        String pdu = "    - {name: pdu-%1$s1..pdu-%1$s3, rack: \"rack{n}\", feed: feed-%1$s, address: \"10.7.9.{n+%2$d}\", "
                + "port: {network: oob, through: sw-m1}}\n";
        return pdu.formatted("a", 100) + (has(Redundancy.SECOND_FEED) ? pdu.formatted("b", 110) : "");
    }

    private String switches() {
        String line = "    - {name: sw-%d, place: hall, networks: [lan], supplies: %s%s}\n";
        String supplies = has(Redundancy.SECOND_FEED) ? "[{source: feed-a}, {source: feed-b}]" : "[{source: feed-a}]";
        return has(Redundancy.SECOND_SWITCH)
                ? line.formatted(1, supplies, ", uplinks: [sw-2]") + line.formatted(2, supplies, ", uplinks: [sw-1]")
                : line.formatted(1, supplies, "");
    }

    private String hosts(String name, int count, int outlet) {
        StringBuilder hosts = new StringBuilder();
        for (int n = 1; n <= count; n++) {
            int last = 10 * outlet + n;
            String secondSupply = has(Redundancy.SECOND_FEED) ? ", {source: pdu-b%d, outlet: %d}".formatted(n, outlet) : "";
            hosts.append("""
                        - name: %s%d
                          place: rack%2$d
                          hypervisor: KVM
                          watchdog: /dev/watchdog
                          controller: {address: 10.7.9.%d, port: {network: oob, through: sw-m1}}
                          supplies: [{source: pdu-a%2$d, outlet: %d}%s]
                          ports: [{network: lan, through: sw-1, address: 10.7.0.%3$d}%s]
                    """.formatted(name, n, last, outlet, secondSupply,
                    has(Redundancy.SECOND_SWITCH) ? ", {network: lan, through: sw-2}" : ""));
        }
        return hosts.toString();
    }

    private String resources(int remotes) {
        StringBuilder resources = new StringBuilder();
        for (int n = 1; n <= remotes; n++) {
            resources.append("""
                        - {primitive: edge%d, agent: "ocf:pacemaker:remote", parameters: {server: 10.7.0.2%1$d, reconnect_interval: 300s}}
                    """.formatted(n));
        }
        if (hasGuest) {
            resources.append("""
                        - {primitive: job, agent: "systemd:job"}
                        - primitive: vm-guest1
                          agent: ocf:heartbeat:VirtualDomain
                          machine: guest1
                          parameters: {config: /etc/libvirt/qemu/guest1.xml}
                          meta: {remote-node: guest1, remote-addr: 10.7.0.101}
                    """);
        }
        if (hasSbd()) {
            resources.append("""
                        - primitive: fence-sbd
                          agent: stonith:fence_sbd
                          parameters: {devices: /dev/disk/by-id/sbd, pcmk_host_check: none}
                    """);
        }
        return resources.toString();
    }

    private String sbdLevels(int nodes, int remotes) {
        if (!hasSbd()) {
            return "";
        }
        StringBuilder levels = new StringBuilder("  fencingLevels:\n");
        for (int n = 1; n <= nodes + remotes; n++) {
            String node = n <= nodes ? "node" + n : "edge" + (n - nodes);
            levels.append("    - {level: sbd-%s, node: %1$s, index: %d, devices: [fence-sbd]}\n".formatted(node, fencesByPdu ? 3 : 2));
        }
        return levels.toString();
    }
}
