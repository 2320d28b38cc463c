package org.quorate.analysis.values;

/// An operation, fence attempt or fencing level, with the time that it needs and the timeout that ends it. Times are in ms.
///
/// @param source the origin of the duration, such as `its typical time` or `startdelay`
/// @param option the setting behind the timeout, such as `start timeout` or `pcmk_reboot_timeout`
public record TimedStep(long duration, Basis basis, String source, long timeout, String option) {

    public enum Basis {
        /// The design states the duration, or the agent is configured to wait that long.
        STATED,
        /// The duration is what such a step usually takes.
        ESTIMATED
    }

    /// Whether the step fails every time. Predictions then follow Pacemaker's recovery from that failure.
    public boolean timesOut() {
        return basis == Basis.STATED && mayTimeOut();
    }

    /// Whether the duration reaches the timeout. If the duration is only estimated, the result of the step is unknown.
    public boolean mayTimeOut() {
        return duration >= timeout;
    }

    public TimedStep asEstimate() {
        return new TimedStep(duration, Basis.ESTIMATED, source, timeout, option);
    }

    /// Returns the time until the step has succeeded or failed.
    public long elapsed() {
        return timesOut() ? timeout : duration;
    }

    /// Returns a predicate such as `needs 400s (its typical time) but times out after 120s (start timeout)`.
    public String comparison() {
        String needed = (basis == Basis.ESTIMATED ? "about " : "") + Durations.seconds(duration);
        return "needs %s (%s) but times out after %s (%s)".formatted(needed, source, Durations.seconds(timeout), option);
    }
}
