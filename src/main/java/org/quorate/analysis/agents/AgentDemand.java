package org.quorate.analysis.agents;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import org.quorate.analysis.resources.Resources;
import org.quorate.model.NvSet;
import org.quorate.model.Primitive;

/// Something without which an agent does not work, and that its metadata do not tell. Only what old and new agents both ask for is here.
///
/// Source: resource-agents 4.12 and its sources of August 2026, the agents of these names; Pacemaker agents/ocf/controld.in;
/// drbd-utils scripts/drbd.ocf; PAF script/pgsqlms; SAPHanaSR ra/saphana-controller-lib
public final class AgentDemand {

    private static final Set<String> PROVIDERS = Set.of("heartbeat", "pacemaker", "linbit", "suse");
    private static final String SID = "[A-Z][A-Z0-9]{2}";
    private static final String NUMBER = "\\s*\\d+\\s*";
    private static final String SEVERAL = "[2-9]|[1-9]\\d+";
    private static final String IPV4 = "[\\d.]+";
    private static final String IPV6 = ".*:.*";
    private static final String MEMBERS = "wsrep_cluster_address";
    private static final String REPLICATING = "a?sync";
    private static final String NO_INSTANCE = "The agent cannot find the SAP instance.";
    private static final int LONGEST_LABEL = 15;

    private static final AgentDemand ROLES = start("a promotable clone", AgentSetting::lacksRoles);
    private static final AgentDemand GCOMM = form(MEMBERS, "(?s)\\s*gcomm://.*", "an address that starts with gcomm://");
    private static final AgentDemand ISCSI = oneOf("implementation", "iet", "tgt", "lio", "lio-t", "scst");
    private static final AgentDemand ONE_A_NODE = start("clone-node-max=1", it -> it.cloneHas("clone-node-max", SEVERAL));
    private static final AgentDemand ONE_PROMOTED = start("promoted-max=1", it -> it.promoted() > 1);

    private final String text;
    private final Optional<String> parameter;
    private final Predicate<AgentSetting> broken;
    private final Optional<String> otherwise;
    private final OptionalInt promoted;
    /// the parameters that meet the demand when they are set
    private final List<String> wanted;

    private AgentDemand(String text, Optional<String> parameter, Predicate<AgentSetting> broken, Optional<String> otherwise,
            OptionalInt promoted, List<String> wanted) {
        this.text = text;
        this.parameter = parameter;
        this.broken = broken;
        this.otherwise = otherwise;
        this.promoted = promoted;
        this.wanted = wanted;
    }

    /// What is needed, after "needs".
    public String text() {
        return text;
    }

    /// Returns the parameter whose value has the wrong form; empty for other demands.
    public Optional<String> parameter() {
        return parameter;
    }

    /// What goes wrong although the resource starts, as a sentence; empty: it does not start.
    public Optional<String> otherwise() {
        return otherwise;
    }

    /// How many instances are promoted at most without it; empty: as many as the clone asks for.
    public OptionalInt promoted() {
        return promoted;
    }

    /// Those that a resource is known not to meet.
    public static List<AgentDemand> unmet(Resources resources, Primitive primitive) {
        List<AgentDemand> demands = of(primitive);
        if (demands.isEmpty()) {
            return demands;
        }
        AgentSetting setting = AgentSetting.of(resources, primitive);
        return demands.stream().filter(demand -> demand.broken.test(setting)).toList();
    }

    /// Returns the parameters that the agent needs in this configuration, whether they are set or not.
    public static List<String> neededParameters(Resources resources, Primitive primitive) {
        return of(primitive).stream().filter(demand -> !demand.wanted.isEmpty()).filter(demand -> {
            List<NvSet> without = primitive.instanceAttributes();
            for (String name : demand.wanted) {
                without = NvSet.with(without, name, Optional.empty());
            }
            return demand.broken.test(AgentSetting.of(resources, primitive.withInstanceAttributes(without)));
        }).flatMap(demand -> demand.wanted.stream()).toList();
    }

    private static List<AgentDemand> of(Primitive primitive) {
        return primitive.agent().provider().filter(PROVIDERS::contains).isPresent() ? of(primitive.agent().type()) : List.of();
    }

