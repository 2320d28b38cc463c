package org.quorate.analysis.preparation;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.agents.AgentBehaviour;
import org.quorate.agents.AgentTrait;
import org.quorate.agents.Asset;
import org.quorate.agents.Packages;
import org.quorate.agents.Traffic;
import org.quorate.agents.Verb;
import org.quorate.analysis.Facts;
import org.quorate.analysis.addresses.Addresses;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.firewall.ListeningPorts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.StorageUse;
import org.quorate.model.AgentName;
import org.quorate.model.Alert;
import org.quorate.model.Bundle;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.SharedStorage;

/// Derives the needs of resources, fence devices and alerts on the nodes where they can run.
final class WorkloadNeeds {

    /// The parameters of fence devices that name a local file.
    private static final List<String> FILES = List.of("password_script", "passwd_script", "identity_file", "snmp_priv_passwd_script");

    private final Facts facts;
    private final NeedList list;
    private final BitSet clusterNodes;
    private final Map<Primitive, BitSet> places = new LinkedHashMap<>();

    WorkloadNeeds(Facts facts, NeedList list) {
        this.facts = facts;
        this.list = list;
        clusterNodes = list.select(facts.nodes().clusterNodes());
        for (Resource outermost : facts.resources().topLevel().filter(each -> !(each instanceof Bundle)).toList()) {
            List<Primitive> members = facts.resources().primitives(outermost).filter(each -> !facts.isRemoteConnection(each)).toList();
            if (!members.isEmpty()) {
                BitSet nodes = list.select(facts.isFenceDevice(members.getFirst()) ? facts.locations().allowedClusterNodes(outermost)
                        : facts.colocations().places(outermost, facts.locations()));
                if (members.stream().anyMatch(facts::runsOnClusterNodesOnly)) {
                    nodes.and(clusterNodes);
                }
                members.forEach(member -> places.put(member, nodes));
            }
        }
    }

    void addSoftware() {
        places.forEach((primitive, nodes) -> {
            addAgent(primitive.agent(), nodes);
            list.add(nodes, Packages.programs(primitive).stream().map(list::program).toList());
            list.add(nodes, modules(primitive));
        });
        facts.topology().all(Bundle.class).forEach(bundle -> {
            BitSet nodes = list.select(facts.locations().allowed(bundle));
            String engine = bundle.container().engine();
            addAgent(AgentName.ocf("heartbeat", engine), nodes);
            list.add(nodes, List.of(list.program(engine), new Need.Application(engine)));
        });
        places.forEach((primitive, nodes) -> list.add(nodes, application(primitive)));
    }

    private List<Need> modules(Primitive primitive) {
        List<Need> modules = new ArrayList<>();
        for (String module : facts.agent(primitive).words(Verb.IMPORTS)) {
            PackageChoice packages = list.packages(Packages.ofModule(module));
            if (!packages.usual().isEmpty()) {
                modules.add(new Need.PythonModule(module, packages));
            }
        }
        return modules;
    }

    /// A server without a floating IP address has no client flow, and may have only local clients. Its ports are therefore not opened.
    void addServerPorts(ListeningPorts listening) {
        places.forEach((primitive, nodes) -> {
            List<String> ports = facts.agent(primitive).traffic(Traffic.Kind.CLIENTS).map(Traffic::ports).orElse(List.of());
            for (String port : ports.stream().filter(each -> !each.startsWith(Traffic.UNKNOWN)).toList()) {
                BitSet closed = new BitSet();
                nodes.stream().filter(index -> !listening.of(list.hosts().get(index).element()).containsKey(port)).forEach(closed::set);
                list.add(closed, List.of(new Need.ManualCheck("port %s for clients on other machines".formatted(port))));
            }
        });
    }

    /// pcs and the controller read the metadata on cluster nodes, even of an agent that runs elsewhere.
    private void addAgent(AgentName agent, BitSet nodes) {
        file(agent).ifPresent(file -> {
            List<String> ofProfile = facts.agents().describe(agent).byDefault().words(Verb.PACKAGE);
            PackageChoice packages =
                    ofProfile.isEmpty() ? list.packages(agent.toString()) : new PackageChoice(ofProfile, true, Map.of(), Optional.empty());
            List<Need> need = List.of(new Need.Agent(agent.type(), file, packages));
            list.add(nodes, need);
            list.add(clusterNodes, need);
        });
    }

    private static Optional<String> file(AgentName agent) {
        return switch (agent.standard()) {
            case "ocf" -> agent.provider().map(provider -> "/usr/lib/ocf/resource.d/" + provider + "/" + agent.type());
            case "lsb" -> Optional.of(agent.type().startsWith("/") ? agent.type() : "/etc/init.d/" + agent.type());
            // the program of cluster-glue runs all other fence agents
            case "stonith" -> Optional.of(agent.type().startsWith("fence_") ? agent.type() : "stonith");
            default -> Optional.empty();
        };
    }

