package org.quorate.compose.drop;

/// What can be taken from the palette, in the palette's order.
public enum PaletteItem {
    CLUSTER_NODE(Section.NODES, "Cluster node", "votes, fences"),
    REMOTE_NODE(Section.NODES, "Remote node", "bare metal, no vote"),
    GUEST_NODE(Section.NODES, "Guest node", "VM with services inside"),
    MANAGED_VM(Section.NODES, "Managed VM", "opaque to the cluster"),
    HOST(Section.NODES, "Host", "outside the cluster"),
    WEB_SERVER(Section.SERVICES, "Web server"),
    DATABASE(Section.SERVICES, "Database"),
    FLOATING_IP(Section.SERVICES, "Floating IP"),
    SERVICE(Section.SERVICES, "Other service…"),
    SWITCH(Section.EQUIPMENT, "Switch"),
    STORAGE(Section.EQUIPMENT, "Storage"),
    RACK(Section.EQUIPMENT, "Rack"),
    PDU(Section.EQUIPMENT, "PDU and feed"),
    SITE(Section.EQUIPMENT, "Site"),
    SITE_LINK(Section.EQUIPMENT, "Site link"),
    QUORUM_DEVICE(Section.EQUIPMENT, "Quorum device"),
    VIRTUAL_MACHINE(Section.MORE, "Other VM", "not managed"),
    NETWORK(Section.MORE, "Network"),
    FENCE_DEVICE(Section.MORE, "Fence device"),
    NOTE(Section.MORE, "Note"),
    LOCATION(Section.MORE, "Location constraint"),
    FENCING_LEVEL(Section.MORE, "Fencing level"),
    NODE_ATTRIBUTES(Section.MORE, "Node attributes"),
    BUNDLE(Section.MORE, "Bundle"),
    TEMPLATE(Section.MORE, "Resource template"),
    TAG(Section.MORE, "Tag"),
    TICKET(Section.MORE, "Ticket constraint"),
    ACL_ROLE(Section.MORE, "ACL role"),
    ACL_USER(Section.MORE, "ACL user"),
    ACL_GROUP(Section.MORE, "ACL group"),
    ALERT(Section.MORE, "Alert");

    /// How the palette groups its items.
    public enum Section {
        NODES("Nodes"), SERVICES("Services"), EQUIPMENT("Equipment"), MORE("More…");

        private final String title;

        Section(String title) {
            this.title = title;
        }

        public String title() {
            return title;
        }
    }

    private final Section section;
    private final String title;
    private final String detail;

    PaletteItem(Section section, String title) {
        this(section, title, "");
    }

    PaletteItem(Section section, String title, String detail) {
        this.detail = detail;
        this.section = section;
        this.title = title;
    }

    public Section section() {
        return section;
    }

    public String title() {
        return title;
    }

    /// A few words that distinguish it from similar items; empty if the title is enough.
    public String detail() {
        return detail;
    }

    /// Whether it needs an agent.
    public boolean isService() {
        return section == Section.SERVICES;
    }

    /// Whether it is a VM that the cluster starts.
    public boolean isManagedVm() {
        return this == GUEST_NODE || this == MANAGED_VM;
    }

    /// Whether the user chooses among several offers before anything is added, because none is more likely than the others.
    public boolean asksFirst() {
        return this == SITE_LINK;
    }
}
