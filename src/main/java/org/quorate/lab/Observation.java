package org.quorate.lab;

/// Something that has happened in a lab.
///
/// @param millis  since the last events, or else since the lab started
/// @param subject the resource or fence device; empty if the kind concerns only the node
public record Observation(long millis, Kind kind, String node, String subject) {

    public enum Kind {
        POWERED_ON("%s is powered on"),
        POWERED_OFF("%s is down"),
        RESET("%s resets itself"),
        QUORUM_GAINED("%s has quorum"),
        QUORUM_LOST("%s loses quorum"),
        JOINED("%s is online"),
        LEFT("Pacemaker detects the loss of %s"),
        DEVICE_SUCCEEDED("%2$s succeeds for %1$s"),
        DEVICE_FAILED("%2$s fails for %1$s"),
        FENCED("Pacemaker reports %s as fenced"),
        FENCING_FAILED("Fencing of %s fails"),
        STARTING("%2$s is starting on %1$s"),
        STARTED("%2$s is running on %1$s"),
        MIGRATED("%2$s has migrated to %1$s"),
        PROMOTED("%2$s is promoted on %1$s"),
        DEMOTED("%2$s is demoted on %1$s"),
        STOPPING("%2$s is stopping on %1$s"),
        STOPPED("%2$s is stopped on %1$s"),
        CRASHED("%2$s fails on %1$s"),
        OPERATION_FAILED("An operation of %2$s fails on %1$s");

        private final String pattern;

        Kind(String pattern) {
            this.pattern = pattern;
        }
    }

    public String text() {
        return kind.pattern.formatted(node, subject);
    }
}