    private static List<AgentDemand> of(String agent) {
        return switch (agent) {
            case "IPaddr2" -> address();
            case "IPsrcaddr" -> List.of(form("destination", ".*/.*", "a network with a prefix length"));
            case "Route" -> List.of(ONE_A_NODE,
                    start("device or gateway", it -> it.lacks("device") && it.lacks("gateway")).metBy("device", "gateway"));
            case "portblock" -> List.of(oneOf("protocol", "tcp", "udp"), oneOf("action", "block", "unblock"),
                    start("action=unblock for tickle_dir and reset_local_on_unblock_stop",
                            it -> it.is("action", "block") && (it.has("tickle_dir") || it.isOn("reset_local_on_unblock_stop"))));
            case "ethmonitor" -> List.of(form("interface", "[^:]*", "an interface name without a label"), number("multiplier"),
                    number("repeat_count"), number("repeat_interval"), number("pktcnt_timeout"), number("arping_timeout"));
            case "ping" -> List.of(form("host_list", "[^,;]*", "a space-separated list")
                    .orElse("The agent treats comma-separated hosts as one host name, which never answers."));
            case "azure-lb" -> List.of(number("port"));
            case "Filesystem" -> List.of(start("a cluster or network file system when cloned",
                    it -> it.isCloned() && it.is("fstype", "ext3|ext4|reiserfs|xfs|jfs") && it.isOff("force_clones")),
                    value("device", "device in the form server:/path for NFS", it -> it.is("fstype", "nfs4?")
                            && it.isOther("device", ".*:.*") && (it.lacks("options") || it.isOther("options", "(.*,)?r?bind(,.*)?"))));
            case "drbd" -> List.of(ONE_A_NODE, form("drbd_resource", "[-%+./0-9:=@A-Z_a-z]+", "the name of a DRBD resource"),
                    start("a promoted-max of at most 2", it -> it.promoted() > 2));
            case "LVM" -> List.of(start("exclusive=false when cloned", it -> it.isCloned() && it.isOn("exclusive")));
            case "LVM-activate" -> List.of(oneOf("vg_access_mode", "lvmlockd", "clvmd", "system_id", "tagging"),
                    oneOf("activation_mode", "exclusive", "shared"), form("vgname", "[^/]*", "a name without a path"));
            case "Raid1" -> List.of(start("force_clones when cloned, which is safe only for clustered arrays",
                    it -> it.isCloned() && it.isOff("force_clones")));
            case "mdraid" -> List.of(form("md_dev", "/dev/\\S+", "a single path under /dev"));
            case "nfsserver" -> List.of(start("an uncloned resource when nfs_shared_infodir is set",
                    it -> it.isCloned() && it.has("nfs_shared_infodir")));
            case "exportfs" -> List.of(form("fsid", "[^,]*", "a value without a comma"),
                    value("fsid", "an integer fsid when exporting several directories",
                            it -> it.is("directory", "/\\S*(\\s+/\\S*)+") && it.isOther("fsid", NUMBER)));
            case "iSCSITarget" -> List.of(ISCSI);
            case "iSCSILogicalUnit" -> List.of(ISCSI,
                    start("a lun above 0 with tgt", it -> it.is("implementation", "tgt") && it.is("lun", "0")));
            case "controld" -> List.of(start("globally-unique=false", it -> it.cloneHas("globally-unique", "true")));
            case "pgsql" -> postgres();
            case "pgsqlms" -> List.of(ONE_PROMOTED);
            case "mariadb" -> List.of(ROLES);
            case "SAPHana", "SAPHanaController", "SAPHanaTopology" -> List.of(
                    form("SID", SID, "three upper-case letters or digits").orElse(NO_INSTANCE),
                    form("InstanceNumber", "\\d\\d", "two digits").orElse(NO_INSTANCE));
            case "galera" -> List.of(ROLES.orElse("The database runs only on promoted instances."),
                    GCOMM.orElse("The first node is promoted, but no other node can join it.").promoting(1));
            case "garbd" -> List.of(GCOMM, form(MEMBERS, "([^,]+:\\d+ *,?)+", "a list of addresses with ports"));
            case "conntrackd" -> List.of(ROLES, ONE_A_NODE, ONE_PROMOTED);
            case "SAPInstance" -> List.of(start("ERS_InstanceName in a promotable clone",
                    it -> it.isPromotable() && it.lacks("ERS_InstanceName"))
                    .metBy("ERS_InstanceName"),
                    form("InstanceName", SID + "_[A-Z][^_]*\\d\\d_.+", "a profile name (SID_INSTANCE_HOST)").orElse(NO_INSTANCE));
            case "VirtualDomain" -> List.of(number("migration_speed"), number("migration_downtime"),
                    start("either force_stop or snapshot, not both", it -> it.isOn("force_stop") && it.has("snapshot")),
                    start("backingfile when stateless is set", it -> it.isOn("stateless") && it.lacks("backingfile"))
                            .metBy("backingfile"));
            default -> List.of();
        };
    }

