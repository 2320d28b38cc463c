package org.quorate.simulate.found;

/// A resource that Pacemaker neither stops nor recovers until an administrator acts.
///
/// @param node where the status has it
public record BlockedResource(String resource, String node, Cause cause) {

    public enum Cause {
        /// its node cannot be fenced
        FENCING,
        /// it has failed with `on-fail=block`, or its stop has failed without fencing
        FAILURE
    }
}
