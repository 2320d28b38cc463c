package org.quorate.simulate.found;

import java.util.List;
import org.quorate.text.Count;
import org.quorate.text.Names;

/// One thing that is wrong in a cluster status, for all nodes or resources to which it applies.
///
/// @param subjects the nodes or resources; none for quorum
/// @param detail   the place and the cause, in sentences; can be empty
public record FoundEntry(Kind kind, List<String> subjects, String detail) {

    private static final int NAMED = 3;

    /// The worst first.
    public enum Kind {
        NO_QUORUM("The cluster has no quorum", "The cluster has no quorum"),
        UNFENCEABLE("is unclean and cannot be fenced", "are unclean and cannot be fenced"),
        BLOCKED("is blocked", "are blocked"),
        MULTIPLY_ACTIVE("is active on several nodes", "are active on several nodes"),
        FENCING("is unclean and waits for fencing", "are unclean and wait for fencing"),
        FAILED("has failed", "have failed"),
        ON_UNCLEAN_NODE("waits for recovery", "wait for recovery"),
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
            return compareTo(ON_UNCLEAN_NODE) <= 0;
        }

        /// Whether the subjects are nodes.
        public boolean isAboutNodes() {
            return List.of(UNFENCEABLE, FENCING, OFFLINE, PENDING, STANDBY, MAINTENANCE).contains(this);
        }

        String sentence(List<String> subjects, int named) {
            return "%s %s.".formatted(Names.listed(subjects, named), Count.form(subjects.size(), one, many)).strip();
        }
    }

    public FoundEntry {
        subjects = List.copyOf(subjects);
    }

    /// `node2 is unclean and waits for fencing.`
    public String summary() {
        return kind.sentence(subjects, NAMED);
    }

    /// The summary and the detail.
    public String text() {
        return detail.isEmpty() ? summary() : summary() + " " + detail;
    }
}
