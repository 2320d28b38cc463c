package org.quorate.simulate.whatif.outage;

import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.domains.FailureIndex;
import org.quorate.analysis.failover.Reconnection;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.FaultTree;
import org.quorate.analysis.paths.Outage;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.simulate.whatif.state.ClusterCondition;

/// Finds the resources and remote nodes that an outage takes from the cluster.
public final class Upkeep {

    private final Facts facts;
    private final List<Primitive> machines;
    /// Those that start and stop their machine.
    private final List<Primitive> vms;
    private final Unwatched unwatched;
    private final FailureIndex<Primitive> downMachines;
    private final FailureIndex<Node> downRemotes;

    public Upkeep(Facts facts) {
        this.facts = facts;
        machines = facts.topology().all(Primitive.class).filter(primitive -> primitive.machine().isPresent()).toList();
        unwatched = new Unwatched(facts);
        vms = machines.stream().filter(primitive -> !facts.isRemoteConnection(primitive)).toList();
        downMachines = new FailureIndex<>(FaultTree.of(facts), machines, (each, outage) -> !outage.works(each.machine().orElseThrow()));
        downRemotes = new FailureIndex<>(FaultTree.of(facts), facts.nodes().of(Node.Kind.REMOTE).toList(),
                (node, outage) -> !outage.works(node));
    }

    /// The remote nodes that were connected and no longer answer, or that a starting cluster has to fence because they do not.
    public List<Node> lostRemotes(ClusterCondition before, Outage outage) {
        Stream<Node> suspects = before.paths().lostRemotes().isEmpty() ? downRemotes.matching(outage).stream()
                : facts.nodes().of(Node.Kind.REMOTE);
        return suspects.filter(node -> before.placement().containsKey(node.name()) || before.stuck().contains(node.name())
                        || isExpectedAtStart(before, node))
                .filter(node -> !answers(before, node, outage)).toList();
    }

    /// The remote nodes that could not be fenced, and to which no node of a partition can connect.
    public List<Node> strandedRemotes(ClusterCondition before, Collection<String> partition) {
        return before.stuck().stream().filter(name -> isStranded(facts, name, partition, before.standby()))
                .flatMap(name -> facts.nodes().find(name).stream()).toList();
    }

    /// Whether a name is that of a remote node whose connection none of some cluster nodes may hold.
    public static boolean isStranded(Facts facts, String remote, Collection<String> up, Set<String> standby) {
        return Reconnection.of(facts, remote)
                .filter(each -> each.holders().stream().noneMatch(holder -> up.contains(holder) && !standby.contains(holder))).isPresent();
    }

    private boolean isExpectedAtStart(ClusterCondition before, Node remote) {
        return before.up().isEmpty() && facts.fencing().fencesUnseenNodes()
                && Reconnection.of(facts, remote.name()).filter(Reconnection::isWanted).isPresent();
    }

    /// What has died and is left in its place: nobody notices it, or it is blocked.
    public Set<String> silent(ClusterCondition before, Outage outage, Failures changes) {
        if (unwatched.isEmpty() && changes.crashed().isEmpty() && before.silent().isEmpty()) {
            return Set.of();
        }
        Set<String> dead = banned(before, outage);
        changes.crashed().stream().filter(instance -> !changes.isForcedToStop(instance)).forEach(dead::add);
        return unwatched.silent(before, dead, node -> !changes.left().contains(node.name()) && !before.standby().contains(node.name())
                && (node.kind() == Node.Kind.REMOTE ? answers(before, node, outage) : outage.works(node)));
    }

    private static boolean answers(ClusterCondition before, Node remote, Outage outage) {
        return outage.works(remote) && !before.paths().lostRemotes().contains(remote.name());
    }

    /// The resources that can run nowhere, because they have failed for good or what they need is dead.
    public Set<String> banned(ClusterCondition before, Outage outage) {
        Set<String> banned = new HashSet<>();
        downMachines.matching(outage).forEach(each -> banned.add(each.name()));
        before.paths().stranded().forEach(primitive -> banned.addAll(before.running().problem().instances(primitive)));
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
        return nodes.isEmpty() ? Set.of() : machines.stream().filter(machine -> machine.guestNode().filter(nodes::contains).isPresent())
                .map(Primitive::name).collect(Collectors.toSet());
    }

    /// What a part that crashes is for the scheduler: the resource itself, or that of a virtual machine.
    Set<String> crashed(Part part, ClusterCondition before) {
        Set<String> crashed = new LinkedHashSet<>();
        facts.topology().find(part.element(), Resource.class).ifPresent(resource -> crashed.addAll(instances(resource, before)));
        vms.stream().filter(primitive -> primitive.machine().filter(part.element()::equals).isPresent())
                .forEach(primitive -> crashed.add(primitive.name()));
        return crashed;
    }

    private List<String> instances(Resource resource, ClusterCondition before) {
        return before.running().problem().serviceInstances(resource.name());
    }
}
