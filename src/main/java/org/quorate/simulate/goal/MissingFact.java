package org.quorate.simulate.goal;

import java.util.Locale;

/// The kinds of fact that a design can leave out. Each names the field of an [Assumption]'s object that states it.
public enum MissingFact {

    /// The rack or site of a host, switch, storage or quorum device, the rack of a PDU, or the site of a rack or feed.
    PLACE("location"),
    /// The machine of a cluster node or remote node.
    MACHINE("host"),
    /// The host of a VM that the cluster does not manage.
    HYPERVISOR("hypervisor"),
    /// The power supplies of a host, switch or storage, or the source of one supply.
    SUPPLY("power source"),
    /// The feed of a PDU.
    FEED("feed"),
    /// The switch of one port, also that of a BMC, PDU or storage.
    SWITCH("switch"),
    /// The switches of a design that has none. The objects are the cluster nodes.
    SWITCHES("switches"),
    /// The uplinks of a switch.
    UPLINKS("uplinks"),
    /// The link between two sites with switches, or the links of a site that has none while other sites have some.
    SITE_LINKS("site links"),
    /// Whether a site that cables join to another has its own gateway.
    GATEWAY("gateway"),
    /// The ports of a machine or storage.
    PORTS("ports"),
    /// The network interfaces of a machine, by name.
    INTERFACES("interfaces"),
    /// The subnet of a network, without which no address is known to be on it.
    SUBNET("subnet"),
    /// The address that a resource, fence device, node or quorum device uses, which no port or subnet of the design has.
    ADDRESS("address"),
    /// The volume that holds the device of a resource, the data of a service, the disks of a VM, or an SBD disk. The object of an SBD
    /// disk is its fence device.
    VOLUME("volume"),
    /// The typical start and promote times of a database.
    TIMES("typical time"),
    /// The memory of a machine, or the utilization of a node or VM resource.
    CAPACITY("capacity"),
    /// Whether a replica or a mirror has all commits. The object is the replicated resource, or a storage with a copy of the volume.
    REPLICATION("replication mode"),
    /// Whether the agent of a promotable resource promotes a replica after a power loss, while another one stays down.
    PROMOTION("promotion rules"),
    /// The site of the witness of a mirrored volume. The object is the storage that lists the volume.
    WITNESS("storage witness"),
    /// Something that the design cannot state, or that makes no verdict conditional. The assumption has no object.
    OTHER("data");

    private final String label;

    MissingFact(String label) {
        this.label = label;
    }

    public String label() {
        return label;
    }

    /// Returns the value in JSON.
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
