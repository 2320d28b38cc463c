package org.quorate.analysis;

/// How the agents of fence devices work, by their names.
public enum FenceAgent {
    /// talks to the target's management controller: one target a device
    CONTROLLER,
    /// switches outlets of a power distribution unit
    OUTLET,
    /// asks the chassis or the management server of physical machines, which lists them
    CHASSIS,
    /// asks a hypervisor or a management server for it
    HYPERVISOR,
    /// cuts the target off from storage
    FABRIC,
    /// writes to shared disks that the target watches
    SBD,
    /// the target's own watchdog
    WATCHDOG,
    /// only learns that the target is dumping its kernel
    KDUMP,
    /// needs the target's operating system to be well
    SOFTWARE,
    /// reports success and switches nothing off: for tests, or only to hold back the devices after it in a level
    PRETENCE,
    OTHER;

    /// @param type the agent's name, `fence_ipmilan`
    public static FenceAgent of(String type) {
        String name = type.startsWith("external/") ? type.substring("external/".length()) : type.substring(type.startsWith("fence_") ? "fence_".length() : 0);
        return switch (name) {
            case "ipmilan", "ipmilanplus", "idrac", "ilo", "ilo2", "ilo3", "ilo3_ssh", "ilo4", "ilo4_ssh", "ilo5", "ilo5_ssh", "ilo_ssh",
                 "ilo_mp", "imm", "rsa", "rsb", "drac", "drac5", "redfish", "ipmi", "riloe", "amt", "amt_ws",
                 "alom", "rcd_serial", "ipdu_single" -> CONTROLLER;
            case "apc", "apc_snmp", "raritan", "raritan_px3", "eaton_snmp", "eaton_ssh", "eps", "wti", "ipdu", "ipdu_snmp", "netio",
                 "tripplite_snmp", "nut", "rackpdu", "cdu", "cyberpower_ssh", "emerson", "lindy_pdu", "shelly" -> OUTLET;
            case "lpar", "bladecenter", "bladecenter_snmp", "ibmblade", "compute_chassis", "hpblade", "ilo_moonshot", "intelmodular", "cisco_ucs",
                 "hds_cb", "ibmz", "ironic" -> CHASSIS;
            case "virsh", "virt", "xvm", "vmware_rest", "vmware_soap", "vmware", "vmware_vcloud", "vmware_ws", "rhevm", "ovirt", "xenapi", "pve", "openstack",
                 "aws", "gce", "azure_arm", "ibm_vpc", "ibm_powervs", "nova", "compute", "evacuate", "libvirt", "vcenter", "kubevirt",
                 "docker", "vbox", "cloudstack", "aliyun", "zvm", "zvmip", "hetzner_cloud", "ecloud", "ldom", "nutanix_ahv", "ovm" -> HYPERVISOR;
            case "scsi", "mpath", "brocade", "sanbox2", "cisco_mds", "ifmib", "azure_shared" -> FABRIC;
            case "sbd" -> SBD;
            case "watchdog" -> WATCHDOG;
            case "kdump" -> KDUMP;
            case "ssh", "ssh-bad", "suicide" -> SOFTWARE;
            case "null", "heuristics_ping" -> PRETENCE;
            default -> name.startsWith("dummy") ? PRETENCE : OTHER;
        };
    }

    /// Whether an agent knows only the virtual machines of one hypervisor.
    ///
    /// @param type the agent's name
    public static boolean isLocalToHypervisor(String type) {
        return switch (type) {
            case "fence_virsh", "fence_virt", "fence_xvm", "fence_vbox", "fence_docker", "external/libvirt" -> true;
            default -> false;
        };
    }

    /// Whether an agent cuts its target off from storage by reservations, so that the target itself must get its access
    /// back (unfencing).
    ///
    /// Source: fence-agents agents/scsi, agents/mpath (`on_target`)
    ///
    /// @param type the agent's name
    public static boolean isUnfencedOnTarget(String type) {
        return type.equals("fence_scsi") || type.equals("fence_mpath");
    }

    /// Whether an agent of a single machine's controller says that it can list its targets, which is true in a chassis only: a fencer that
    /// has no host list then goes by an empty answer.
    ///
    /// Source: fence-agents agents/drac5 (`get_list_devices`)
    ///
    /// @param type the agent's name
    public static boolean isAskedForList(String type) {
        return type.equals("fence_drac5");
    }

    /// Whether a device of this kind works only while its target does its part, or not at all: no stand-in for one that acts from outside.
    public boolean isLastResort() {
        return this == WATCHDOG || this == KDUMP || this == SOFTWARE || this == PRETENCE;
    }

    /// Whether a device of this kind has one machine behind it, and cannot list its targets itself.
    public boolean isSingleTarget() {
        return this == CONTROLLER || this == KDUMP;
    }
}
