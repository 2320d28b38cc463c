package org.quorate.analysis.fencing.availability;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.agents.Verb;
import org.quorate.analysis.Facts;
import org.quorate.analysis.fencing.FenceAgent;
import org.quorate.analysis.fencing.FenceDevice;
import org.quorate.analysis.fencing.SbdFacts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.hardware.SharedVolume;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.CachedRoute;
import org.quorate.analysis.paths.Endpoint;
import org.quorate.analysis.paths.Endpoints;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.analysis.paths.FencingFlows;
import org.quorate.analysis.paths.Flow;
import org.quorate.analysis.paths.Flows;
import org.quorate.analysis.paths.Outage;
import org.quorate.analysis.paths.Route;
import org.quorate.analysis.work.Lazy;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.model.Sbd;
import org.quorate.model.SharedStorage;

/// Keeps the routes that fencing uses: to the hardware of a device, to its ping targets and to the SBD disks.
final class FenceRoutes {

    /// Flows from the node that executes a device. The routes of a node are built when it is first asked.
    final class Group {

        private final List<Flow> flows;
        private final List<Endpoint> destinations;
        private final int tolerated;
        private final Map<ElementId, List<CachedRoute>> byNode = new ConcurrentHashMap<>();

        /// @param flows     from any node
        /// @param tolerated the number of flows that may be cut
        private Group(List<Flow> flows, int tolerated) {
            this.flows = flows;
            destinations = flows.stream().flatMap(flow -> flow.destinations().stream()).toList();
            this.tolerated = tolerated;
        }

        Stream<Route> from(Node node, Optional<Map<String, String>> placement) {
            return routes(node).stream().map(route -> route.get(placement));
        }

        boolean isOpen(Node node, Outage outage, Optional<Map<String, String>> placement) {
            int cut = 0;
            for (CachedRoute route : routes(node)) {
                if (!route.get(placement).isOpen(outage)) {
                    cut++;
                }
            }
            return cut <= tolerated;
        }

        List<Endpoint> destinations() {
            return destinations;
        }

        private List<CachedRoute> routes(Node node) {
            return byNode.computeIfAbsent(node.element(), _ -> flows.stream()
                    .map(flow -> new Flow(flow.purpose(), flow.subject(), Endpoints.of(facts).of(node), flow.destinations(), flow.ports()))
                    .map(flow -> new CachedRoute(facts, flow)).toList());
        }
    }

    private record Key(String device, Optional<ElementId> target) {}

    private final Facts facts;
    private final List<String> disks;
    private final Lazy<Group> toDisks;
    private final Map<Key, List<Group>> groups = new ConcurrentHashMap<>();
    private final Lazy<Outage> healthy;

    FenceRoutes(Facts facts) {
        this.facts = facts;
        disks = facts.sbd().disks().value().orElse(List.of());
        toDisks = new Lazy<>(() -> toDisks(disks));
        healthy = new Lazy<>(() -> FaultTree.of(facts).outage(List.of()));
    }

    /// A message must be written to more than half of the disks; see sbd(8).
    private Group toDisks(List<String> paths) {
        return new Group(paths.stream().map(disk -> Flows.of(facts).sbd(facts.nodes().all().getFirst(), disk)).toList(), (paths.size() - 1)
                / 2);
    }

    /// A path that is no volume of the design is taken for another name of a disk that sbd reads.
    private Group toDisksOf(FenceDevice device) {
        List<String> own = SbdFacts.disks(device.primitive()).distinct().toList();
        List<SharedVolume> volumes = SharedVolume.in(facts.topology());
        boolean areListed = !own.isEmpty() && own.stream().allMatch(disk -> volumes.stream().anyMatch(volume -> volume.holds(disk)));
        return areListed && !Set.copyOf(own).equals(Set.copyOf(disks)) ? toDisks(own) : toDisks.get();
    }

    Outage healthy() {
        return healthy.get();
    }

    /// Returns the groups that must all be open. The first leads to the device's hardware.
    List<Group> of(FenceDevice device, Node target) {
        Key key = new Key(device.name(), Optional.of(target.element()).filter(_ -> FencingFlows.differsByTarget(device)));
        return groups.computeIfAbsent(key, _ -> {
            Group hardware = new Group(Flows.of(facts).fencing(target, device, target).stream().toList(), 0);
            if (device.behaviour().value(Verb.PINGS).isPresent()) {
                return List.of(hardware, new Group(Flows.of(facts).pings(target, device), device.toleratedPingFailures()));
            }
            return device.agent() == FenceAgent.SBD ? List.of(hardware, toDisksOf(device)) : List.of(hardware);
        });
    }