    private List<Need> application(Primitive primitive) {
        AgentBehaviour agent = facts.agent(primitive);
        String type = primitive.agent().type();
        if (List.of("systemd", "service").contains(primitive.agent().standard())) {
            return List.of(new Need.Service(type, Need.ServiceState.MANAGED));
        }
        List<Need> needs = new ArrayList<>();
        agent.replacedUnits().forEach(unit -> needs.add(new Need.Service(unit, Need.ServiceState.REPLACED)));
        if (agent.is(AgentTrait.HEALTH_PROBE) && Packages.programs(primitive).isEmpty()) {
            needs.add(listener(primitive));
        } else if (!facts.isFenceDevice(primitive) && !agent.is(AgentTrait.SELF_CONTAINED) && !agent.is(AgentTrait.LIBVIRT)) {
            needs.add(new Need.Application(type));
        }
        return needs;
    }

    /// By default, Azure's agent answers health probes with socat on SUSE and with nc elsewhere.
    private Need listener(Primitive probe) {
        boolean dependsOnDistribution = facts.agent(probe).words(Verb.CLOUD).contains("azure") && probe.parameter("nc").isEmpty();
        return facts.software().distribution().filter(_ -> dependsOnDistribution)
                .map(distribution -> list.program(distribution.id().startsWith("sles") ? "socat" : "nc"))
                .orElseGet(() -> new Need.ManualCheck("socat or nc for the agent " + probe.agent().type()));
    }

    void addFilesAndDevices() {
        boolean startsLibvirt = facts.primitives(AgentTrait.HYPERVISOR).findAny().isPresent();
        places.forEach((primitive, nodes) -> {
            String user = facts.isFenceDevice(primitive) ? "fencing" : primitive.name();
            paths(primitive).forEach(path -> list.add(nodes, List.of(new Need.ExistingPath(path, user))));
            if (facts.agent(primitive).is(AgentTrait.LIBVIRT)) {
                list.add(nodes, startsLibvirt ? List.of() : List.of(new Need.Libvirt(list.packages("libvirtd"))));
                primitive.parameter("config").ifPresent(path -> list.add(nodes, List.of(new Need.VmDefinition(path, primitive.name()))));
            }
        });
        addStorageOfVms();
        facts.topology().all(Alert.class)
                .forEach(alert -> list.add(clusterNodes, List.of(new Need.ExistingPath(alert.path(), alert.name()))));
        for (Node target : facts.nodes().all()) {
            List<FenceDevice> devices = target.kind() == Node.Kind.GUEST ? List.of() : facts.fencing().devicesFor(target);
            devices.forEach(device -> addFenceDevice(device, target));
        }
    }

    /// The cluster itself provides a storage that one of its file systems or pools uses.
    private void addStorageOfVms() {
        StorageUse use = StorageUse.of(facts);
        List<SharedStorage> managed =
                facts.primitives(AgentTrait.STORAGE).flatMap(each -> use.copiesUsedBy(each).stream()).flatMap(List::stream).toList();
        places.forEach((primitive, nodes) -> {
            if (facts.agent(primitive).is(AgentTrait.MACHINE)) {
                list.add(nodes, use.copiesUsedBy(primitive).stream().filter(copies -> Collections.disjoint(copies, managed))
                        .map(WorkloadNeeds::access).toList());
            }
        });
    }

    private static Need access(List<SharedStorage> copies) {
        String names = String.join(" or ", copies.stream().map(SharedStorage::name).toList());
        Optional<String> protocol = copies.getFirst().protocol().map(String::strip);
        List<String> addresses = copies.stream().flatMap(copy -> copy.ports().stream()).flatMap(port -> port.fixedAddress().stream())
                .distinct().toList();
        boolean isNfs = protocol.filter(name -> name.toLowerCase(Locale.ROOT).startsWith("nfs")).isPresent();
        if (isNfs && !addresses.isEmpty() && addresses.stream().allMatch(Addresses::isNumeric)) {
            return new Need.NfsMount(names, addresses);
        }
        return new Need.ManualCheck("access to the disks of VMs on " + names + protocol.map(" (%s)"::formatted).orElse(""));
    }

    private void addFenceDevice(FenceDevice device, Node target) {
        BitSet executors = places.getOrDefault(device.primitive(), clusterNodes);
        if (device.agent() == FenceAgent.KDUMP) {
            list.add(target.element(), List.of(new Need.ManualCheck("kdump with fence_kdump_send")));
        } else if (device.agent() == FenceAgent.PRETENCE) {
            list.add(executors, List.of(new Need.ManualCheck("the fence device " + device.name())));
        } else if (device.agent() != FenceAgent.WATCHDOG) {
            list.add(executors, List.of(new Need.FenceStatus(device.name(), target.name())));
        }
    }

    private Stream<String> paths(Primitive primitive) {
        AgentBehaviour agent = facts.agent(primitive);
        Stream<String> disks = Stream.of(agent.value(Verb.WRITES).stream(), agent.owned(Asset.DEVICE), agent.value(Verb.DISKS).stream())
                .flatMap(values -> values).flatMap(value -> Stream.of(value.split("[,\\s]+"))).filter(path -> path.startsWith("/dev/"));
        Stream<String> files = FILES.stream().filter(_ -> facts.isFenceDevice(primitive))
                .flatMap(name -> primitive.parameter(name).stream())
                .map(command -> command.strip().split("\\s", 2)[0]).filter(path -> path.startsWith("/"));
        return Stream.concat(disks, files);
    }
}
