package org.quorate.diff;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.quorate.simulate.schedule.ClusterState;
import org.quorate.simulate.schedule.Placed;
import org.quorate.simulate.schedule.Scheduler;

/// Finds the resources that change their node without a stop.
final class LiveMigrations {

    private LiveMigrations() {
    }

    /// Only the first transition of each stage is read, so a later migration counts as an ordinary move.
    ///
    /// @param stages the cluster right after each push
    static Set<String> in(List<ClusterState> stages) {
        Set<String> migrating = new HashSet<>();
        Set<String> stopping = new HashSet<>();
        for (ClusterState stage : stages) {
            for (Map.Entry<String, Placed> place : Scheduler.assign(stage.problem(), stage).places().entrySet()) {
                Placed placed = place.getValue();
                String resource = stage.problem().configured(place.getKey());
                if (placed.starts() || !placed.runs()) {
                    stopping.add(resource);
                } else if (!placed.before().isEmpty() && !placed.before().contains(placed.runsOn().orElseThrow())) {
                    migrating.add(resource);
                }
            }
        }
        migrating.removeAll(stopping);
        return migrating;
    }
}
