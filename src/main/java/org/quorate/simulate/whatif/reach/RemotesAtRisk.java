package org.quorate.simulate.whatif.reach;

import java.util.BitSet;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.availability.FenceAvailability;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.nodes.Remote;
import org.quorate.analysis.paths.Endpoint;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.analysis.paths.Flows;
import org.quorate.analysis.paths.Outage;
import org.quorate.analysis.paths.Route;
import org.quorate.analysis.paths.Routes;
import org.quorate.model.ElementId;
import org.quorate.model.VirtualMachine;

/// Finds the remote nodes that the loss of a failure domain may disconnect, without a placement.
///
/// No port fails by itself there, so nodes in one site on the same switches share one route.
public final class RemotesAtRisk {

    /// Remote nodes with the same cabling.
    ///
    /// @param parts the numbers of the nodes and of the parts that connect them while nothing has failed
    /// @param isConnected whether all are up and reachable while nothing has failed
    private record CablingGroup(List<Remote> members, BitSet parts, boolean isConnected) {

        boolean isSafeIn(Outage outage) {
            return isConnected && !parts.intersects(outage.numbers()) && outage.unreachable().isEmpty();
        }
    }

    private final Facts facts;
    private final Collection<List<Node>> holders;
    private final List<CablingGroup> remotes;
    private final List<Node> diskReaders;
    private final Map<List<String>, Route> routes = new ConcurrentHashMap<>();

    private RemotesAtRisk(Facts facts) {
        this.facts = facts;
        diskReaders = facts.nodes().of(Node.Kind.REMOTE).filter(node -> !Flows.of(facts).sbdOfRemote(node).isEmpty()).toList();
        holders = alike(facts.nodes().clusterNodes().stream(), Endpoints.of(facts)::of);
        remotes = alike(facts.remotes().stream().filter(remote -> remote.node().kind() == Node.Kind.REMOTE),
                remote -> Endpoints.of(facts)
                        .at(Endpoints.of(facts).of(remote.node()), remote.writtenAddress().orElse(remote.node().name())))
                .stream().map(this::group).toList();
    }

    private CablingGroup group(List<Remote> members) {
        Outage healthy = FaultTree.of(facts).outage(List.of());
        BitSet parts = new BitSet();
        holders.forEach(same -> route(same.getFirst(), members.getLast()).used().forEach(parts::set));
        Stream.concat(members.stream().map(Remote::node), holders.stream().map(List::getFirst))
                .flatMap(node -> Stream.concat(Stream.of(node.element()), node.machine().stream()))
                .forEach(id -> FaultTree.of(facts).number(Part.of(id)).ifPresent(parts::set));
        return new CablingGroup(members, parts, !parts.intersects(healthy.numbers()) && !isCut(members.getLast(), healthy));
    }

    /// Returns the remote nodes that are down, that lose their SBD disks, or that some cluster node cannot reach.
    public static List<Node> after(Facts facts, Outage outage) {
        if (facts.nodes().of(Node.Kind.REMOTE).findAny().isEmpty()) {
            return List.of();
        }
        RemotesAtRisk known = facts.keep(RemotesAtRisk.class, () -> new RemotesAtRisk(facts));
        Set<Node> found = new LinkedHashSet<>();
        known.diskReaders.stream().filter(node -> !FenceAvailability.of(facts).keepsUp(node, outage)).forEach(found::add);
        for (CablingGroup cabled : known.remotes) {
            if (cabled.isSafeIn(outage)) {
                continue;
            }
            List<Remote> group = cabled.members();
            Remote running = null;
            for (Remote remote : group) {
                if (outage.works(remote.node())) {
                    running = remote;
                } else {
                    found.add(remote.node());
                }
            }
            if (running != null && known.isCut(running, outage)) {
                group.stream().map(Remote::node).filter(outage::works).forEach(found::add);
            }
        }
        return List.copyOf(found);
    }

    private boolean isCut(Remote remote, Outage outage) {
        for (List<Node> group : holders) {
            if (group.stream().filter(outage::works).findFirst().filter(holder -> !route(holder, remote).isOpen(outage)).isPresent()) {
                return true;
            }
        }
        return false;
    }

    private Route route(Node holder, Remote remote) {
        return routes.computeIfAbsent(List.of(holder.name(), remote.node().name()),
                _ -> Routes.of(facts).of(Flows.of(facts).remoteConnection(holder, remote)));
    }

    private <T> Collection<List<T>> alike(Stream<T> nodes, Function<T, Endpoint> endpoint) {
        Set<ElementId> hypervisors =
                facts.topology().all(VirtualMachine.class).flatMap(vm -> vm.host().stream()).collect(Collectors.toSet());
        return nodes
                .collect(Collectors.groupingBy(endpoint.andThen(end -> cabling(end, hypervisors)), LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    /// Traffic within a hypervisor uses no cable, so the hypervisor counts too.
    private static List<?> cabling(Endpoint endpoint, Set<ElementId> hypervisors) {
        return List.of(endpoint.site(), endpoint.host().filter(hypervisors::contains),
                endpoint.attachments().stream().map(each -> List.of(each.network(), each.through())).toList());
    }
}
