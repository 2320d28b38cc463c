package org.quorate.compose.plan;

import java.util.Optional;
import org.quorate.model.AgentName;

/// A cluster in a few numbers. [PlannedCluster] draws it.
///
/// @param sites        share the racks; 0: the racks are in no site
/// @param feeds        power feeds; each rack has a PDU on each
/// @param secondLink   the first address on a second corosync link
/// @param service      runs in each guest node; without any, once on the cluster nodes
/// @param floating     an address that runs where the first service does
/// @param controllers  the address of the first management controller; empty: the hosts are not fenced by them
/// @param user         with which the controllers are asked
/// @param watchdogs    whether hosts are fenced by their watchdogs where that is safe
/// @param quorumDevice its host, outside of the racks; empty: there is none
public record Plan(String name, int sites, int racks, int feeds, Machines nodes, Optional<String> secondLink, Machines remotes,
        Machines guests,
        Optional<Service> service, Optional<String> floating, Optional<String> controllers, String user, boolean watchdogs,
        Optional<String> quorumDevice, Infrastructure infrastructure) {

    /// Nodes of one kind.
    ///
    /// @param first the address from which theirs count up
    public record Machines(int count, String first) {
    }

    /// What clusters are usually built for, and runs without another parameter.
    public enum Service {
        NGINX("Web server (nginx)", "web", "nginx"), APACHE("Web server (Apache)", "web", "apache"),
        POSTGRESQL("Database (PostgreSQL)", "db", "pgsql"), MYSQL("Database (MySQL, MariaDB)", "db", "mysql"),
        POSTFIX("Mail server (Postfix)", "mail", "postfix");

        private final String title;
        private final String stem;
        private final AgentName agent;

        Service(String title, String stem, String agent) {
            this.title = title;
            this.stem = stem;
            this.agent = AgentName.ocf("heartbeat", agent);
        }

        public String title() {
            return title;
        }

        String stem() {
            return stem;
        }

        AgentName agent() {
            return agent;
        }
    }

    /// Whether the votes of the nodes are not enough: they can be halved, or one of several racks holds half of them or more.
    public static boolean needsQuorumDevice(int racks, int nodes) {
        return nodes > 1 && (nodes % 2 == 0 || racks > 1 && 2 * Math.ceilDiv(nodes, racks) >= nodes);
    }
}
