package org.quorate.analysis.paths;

import java.util.List;

/// Traffic that the cluster needs. [Flows] derives it from the design, and [Routes] finds its paths.
///
/// @param subject      the resource, fence device, volume, disk or Corosync link that the traffic is for
/// @param destinations alternatives, such as the copies of a volume
/// @param ports        the destination's ports as in `623/udp`, or a protocol without ports; empty: not known
public record Flow(Purpose purpose, String subject, Endpoint source, List<Endpoint> destinations, List<String> ports) {

    public enum Purpose {
        MEMBERSHIP("Membership"),
        QUORUM_DEVICE("Quorum device"),
        REMOTE_CONNECTION("Remote connection"),
        FENCING("Fencing"),
        SBD("SBD"),
        STORAGE("Storage"),
        REPLICATION("Replication"),
        CONNECTIVITY_TEST("Connectivity test"),
        CLIENTS("Clients"),
        LIVE_MIGRATION("Live migration"),
        ADMINISTRATION("Administration"),
        DLM("DLM");

        private final String label;

        Purpose(String label) {
            this.label = label;
        }

        public String label() {
            return label;
        }

        /// Whether a destination on an unknown network needs a port of the source. Other traffic may have cables that the design omits.
        boolean isRoutedByDefault() {
            return this == QUORUM_DEVICE || this == CONNECTIVITY_TEST;
        }
    }

    public Flow {
        destinations = List.copyOf(destinations);
        ports = List.copyOf(ports);
    }

    /// Whether its paths depend on where the cluster runs a resource.
    public boolean movesWithResources() {
        return source.resource().isPresent() || destinations.stream().anyMatch(each -> each.resource().isPresent());
    }
}
