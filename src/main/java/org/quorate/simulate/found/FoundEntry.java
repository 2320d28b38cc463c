package org.quorate.simulate.found;

import java.util.List;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// One thing that is wrong in a cluster status, for all nodes or resources to which it applies.
///
/// @param subjects the nodes, resources or instances (`db on node2`); none for quorum
/// @param detail   the place and the cause, in sentences; can be empty
public record FoundEntry(Kind kind, List<String> subjects, String detail) {

    private static final int NAMED = 3;

    /// The worst first.
    public enum Kind {
        NO_QUORUM("The cluster has no quorum", "The cluster has no quorum"),
        /// A failure costs a resource its last working instance.
        STOPPING("will stop, and no node takes over", "will stop, and no node takes over"),
        UNFENCEABLE("is unclean and cannot be fenced", "are unclean and cannot be fenced"),
        BLOCKED("is blocked", "are blocked"),
        MULTIPLY_ACTIVE("is active on several nodes", "are active on several nodes"),
        FENCING("is unclean and waits for fencing", "are unclean and wait for fencing"),
        FAILED("has failed", "have failed"),
        /// The subjects are remote and guest nodes, whose connection resources have the same names.
        CONNECTION_FAILED("has failed", "have failed"),
        UNPROMOTED("has no promoted instance", "have no promoted instance"),
        ON_UNCLEAN_NODE("waits for recovery", "wait for recovery"),
        /// A clone instance on an unclean node, while others provide the service.
        LOST_INSTANCE("counts as active until fencing", "count as active until fencing"),
        OFFLINE("is offline", "are offline"),
        STOPPED("is stopped", "are stopped"),
        PENDING("is still joining", "are still joining"),
        STANDBY("is in standby", "are in standby"),
        MAINTENANCE("is in maintenance", "are in maintenance"),
        UNMANAGED("is unmanaged", "are unmanaged"),
        FAILED_EARLIER("has an earlier failure", "have earlier failures");

        private final String one;
        private final String many;

        Kind(String one, String many) {
            this.one = one;
            this.many = many;
        }

        /// Whether the cluster has failed, or is recovering. The other kinds can be intended.
        public boolean isFailure() {
            return compareTo(LOST_INSTANCE) <= 0;
        }

        /// Whether the subjects are nodes.
        public boolean isAboutNodes() {
            return List.of(UNFENCEABLE, FENCING, OFFLINE, PENDING, STANDBY, MAINTENANCE).contains(this);
        }

        String sentence(String subject, int count) {
            String lead = this == CONNECTION_FAILED ? Count.form(count, "The connection to ", "The connections to ") : "";
            return lead + "%s %s.".formatted(subject, Count.form(count, one, many)).strip();
        }
    }

    public FoundEntry {
        subjects = List.copyOf(subjects);
    }

    /// `node2 is unclean and waits for fencing.`
    public String summary() {
        return kind.sentence(Names.listed(subjects, NAMED), subjects.size());
    }

    /// The same with all names.
    public String fullSummary() {
        return kind.sentence(Names.listed(subjects), subjects.size());
    }

    /// The summary and the detail.
    public String text() {
        return detail.isEmpty() ? summary() : summary() + " " + detail;
    }
}
