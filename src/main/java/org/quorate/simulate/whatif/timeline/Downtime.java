package org.quorate.simulate.whatif.timeline;

/// The time for which a resource instance is down before it runs again.
///
/// @param typical in ms, with typical durations for all steps
/// @param worst   in ms, if every step takes as long as its timeout allows
/// @param isPartial whether the typical time lacks the recovery of a database whose start or promote time is unknown
/// @param clientWait the part of the typical time in which the instance runs, but its clients wait for a boot or a grace period
public record Downtime(long typical, long worst, boolean isPartial, long clientWait) {

    public Downtime(long typical, long worst, boolean isPartial) {
        this(typical, worst, isPartial, 0);
    }

    public Downtime(long typical, long worst) {
        this(typical, worst, false);
    }

    /// Returns the typical time for a table: `87 s`, or `> 87 s` if it is partial.
    public String brief() {
        return (isPartial ? "> " : "") + seconds() + " s";
    }

    /// Returns the words that follow the typical time in a sentence; empty if the time is complete.
    public String addition() {
        return isPartial ? " plus the database's own recovery" : "";
    }

    /// Returns a sentence that tells which time a limit is compared with.
    public String basis() {
        return "The limit applies to the typical time (%s), not to the worst case (%d s).".formatted(brief(), worstSeconds());
    }

    /// Rounds a time in ms to the nearest second, so that all output shows the same figure.
    public static long toSeconds(long millis) {
        return Math.round(millis / (double) Timeline.SECOND);
    }

    public long seconds() {
        return toSeconds(typical);
    }

    public long worstSeconds() {
        return toSeconds(worst);
    }

    public Downtime plus(Downtime other) {
        return new Downtime(typical + other.typical, worst + other.worst, isPartial || other.isPartial, clientWait + other.clientWait);
    }

    /// Returns the same without a time in ms during which the instance serves.
    Downtime minus(long millis) {
        return new Downtime(Math.max(0, typical - millis), Math.max(0, worst - millis), isPartial, clientWait);
    }

    /// Adds a second interruption, which begins some ms after the instance runs again. Its clients may still wait by then.
    Downtime followedBy(Downtime next, long runningTime) {
        long overlap = Math.max(0, clientWait - runningTime);
        return new Downtime(typical - overlap + next.typical, worst + next.worst, isPartial || next.isPartial, next.clientWait);
    }

    public Downtime max(Downtime other) {
        long longest = Math.max(typical, other.typical);
        return new Downtime(longest, Math.max(worst, other.worst), isPartial || other.isPartial,
                longest - Math.max(untilRunning(), other.untilRunning()));
    }

    /// Returns the typical time in ms until the cluster sees the instance running.
    public long untilRunning() {
        return typical - clientWait;
    }
}
