package org.quorate.compose.consequences;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.quorate.address.Subnet;
import org.quorate.analysis.nodes.MachineRole;
import org.quorate.compose.Offer;
import org.quorate.compose.cabling.ConnectionPorts;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.compose.drop.Room;
import org.quorate.compose.naming.Naming;
import org.quorate.designfile.DesignText;
import org.quorate.model.AgentName;
import org.quorate.model.ClusterNode;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Foreign;
import org.quorate.model.LocationConstraint;
import org.quorate.model.Machine;
import org.quorate.model.NvSet;
import org.quorate.model.Port;
import org.quorate.model.Primitive;
import org.quorate.model.Score;
import org.quorate.model.Value;
import org.quorate.model.VirtualMachine;
import org.quorate.model.edit.Changes;
import org.quorate.model.edit.Edit;

/// The state of a small cluster as a meeting would describe it. It can be drawn at once, without a change of role or subnet.
final class Sketch {

    static final List<String> NETWORKS = List.of("ring0", "ring1", "bmc", "clients");
    private static final String LIBVIRT = "/etc/libvirt/qemu/";
    private static final int HOSTS = 4;
    private static final int VMS = 3;

    /// The hosts, and then the VMs. The first host is always a cluster node.
    final List<Box> boxes = new ArrayList<>();
    final Map<String, Subnet> subnets = new LinkedHashMap<>();
    private String folder;

    /// A host or VM.
    static final class Box {
        final int number;
        String name;
        MachineRole role;
        /// The host on which a VM stands, or which it prefers.
        Optional<Box> host = Optional.empty();
        /// Whether a host has a fence device, or a VM a service.
        boolean isEquipped;

        Box(int number, MachineRole role) {
            this.number = number;
            this.role = role;
            name = "box" + number;
            isEquipped = isNode();
        }

        boolean isVm() {
            return number >= HOSTS;
        }

        boolean isNode() {
            return role != MachineRole.OUTSIDE && role != MachineRole.OPAQUE;
        }

        Machine in(Design design) {
            return design.topology().all(Machine.class).filter(machine -> machine.name().equals(name)).findFirst().orElseThrow();
        }
    }

    Sketch(Random random) {
        folder = random.nextBoolean() ? LIBVIRT : "/srv/vms/";
        NETWORKS.forEach(name -> subnets.put(name, Subnet.parse("10.0.%d.0/24".formatted(subnets.size())).orElseThrow()));
        List<MachineRole> ofHosts = List.of(MachineRole.MEMBER, MachineRole.MEMBER, MachineRole.REMOTE, MachineRole.OUTSIDE);
        for (int number = 0; number < HOSTS; number++) {
            boxes.add(new Box(number, number == 0 ? MachineRole.MEMBER : any(ofHosts, random)));
        }
        for (int number = HOSTS; number < HOSTS + VMS; number++) {
            Box vm = new Box(number, random.nextBoolean() ? MachineRole.GUEST : any(List.of(MachineRole.values()), random));
            vm.host = Optional.of(boxes.get(random.nextInt(HOSTS)));
            boxes.add(vm);
        }
        dropWhatCannotStay();
    }

    static <T> T any(List<T> all, Random random) {
        return all.get(random.nextInt(all.size()));
    }

    /// Only a node has a fence device or a service, and a managed VM can prefer only a cluster node.
    void dropWhatCannotStay() {
        for (Box box : boxes) {
            box.isEquipped &= box.isNode();
            box.host = box.host.filter(host -> !box.role.isManaged() || host.role == MachineRole.MEMBER);
        }
        // Only the definitions tell their folder.
        if (boxes.stream().noneMatch(box -> box.role.isManaged())) {
            folder = LIBVIRT;
        }
    }

    /// Drops each role from the palette, the cluster nodes first, and types its addresses.
    Design drawn() throws Exception {
        Design design = DesignText.parse("sketch.yaml", hardware()).design();
        for (Box box : boxes.stream().skip(1).sorted(Comparator.comparing(each -> each.role != MachineRole.MEMBER)).toList()) {
            design = typed(box, box.isVm() ? withVm(box, design) : withRole(box, design));
            if (box.isEquipped) {
                design = Edit.put("", box.isVm() ? service(box) : List.of(fenceDevice(box))).apply(design);
            }
        }
        return design;
    }

