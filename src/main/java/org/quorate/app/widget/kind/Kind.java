package org.quorate.app.widget.kind;

import org.quorate.model.Term;

/// A kind of element as users see it: what it is called, the icon's literal, and the colour (a style class of the same name as the
/// colour's token, without `-q-`).
public enum Kind {

    SITE(Term.SITE, "mdi2o-office-building-outline", "ink"),
    SITE_LINK(Term.SITE_LINK, "mdi2s-swap-horizontal", "ink"),
    RACK(Term.RACK, "mdi2v-view-agenda-outline", "ink"),
    POWER_FEED(Term.POWER_FEED, "mdi2p-power-plug-outline", "power"),
    PDU(Term.PDU, "mdi2p-power-socket", "power"),
    NETWORK(Term.NETWORK, "mdi2l-lan", "trunk"),
    SWITCH(Term.SWITCH, "mdi2s-switch", "trunk"),
    STORAGE(Term.STORAGE, "mdi2h-harddisk", "storage-k"),
    HOST(Term.HOST, "mdi2s-server-outline", "opaque"),
    HYPERVISOR(Term.HYPERVISOR, "mdi2s-server", "opaque"),
    CLUSTER_HOST(Term.CLUSTER_NODE, "mdi2s-server", "member"),
    REMOTE_HOST(Term.REMOTE_NODE, "mdi2s-server-network", "remote"),
    VM(Term.VIRTUAL_MACHINE, "mdi2m-monitor", "opaque"),
    CLUSTER_VM(Term.CLUSTER_VM, "mdi2m-monitor", "member"),
    REMOTE_VM(Term.REMOTE_VM, "mdi2m-monitor", "remote"),
    GUEST(Term.GUEST_NODE, "mdi2m-monitor", "guest"),
    OPAQUE_VM(Term.OPAQUE_VM, "mdi2c-cube-outline", "opaque"),
    CLUSTER_NODE(Term.CLUSTER_NODE, "mdi2s-server", "member"),
    NODE_ENTRY(Term.NODE_ENTRY, "mdi2c-card-text-outline", "opaque"),
    QUORUM_DEVICE(Term.QUORUM_DEVICE, "mdi2s-scale-balance", "qdevice"),
    SERVICE(Term.SERVICE, "mdi2c-cog-outline", "svc"),
    VM_RESOURCE(Term.VM_RESOURCE, "mdi2m-monitor", "guest"),
    CONNECTION(Term.CONNECTION, "mdi2s-server-network", "remote"),
    CLOUD_API(Term.CLOUD_API, "mdi2c-cloud-outline", "fence"),
    FENCE_DEVICE(Term.FENCE_DEVICE, "mdi2s-shield-outline", "fence"),
    GROUP(Term.GROUP, "mdi2f-format-list-numbered", "svc"),
    CLONE(Term.CLONE, "mdi2l-layers-triple-outline", "svc"),
    BUNDLE(Term.BUNDLE, "mdi2p-package-variant-closed", "svc"),
    TEMPLATE(Term.TEMPLATE, "mdi2f-file-document-outline", "svc"),
    LOCATION(Term.LOCATION, "mdi2p-pin-outline", "location"),
    COLOCATION(Term.COLOCATION, "mdi2v-vector-polyline", "coloc"),
    ORDER(Term.ORDER, "mdi2o-order-bool-ascending", "order"),
    TICKET(Term.TICKET, "mdi2t-ticket-outline", "order"),
    TAG(Term.TAG, "mdi2t-tag-outline", "ink"),
    ACL_ROLE(Term.ACL_ROLE, "mdi2k-key-outline", "ink"),
    ACL_USER(Term.ACL_USER, "mdi2a-account-outline", "ink"),
    ACL_GROUP(Term.ACL_GROUP, "mdi2a-account-group-outline", "ink"),
    ALERT(Term.ALERT, "mdi2b-bell-outline", "ink"),
    FENCING_LEVEL(Term.FENCING_LEVEL, "mdi2s-shield-outline", "fence"),
    UNMODELLED(Term.UNMODELLED, "mdi2c-code-tags", "opaque"),
    NOTE(Term.NOTE, "mdi2n-note-text-outline", "note-line");

    private final Term term;
    private final String icon;
    private final String colour;

    Kind(Term term, String icon, String colour) {
        this.term = term;
        this.icon = icon;
        this.colour = colour;
    }

    /// `Cluster node`
    public String word() {
        return term.title();
    }

    public Term term() {
        return term;
    }

    public String icon() {
        return icon;
    }

    /// Style class that gives its icon its colour.
    public String style() {
        return "kind-" + colour;
    }
}
