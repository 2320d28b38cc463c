package org.quorate.simulate.whatif.impact;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.simulate.whatif.timeline.Downtime;
import org.quorate.text.Count;

/// The effect of one simulated failure on one service. [ImpactStage] computes it, and sweeps and goals add the risks that Pacemaker
/// cannot see. Alike services have equal effects.
///
/// @param downtime    present if the service is interrupted and serves again
/// @param instances   the number of instances that serve afterwards
/// @param restarts    the downtimes of those instances of a clone that were interrupted, the shortest first
/// @param mayLoseData whether committed data may be lost
/// @param doubt       a sentence that tells why the real result can be worse
/// @param dataRisk    the same as `mayLoseData`, but it includes the resources that hold the service's data, and unknown replication
/// @param comeback    what follows when machines start again
public record ServiceEffect(State state, Optional<Downtime> downtime, int instances, List<Downtime> restarts, boolean mayLoseData,
        Optional<String> doubt, DataRisk dataRisk, Comeback comeback) {

    /// Orders effects from the mildest to the worst.
    public static final Comparator<ServiceEffect> BY_IMPACT = Comparator.comparing(ServiceEffect::state)
            .thenComparingLong(each -> each.downtime.map(Downtime::typical).orElse(-1L)).thenComparingInt(each -> -each.instances)
            .thenComparingInt(each -> each.restarts.size());

    /// From the mildest to the worst.
    public enum State {
        SERVES("No outage", "continues", "continue"),
        /// Only goals know this state, because Pacemaker counts the service as running.
        OVERLOADED("Does not fit", "does not fit on the remaining nodes", "do not fit on the remaining nodes"),
        UNREACHABLE("Unreachable", "is unreachable", "are unreachable"),
        HANGS("Hangs", "hangs", "hang"),
        /// A fault of the configuration keeps it from working, although Pacemaker places it.
        BROKEN("Does not work", "does not work", "do not work"),
        UNPROMOTED("No primary", "has no promoted instance", "have no promoted instance"),
        BLOCKED("Blocked", "is blocked", "are blocked"),
        STOPS("Stops", "stops", "stop"),
        TWO_WRITERS("Two writers", "can have two writers", "can have two writers");

        private final String label;
        private final String singular;
        private final String plural;

        State(String label, String singular, String plural) {
            this.label = label;
            this.singular = singular;
            this.plural = plural;
        }

        public String label() {
            return label;
        }

        /// Returns the words that follow the names of some services.
        public String text(int count) {
            return Count.form(count, singular, plural);
        }
    }

    /// From the mildest to the worst.
    public enum DataRisk {
        NONE, UNKNOWN, POSSIBLE
    }

    /// @param secondOutage the part of the downtime that the return of a host causes
    /// @param manualSteps  a sentence for each node, replica or fail count that needs an administrator afterwards
    public record Comeback(Optional<Downtime> secondOutage, List<String> manualSteps) {

        public static final Comeback NONE = new Comeback(Optional.empty(), List.of());
    }

    public ServiceEffect(State state, Optional<Downtime> downtime, int instances, List<Downtime> restarts, boolean mayLoseData,
            Optional<String> doubt) {
        this(state, downtime, instances, restarts, mayLoseData, doubt, mayLoseData ? DataRisk.POSSIBLE : DataRisk.NONE, Comeback.NONE);
    }

    public static ServiceEffect of(State state, int instances) {
        return new ServiceEffect(state, Optional.empty(), instances, List.of(), false, Optional.empty());
    }

    public boolean isDown() {
        return state != State.SERVES;
    }

    /// Whether it is down although Pacemaker counts it as running.
    public boolean isUnavailable() {
        return state == State.UNREACHABLE || state == State.HANGS || state == State.BROKEN;
    }

    /// Whether it is down for a time, and then serves again.
    public boolean isInterrupted() {
        return downtime.isPresent();
    }

    /// Returns the number of instances that serve throughout.
    public int uninterrupted() {
        return instances - restarts.size();
    }

    /// Returns the effect on a clone that is down while fewer than the needed instances serve.
    public ServiceEffect needing(int needed) {
        if (isDown() || needed < 2 || needed <= uninterrupted() || needed > instances) {
            return this;
        }
        Downtime last = restarts.get(needed - uninterrupted() - 1);
        return new ServiceEffect(state, Optional.of(downtime.map(last::max).orElse(last)), instances, restarts, mayLoseData, doubt,
                dataRisk, comeback);
    }

    public ServiceEffect with(DataRisk risk) {
        return new ServiceEffect(state, downtime, instances, restarts, mayLoseData, doubt, risk, comeback);
    }

    public ServiceEffect withManualSteps(List<String> steps) {
        return new ServiceEffect(state, downtime, instances, restarts, mayLoseData, doubt, dataRisk,
                new Comeback(comeback.secondOutage(), steps));
    }

    /// Returns the effect of a failure together with that of the return: the worse state, the fewer instances and the sum of the downtimes.
    public ServiceEffect followedBy(ServiceEffect second) {
        State worst = isDown() ? state : second.state;
        int fewest = Math.min(instances, second.instances);
        List<Downtime> sums = new ArrayList<>();
        for (int needed = Math.min(uninterrupted(), second.uninterrupted()) + 1; needed <= fewest; needed++) {
            sum(timeWithout(needed), second.timeWithout(needed)).ifPresent(sums::add);
        }
        Optional<Downtime> again = second.downtime.filter(_ -> worst == State.SERVES);
        return new ServiceEffect(worst, sum(downtime, again).filter(_ -> worst == State.SERVES), fewest, List.copyOf(sums),
                mayLoseData || second.mayLoseData, doubt.or(second::doubt), Collections.max(List.of(dataRisk, second.dataRisk)),
                new Comeback(again, List.of()));
    }

    /// Returns how long fewer than some instances serve.
    private Optional<Downtime> timeWithout(int needed) {
        return needing(needed).downtime.or(() -> restarts.stream().findFirst().filter(_ -> needed > uninterrupted()));
    }

    private static Optional<Downtime> sum(Optional<Downtime> first, Optional<Downtime> second) {
        return Stream.concat(first.stream(), second.stream()).reduce(Downtime::plus);
    }
}
