package org.quorate.simulate.whatif.outage;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.analysis.Facts;
import org.quorate.analysis.failover.Reconnection;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.resources.Actions;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.Cluster;
import org.quorate.model.ClusterPart;
import org.quorate.model.Operation;
import org.quorate.model.Primitive;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.simulate.whatif.state.ClusterCondition;

/// Resources that no recurring monitor asks for: nobody notices when one dies where it runs. A remote node whose connection is one of them
/// stays
/// online for the cluster, and what ran there started, until something else touches the connection.
///
/// The export removes the monitor that pcs adds by default. A guest node's connection always has one.
/// A connection whose monitor has `on-fail=block` has the same result, and so has `ignore` if no monitored resource runs on the node.
///
/// Source: seen on a cluster with Pacemaker 2.1.5; daemons/controld/controld_remote_ra.c; lib/pengine/remote.c (`pe_create_remote_xml`)
final class Unwatched {

    private final Facts facts;
    private final Set<String> names;
    /// those whose promoted instances have none: a monitor without a role is for the others
    private final Set<String> whenPromoted;

    Unwatched(Facts facts) {
        this.facts = facts;
        Cluster cluster = facts.topology().cluster();
        List<Primitive> known = cluster.unknown().contains(ClusterPart.OPERATIONS) ? List.of()
                : facts.topology().all(Primitive.class)
                        .filter(primitive -> !facts.isFenceDevice(primitive) && primitive.guestNode().isEmpty()).toList();
        names = new HashSet<>(without(known.stream(), monitor -> !Actions.isOfPromoted(monitor)));
        facts.topology().all(Primitive.class).filter(facts::isRemoteConnection)
                .filter(each -> facts.actions().ignoresLostConnection(each).isPresent())
                .forEach(connection -> names.add(connection.name()));
        whenPromoted =
                without(known.stream()
                        .filter(each -> facts.resources().outermost(each) instanceof Bundle
                                || facts.resources().cloneOf(each.name()).filter(Clone::isPromotable).isPresent()),
                        Actions::isOfPromoted);
    }

    private static Set<String> without(Stream<Primitive> primitives, Predicate<Operation> monitor) {
        return primitives.filter(each -> Actions.monitors(each).noneMatch(monitor)).map(Primitive::name)
                .collect(Collectors.toUnmodifiableSet());
    }

    boolean isEmpty() {
        return names.isEmpty() && whenPromoted.isEmpty();
    }

    /// What has died without anybody noticing, now or before. Nothing is done about what is blocked either.
    ///
    /// @param dead    what has failed
    /// @param inPlace whether a node is there and keeps what it runs
    Set<String> silent(ClusterCondition before, Set<String> dead, Predicate<Node> inPlace) {
        Set<String> silent = new LinkedHashSet<>();
        if (before.silent().isEmpty() && dead.stream().noneMatch(instance -> mayGoUnnoticed(before, instance))) {
            return silent;
        }
        before.placement().forEach((instance, holder) -> {
            boolean died = dead.contains(instance) && !isNoticedByResources(before, instance) && (before.isBlocked(instance)
                    || (before.running().isPromoted(instance, holder) ? whenPromoted : names).contains(Assignment.resource(instance)))
                    || before.silent().contains(instance) && !isConnection(instance);
            // a replica of a bundle is no node of the design, and stays with the one that holds it
            if (died && facts.nodes().find(holder).or(() -> facts.nodes().find(before.placement().getOrDefault(holder, ""))).filter(inPlace)
                    .isPresent()) {
                silent.add(instance);
            }
        });
        Set<String> connections = silent.stream().filter(this::isConnection).collect(Collectors.toSet());
        if (connections.isEmpty()) {
            return silent;
        }
        before.placement().forEach((instance, holder) -> {
            if (connections.contains(holder)) {
                silent.add(instance);
            }
        });
        return silent;
    }

    /// With `on-fail=ignore`, the monitors of the resources on a lost remote node still fail, and the node is fenced in the end.
    private boolean isNoticedByResources(ClusterCondition before, String connection) {
        return Reconnection.of(facts, connection).filter(each -> each.onLoss() == Reconnection.Response.IGNORE).isPresent()
                && before.placement().entrySet().stream()
                        .anyMatch(each -> each.getValue().equals(connection) && !names.contains(Assignment.resource(each.getKey())));
    }

    private boolean mayGoUnnoticed(ClusterCondition before, String instance) {
        String resource = Assignment.resource(instance);
        return names.contains(resource) || whenPromoted.contains(resource) || before.isBlocked(instance);
    }

    private boolean isConnection(String instance) {
        return facts.nodes().find(instance).isPresent();
    }
}