    Stream<Endpoint> destinations(FenceDevice device, Node target) {
        return of(device, target).stream().flatMap(group -> group.destinations().stream());
    }

    List<Primitive> neededResources(FenceDevice device, Node target, Node executor) {
        return of(device, target).stream().filter(group -> !group.isOpen(executor, healthy(), Optional.of(Map.of())))
                .flatMap(group -> group.destinations().stream()).flatMap(each -> each.resource().stream()).distinct().toList();
    }

    /// Returns the SBD disks to which a node has no path.
    List<String> lostDisks(Node node, Outage outage, Optional<Map<String, String>> placement) {
        List<Route> routes = toDisks.get().from(node, placement).toList();
        return IntStream.range(0, disks.size()).filter(i -> !routes.get(i).isOpen(outage)).mapToObj(disks::get).toList();
    }

    /// Explains why none of some nodes can use a device. Empty: one can, or there is none.
    Optional<FenceFailure> failure(FenceDevice device, Node target, List<Node> executors, Outage outage,
            Optional<Map<String, String>> placement) {
        List<Group> needed = of(device, target);
        for (Node node : executors) {
            if (needed.stream().allMatch(group -> group.isOpen(node, outage, placement))) {
                return Optional.empty();
            }
        }
        return executors.stream().findFirst().map(node -> explain(device.name(), outage,
                needed.stream().filter(group -> !group.isOpen(node, outage, placement)).flatMap(group -> group.from(node, placement))
                        .filter(route -> !route.isOpen(outage)).toList()));
    }

    private FenceFailure explain(String device, Outage outage, List<Route> cut) {
        Route first = cut.getFirst();
        Route.State state = first.state(outage);
        Endpoint destination = first.paths().getFirst().to().endpoint();
        List<Part> down = cut.stream().flatMap(route -> route.state(outage).cutBy().stream()).filter(part -> !outage.works(part)).toList();
        if (state.unreachable().isPresent()) {
            return FenceFailure.of(FenceFailure.Kind.NO_ANSWER, device, state.unreachable().get().address());
        }
        if (down.isEmpty()) {
            return destination.resource().filter(resource -> state.cutBy().contains(Part.of(resource.id())))
                    .map(resource -> FenceFailure.of(FenceFailure.Kind.RESOURCE_STOPPED, device, resource.name()))
                    .orElseGet(() -> failure(FenceFailure.Kind.NO_PATH, device, state.cutBy()));
        }
        if (first.flow().purpose() == Flow.Purpose.SBD) {
            return failure(FenceFailure.Kind.DISKS_LOST, device, down);
        }
        if (first.flow().purpose() == Flow.Purpose.CONNECTIVITY_TEST) {
            return failure(FenceFailure.Kind.PING_FAILED, device, down);
        }
        return destination.needs().contains(down.getFirst()) ? FenceFailure.of(FenceFailure.Kind.UNIT_DEAD, name(down.getFirst()), device)
                : failure(FenceFailure.Kind.DEVICE_CUT_OFF, device, down);
    }

    private FenceFailure failure(FenceFailure.Kind kind, String device, List<Part> parts) {
        return new FenceFailure.Now(kind, Stream.concat(Stream.of(device), parts.stream().map(this::name).distinct()).toList());
    }

    private String name(Part part) {
        return part.nameIn(facts.topology());
    }

    List<String> disksHiddenFrom(Node node) {
        return facts.topology().cluster().sbd().map(Sbd::disks).orElse(List.of()).stream()
                .filter(disk -> isHidden(disk, node) || isCutOff(disk, node)).toList();
    }

    private boolean isCutOff(String disk, Node node) {
        return healthy().works(node) && lostDisks(node, healthy(), Optional.empty()).contains(disk);
    }

    private boolean isHidden(String disk, Node node) {
        List<SharedStorage.Lun> luns = facts.topology().all(SharedStorage.class).flatMap(storage -> storage.luns().stream())
                .filter(lun -> lun.device().equals(Optional.of(disk))).toList();
        return node.machine().isPresent() && !luns.isEmpty() && luns.stream()
                .noneMatch(lun -> lun.users().isEmpty() || lun.users().contains(node.machine().get()));
    }
}
