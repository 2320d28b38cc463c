package org.quorate.analysis.hardware;

import java.util.Locale;
import java.util.Optional;
import org.quorate.agents.AgentBehaviour;
import org.quorate.agents.AgentDescriptions;
import org.quorate.agents.Verb;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.model.Topology;
import org.quorate.text.Identifiers;

/// A cloud in which the nodes are virtual machines, known by the agents that speak to it, and what its maker asks of a cluster there.
/// Whatever is below the machines, networks and power, is the cloud's to make redundant. Times are in ms; 0: the maker asks for none.
///
/// Source: Microsoft, "Set up Pacemaker on SUSE Linux Enterprise Server in Azure" and the same for Red Hat; AWS, "SAP HANA on AWS" and "SAP
/// NetWeaver on AWS", cluster configuration; Google Cloud, "HA cluster configuration guide for SAP HANA" for SLES and RHEL; IBM's and the
/// others' defaults in community.sap_install (sap_ha_pacemaker_cluster, vars/platform_*)
public enum Platform {

    AZURE("Azure", 30_000, 900_000, 120_000, 15_000),
    AWS("AWS", 30_000, 300_000, 60_000, 30_000),
    GOOGLE_CLOUD("Google Cloud", 20_000, 300_000, 120_000, 30_000),
    IBM_CLOUD("IBM Cloud", 30_000, 0, 0, 0),
    ALIBABA_CLOUD("Alibaba Cloud", 0, 0, 0, 0),
    ORACLE_CLOUD("Oracle Cloud", 0, 0, 0, 0),
    OPENSTACK("OpenStack", 0, 0, 0, 0),
    HETZNER_CLOUD("Hetzner Cloud", 0, 0, 0, 0),
    ECLOUD("eCloud", 0, 0, 0, 0);

    private final String title;
    private final int token;
    private final long fencing;
    private final long monitor;
    private final long delay;

    Platform(String title, int token, long fencing, long monitor, long delay) {
        this.title = title;
        this.token = token;
        this.fencing = fencing;
        this.monitor = monitor;
        this.delay = delay;
    }

    /// The cloud that a resource or a fence device speaks to.
    public static Optional<Platform> of(Primitive primitive) {
        return of(AgentDescriptions.bundled().of(primitive));
    }

    public static Optional<Platform> of(AgentBehaviour agent) {
        return agent.value(Verb.CLOUD).map(word -> valueOf(word.toUpperCase(Locale.ROOT).replace('-', '_')));
    }

    public static Optional<Platform> of(Topology topology, AgentDescriptions agents) {
        return topology.all(Primitive.class).flatMap(primitive -> of(agents.of(primitive)).stream()).findFirst();
    }

    /// Returns the API that all fence devices of this cloud depend on. Events name it by its id, such as `azure-api`.
    public Part api() {
        return new Part(ElementId.of(Identifiers.of(this) + "-api"), Part.Aspect.API, 0);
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
