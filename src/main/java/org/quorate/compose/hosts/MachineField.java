package org.quorate.compose.hosts;

/// Defines the values of a host or VM for the Table view, CSV export and CSV import. A row is written in this order.
public enum MachineField {
    NAME("name", "Name", 128, "Name"),
    ROLE("role", "Role", 120, "Role"),
    RUNS_ON("runs-on", "Fixed host", 120, "Host"),
    ZONE("cloud-zone", "Cloud zone", 100, "Name"),
    RACK("rack", "Rack", 84, "Name"),
    SITE("site", "Site", 84, "Name"),
    CPUS("cpus", "CPUs", 60, "Number"),
    MEMORY("memory", "Memory, GiB", 104, "GiB"),
    ADDRESS("address-%s", "Address, link %s", 120, "Address"),
    SWITCH("switch-%s", "Switch, link %s", 112, "Name"),
    /// A further switch on the network of link 0. Only files have such columns.
    BOND_SWITCH("bond-switch-%s", "Bond, switch %s", 112, "Name"),
    BMC_ADDRESS("bmc-address", "BMC address", 124, "Address"),
    BMC_USER("bmc-user", "BMC user", 88, "User"),
    BMC_SWITCH("bmc-switch", "BMC switch", 100, "Name"),
    WATCHDOG("watchdog", "Watchdog", 124, "Path"),
    PDU("pdu-%s", "PDU %s", 84, "Name"),
    OUTLET("outlet-%s", "Outlet %s", 62, "Number"),
    FEED("feed-%s", "Feed %s", 84, "Name"),
    PDU_ADDRESS("pdu-%s-address", "PDU %s address", 120, "Address"),
    FENCING("fencing", "Fencing", 112, "");

    private final String id;
    private final String title;
    private final int width;
    private final String hint;

    MachineField(String id, String title, int width, String hint) {
        this.id = id;
        this.title = title;
        this.width = width;
        this.hint = hint;
    }

    String id() {
        return id;
    }

    String title() {
        return title;
    }

    int width() {
        return width;
    }

    String hint() {
        return hint;
    }

    public boolean isPerLink() {
        return this == ADDRESS || this == SWITCH || this == BOND_SWITCH;
    }

    public boolean isPerSupply() {
        return this == PDU || this == OUTLET || this == FEED || this == PDU_ADDRESS;
    }

    boolean isNumber() {
        return this == CPUS || this == MEMORY || this == OUTLET;
    }

    /// Whether the Table view hides it until the user chooses it.
    boolean isOptional() {
        return this == SITE || this == ZONE || this == SWITCH || this == BMC_SWITCH || this == FEED || this == PDU_ADDRESS;
    }
}
