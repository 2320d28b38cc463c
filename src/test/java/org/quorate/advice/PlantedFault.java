package org.quorate.advice;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.analysis.capacity.Capacity;
import org.quorate.cli.GoalCases;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.Host;
import org.quorate.model.LocationConstraint;
import org.quorate.model.NvSet;
import org.quorate.model.OrderConstraint;
import org.quorate.model.Port;
import org.quorate.model.PowerSupply;
import org.quorate.model.Primitive;
import org.quorate.model.SharedStorage;
import org.quorate.model.VirtualMachine;

/// A fault that is planted in a sound random design: a pair of remote nodes with a volume, and guest nodes with a service each.
///
/// The design is text, and a fault replaces a part of it. The tests of its removal read only the model.
enum PlantedFault {
    CONNECTION_ON_ONE_SWITCH("network", "server: \"10.7.0.", "server: \"10.7.5.", PlantedFault::connectsOverLan),
    BOND_ON_ONE_SWITCH("network", "{network: lan, through: sw-b} # remote", "{network: lan, through: sw-a}",
            PlantedFault::usesBothSwitches),
    SUPPLIES_ON_ONE_PDU("power", "{source: pdu-b}] # remote", "{source: pdu-a}]", PlantedFault::usesBothPdus),
    TOO_LITTLE_MEMORY("host", "hv_memory: 131072", "hv_memory: 24576", PlantedFault::fitsAfterOneLoss),
    ONE_FAILURE_BANS("crash", "{resource-stickiness: 100}", "{resource-stickiness: 100, migration-threshold: 1}",
            PlantedFault::toleratesFailure),
    COPIED_FENCE_DEVICE("host", "pcmk_host_list: edge2}", "pcmk_host_list: edge1}", PlantedFault::targetsOwnHost),
    VOLUME_OF_ONE_HOST("host", "users: [edge1, edge2]", "users: [edge1]", PlantedFault::isMappedToBoth),
    FORGOTTEN_BAN("host", "    # more constraints", "    - {location: cli-ban-app-on-edge2, resource: app, node: edge2, score: -INFINITY}",
            design -> design.topology().named(LocationConstraint.class, "cli-ban-app-on-edge2").isEmpty()),
    MISSING_ORDER("cold-start", "    - {order: after-images1,", "    # - {order: after-images1,", PlantedFault::startsAfterImages),
    RARE_MONITOR("crash", "interval: 20s", "interval: 900s", PlantedFault::isMonitoredOften);

    @SuppressWarnings("InlineFormatString") // The design is too long to stand inside a method.
    private static final String DESIGN = """
            quorate: 5
            goals:
              - {survive: [%1$s], within: 400}
            topology:
              networks:
                - {name: lan, purpose: cluster, subnet: 10.7.0.0/24, bonded: true}
                - {name: admin, purpose: management, subnet: 10.7.5.0/24}
                - {name: oob, purpose: management, subnet: 10.7.9.0/24}
              pdus: [{name: pdu-a}, {name: pdu-b}]
              switches:
                - {name: sw-a, networks: [lan], supplies: [{source: pdu-a}, {source: pdu-b}]}
                - {name: sw-b, networks: [lan], supplies: [{source: pdu-a}, {source: pdu-b}]}
                - {name: sw-admin, networks: [admin], supplies: [{source: pdu-a}, {source: pdu-b}]}
                - {name: sw-oob, networks: [oob], supplies: [{source: pdu-a}, {source: pdu-b}]}
              storage:
                - name: san
                  protocol: FC
                  supplies: [{source: pdu-a}, {source: pdu-b}]
                  luns: [{name: data, device: /dev/mapper/data, users: [edge1, edge2]}, {name: images, device: /dev/mapper/images}]
              hosts:
                - name: hv1..hv%2$d
                  hypervisor: KVM
                  supplies: [{source: pdu-a}, {source: pdu-b}]
                  controller: {address: "10.7.9.{n+10}", port: {network: oob, through: sw-oob}}
                  ports:
                    - {network: lan, through: sw-a, address: "10.7.0.{n+10}"}
                    - {network: lan, through: sw-b}
                    - {network: admin, through: sw-admin, address: "10.7.5.{n+10}"}
                - name: edge1..edge2
                  supplies: [{source: pdu-a}, {source: pdu-b}] # remote
                  controller: {address: "10.7.9.{n+20}", port: {network: oob, through: sw-oob}}
                  ports:
                    - {network: lan, through: sw-a, address: "10.7.0.{n+20}"}
                    - {network: lan, through: sw-b} # remote
                    - {network: admin, through: sw-admin, address: "10.7.5.{n+20}"}
              virtualMachines:
                - {name: guest1..guest%3$d, storage: [san], disks: ["/srv/images/guest{n}.img"]}
            cluster:
              name: law
              corosync: {totem: {crypto_cipher: aes256, crypto_hash: sha256}}
              nodes:
                - {node: hv1..hv%2$d, utilization: {hv_memory: 131072}}
              properties: {placement-strategy: %4$s}
              resourceDefaults: {resource-stickiness: 100}
              resources:
                - primitive: edge1..edge2
                  agent: ocf:pacemaker:remote
                  parameters: {server: "10.7.0.{n+20}", reconnect_interval: 300s}
                - primitive: app-fs
                  agent: ocf:heartbeat:Filesystem
                  parameters: {device: /dev/mapper/data, directory: /srv/app, fstype: xfs}
                - {primitive: app-server, agent: "systemd:app", operations: [{name: monitor, interval: 20s, timeout: 100s}]}
                - {group: app, members: [app-fs, app-server]}
                - primitive: images
                  agent: ocf:heartbeat:Filesystem
                  parameters: {device: "10.7.0.240:/images", directory: /srv/images, fstype: nfs}
                - {clone: images-clone, of: images, meta: {interleave: "true"}}
                - primitive: vm-guest1..vm-guest%3$d
                  agent: ocf:heartbeat:VirtualDomain
                  machine: guest{n}
                  parameters: {config: "/etc/libvirt/qemu/guest{n}.xml", autoset_utilization_cpu: "false",
                    autoset_utilization_host_memory: "false", autoset_utilization_hv_memory: "false"}
                  meta: {remote-node: "guest{n}", remote-addr: "10.7.0.{n+100}"}
                  utilization: {hv_memory: %5$d}
                - {primitive: job1..job%3$d, agent: "systemd:job{n}"}
                - primitive: fence-hv1..fence-hv%2$d
                  agent: stonith:fence_ipmilan
                  parameters: {ip: "10.7.9.{n+10}", lanplus: 1, username: fence, password: {secret: bmc}, pcmk_host_list: "hv{n}"}
                - primitive: fence-edge1
                  agent: stonith:fence_ipmilan
                  parameters: {ip: 10.7.9.21, lanplus: 1, username: fence, password: {secret: bmc}, pcmk_host_list: edge1}
                - primitive: fence-edge2
                  agent: stonith:fence_ipmilan
                  parameters: {ip: 10.7.9.22, lanplus: 1, username: fence, password: {secret: bmc}, pcmk_host_list: edge2}
              constraints:
                - location: vms-on-hosts
                  pattern: ^vm-
                  rules: [{score: -INFINITY, expressions: [{attribute: "#kind", operation: ne, value: cluster}]}]
                  discovery: never
                - {location: app-on-edge1..app-on-edge2, resource: app, node: "edge{n}", score: 0, discovery: exclusive}
                - {location: images-on-hv1..images-on-hv%2$d, resource: images-clone, node: "hv{n}", score: 0, discovery: exclusive}
                - {location: job-in-guest1..job-in-guest%3$d, resource: "job{n}", node: "guest{n}", score: INFINITY, discovery: exclusive}
                - {colocation: with-images1..with-images%3$d, resource: "vm-guest{n}", with: images-clone, score: INFINITY}
                - {order: after-images1, first: images-clone, then: vm-guest1}
                - {order: after-images2..after-images%3$d, first: images-clone, then: "vm-guest{n}"}
                # more constraints
            """;

