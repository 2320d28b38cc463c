package org.quorate.fencing;

/// Chooses the `reconnect_interval` of a remote connection. Times are in ms.
public final class ReconnectDefaults {

    /// The timeout that pcs and the agent's metadata give each operation of a connection.
    public static final long USUAL_TIMEOUT = 60_000;
    private static final long LEAST_INTERVAL = 300_000;

    private ReconnectDefaults() {
    }

    /// Returns the interval for a new connection in a cluster of some nodes.
    public static String interval(long clusterNodes) {
        return interval(clusterNodes * USUAL_TIMEOUT, 0);
    }

    /// Returns an interval that outlasts the fencing, and leaves a pause of at least one start timeout between the rounds of attempts.
    ///
    /// @param round   the time of the attempts of all cluster nodes
    /// @param fencing the time of the slowest fencing
    public static String interval(long round, long fencing) {
        long millis = Math.max(LEAST_INTERVAL, Math.max(round, 3 * fencing));
        return Math.ceilDiv(millis, 1000) + "s";
    }
}
