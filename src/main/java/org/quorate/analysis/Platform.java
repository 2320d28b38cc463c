package org.quorate.analysis;

import java.util.Optional;
import java.util.Set;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;

/// A cloud in which the nodes are virtual machines, known by the agents that speak to it, and what its maker asks of a cluster there.
/// Whatever is below the machines, networks and power, is the cloud's to make redundant. Times are in ms; 0: the maker asks for none.
///
/// Source: Microsoft, "Set up Pacemaker on SUSE Linux Enterprise Server in Azure" and the same for Red Hat; AWS, "SAP HANA on AWS" and "SAP
/// NetWeaver on AWS", cluster configuration; Google Cloud, "HA cluster configuration guide for SAP HANA" for SLES and RHEL; IBM's and the
/// others' defaults in community.sap_install (sap_ha_pacemaker_cluster, vars/platform_*)
public enum Platform {

    AZURE("Azure", 30_000, 900_000, 120_000, 15_000, Set.of("azure-lb", "azure-events", "azure-events-az", "fence_azure_arm")),
    AWS("AWS", 30_000, 300_000, 60_000, 30_000,
            Set.of("aws-vpc-move-ip", "aws-vpc-route53", "awseip", "awsvip", "fence_aws", "external/ec2")),
    GOOGLE_CLOUD("Google Cloud", 20_000, 300_000, 120_000, 30_000,
            Set.of("gcp-vpc-move-vip", "gcp-vpc-move-ip", "gcp-vpc-move-route", "gcp-ilb",
                    "gcp-pd-move", "fence_gce", "external/gcpstonith")),
    IBM_CLOUD("IBM Cloud", 30_000, 0, 0, 0, Set.of("powervs-subnet", "powervs-move-ip", "fence_ibm_vpc", "fence_ibm_powervs")),
    ALIBABA_CLOUD("Alibaba Cloud", 0, 0, 0, 0, Set.of("aliyun-vpc-move-ip", "fence_aliyun")),
    ORACLE_CLOUD("Oracle Cloud", 0, 0, 0, 0, Set.of("ocivip")),
    OPENSTACK("OpenStack", 0, 0, 0, 0, Set.of("openstack-floating-ip", "openstack-virtual-ip", "openstack-cinder-volume", "openstack-info",
            "fence_openstack")),
    HETZNER_CLOUD("Hetzner Cloud", 0, 0, 0, 0, Set.of("fence_hetzner_cloud")),
    ECLOUD("eCloud", 0, 0, 0, 0, Set.of("fence_ecloud"));

    private final String title;
    private final int token;
    private final long fencing;
    private final long monitor;
    private final long delay;
    private final Set<String> agents;

    Platform(String title, int token, long fencing, long monitor, long delay, Set<String> agents) {
        this.title = title;
        this.token = token;
        this.fencing = fencing;
        this.monitor = monitor;
        this.delay = delay;
        this.agents = agents;
    }

    /// The cloud that a resource or a fence device speaks to.
    public static Optional<Platform> of(Primitive primitive) {
        for (Platform platform : values()) {
            if (platform.agents.contains(primitive.agent().type())) {
                return Optional.of(platform);
            }
        }
        return Optional.empty();
    }

    static Optional<Platform> of(Topology topology) {
        return topology.all(Primitive.class).flatMap(primitive -> of(primitive).stream()).findFirst();
    }

    /// Its name for people.
    public String title() {
        return title;
    }

    /// The token timeout: machines stand still for a while when the cloud maintains what is below them.
    public int token() {
        return token;
    }

    /// How long switching a machine off and on may take.
    public long fencing() {
        return fencing;
    }

    /// How long the monitor of a fence device may take.
    public long monitor() {
        return monitor;
    }

    /// The random delay of fence devices between two nodes.
    public long delay() {
        return delay;
    }
}
