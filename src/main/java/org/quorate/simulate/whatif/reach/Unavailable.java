package org.quorate.simulate.whatif.reach;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.quorate.simulate.schedule.Assignment;
import org.quorate.text.Count;

/// A resource instance that runs, but cannot serve.
///
/// @param origin the primitive whose path is cut: its own, or one that it needs
/// @param reason the chain from the origin to the failed part
public record Unavailable(String instance, String node, Kind kind, String origin, String reason) {

    public enum Kind {
        STORAGE("runs, but has lost its storage", "run, but have lost their storage"),
        UNREACHABLE("runs, but is unreachable", "run, but are unreachable"),
        DEPENDENCY("runs, but needs a failed resource", "run, but need a failed resource"),
        /// The cause is one of the [org.quorate.analysis.faults.KnownFaults].
        FAULT("does not work", "do not work");

        private final String singular;
        private final String plural;

        Kind(String singular, String plural) {
            this.singular = singular;
            this.plural = plural;
        }

        /// Returns the words that follow the names of some resources.
        public String text(int count) {
            return Count.form(count, singular, plural);
        }
    }

    /// Returns the name without the number of a clone instance.
    public String resource() {
        return Assignment.resource(instance);
    }

    Unavailable passedTo(String dependent, String itsNode) {
        return new Unavailable(dependent, itsNode, kind, origin, reason);
    }

    /// Returns the reason of each instance.
    public static Map<String, String> reasons(List<Unavailable> all) {
        Map<String, String> reasons = new LinkedHashMap<>();
        all.forEach(each -> reasons.put(each.instance, each.reason));
        return reasons;
    }
}
