package org.quorate.simulate.whatif.fencing;

import java.util.List;
import java.util.Optional;
import org.quorate.simulate.schedule.FenceTarget;

/// A node that waits for fencing in a cluster status, and whether that fencing can succeed.
///
/// @param obstacle  why it cannot succeed, in words after "because"; empty if it can
/// @param isCertain false if only a fence device with unknown targets can fence the node
/// @param lacksDevice whether the obstacle is that no fence device targets the node
/// @param stoppedPrerequisites the stopped resources that its fence devices depend on
/// @param isQueued whether its fencing only waits for that of another node
public record PendingFencing(FenceTarget target, Optional<String> obstacle, boolean isCertain, boolean lacksDevice,
        List<String> stoppedPrerequisites, boolean isQueued) {

    public String node() {
        return target.node();
    }

    public boolean canSucceed() {
        return obstacle.isEmpty();
    }
}
