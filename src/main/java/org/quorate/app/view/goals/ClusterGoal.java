package org.quorate.app.view.goals;

import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.finding.FindingTarget;

/// The fields of the dialog "Edit cluster-wide goals".
public enum ClusterGoal {
    SURVIVE("survive", "goal-nodes"),
    FAILOVER("failOver", "goal-failover"),
    LIVE_MIGRATION("liveMigration", "goal-live-migration"),
    SITE_FAILOVER("siteFailOver", "goal-site");

    private final String component;
    private final String id;

    ClusterGoal(String component, String id) {
        this.component = component;
        this.id = id;
    }

    /// Finds the field for a component of the design's intentions. The first field stands for the intentions as a whole.
    public static Optional<ClusterGoal> of(String component) {
        return Stream.of(values()).filter(goal -> goal.component.equals(component) || component.equals(FindingTarget.INTENTION))
                .findFirst();
    }

    String id() {
        return id;
    }
}
