package org.quorate.importing.survey;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.quorate.address.InterfaceTable;
import org.quorate.address.IpAddress;
import org.quorate.address.Subnet;
import org.quorate.agents.AgentBehaviour;
import org.quorate.agents.AgentDescriptions;
import org.quorate.agents.Asset;
import org.quorate.model.ClusterNode;
import org.quorate.model.ElementId;
import org.quorate.model.Machine;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Resolution;
import org.quorate.model.Topology;

/// Records the interfaces of machines, and the addresses to which they resolve the host names that the cluster uses.
public final class NetworkNames {

    private static final Pattern SEPARATOR = Pattern.compile("[^\\w.-]+");

    /// The words of the configuration, in lower case. `localhost` shows that a machine's `/etc/hosts` was read.
    private final Set<String> used = new HashSet<>(Set.of("localhost"));
    private final Set<IpAddress> floating = new HashSet<>();
    private final Set<IpAddress> withoutInterface = new HashSet<>();

    private NetworkNames(Topology topology) {
        for (ClusterNode node : topology.all(ClusterNode.class).toList()) {
            use(node.name());
            node.addresses().forEach(this::use);
        }
        topology.quorumDevice().flatMap(QuorumDevice::host).ifPresent(this::use);
        AgentDescriptions agents = AgentDescriptions.of(topology);
        topology.all(Primitive.class).map(new Resolution(topology)::of).forEach(resource -> add(topology, resource, agents.of(resource)));
    }

    /// Returns the topology with what the machines report. A report replaces an earlier one.
    ///
    /// @param unowned the files that belong to no node
    public static Topology in(Topology topology, Map<ElementId, MachineText> reports, MachineText unowned) {
        NetworkNames names = new NetworkNames(topology);
        Map<ElementId, Machine> changed = new LinkedHashMap<>();
        for (Machine machine : topology.all(Machine.class).toList()) {
            MachineText report = reports.get(machine.id());
            if (report != null) {
                changed.put(machine.id(), names.recorded(machine, new Interfaces(report.text())));
            }
        }
        Map<String, String> ofAnyNode = new Interfaces(unowned.text()).names();
        for (ClusterNode node : topology.all(ClusterNode.class).toList()) {
            topology.find(node.machine(), Machine.class).map(machine -> changed.getOrDefault(machine.id(), machine))
                    .ifPresent(machine -> changed.put(machine.id(), withOwnNames(machine, node, ofAnyNode)));
        }
        return topology.withElements(topology.elements().with(List.copyOf(changed.values())));
    }

    /// A file that resolves the name of a node to a loopback address is taken to be that node's.
    private static Machine withOwnNames(Machine machine, ClusterNode node, Map<String, String> names) {
        Map<String, String> resolves = new LinkedHashMap<>(machine.resolves());
        for (String address : node.addresses().isEmpty() ? List.of(node.name()) : node.addresses()) {
            String name = address.toLowerCase(Locale.ROOT);
            String found = names.get(name);
            if (found != null && IpAddress.parse(found).filter(IpAddress::isLoopback).isPresent()) {
                resolves.put(name, found);
            } else if (found != null && !resolves.containsKey("localhost")) {
                // The entry came from an earlier version of such a file.
                resolves.remove(name);
            }
        }
        return machine.withNetworkNames(machine.interfaces(), resolves);
    }

    private void add(Topology topology, Primitive resource, AgentBehaviour agent) {
        if (topology.isRemoteConnection(resource)) {
            use(resource.name());
        }
        resource.guestNode().ifPresent(this::use);
        resource.meta("remote-addr").ifPresent(this::use);
        for (NvSet set : resource.instanceAttributes()) {
            set.pairs().forEach(pair -> pair.text().ifPresent(this::use));
        }
        List<IpAddress> addresses = agent.provided(Asset.ADDRESS).flatMap(address -> IpAddress.parse(address).stream()).toList();
        floating.addAll(addresses);
        if (agent.used(Asset.INTERFACE).findAny().isEmpty()) {
            withoutInterface.addAll(addresses);
        }
    }

    private void use(String text) {
        used.addAll(List.of(SEPARATOR.split(text.toLowerCase(Locale.ROOT))));
    }

    private boolean isUsed(String name) {
        return used.contains(name.toLowerCase(Locale.ROOT));
    }

    private Machine recorded(Machine machine, Interfaces report) {
        Map<String, String> interfaces = new LinkedHashMap<>();
        for (Map.Entry<String, Set<String>> each : report.byName().entrySet()) {
            if (!InterfaceTable.isTemporary(each.getKey()) || !each.getValue().isEmpty() || isUsed(each.getKey())) {
                interfaces.put(each.getKey(), ownAddresses(each.getValue()));
            }
        }
        for (Map.Entry<String, String> other : report.otherNames().entrySet()) {
            Optional.ofNullable(interfaces.get(other.getValue())).ifPresent(addresses -> interfaces.put(other.getKey(), addresses));
        }
        Map<String, String> resolves = report.names();
        resolves.keySet().retainAll(used);
        return machine.withNetworkNames(interfaces.isEmpty() ? machine.interfaces() : interfaces,
                resolves.isEmpty() ? machine.resolves() : resolves);
    }

    /// Omits floating IP addresses. One that runs outside all subnets, although its resource names no interface, stays: it shows that
    /// the machine has a route for it.
    private String ownAddresses(Set<String> listed) {
        List<String> own = new ArrayList<>();
        for (String each : listed) {
            if (!floating.contains(address(each))) {
                own.add(each);
            }
        }
        for (String each : listed) {
            IpAddress address = address(each);
            if (withoutInterface.contains(address)
                    && own.stream().noneMatch(other -> Subnet.parse(other).orElseThrow().contains(address))) {
                own.add(each);
            }
        }
        return String.join(" ", own);
    }

    private static IpAddress address(String withPrefix) {
        return IpAddress.parse(withPrefix.substring(0, withPrefix.indexOf('/'))).orElseThrow();
    }
}