    private String hardware() {
        StringBuilder text = new StringBuilder("quorate: 6\ntopology:\n  networks:\n");
        subnets.forEach((name, subnet) -> text.append("    - {name: %s, purpose: %s, subnet: %s}\n".formatted(name,
                name.startsWith("ring") ? "cluster" : "management", subnet)));
        text.append("  hosts:\n");
        for (Box host : boxes.subList(0, HOSTS)) {
            text.append("""
                        - name: %s
                          controller: {address: %s, port: {network: bmc}}
                          ports: [{network: ring0, address: %s}, {network: ring1, address: %s}]
                    """.formatted(host.name, address("bmc", host), address("ring0", host), address("ring1", host)));
        }
        Box first = boxes.getFirst();
        Subnet clients = subnets.get("clients");
        return text + """
                cluster:
                  name: school
                  corosync: {links: [{number: 0, network: ring0}, {number: 1, network: ring1}]}
                  quorumDevices: [{name: witness, net: {host: %4$s, algorithm: lms}}]
                  nodes: [{node: %1$s, nodeId: 1, machine: %1$s, addresses: [%2$s, %3$s]}]
                  resources:
                    - {primitive: vip, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: %4$s0, cidr_netmask: %5$d}}
                    - primitive: share
                      agent: ocf:heartbeat:Filesystem
                      parameters: {device: "%4$s1:/export", directory: /mnt, fstype: nfs, options: "clientaddr=%2$s"}
                  constraints:
                    - {location: vip-home, resource: vip, node: %1$s, score: INFINITY, discovery: exclusive}
                    - {location: share-home, resource: share, node: %1$s, score: INFINITY, discovery: exclusive}
                """.formatted(first.name, address("ring0", first), address("ring1", first), clients.first().plus(5), clients.prefix());
    }

    private String address(String network, Box box) {
        return subnets.get(network).first().plus(11L + 3L * box.number).toString();
    }

    private static Design withRole(Box box, Design design) {
        PaletteItem item = box.role == MachineRole.MEMBER ? PaletteItem.CLUSTER_NODE : PaletteItem.REMOTE_NODE;
        return box.isNode() ? Room.best(design, Room.drop(design, item, Optional.of(box.in(design).id()))) : design;
    }

    private Design withVm(Box box, Design design) {
        PaletteItem item = switch (box.role) {
            case GUEST -> PaletteItem.GUEST_NODE;
            case OPAQUE -> PaletteItem.MANAGED_VM;
            case MEMBER, REMOTE, OUTSIDE -> PaletteItem.VIRTUAL_MACHINE;
        };
        for (Offer offer : Room.drop(design, item, box.host.map(host -> host.in(design).id())).choices()) {
            Design dropped = offer.edit().apply(design);
            ElementId vm = offer.shows().getFirst();
            if (Room.facts(dropped).nodes().role(vm) == box.role) {
                List<Port> ports = Stream.of("ring0", "ring1")
                        .map(ring -> new Port(ElementId.of(ring), Optional.empty(), Optional.of(address(ring, box)))).toList();
                Design named = Room.best(dropped, Naming.of(dropped, vm, box.name));
                return Changes.element(named, vm, VirtualMachine.class, each -> each.withPorts(ports));
            }
        }
        throw new AssertionError("The palette has no " + box.role);
    }

    private Design typed(Box box, Design design) {
        Optional<ElementId> machine = Optional.of(box.in(design).id());
        List<Element> typed = new ArrayList<>();
        design.topology().all(ClusterNode.class).filter(node -> node.machine().equals(machine))
                .forEach(node -> typed.add(node.withAddresses(List.of(address("ring0", box), address("ring1", box)))));
        for (Primitive resource : design.topology().all(Primitive.class).filter(each -> each.machine().equals(machine)).toList()) {
            Primitive addressed = box.isNode() ? ConnectionPorts.withAddress(design.topology(), resource, address("ring0", box)) : resource;
            typed.add(box.role.isManaged() ? with(addressed, "config", folder + box.name + ".xml") : addressed);
        }
        return Edit.put("", typed).apply(design);
    }

    private Primitive fenceDevice(Box host) {
        Primitive device = Primitive.of(ElementId.of("device" + host.number), "fence-" + host.name, AgentName.stonith("fence_ipmilan"));
        return with(with(device, "ip", address("bmc", host)), "pcmk_host_list", host.name);
    }

    private static List<Element> service(Box vm) {
        String name = "service" + vm.number;
        return List.of(Primitive.of(ElementId.of(name), name, AgentName.ocf("pacemaker", "Dummy")),
                new LocationConstraint(ElementId.of(name + "-home"), name + "-home", new LocationConstraint.Named(name), Optional.empty(),
                        new LocationConstraint.OnNode(vm.name, Score.INFINITY), Optional.of("exclusive"), Foreign.NONE));
    }

    private static Primitive with(Primitive resource, String parameter, String value) {
        return resource.withInstanceAttributes(NvSet.with(resource.instanceAttributes(), parameter, Optional.of(Value.of(value))));
    }
}
