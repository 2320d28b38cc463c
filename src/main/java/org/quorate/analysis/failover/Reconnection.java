package org.quorate.analysis.failover;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.paths.Flows;
import org.quorate.analysis.resources.Actions;
import org.quorate.analysis.values.Durations;
import org.quorate.fencing.ReconnectDefaults;
import org.quorate.model.CibBoolean;
import org.quorate.model.Cluster;
import org.quorate.model.ClusterPart;
import org.quorate.model.Numbers;
import org.quorate.model.Operation;
import org.quorate.model.Primitive;

/// Describes how Pacemaker connects to a remote node that it has lost. Each cluster node tries until its start times out, and is then
/// banned until that failure expires. Times are in ms.
///
/// Source: measured with Pacemaker 2.1.5; lib/pengine/unpack.c (`action_fail_reset_remote`, `check_operation_expiry`)
///
/// @param holders  the cluster nodes that may hold the connection
/// @param interval the `reconnect_interval`; 0 if there is none
/// @param expiry   the time after which a failure is forgotten; 0 if only a cleanup removes it
/// @param tries    the failed starts after which a cluster node is banned; 0 if it never is
/// @param onLoss   the `on-fail` of the monitor
/// @param onStart  the `on-fail` of the start
public record Reconnection(Primitive connection, List<String> holders, long interval, long expiry, int tries, long startTimeout,
        long migrationTimeout, Response onLoss, Response onStart, boolean isDisabled, boolean isManaged) {

    public static final String INTERVAL = "reconnect_interval";

    /// The values of `on-fail`. `FENCE` and `STANDBY` affect the cluster node that holds the connection.
    public enum Response {
        DEFAULT, RESTART, IGNORE, BLOCK, STOP, STANDBY, FENCE
    }

    /// Returns empty unless the name is that of a remote node.
    public static Optional<Reconnection> of(Facts facts, String node) {
        if (facts.resources().find(node).orElse(null) instanceof Primitive connection && facts.isRemoteConnection(connection)
                && facts.nodes().find(node).filter(found -> found.kind() == Node.Kind.REMOTE).isPresent()) {
            return Optional.of(facts.keep(Reconnection.class, node, () -> read(facts, connection)));
        }
        return Optional.empty();
    }

    private static Reconnection read(Facts facts, Primitive connection) {
        Cluster cluster = facts.topology().cluster();
        Optional<Long> interval = connection.parameter(INTERVAL).flatMap(Durations::millis);
        boolean blocks = connection.operations().stream().anyMatch(each -> "block".equals(each.options().get("on-fail")));
        // Even an interval of 0 replaces the failure-timeout.
        long expiry = blocks ? 0 : interval.or(() -> meta(facts, connection, "failure-timeout").flatMap(Durations::millis)).orElse(0L);
        boolean isFatal = cluster.property("start-failure-is-fatal").filter(CibBoolean::isFalse).isEmpty();
        int tries = isFatal ? 1 : meta(facts, connection, "migration-threshold").flatMap(Numbers::integer).orElse(0);
        Operation monitor = Actions.monitors(connection).findFirst().orElseGet(() -> Actions.advisedMonitor(connection));
        Operation start = operation(connection, "start").orElseGet(() -> Operation.of("start", "0s", Map.of()));
        boolean isDisabled = facts.resources().isDisabled(connection, cluster.resourceDefaults());
        boolean isManaged = cluster.property("maintenance-mode").filter(CibBoolean::isTrue).isEmpty()
                && meta(facts, connection, "maintenance").filter(CibBoolean::isTrue).isEmpty()
                && meta(facts, connection, "is-managed").filter(CibBoolean::isFalse).isEmpty();
        List<String> holders = Flows.of(facts).places(connection).stream().filter(Node::isClusterNode).map(Node::name).toList();
        return new Reconnection(connection, holders, interval.orElse(0L), expiry, tries, timeout(facts, connection, "start"),
                timeout(facts, connection, "migrate_from"), response(facts, monitor), response(facts, start), isDisabled, isManaged);
    }

    private static Optional<String> meta(Facts facts, Primitive connection, String name) {
        return facts.resources().inherited(connection, name, facts.topology().cluster().resourceDefaults());
    }

    private static Optional<Operation> operation(Primitive connection, String name) {
        return connection.operations().stream().filter(each -> each.name().equals(name)).findFirst();
    }

    /// An import may lack operations that the cluster has.
    private static long timeout(Facts facts, Primitive connection, String action) {
        Cluster cluster = facts.topology().cluster();
        boolean isKnown = operation(connection, action).isPresent() || !cluster.unknown().contains(ClusterPart.OPERATIONS);
        return facts.actions().timeout(connection, action).filter(_ -> isKnown).orElse(ReconnectDefaults.USUAL_TIMEOUT);
    }

    private static Response response(Facts facts, Operation operation) {
        return switch (facts.actions().onFail(operation).orElse("").toLowerCase(Locale.ROOT)) {
            case "restart" -> Response.RESTART;
            case "ignore" -> Response.IGNORE;
            case "block" -> Response.BLOCK;
            case "stop" -> Response.STOP;
            case "standby" -> Response.STANDBY;
            case "fence" -> facts.fencing().isEnabled() ? Response.FENCE : Response.STOP;
            default -> Response.DEFAULT;
        };
    }

    public String name() {
        return connection.name();
    }

    /// Whether Pacemaker starts the connection at all.
    public boolean isWanted() {
        return isManaged && !isDisabled;
    }

    /// Whether a node that stays away for a long time is connected again without a cleanup.
    public boolean returnsByItself() {
        return expiry > 0 || (tries == 0 && onLoss != Response.STOP && !stopsAfterOneAttempt());
    }

    /// Returns the time from the failure of the monitor to the first attempt. Empty if there is no attempt until a cleanup.
    public Optional<Long> firstWait() {
        if (onLoss == Response.STOP) {
            return Optional.of(expiry).filter(millis -> millis > 0);
        }
        return Optional.of(onLoss == Response.DEFAULT ? interval : 0);
    }

    /// Returns how long some cluster nodes try, one after the other, until all are banned.
    public long round(int nodes) {
        return startTimeout * (stopsAfterOneAttempt() ? 1 : (long) nodes * Math.max(1, tries));
    }

    /// Returns the time between two rounds of a node that [returns by itself][#returnsByItself()]. It is 0 if the first ban expires
    /// before the last attempt has failed.
    public long pause(int nodes) {
        return tries == 0 && !stopsAfterOneAttempt() ? 0 : Math.max(0, expiry - (round(nodes) - round(1)));
    }

    /// Whether Pacemaker fences the node if it has not seen it since the cluster started.
    ///
    /// Source: lib/pengine/unpack.c (`link_rsc2remotenode`, `handle_startup_fencing`)
    public boolean isFencedAtStartup(Facts facts) {
        return isDisabled && isManaged && facts.fencing().fencesUnseenNodes();
    }

    private boolean stopsAfterOneAttempt() {
        return onStart == Response.STOP || onStart == Response.BLOCK;
    }
}
