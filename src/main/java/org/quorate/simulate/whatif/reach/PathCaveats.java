package org.quorate.simulate.whatif.reach;

import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.AgentTrait;
import org.quorate.analysis.Facts;
import org.quorate.analysis.cabling.UncabledQnetd;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.interfaces.NodeInterfaces;
import org.quorate.analysis.interfaces.Presence;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Attachment;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.Flow.Purpose;
import org.quorate.analysis.paths.Flows;
import org.quorate.analysis.paths.Outage;
import org.quorate.analysis.paths.PathAssumption;
import org.quorate.analysis.paths.PathAssumption.Kind;
import org.quorate.analysis.paths.Route;
import org.quorate.analysis.paths.Routes;
import org.quorate.analysis.unknown.Gap;
import org.quorate.model.ElementId;
import org.quorate.model.Machine;
import org.quorate.model.Network;
import org.quorate.model.Primitive;
import org.quorate.model.QuorumDevice;
import org.quorate.model.SiteCables;
import org.quorate.model.SiteLink;
import org.quorate.model.Switch;
import org.quorate.model.Topology;
import org.quorate.simulate.whatif.membership.PartitionOutcome;
import org.quorate.simulate.whatif.state.ClusterCondition;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// Names the missing cabling and disks on which an answer depends.
public final class PathCaveats {

    private static final int NAMED = 3;

    private PathCaveats() {
    }

    /// Returns one assumption for the paths of running resources that may use a failed port, switch, network or site link.
    public static Optional<Gap> ofCabling(Facts facts, List<ClusterCondition> conditions) {
        Map<Kind, Set<String>> subjects = new EnumMap<>(Kind.class);
        for (ClusterCondition condition : conditions) {
            Outage outage = condition.outage(facts);
            List<Part> ports = outage.failed().stream().filter(part -> part.aspect() == Part.Aspect.PORT).toList();
            Set<ElementId> networks = networksOf(facts, outage.deadParts().stream().filter(part -> !ports.contains(part)));
            boolean isLinkDown = facts.topology().all(SiteLink.class).anyMatch(link -> !outage.works(link.id()));
            if (networks.isEmpty() && ports.isEmpty() && !isLinkDown) {
                continue;
            }
            Reach reach = Reach.of(facts);
            condition.placement().forEach((instance, node) -> {
                for (Route route : reach.routes(instance, node, condition.placement())) {
                    if (route.paths().stream().allMatch(path -> path.assumptions().isEmpty())) {
                        continue;
                    }
                    boolean isAffected = mayUse(facts, route, networks)
                            || mayUse(facts, route, networksOf(facts, ports.stream().filter(port -> isAtEnd(route, port))));
                    route.state(outage).assumptions().stream()
                            .filter(each -> each.kind() == Kind.NO_SITE_LINK ? isLinkDown : isAffected)
                            .map(each -> subjectOf(route, each))
                            .forEach(each -> subjects.computeIfAbsent(each.kind(), _ -> new TreeSet<>()).add(each.subject()));
                }
            });
        }
        String missing = subjects.entrySet().stream().map(each -> each.getKey().text(Names.listed(List.copyOf(each.getValue()), NAMED)))
                .collect(Collectors.joining("; "));
        return subjects.isEmpty() ? Optional.empty()
                : Optional.of(new Gap("whether paths with missing cabling work", "yes; " + missing,
                        "Some paths are assumed to work: " + missing));
    }

    /// Returns an assumption if a partition has quorum only with the vote of a qnetd host whose cabling is unknown.
    public static Optional<Gap> ofQnetd(Facts facts, List<PartitionOutcome> partitions, ClusterCondition condition) {
        Optional<QuorumDevice> device = facts.topology().quorumDevice();
        for (PartitionOutcome partition : device.isEmpty() ? List.<PartitionOutcome>of() : partitions) {
            int own = partition.nodes().stream().mapToInt(node -> facts.votes().nodes().getOrDefault(node, 0)).sum();
            if (partition.quorate() && own < partition.quorum() && !hasCablesToQnetd(facts, partition, condition.outage(facts))) {
                String name = device.orElseThrow().name();
                return Optional.of(new Gap("whether %s is reachable".formatted(name), "yes; otherwise quorum is lost",
                        "The network path to %s is unknown: assuming that it works. Otherwise, quorum is lost".formatted(name)));
            }
        }
        return Optional.empty();
    }

