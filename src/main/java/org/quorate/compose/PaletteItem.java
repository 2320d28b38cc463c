package org.quorate.compose;

/// What can be taken from the palette, in the palette's order.
public enum PaletteItem {
    SITE(Section.PLACES, "Site"),
    SITE_LINK(Section.PLACES, "Site link"),
    RACK(Section.PLACES, "Rack"),
    PDU(Section.PLACES, "PDU and feed"),
    SWITCH(Section.PLACES, "Network switch"),
    NETWORK(Section.PLACES, "Network"),
    STORAGE(Section.PLACES, "Shared storage"),
    CLUSTER_NODE(Section.MACHINES, "Cluster node"),
    REMOTE_NODE(Section.MACHINES, "Remote node"),
    HOST(Section.MACHINES, "Host"),
    VIRTUAL_MACHINE(Section.MACHINES, "Virtual machine"),
    SERVICE(Section.CLUSTER, "Service"),
    FENCE_DEVICE(Section.CLUSTER, "Fence device"),
    QUORUM_DEVICE(Section.CLUSTER, "Quorum device"),
    NOTE(Section.CLUSTER, "Note"),
    LOCATION(Section.CONFIGURATION, "Location constraint"),
    FENCING_LEVEL(Section.CONFIGURATION, "Fencing level"),
    NODE_ATTRIBUTES(Section.CONFIGURATION, "Node attributes"),
    BUNDLE(Section.CONFIGURATION, "Bundle"),
    TEMPLATE(Section.CONFIGURATION, "Resource template"),
    TAG(Section.CONFIGURATION, "Tag"),
    TICKET(Section.CONFIGURATION, "Ticket constraint"),
    ACL_ROLE(Section.CONFIGURATION, "ACL role"),
    ACL_USER(Section.CONFIGURATION, "ACL user"),
    ACL_GROUP(Section.CONFIGURATION, "ACL group"),
    ALERT(Section.CONFIGURATION, "Alert");

    /// How the palette groups its items.
    public enum Section {
        PLACES("Infrastructure"), MACHINES("Nodes and hosts"), CLUSTER("Cluster"), CONFIGURATION("Configuration");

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

    PaletteItem(Section section, String title) {
        this.section = section;
        this.title = title;
    }

    public Section section() {
        return section;
    }

    /// As the palette and the insert menu say it.
    public String title() {
        return title;
    }

    /// Whether the user chooses among several offers before anything is added, because none is more likely than the others.
    public boolean asksFirst() {
        return this == SITE_LINK;
    }
}
