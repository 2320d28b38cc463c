package org.quorate.simulate.whatif.state;

import java.util.List;
import java.util.Locale;
import org.quorate.simulate.whatif.event.Prose;
import org.quorate.text.Names;

/// The kinds of warning about a replicated resource. The names are values in JSON output.
public enum ReplicaRisk {

    COMMITS_MAY_BE_LOST, STALE_REPLICA_PROMOTED, REPLICA_STALE, NO_FAILOVER, NO_CURRENT_REPLICA, NO_REPLICA_MAJORITY, NO_COMPLETE_SITE,
    COMMITS_WAIT, STALE_REPLICA_TIED, WAITS_FOR_REPLICAS;

    Warning.Danger danger() {
        return switch (this) {
            case COMMITS_MAY_BE_LOST, STALE_REPLICA_PROMOTED, STALE_REPLICA_TIED -> Warning.Danger.DATA_LOSS;
            case REPLICA_STALE, NO_FAILOVER, COMMITS_WAIT -> Warning.Danger.UNPROTECTED;
            case NO_CURRENT_REPLICA, NO_REPLICA_MAJORITY, NO_COMPLETE_SITE, WAITS_FOR_REPLICAS -> Warning.Danger.NO_PRIMARY;
        };
    }

    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public String text(String resource, List<String> nodes) {
        return (switch (this) {
            case COMMITS_MAY_BE_LOST -> "%s may lose its last commits: the failed primary did not have to wait for the replica on %s.";
            case STALE_REPLICA_PROMOTED -> "%s loses data: the stale replica on %s is promoted without the commits that it has missed.";
            case STALE_REPLICA_TIED -> "%s may lose data: the stale replica on %s has an equal score and can be promoted instead.";
            case COMMITS_WAIT -> "%s confirms no commits on %s until a synchronous replica returns or replication is made asynchronous.";
            case REPLICA_STALE -> "%s is out of sync on %s.";
            case NO_FAILOVER -> "%s is unprotected: if %s fails, no replica with current data can be promoted.";
            case NO_CURRENT_REPLICA -> "%s is not promoted: its agent finds no replica with current data on %s.";
            case NO_REPLICA_MAJORITY ->
                    "%s is not promoted: it runs only on %s, and its agent needs a majority of the synchronous replicas "
                            + "and witnesses.";
            case NO_COMPLETE_SITE -> "%s is not promoted: it runs only on %s, so no site has all of its nodes.";
            case WAITS_FOR_REPLICAS -> "%s is not promoted: all replicas have stopped, and its agent waits for the data on %s.";
        }).formatted(resource, Names.listed(nodes, Prose.MOST));
    }
}
