package org.quorate.agents;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.quorate.model.AgentName;
import org.quorate.model.Primitive;

/// What some agents are there for, by their names.
public final class AgentPurpose {

    private static final Set<String> ADDRESSES = Set.of("IPaddr2", "IPaddr", "IPv6addr", "VIPArip", "IPsrcaddr", "SendArp", "Route",
            "portblock",
            "awseip", "awsvip", "aws-vpc-move-ip", "aws-vpc-route53", "aliyun-vpc-move-ip", "azure-lb", "gcp-ilb", "gcp-vpc-move-ip",
            "gcp-vpc-move-route", "gcp-vpc-move-vip", "ocivip", "openstack-floating-ip", "openstack-virtual-ip");

    /// what tells people of a cluster, measures it, or waits for news of the machine
    private static final Set<String> WATCHERS =
            Set.of("MailTo", "ClusterMon", "SysInfo", "WinPopup", "AudibleAlarm", "HealthCPU",
                    "HealthIOWait",
                    "HealthSMART", "storage-mon", "NodeUtilization", "openstack-info", "azure-events", "azure-events-az");

    /// programs that report metrics, send logs on or watch a machine, by their units, images and files
    private static final Pattern WATCHING_PROGRAMS = Pattern.compile(
            ".*exporter.*|(zabbix|check[-_]mk|datadog|sensu|ncpa|pandora|grafana|dynatrace|scom|omi|oma|wazuh|ossec|puppet|newrelic)"
                    + "[-_]?(agent|infra).*"
                    + "|(amazon-)?cloudwatch-agent|google-cloud-ops-agent.*|azuremonitoragent|oneagent"
                    + "|(nagios-)?nrpe.*|telegraf|collectd|munin-node|netdata"
                    + "|statsd|glances|pmcd|pmlogger|sysstat|monit|(file|metric|audit|packet|journal"
                    + "|winlog)beat|promtail|grafana-alloy|alloy"
                    + "|fluent(d|-bit)|td-agent(-bit)?|nxlog|splunkforwarder|logwatch|smartd|mcelog|rasdaemon");

    /// programs that clients connect to, by their agents and units
    private static final Pattern SERVERS = Pattern.compile("apache2?|httpd|nginx|lighttpd|haproxy|ldirectord|varnish|squid3?|tomcat\\d*"
            + "|jboss|mysqld?|mariadb|galera|pgsql(ms)?|postgresql(-[\\d.]+)?|pgbouncer|redis(-server)?|mongod|oracle|oralsnr|db2|ag"
            + "|saphana(controller)?|sapinstance|sapdatabase|nfsserver|nfs(-kernel)?(-server)?|exportfs|smbd?|samba|iscsitarget|vsftpd"
            + "|proftpd|named|bind9|slapd|postfix|dovecot|asterisk|kamailio|freeswitch|zabbix-?server|openvpn(-server)?");
    private static final Pattern NOT_OF_THE_NAME = Pattern.compile("^.*/|@.*|\\.service$");
    private static final Set<String> STORAGE = Set.of("Filesystem", "LVM", "LVM-activate", "ZFS", "Raid1", "mdraid", "crypt", "drbd",
            "iscsi", "sfex", "sg_persist", "mpathpersist", "vdo-vol");

    private static final Set<String> NEEDED_ON_EACH_NODE = Set.of("controld", "lvmlockd", "clvm", "o2cb", "SAPHanaTopology", "CTDB");
    private static final Set<String> FOR_EACH_NODE = Set.of("azure-events", "azure-events-az", "ping", "ethmonitor");
    private static final Set<String> FOR_ONE_NODE =
            Set.of("ZFS", "Filesystem", "LVM", "LVM-activate", "Raid1", "mdraid", "IPaddr", "IPaddr2", "VirtualDomain", "Xen");

    private AgentPurpose() {
    }

    /// Whether it brings an address to a node, or leads the way to it.
    public static boolean isAddress(AgentName agent) {
        return ADDRESSES.contains(agent.type());
    }

    /// Whether it is known to be a program that clients connect to.
    public static boolean isServer(AgentName agent) {
        return SERVERS.matcher(plain(agent.type())).matches();
    }

    /// Whether it makes disks or files usable on a node.
    public static boolean isStorage(AgentName agent) {
        return STORAGE.contains(agent.type());
    }

    /// Whether it only reports, so that nothing depends on it: mails, alarms, metrics, logs that are sent on.
    public static boolean isWatcher(Primitive primitive) {
        AgentName agent = primitive.agent();
        return agent.standard().equals("ocf")
                ? WATCHERS.contains(agent.type()) || program(primitive).filter(AgentPurpose::isWatching).isPresent()
                : !agent.standard().equals("stonith") && isWatching(agent.type());
    }

    /// what an agent runs that can run anything
    private static Optional<String> program(Primitive primitive) {
        return switch (primitive.agent().type()) {
            case "anything" -> primitive.parameter("binfile");
            case "docker", "podman" -> primitive.parameter("image").map(image -> image.replaceFirst("[:@][^/]*$", ""));
            default -> Optional.empty();
        };
    }

    private static boolean isWatching(String name) {
        return WATCHING_PROGRAMS.matcher(plain(name)).matches();
    }

    /// @param name a unit with or without its instance, `node_exporter@1.service`, or a path
    private static String plain(String name) {
        return NOT_OF_THE_NAME.matcher(name.toLowerCase(Locale.ROOT)).replaceAll("");
    }

    /// Whether other resources need it on each node that they run on.
    public static boolean isNeededOnEachNode(Primitive primitive) {
        return NEEDED_ON_EACH_NODE.contains(primitive.agent().type());
    }

    /// Whether it is made for a clone without roles.
    public static boolean isForEachNode(Primitive primitive) {
        return isNeededOnEachNode(primitive) || FOR_EACH_NODE.contains(primitive.agent().type());
    }

    /// Whether it brings storage, an address or a machine, which two nodes as a rule may not have at once.
    public static boolean isForOneNode(Primitive primitive) {
        return FOR_ONE_NODE.contains(primitive.agent().type());
    }
}
