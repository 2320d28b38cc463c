package org.quorate.simulate.sweep;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.quorate.simulate.whatif.timeline.Downtime;
import org.quorate.text.Count;

/// The effect of one simulated failure on one service.
///
/// @param downtime    present if the service is interrupted and serves again
/// @param instances   the number of instances that serve afterwards
/// @param restarts    the downtimes of those instances of a clone that were interrupted, the shortest first
/// @param mayLoseData whether committed data may be lost
/// @param doubt       a sentence that tells why the real result can be worse
public record ServiceEffect(State state, Optional<Downtime> downtime, int instances, List<Downtime> restarts, boolean mayLoseData,
        Optional<String> doubt) {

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

    public static ServiceEffect of(State state, int instances) {
        return new ServiceEffect(state, Optional.empty(), instances, List.of(), false, Optional.empty());
    }

    public boolean isDown() {
        return state != State.SERVES;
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
        return new ServiceEffect(state, Optional.of(downtime.map(last::max).orElse(last)), instances, restarts, mayLoseData, doubt);
    }
}
