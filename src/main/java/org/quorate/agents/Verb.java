package org.quorate.agents;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.text.Identifiers;

/// The first word of a statement in the catalogue.
public enum Verb {
    IS(1, words(AgentTrait.values())),
    OWNS(2, words(Asset.values())),
    PROVIDES(2, words(Asset.values())),
    USES(2, words(Asset.values())),
    /// the parameters whose values a copy of the resource must not keep
    UNIQUE(1),
    /// the parameters whose values are no passwords
    HARMLESS(1),
    /// a node attribute and its value while all is well
    SETS(2),
    /// a promotion score
    SCORE(2, List.of("promoted", "replica", "failed", "stale", "absent", "asynchronous", "worker", "step")),
    /// a rule of the agent's replication
    REPLICATION(2, List.of("mode", "lossless-from", "assumes", "worker-sets", "restart-needs")),
    /// the node attribute or cluster property in which the agent records a fact about a replica
    RECORDS(2, List.of("site", "leader", "primary", "asynchronous", "stale")),
    /// the manual step before a former primary starts again
    REJOINS(1),
    /// the nodes that can be promoted
    REPLICAS(1),
    /// the address that must list each node where the resource starts
    PEERS(1),
    /// the parameters that contain names of nodes; only in the built-in catalogue
    LISTS_NODES(1),
    /// the milliseconds that each stop waits
    WAITS(1),
    /// the seconds that an action needs, with `about` before an estimate; only in the built-in catalogue
    TAKES(2, List.of("start", "stop", "promote", "demote", "migrate_to", "boot", "start-before-takeover")),
    /// the seconds for which clients wait after a start, where `$1` is a group of the last condition's pattern
    GRACE(1),
    /// the lease time of an NFS server in seconds, with `$1` as for `grace`; only in the built-in catalogue
    LEASE(1),
    /// the seconds of its stop that are the default lease time; only in the built-in catalogue
    AWAITS_LEASE(1),
    /// a family of distributions, and the parameters that it ignores on all others; only in the built-in catalogue
    READS_ON(2),
    /// the program or image that a generic agent starts
    RUNS(1),
    /// search words
    CALLED(1),
    /// the palette entry that offers it, its rank there and its title; only in the built-in catalogue
    OFFERED(3, List.of("web-server", "database", "floating-ip", "service")),
    CLOUD(1, List.of("azure", "aws", "google-cloud", "ibm-cloud", "alibaba-cloud", "oracle-cloud", "openstack", "hetzner-cloud", "ecloud")),
    /// the effect of a fence agent
    CUTS(1, List.of("power", "power controller", "power outlet", "power chassis", "power hypervisor", "power sbd", "power watchdog",
            "power software", "storage", "nothing", "nothing kdump")),
    /// the parameters that name the targets of a fence device
    TARGETS(1),
    /// the disks that a fence device cuts off
    DISKS(1),
    /// the pattern of a target's port, and its description
    PLUG(2),
    /// the hosts that a fence device pings
    PINGS(1),
    /// an agent with bundled metadata that takes the same login
    LOGIN(1),
    /// a package that the agent needs
    PACKAGE(1),
    /// an agent whose built-in statements apply too
    LIKE(1),
    /// a property of a parameter that names targets; only in the built-in catalogue
    TARGET_LIST(2, List.of("single", "binding", "node:vm", "node=vm")),
    /// the address that it routes to its node; only in the built-in catalogue
    ROUTES(1),
    /// the DNS name that it publishes, and the address behind that name; only in the built-in catalogue
    PUBLISHES(2, List.of("name", "address")),
    /// the purpose, ports and hosts of its traffic
    CONNECTS(2, words(Traffic.Kind.values())),
    /// the block device that it writes to; only in the built-in catalogue
    WRITES(1),
    /// the file share that it writes to; only in the built-in catalogue
    WRITES_SHARE(1),
    /// the systemd units that would start its program outside the cluster, where `$1` is a group of the last condition's pattern;
    /// only in the built-in catalogue
    REPLACES(1),
    /// the folder that each stop unmounts; only in the built-in catalogue
    UNMOUNTS(1),
    /// how its monitor detects a cut path; only in the built-in catalogue
    DETECTS(2, List.of("storage", "attempts", "pause", "timeout", "dampen", "minimum", "devices", "failed")),
    /// the name by which a fence agent finds its target; only in the built-in catalogue
    LOOKS_UP(1, List.of("host-name")),
    /// how long a fence agent takes, and when it gives up; only in the built-in catalogue
    TIMING(2, List.of("typical", "slow", "before", "after", "poll", "switches", "gives-up", "limit")),
    /// the SNMP version that a fence agent uses by default; only in the built-in catalogue
    SNMP(1, List.of("1", "2c", "3", "unset")),
    /// the programs on root's PATH that it needs, where `a|b` means either; only in the built-in catalogue
    CALLS(1),
    /// the Python modules that it needs and that its package may lack; only in the built-in catalogue
    IMPORTS(1),
    /// the addresses or subnets from which a load balancer sends its health probes; only in the built-in catalogue
    PROBED_FROM(1),
    /// node attributes that it sets to values that cannot be predicted, where `*` is any text; only in the built-in catalogue
    MEASURES(1),
    /// the ports of a server whose configuration is unchanged, if `connects clients` gives none; only in the built-in catalogue
    USUAL_PORTS(1);

    private final int least;
    @SuppressWarnings("ImmutableEnumChecker")
    private final List<String> choices;

    Verb(int least) {
        this(least, List.of());
    }

    Verb(int least, List<String> choices) {
        this.least = least;
        this.choices = choices;
    }

    static List<String> words(Enum<?>[] constants) {
        return Stream.of(constants).map(Identifiers::of).toList();
    }

    /// The least number of words after the verb.
    int least() {
        return least;
    }

    /// The values of the fixed part of a statement. Empty: there is no fixed part.
    List<String> choices() {
        return choices;
    }

    /// The verbs of the profile format.
    static List<String> ofProfiles() {
        Set<Verb> builtIn =
                EnumSet.of(TAKES, TARGET_LIST, SNMP, WRITES, WRITES_SHARE, ROUTES, DETECTS, UNMOUNTS, REPLACES, CALLS, IMPORTS, PUBLISHES,
                        LOOKS_UP,
                        PROBED_FROM, MEASURES, USUAL_PORTS, TIMING, OFFERED, LEASE, AWAITS_LEASE, READS_ON, LISTS_NODES);
        return Stream.of(values()).filter(verb -> !builtIn.contains(verb)).map(Identifiers::of).toList();
    }
}
