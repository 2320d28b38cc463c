package org.quorate.designfile;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.designfile.form.Field;
import org.quorate.designfile.form.Forms;
import org.quorate.designfile.form.RecordForm;
import org.quorate.fencing.DeviceLogin;
import org.quorate.fencing.FenceDevices;
import org.quorate.fencing.LevelFactory;
import org.quorate.fencing.Outlets;
import org.quorate.fencing.SbdDefaults;
import org.quorate.finding.Similar;
import org.quorate.model.ClusterElement;
import org.quorate.model.ClusterNode;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.FencingLevel;
import org.quorate.model.Host;
import org.quorate.model.ManagementController;
import org.quorate.model.NaturalId;
import org.quorate.model.Pdu;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Topology;
import org.quorate.text.Identifiers;

/// The fence devices and levels of all hosts in one line of the file: they follow from the hosts' controllers and supplies.
///
/// @param by     the first way is tried first
/// @param user   at the controllers
/// @param secret the name of the controllers' password
/// @param community the name of the PDUs' SNMP community: it travels in clear text, so it is a secret of its own
record HostFencing(List<Way> by, String user, String secret, String community) {

    enum Way {
        CONTROLLER,
        PDUS,
        WATCHDOG
    }

    static final RecordForm<HostFencing> FORM = RecordForm.of(
            HostFencing.class,
            "fencing",
            "Fence devices and levels for all hosts that are nodes. A listed object with the same name takes precedence.",
            Field.required(
                    "by",
                    Forms.list(Forms.word(Way.class)),
                    "Methods in level order: `controller` (fence_ipmilan), `pdus` (fence_apc_snmp), `watchdog` (if the host has one; "
                            + "requires `sbd` and the property stonith-watchdog-timeout)."),
            Field.withDefault("user", Forms.TEXT, "fencing", "The BMC user name."),
            Field.withDefault("secret", Forms.TEXT, "fencing-password", "The name of the secret that holds the BMC password."),
            Field.withDefault("community", Forms.TEXT, "pdu-community",
                    "The name of the secret that holds the SNMP community of the PDUs."));

    HostFencing {
        by = List.copyOf(by);
    }

    /// A node that is fenced, by the name that Pacemaker has for it.
    ///
    /// @param first the name by which its devices and levels get their ids: a rename leaves them as they are
    private record Fenced(String node, String first, Host host) {

        Optional<String> controller() {
            return host.controller().flatMap(ManagementController::address);
        }
    }

    /// Devices, then levels, but for those whose names are taken.
    List<ClusterElement> elements(Topology topology) {
        Set<String> written = topology.all(ClusterElement.class).map(Element::name).collect(Collectors.toSet());
        Set<String> levelled = topology.all(FencingLevel.class)
                .flatMap(level -> level.target() instanceof FencingLevel.NodeTarget(String node) ? Stream.of(node) : Stream.empty())
                .collect(Collectors.toSet());
        return all(topology).stream()
                .filter(element -> element instanceof FencingLevel level && level.target() instanceof FencingLevel.NodeTarget(String node)
                        ? !levelled.contains(node)
                        : !written.contains(element.name()))
                .filter(element -> !topology.elements().contains(element.id()))
                .toList();
    }

    /// What the line asks for and does not get, a sentence each.
    List<String> unmet(Topology topology) {
        List<Fenced> hosts = hosts(topology);
        List<String> unmet = new ArrayList<>();
        Set<ElementId> used = hosts.stream().map(each -> each.host().id()).collect(Collectors.toSet());
        List<String> free = topology.all(Host.class).filter(host -> !used.contains(host.id())).map(Host::name).toList();
        topology.all(ClusterNode.class).filter(node -> node.machine().isEmpty()).map(ClusterNode::name)
                .filter(name -> topology.all(Host.class).noneMatch(host -> host.name().equals(name)))
                .forEach(name -> unmet.add(("Host %s does not exist, so that node gets no fence device or address. Add it to `hosts`, "
                        + "or set `machine` on the node.%s").formatted(name, Similar.hint(name, free))));
        if (!by.contains(Way.WATCHDOG) || hosts.isEmpty()) {
            return unmet;
        }
        if (hosts.stream().allMatch(each -> each.host().watchdog().isEmpty())) {
            unmet.add("Watchdog fencing is selected, but no host has a watchdog. Add `watchdog: /dev/watchdog` to the hosts.");
        }
        if (topology.cluster().property(SbdDefaults.WAIT_PROPERTY).isEmpty()) {
            unmet.add("Watchdog fencing needs SBD and a stonith-watchdog-timeout of twice the SBD timeout. In `cluster`, add for example "
                    + "`sbd: {options: {SBD_WATCHDOG_TIMEOUT: 35}}` and "
                    + "`properties: {stonith-watchdog-timeout: 70s, stonith-timeout: 120s}`.");
        }
        return unmet;
    }