    /// A route to another network is known as far as a design can describe it. As for the goals, the missing ports of a qnetd host
    /// matter only while a switch of its site is down.
    private static boolean hasCablesToQnetd(Facts facts, PartitionOutcome partition, Outage outage) {
        Optional<PathAssumption> harmless = UncabledQnetd.in(facts).filter(qnetd -> qnetd.switches().stream().allMatch(outage::works))
                .map(qnetd -> new PathAssumption(Kind.NO_PORT, qnetd.device().name()));
        return partition.nodes().stream().flatMap(name -> facts.nodes().find(name).stream())
                .flatMap(node -> Flows.of(facts).quorumDevice(node).stream())
                .flatMap(flow -> Routes.of(facts).of(flow).state(outage).assumptions().stream())
                .allMatch(each -> each.kind() == Kind.ROUTED || harmless.equals(Optional.of(each)));
    }

    /// Without the network of the destination, a path uses no port of its node, even if the design lists some.
    private static PathAssumption subjectOf(Route route, PathAssumption assumption) {
        Flow flow = route.flow();
        if (assumption.kind() == Kind.NO_PORT && flow.purpose() == Purpose.CLIENTS && assumption.subject().equals(flow.source().name())) {
            return new PathAssumption(Kind.NO_CLIENT_NETWORK, flow.subject());
        }
        if (assumption.kind() != Kind.NO_PORT || route.paths().stream().anyMatch(path -> path.to().network().isPresent())) {
            return assumption;
        }
        return flow.purpose() == Purpose.CLIENTS ? new PathAssumption(Kind.NO_CLIENT_NETWORK, flow.subject())
                : new PathAssumption(Kind.NO_PORT, flow.destinations().getFirst().name());
    }

    private static boolean isAtEnd(Route route, Part port) {
        return route.paths().stream().flatMap(path -> Stream.of(path.from(), path.to()))
                .anyMatch(end -> end.endpoint().needs().contains(Part.of(port.element())));
    }

    private static Set<ElementId> networksOf(Facts facts, Stream<Part> parts) {
        Topology topology = facts.topology();
        return parts.flatMap(part -> switch (topology.find(part.element()).orElse(null)) {
            case Machine machine when part.aspect() == Part.Aspect.PORT -> Stream.of(machine.ports().get(part.number() - 1).network());
            case Switch device when part.aspect() == Part.Aspect.WHOLE -> topology.all(Network.class).map(Network::id)
                    .filter(network -> facts.portSwitches().carriers(network).contains(device.id()));
            case Switch device when part.aspect() == Part.Aspect.CABLE -> topology.all(Network.class).map(Network::id)
                    .filter(network -> SiteCables.of(topology).of(network).find(device.id(), part.number()).isPresent());
            case Network network -> Stream.of(network.id());
            case null, default -> Stream.<ElementId>empty();
        }).collect(Collectors.toSet());
    }

    /// A path on an unknown network may use any network that is not meant for Corosync or management.
    private static boolean mayUse(Facts facts, Route route, Set<ElementId> networks) {
        List<ElementId> used = route.paths().stream().flatMap(path -> Stream.of(path.from(), path.to()))
                .flatMap(end -> end.network().stream()).toList();
        if (!used.isEmpty()) {
            return !Collections.disjoint(used, networks);
        }
        return networks.stream().flatMap(id -> facts.topology().find(id, Network.class).stream()).map(Network::purpose)
                .anyMatch(purpose -> purpose != Network.Purpose.CLUSTER && purpose != Network.Purpose.MANAGEMENT);
    }

    /// Returns one assumption for each interface or port that is not known on the nodes to which resources move.
    ///
    /// @param moved by node, the primitives
    public static Stream<Gap> ofInterfaces(Facts facts, Map<Node, Set<Primitive>> moved) {
        Map<String, Set<String>> nodes = new LinkedHashMap<>();
        Map<String, Set<String>> users = new HashMap<>();
        for (Map.Entry<Node, Set<Primitive>> each : moved.entrySet()) {
            for (Primitive resource : each.getValue()) {
                Presence presence = NodeInterfaces.of(facts).on(resource, each.getKey());
                if (presence.answer() == Presence.Answer.UNKNOWN && !presence.need().isEmpty()) {
                    nodes.computeIfAbsent(presence.need(), _ -> new LinkedHashSet<>()).add(each.getKey().name());
                    users.computeIfAbsent(presence.need(), _ -> new LinkedHashSet<>()).add(resource.name());
                }
            }
        }
        return nodes.entrySet().stream().map(each -> assumedInterface(List.copyOf(each.getValue()), each.getKey(),
                List.copyOf(users.getOrDefault(each.getKey(), Set.of()))));
    }

    private static Gap assumedInterface(List<String> nodes, String need, List<String> users) {
        String has = Count.form(nodes.size(), "has", "have");
        return new Gap("whether %s %s the %s of %s".formatted(Names.listed(nodes), has, need, Names.listed(users)), "yes",
                "The design shows no %s for %s: assuming that it exists. Otherwise, %s %s there".formatted(need, Names.listed(nodes, NAMED),
                        Names.listed(users, NAMED), Count.form(users.size(), "fails", "fail")));
    }

