package org.quorate.simulate;

import org.quorate.simulate.schedule.Obstacle;
import org.quorate.simulate.schedule.Reason;

/// A primitive or bundle of which no instance runs, and the scheduler's reason.
///
/// @param resource its name, without an instance's number
/// @param roleLacks whether what it needs runs, but not in the role that it needs: a clone that is never promoted
/// @param root     the reason at the end of the chain: a resource may wait for one that waits for one that is banned
/// @param cause    the resource at the end of the chain, which may be this one
public record Idle(String resource, Reason reason, Obstacle obstacle, boolean roleLacks, Reason root, String cause) {

    public boolean isRootCause() {
        return cause.equals(resource);
    }
}
