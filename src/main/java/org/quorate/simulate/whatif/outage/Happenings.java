package org.quorate.simulate.whatif.outage;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.quorate.analysis.Facts;
import org.quorate.analysis.hardware.Part;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Outage;
import org.quorate.analysis.paths.Unreachable;
import org.quorate.model.ClusterNode;
import org.quorate.model.Host;
import org.quorate.model.Resource;
import org.quorate.model.VirtualMachine;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.state.ClusterCondition;
import org.quorate.simulate.whatif.state.FormerPrimary;
import org.quorate.simulate.whatif.state.Replication;

/// What events do to a condition.
final class Happenings {

    private final Facts facts;

    Happenings(Facts facts) {
        this.facts = facts;
    }

    /// A virtual machine or resource is started again; a node or host that crashes stays away until it returns.
    boolean isRecovered(Part part) {
        return facts.topology().find(part.element()).filter(element -> !(element instanceof ClusterNode) && !(element instanceof Host)
                && !(element instanceof VirtualMachine vm && vm.place().isPresent())).isPresent();
    }

    /// The cluster nodes that leave in order. One that fails at the same instant, or is lost already, can do so no more.
    Set<String> left(ClusterCondition before, Outage outage, List<Event> events) {
        Set<String> left = new LinkedHashSet<>();
        for (Event event : events) {
            if (event instanceof Event.Shutdown(Part node)) {
                facts.nodes().clusterNodes().stream().filter(each -> each.element().equals(node.element()) && outage.works(each))
                        .map(Node::name).filter(name -> before.up().contains(name) && !before.stuck().contains(name)).forEach(left::add);
            }
        }
        return left;
    }

    /// The condition with what events change by themselves, before the cluster reacts.
    ///
    /// @param crashed instances that have died where they run
    ClusterCondition after(ClusterCondition before, List<Event> events, Collection<String> crashed) {
        Set<Part> failed = new LinkedHashSet<>(before.failed());
        Set<String> down = new LinkedHashSet<>(before.down());
        Set<String> standby = new LinkedHashSet<>(before.standby());
        Set<String> maintenance = new LinkedHashSet<>(before.maintenance());
        Set<String> tickets = new LinkedHashSet<>(before.tickets());
        List<Set<String>> split = new ArrayList<>(before.split());
        Set<String> silent = new LinkedHashSet<>(before.silent());
        Map<String, String> owed = new LinkedHashMap<>(before.owed());
        Set<FormerPrimary> former = new LinkedHashSet<>(before.former());
        FormerPrimary.crashed(facts, before, crashed).forEach(former::add);
        FailedOperations operations = new FailedOperations(facts, before, failed, standby);
        operations.crash(crashed);
        Replication replication = before.replication();
        Set<Unreachable> unreachable = new LinkedHashSet<>(before.unreachable());
        for (Event event : events) {
            Event.Reachability.apply(event, facts.topology(), unreachable);
            switch (event) {
                case Event.Fail(Part part) -> failed.add(part);
                case Event.Crash(Part part, var _) -> {
                    if (!isRecovered(part)) {
                        failed.add(part);
                    }
                }
                case Event.Return(Part part) -> {
                    if (!failed.remove(part)) {
                        // a machine and the node on it mostly share a name, and are one thing to whoever says that it returns
                        facts.nodes().clusterNodes().stream().filter(node -> node.machine().filter(part.element()::equals).isPresent())
                                .map(Node::element).map(Part::of).forEach(failed::remove);
                    }
                    // The status shows only the failed resource of a remote or guest node, and not whether its host or VM is down.
                    facts.nodes().all().stream().filter(node -> !node.isClusterNode() && node.machine().filter(part.element()::equals).isPresent())
                            .forEach(node -> failed.remove(Part.of(node.element())));
                    facts.topology().find(part.element(), Resource.class).ifPresent(resource -> {
                        facts.resources().primitives(resource).map(Resource::name).forEach(name -> {
                            operations.cleanUp(name);
                            former.removeIf(each -> each.resource().equals(name));
                        });
                        owed.values().removeIf(resource.name()::equals);
                    });
                    silent.removeIf(instance -> facts.resources().find(Assignment.resource(instance)).filter(each -> each.id().equals(part.element())).isPresent());
                    Predicate<String> isBack = name -> facts.nodes().find(name).filter(node -> node.element().equals(part.element())
                            || node.machine().filter(part.element()::equals).isPresent()).isPresent();
                    down.removeIf(isBack);
                    owed.keySet().removeIf(isBack);
                }
                case Event.Standby(String node, boolean on) -> set(standby, node, on);
                case Event.Maintenance(String node, boolean on) -> set(maintenance, node, on);
                case Event.Ticket(String name, boolean granted) -> set(tickets, name, granted);
                case Event.Split(List<Set<String>> groups) -> {
                    split.clear();
                    split.addAll(groups);
                }
                case Event.Cut cut -> replication = replication.with(facts, cut);
                case Event.Join _ -> split.clear();
                case Event.StartFails start -> operations.start(start);
                case Event.StopFails stop -> operations.stop(stop);
                case Event.ColdStart(var without) -> without.ifPresent(failed::add);
                case Event.Shutdown _, Event.Reachability _, Event.Move _ -> { }
            }
        }
        return new ClusterCondition(failed, down, standby, maintenance, tickets, split, stuck(before, down), before.up(), before.votes().without(before.down()), operations.running(), before.placement(), silent, owed, former, replication, unreachable, before.paths());
    }

    /// The first node of a cluster that was down altogether knows nothing of the others, and takes those that stay away for lost.
    ///
    /// Source: Pacemaker Explained, Cluster Options (`startup-fencing`); lib/pengine/unpack.c (`handle_startup_fencing`)
    private Set<String> stuck(ClusterCondition before, Set<String> down) {
        Set<String> stuck = new LinkedHashSet<>(before.stuck());
        if (before.up().isEmpty() && !down.equals(before.down()) && facts.fencing().fencesUnseenNodes()) {
            stuck.addAll(down);
        }
        return stuck;
    }

    private static void set(Set<String> names, String name, boolean on) {
        if (on) {
            names.add(name);
        } else {
            names.remove(name);
        }
    }
}