    /// Returns one assumption for each network of a Corosync link, about the members that have lost a port and list none on it.
    public static Stream<Gap> ofLinks(Facts facts, ClusterCondition condition) {
        Outage outage = condition.outage(facts);
        Map<String, Set<String>> nodesByNetwork = new LinkedHashMap<>();
        for (Node node : facts.nodes().clusterNodes()) {
            List<Attachment> all = condition.up().contains(node.name()) ? Endpoints.of(facts).of(node).attachments() : List.of();
            if (all.stream().flatMap(each -> each.ports().stream()).anyMatch(port -> !outage.works(port))) {
                all.stream().filter(each -> each.ports().isEmpty()).flatMap(each -> facts.topology().find(each.network()).stream())
                        .forEach(network -> nodesByNetwork.computeIfAbsent(network.name(), _ -> new LinkedHashSet<>()).add(node.name()));
            }
        }
        return nodesByNetwork.entrySet().stream().map(each -> assumedPorts(List.copyOf(each.getValue()), each.getKey()));
    }

    private static Gap assumedPorts(List<String> nodes, String network) {
        return new Gap("whether %s %s a port on %s".formatted(Names.listed(nodes), Count.form(nodes.size(), "has", "have"), network), "yes",
                Count.form(nodes.size(), "%s lists no port on %s: assuming that it has one. Otherwise, its Corosync link there fails",
                        "%s list no port on %s: assuming that each has one. Otherwise, their Corosync link there fails")
                        .formatted(Names.listed(nodes, NAMED), network));
    }

    /// Returns one assumption for the VMs among some moved resources whose disks are on no known storage.
    public static Optional<Gap> ofDisks(Facts facts, Set<String> moved) {
        List<String> unknown = moved.isEmpty() ? List.of() : vmsWithoutStorage(facts).filter(moved::contains).toList();
        String names = Names.listed(unknown, NAMED);
        return unknown.isEmpty() ? Optional.empty() : Optional.of(new Gap("the storage of " + names, "reachable from every host",
                "The disks of %s are unknown: assuming that every host can reach them".formatted(names)));
    }

    /// Returns the names of the VM resources whose disks are on no known storage.
    public static Stream<String> vmsWithoutStorage(Facts facts) {
        return facts.primitives(AgentTrait.MACHINE).map(Primitive::name).filter(vm -> !hasStorage(facts, vm));
    }

    private static boolean hasStorage(Facts facts, String vm) {
        return Reach.of(facts).user(vm).filter(user -> user.has(Purpose.STORAGE)).isPresent()
                || ResourceNeeds.of(facts).needed(vm).stream().flatMap(name -> facts.resources().find(name).stream())
                        .flatMap(facts.resources()::primitives).anyMatch(each -> facts.agent(each).is(AgentTrait.STORAGE));
    }

    /// Returns the service networks that have lost a part, and whose clients are not known because no floating IP address is on them.
    public static Stream<Gap> ofClients(Facts facts, ClusterCondition condition) {
        Set<ElementId> networks = new HashSet<>();
        Outage outage = condition.outage(facts);
        facts.topology().all(Machine.class).filter(machine -> outage.works(machine.id())).forEach(machine -> {
            Map<ElementId, Boolean> isConnected = new HashMap<>();
            for (int i = 0; i < machine.ports().size(); i++) {
                isConnected.merge(machine.ports().get(i).network(), outage.works(Part.port(machine.id(), i + 1)), Boolean::logicalOr);
            }
            isConnected.values().removeIf(works -> works);
            networks.addAll(isConnected.keySet());
        });
        List<String> names = facts.topology().all(Network.class).filter(each -> each.purpose() == Network.Purpose.SERVICE)
                .filter(each -> (networks.contains(each.id()) || !outage.works(each.id())) && !hasClients(facts, each))
                .map(Network::name).toList();
        return names.isEmpty() ? Stream.empty() : Stream.of(new Gap("whether clients reach the services without " + Names.listed(names),
                "yes; the cluster moves nothing for it unless ping or ethmonitor watches that network",
                Count.form(names.size(), "Network %s has no known floating IP address: assuming that clients do not need the network",
                        "Networks %s have no known floating IP address: assuming that clients do not need these networks")
                        .formatted(Names.listed(names, NAMED))));
    }

    private static boolean hasClients(Facts facts, Network network) {
        return Reach.of(facts).users().stream().flatMap(PathCaveats::clientNetworks).anyMatch(network.id()::equals);
    }

    private static Stream<ElementId> clientNetworks(Reach.User user) {
        return user.example().stream().filter(flow -> flow.purpose() == Purpose.CLIENTS)
                .flatMap(flow -> flow.source().attachments().stream()).map(Attachment::network);
    }
}
