package org.quorate.simulate.whatif;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.quorate.analysis.Durations;
import org.quorate.analysis.Facts;
import org.quorate.analysis.Node;
import org.quorate.model.Cluster;
import org.quorate.model.ClusterPart;
import org.quorate.model.Primitive;
import org.quorate.simulate.schedule.Assignment;

/// Resources that no recurring monitor asks for: nobody notices when one dies where it runs. A remote node whose connection is one of them
/// stays
/// online for the cluster, and what ran there started, until something else touches the connection.
///
/// Only a CIB says that there is no monitor: to a design that was drawn pcs adds the agent's own. A guest node's connection always has one.
///
/// Source: seen on a cluster with Pacemaker 2.1.5; daemons/controld/controld_remote_ra.c; lib/pengine/remote.c (`pe_create_remote_xml`)
final class Unwatched {

    private final Facts facts;
    private final Set<String> names;

    Unwatched(Facts facts) {
        this.facts = facts;
        Cluster cluster = facts.topology().cluster();
        names = cluster.validateWith().isEmpty() || cluster.unknown().contains(ClusterPart.OPERATIONS) ? Set.of()
                : facts.topology().all(Primitive.class)
                        .filter(primitive -> !primitive.isFenceDevice() && primitive.guestNode().isEmpty() && !isWatched(primitive))
                        .map(Primitive::name).collect(Collectors.toUnmodifiableSet());
    }

    private static boolean isWatched(Primitive primitive) {
        return primitive.operations().stream().anyMatch(operation -> operation.name().equals("monitor")
                && Durations.millis(operation.interval()).filter(millis -> millis > 0).isPresent()
                && !"false".equalsIgnoreCase(operation.options().get("enabled")));
    }

    boolean isEmpty() {
        return names.isEmpty();
    }

    /// What has died without anybody noticing, now or before.
    ///
    /// @param dead    what has failed
    /// @param inPlace whether a node is there and keeps what it runs
    Set<String> silent(ClusterCondition before, Set<String> dead, Predicate<Node> inPlace) {
        Set<String> silent = new LinkedHashSet<>();
        before.placement().forEach((instance, holder) -> {
            boolean died = dead.contains(instance) && names.contains(Assignment.resource(instance))
                    || before.silent().contains(instance) && !isConnection(instance);
            if (died && facts.nodes().find(holder).filter(inPlace).isPresent()) {
                silent.add(instance);
            }
        });
        Set<String> connections = silent.stream().filter(this::isConnection).collect(Collectors.toSet());
        before.placement().forEach((instance, holder) -> {
            if (connections.contains(holder)) {
                silent.add(instance);
            }
        });
        return silent;
    }

    private boolean isConnection(String instance) {
        return facts.nodes().find(instance).isPresent();
    }
}
