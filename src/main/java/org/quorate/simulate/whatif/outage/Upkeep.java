package org.quorate.simulate.whatif.outage;

import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Node;
import org.quorate.analysis.Outage;
import org.quorate.analysis.Part;
import org.quorate.analysis.StorageUse;
import org.quorate.model.ElementId;
import org.quorate.model.Machine;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.SharedStorage;
import org.quorate.simulate.whatif.state.ClusterCondition;

/// What resources need outside of the cluster: remote nodes their machines, virtual machines and file systems their storage.
public final class Upkeep {

    private final Facts facts;
    private final List<Primitive> machines;
    /// the resources that need a machine or a storage
    private final List<Need> needs;
    private final Map<ElementId, Integer> ports;
    private final Unwatched unwatched;

    public Upkeep(Facts facts) {
        this.facts = facts;
        machines = facts.topology().all(Primitive.class).filter(primitive -> primitive.machine().isPresent()).toList();
        ports = new java.util.HashMap<>();
        unwatched = new Unwatched(facts);
        facts.topology().all(Machine.class).forEach(machine -> ports.put(machine.id(), machine.ports().size()));
        needs = Stream.concat(machines.stream().map(this::need), facts.topology().all(SharedStorage.class).flatMap(this::mounted)).toList();
    }

    /// What a resource needs of its machine, as numbers of the fault tree.
    ///
    /// @param machine parts that all have to work
    /// @param ports   parts of which one has to work; none if they do not matter
    private record Need(String resource, BitSet machine, BitSet ports) {
        boolean isMet(BitSet dead) {
            return !machine.intersects(dead) && (ports.isEmpty() || isOneLeft(dead));
        }

        private boolean isOneLeft(BitSet dead) {
            for (int port = ports.nextSetBit(0); port >= 0; port = ports.nextSetBit(port + 1)) {
                if (!dead.get(port)) {
                    return true;
                }
            }
            return false;
        }
    }

    private Need need(Primitive primitive) {
        ElementId machine = primitive.machine().orElseThrow();
        int count = primitive.isRemoteConnection() ? ports.getOrDefault(machine, 0) : 0;
        return new Need(primitive.name(), numbers(Stream.of(Part.of(machine))), numbers(IntStream.rangeClosed(1, count).mapToObj(number -> Part.port(machine, number))));
    }

    private Stream<Need> mounted(SharedStorage storage) {
        return StorageUse.of(facts).mountedFrom(storage)
                .map(primitive -> new Need(primitive.name(), numbers(Stream.of(Part.of(storage.id()))), new BitSet()));
    }

    private BitSet numbers(Stream<Part> parts) {
        BitSet numbers = new BitSet();
        parts.forEach(part -> facts.faultTree().number(part).ifPresent(numbers::set));
        return numbers;
    }

    /// The remote nodes that were connected and no longer answer.
    public List<Node> lostRemotes(ClusterCondition before, Outage outage) {
        return facts.nodes().of(Node.Kind.REMOTE).filter(node -> before.placement().containsKey(node.name()) || before.stuck().contains(node.name()))
                .filter(node -> !answers(node, outage)).toList();
    }

    /// What has died and is left in its place: nobody notices it, or it is blocked.
    public Set<String> silent(ClusterCondition before, Outage outage, Failures changes) {
        if (unwatched.isEmpty() && changes.crashed().isEmpty() && before.silent().isEmpty()) {
            return Set.of();
        }
        Set<String> dead = banned(before, outage);
        dead.addAll(changes.crashed());
        return unwatched.silent(before, dead, node -> !changes.left().contains(node.name()) && !before.standby().contains(node.name())
                && (node.kind() == Node.Kind.REMOTE ? answers(node, outage) : outage.works(node)));
    }

    private boolean answers(Node remote, Outage outage) {
        return outage.works(remote) && remote.machine().map(machine -> isReached(machine, outage)).orElse(true);
    }

    /// some port of a machine works; a machine of which none is known is reached
    private boolean isReached(ElementId machine, Outage outage) {
        int count = ports.getOrDefault(machine, 0);
        return count == 0 || IntStream.rangeClosed(1, count).anyMatch(number -> outage.works(Part.port(machine, number)));
    }

    /// The resources and remote connections whose machine or storage is down or unreachable.
    public Set<String> withoutHardware(Outage outage) {
        Set<String> resources = new HashSet<>();
        for (Need need : needs) {
            if (!need.isMet(outage.numbers())) {
                resources.add(need.resource());
            }
        }
        return resources;
    }

    /// The resources that can run nowhere, because they have failed for good or what they need is dead.
    public Set<String> banned(ClusterCondition before, Outage outage) {
        Set<String> banned = withoutHardware(outage);
        for (Part part : outage.failed()) {
            if (part.aspect() == Part.Aspect.WHOLE) {
                facts.topology().find(part.element(), Resource.class).ifPresent(resource -> banned.addAll(instances(resource, before)));
            }
        }
        return banned;
    }

    /// The nodes that run what has lost a ticket with `loss-policy` fence.
    public Set<String> ticketless(ClusterCondition before) {
        return before.running().ticketless(before.tickets());
    }

    /// The machines of guest nodes among them that are started anew instead.
    public Set<String> ticketlessMachines(ClusterCondition before) {
        return before.running().ticketlessMachines(before.tickets(), before.maintenance());
    }

    /// The machines of the guest nodes among some nodes: to fence a guest is to start its machine anew.
    Set<String> machinesOf(Set<String> nodes) {
        return machines.stream().filter(machine -> machine.guestNode().filter(nodes::contains).isPresent()).map(Primitive::name).collect(Collectors.toSet());
    }

    /// What a part that crashes is for the scheduler: the resource itself, or that of a virtual machine.
    Set<String> crashed(Part part, ClusterCondition before) {
        Set<String> crashed = new LinkedHashSet<>();
        facts.topology().find(part.element(), Resource.class).ifPresent(resource -> crashed.addAll(instances(resource, before)));
        machines.stream().filter(primitive -> primitive.machine().filter(part.element()::equals).isPresent() && !primitive.isRemoteConnection())
                .forEach(primitive -> crashed.add(primitive.name()));
        return crashed;
    }

    private List<String> instances(Resource resource, ClusterCondition before) {
        return facts.resources().primitives(resource).flatMap(primitive -> before.running().problem().instances(primitive.name()).stream()).toList();
    }
}