    private static List<AgentDemand> address() {
        return List.of(number("arp_interval"), number("arp_count"),
                value("ip", "ip to be a plain address, with the prefix length in cidr_netmask", it -> it.is("ip", ".+/\\d+")),
                value("ip", "ip to be an IP address, not a host name", it -> it.is("ip", "[A-Za-z][A-Za-z0-9.-]*")),
                value("cidr_netmask", "cidr_netmask to be 1 to 32 or a dotted mask",
                        it -> it.is("ip", IPV4) && it.isOther("cidr_netmask", " *(0*([1-9]|[12]\\d|3[0-2])|\\d+(\\.\\d+){3}) *")),
                value("cidr_netmask", "cidr_netmask to be 1 to 128",
                        it -> it.is("ip", IPV6) && it.isOther("cidr_netmask", " *(0*([1-9]\\d?|1[01]\\d|12[0-8])|\\d+(\\.\\d+){3}) *")),
                start("nic for a link-local address", it -> it.is("ip", "(?i)fe80::.*") && it.lacks("nic"))
                        .metBy("nic"),
                start("an IPv4 address for lvs_support", it -> it.is("ip", IPV6) && it.isOn("lvs_support")),
                start("at most %d characters in nic:iflabel".formatted(LONGEST_LABEL), it -> !it.is("nic", ".*:.*") && it.value("iflabel")
                        .filter(label -> (it.value("nic").orElse("") + ":" + label).length() > LONGEST_LABEL).isPresent()),
                start("globally-unique=true for unique_clone_address",
                        it -> it.isOn("unique_clone_address") && it.cloneHas("globally-unique", "false")));
    }

    private static List<AgentDemand> postgres() {
        return List.of(oneOf("rep_mode", "none", "async", "sync", "slave"),
                ONE_PROMOTED.orElse("PostgreSQL supports only one primary."),
                start("rep_mode=sync or async in a promotable clone",
                        it -> it.isPromotable() && (it.lacks("rep_mode") || it.is("rep_mode", "none")))
                        .orElse("Each node runs an independent database, and none can be promoted.").promoting(0).metBy("rep_mode"),
                start("master_ip for replication", it -> it.is("rep_mode", REPLICATING + "|slave") && it.lacks("master_ip"))
                        .metBy("master_ip"),
                start("node_list for replication", it -> it.is("rep_mode", REPLICATING) && it.lacks("node_list"))
                        .metBy("node_list"),
                start("a promotable clone for replication", it -> it.is("rep_mode", REPLICATING) && it.lacksRoles()),
                start("a resource that is not promotable when rep_mode=slave", it -> it.is("rep_mode", "slave") && it.isPromotable()),
                start("monitor_user when monitor_password is set", it -> it.has("monitor_password") && it.lacks("monitor_user"))
                        .metBy("monitor_user"),
                form("replication_slot_name", "[a-z0-9_]+", "only lower-case letters, digits and underscores"));
    }

    private AgentDemand orElse(String consequence) {
        return new AgentDemand(text, parameter, broken, Optional.of(consequence), promoted, wanted);
    }

    private AgentDemand metBy(String... parameters) {
        return new AgentDemand(text, parameter, broken, otherwise, promoted, List.of(parameters));
    }

    private AgentDemand promoting(int most) {
        return new AgentDemand(text, parameter, broken, otherwise, OptionalInt.of(most), wanted);
    }

    private static AgentDemand start(String text, Predicate<AgentSetting> broken) {
        return new AgentDemand(text, Optional.empty(), broken, Optional.empty(), OptionalInt.empty(), List.of());
    }

    private static AgentDemand form(String parameter, String pattern, String words) {
        return value(parameter, parameter + " to be " + words, it -> it.isOther(parameter, pattern));
    }

    private static AgentDemand value(String parameter, String text, Predicate<AgentSetting> broken) {
        return new AgentDemand(text, Optional.of(parameter), broken, Optional.empty(), OptionalInt.empty(), List.of());
    }

    private static AgentDemand number(String parameter) {
        return form(parameter, NUMBER, "an integer");
    }

    private static AgentDemand oneOf(String parameter, String... values) {
        return form(parameter, String.join("|", values), "one of " + String.join(", ", values));
    }
}