    /// The same, whatever the topology has already.
    List<ClusterElement> all(Topology topology) {
        List<Fenced> hosts = hosts(topology);
        boolean isPair = topology.all(ClusterNode.class).count() == 2 && topology.all(QuorumDevice.class).findAny().isEmpty();
        Map<String, Primitive> devices = new LinkedHashMap<>();
        Map<Fenced, List<List<String>>> levels = new LinkedHashMap<>();
        Map<Pdu, Primitive> ofPdu = new HashMap<>();
        Map<ElementId, List<Fenced>> bySource = new HashMap<>();
        hosts.forEach(each -> each.host().supplies().stream().flatMap(supply -> supply.source().stream()).distinct()
                .forEach(source -> bySource.computeIfAbsent(source, _ -> new ArrayList<>()).add(each)));
        Primitive watchdog = watchdog(hosts);
        for (Way way : by) {
            for (Fenced each : hosts) {
                List<Primitive> own =
                        switch (way) {
                            case CONTROLLER -> controller(each, isPair && each == hosts.getFirst());
                            case PDUS -> Outlets.pdusOf(each.host(), topology).stream()
                                    .map(pdu -> ofPdu.computeIfAbsent(pdu, _ -> pdu(pdu, bySource.getOrDefault(pdu.id(), List.of()))))
                                    .toList();
                            case WATCHDOG -> each.host().watchdog().isEmpty() ? List.of() : List.of(watchdog);
                        };
                own.forEach(device -> devices.putIfAbsent(device.name(), device));
                if (!own.isEmpty()) {
                    levels.computeIfAbsent(each, _ -> new ArrayList<>())
                            .add(own.stream().map(Primitive::name).toList());
                }
            }
        }
        return Stream.<ClusterElement>concat(
                devices.values().stream(),
                levels.entrySet().stream()
                        .filter(entry -> by.size() > 1 || entry.getValue().getFirst().size() > 1)
                        .flatMap(entry -> LevelFactory.numbered(entry.getKey().node(), entry.getKey().first(), entry.getValue()).stream()))
                .toList();
    }

    private static List<Fenced> hosts(Topology topology) {
        Set<String> taken = topology.all(Pdu.class).map(NaturalId::firstName).collect(Collectors.toSet());
        Stream<Fenced> members = topology.all(ClusterNode.class)
                .flatMap(node -> topology.find(node.machine(), Host.class).map(host -> fenced(node, host, taken)).stream());
        Stream<Fenced> remotes = topology.all(Primitive.class)
                .filter(topology::isRemoteConnection)
                .flatMap(remote -> topology.find(remote.machine(), Host.class).map(host -> fenced(remote, host, taken)).stream());
        return Stream.concat(members, remotes).toList();
    }

    private static Fenced fenced(Element node, Host host, Set<String> taken) {
        String first = NaturalId.firstName(node);
        return new Fenced(node.name(), Identifiers.unique(first, 2, taken::add), host);
    }

    /// @param isAhead whether it wins when two nodes fence each other
    private List<Primitive> controller(Fenced each, boolean isAhead) {
        return each.controller().map(address -> FenceDevices.bmc(id(FenceDevices.nameFor(each.first())), FenceDevices.nameFor(each.node()),
                each.node(), Optional.of(address), new DeviceLogin(user, secret), isAhead)).stream().toList();
    }

    private Primitive pdu(Pdu pdu, List<Fenced> hosts) {
        Map<String, List<String>> outlets = new LinkedHashMap<>();
        hosts.forEach(each -> outlets.put(each.node(), Outlets.on(pdu, each.host())));
        outlets.values().removeIf(List::isEmpty);
        return FenceDevices.pdu(id(FenceDevices.nameFor(NaturalId.firstName(pdu))), FenceDevices.nameFor(pdu.name()), pdu,
                new DeviceLogin(user, community), outlets);
    }

    private static Primitive watchdog(List<Fenced> hosts) {
        return FenceDevices.watchdog(id(FenceDevices.WATCHDOG),
                hosts.stream().filter(each -> each.host().watchdog().isPresent()).map(Fenced::node).toList());
    }

    private static ElementId id(String device) {
        return NaturalId.free(_ -> false, Primitive.class, device);
    }
}