    private final String kind;
    private final String sound;
    private final String faulty;
    private final Predicate<Design> isRemoved;

    PlantedFault(String kind, String sound, String faulty, Predicate<Design> isRemoved) {
        this.kind = kind;
        this.sound = sound;
        this.faulty = faulty;
        this.isRemoved = isRemoved;
    }

    /// The goal covers the kind of failure that reveals the fault, and sometimes another one. Each host has at least one VM.
    Design plantedIn(Random random) {
        int hosts = 3 + random.nextInt(2);
        String other = List.of("", ", crash", ", host", ", power").get(random.nextInt(4));
        String text = DESIGN.formatted(other.contains(kind) ? kind : kind + other, hosts, hosts + random.nextInt(2),
                random.nextBoolean() ? "balanced" : "utilization", 1024 * (16 + 4 * random.nextInt(3)));
        return GoalCases.parsed(text.replace(sound, faulty));
    }

    boolean isRemovedIn(Design design) {
        return isRemoved.test(design);
    }

    private static Primitive resource(Design design, String name) {
        return design.topology().named(Primitive.class, name).orElseThrow();
    }

    private static Stream<Host> edges(Design design) {
        return design.topology().all(Host.class).filter(host -> host.name().startsWith("edge"));
    }

    private static boolean connectsOverLan(Design design) {
        return edges(design).allMatch(host -> resource(design, host.name()).parameter("server").orElseThrow().startsWith("10.7.0."));
    }

    private static boolean usesBothSwitches(Design design) {
        return edges(design).allMatch(host -> host.ports().size() == 3 && host.ports().stream().map(Port::through).distinct().count() == 3);
    }

    private static boolean usesBothPdus(Design design) {
        return edges(design).allMatch(host -> host.supplies().stream().map(PowerSupply::source).distinct().count() == 2);
    }

    private static boolean fitsAfterOneLoss(Design design) {
        int size = Capacity.amounts(resource(design, "vm-guest1").utilization()).getOrDefault("hv_memory", 0);
        int places = design.topology().all(ClusterNode.class).skip(1)
                .mapToInt(node -> Capacity.amounts(node.utilization()).getOrDefault("hv_memory", 0) / size).sum();
        return size >= 16 * 1024 && places >= design.topology().all(VirtualMachine.class).count();
    }

    private static boolean toleratesFailure(Design design) {
        return !NvSet.text(design.topology().cluster().resourceDefaults(), "migration-threshold").equals(Optional.of("1"));
    }

    private static boolean targetsOwnHost(Design design) {
        return resource(design, "fence-edge2").parameter("pcmk_host_list").equals(Optional.of("edge2"));
    }

    private static boolean isMappedToBoth(Design design) {
        return design.topology().named(SharedStorage.class, "san").orElseThrow().luns().getFirst().users().size() == 2;
    }

    private static boolean startsAfterImages(Design design) {
        return design.topology().all(OrderConstraint.class)
                .anyMatch(each -> each.first().startsWith("images") && each.then().equals("vm-guest1"));
    }

    private static boolean isMonitoredOften(Design design) {
        return resource(design, "app-server").operations().stream().noneMatch(each -> each.interval().equals("900s"));
    }
}
