package org.quorate.designfile;

import org.quorate.designfile.form.Choice;
import org.quorate.designfile.form.Constant;
import org.quorate.designfile.form.Field;
import org.quorate.designfile.form.Forms;
import org.quorate.designfile.form.RecordForm;
import org.quorate.designfile.form.Remark;
import org.quorate.model.ClusterElement;
import org.quorate.model.ClusterNode;
import org.quorate.model.Machine;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Rack;
import org.quorate.model.RemoteNodeEntry;
import org.quorate.model.Site;
import org.quorate.model.Unmodelled;

/// Nodes and quorum devices.
final class NodeForms {

    private static final Field<?> ATTRIBUTES = NvForms.field("attributes", "The permanent node attributes.");
    private static final Field<?> UTILIZATION = NvForms.field("utilization", "The capacity of the node (utilization attributes).");
    private static final String PLATFORM = "The architecture, operating system and Pacemaker version: x86_64, RHEL 9.6, Pacemaker 2.1.9.";

    private static final RecordForm<ClusterNode> NODE = RecordForm.element(ClusterNode.class, "node",
            "A cluster node: it runs Corosync and Pacemaker, votes in quorum and can execute fencing.",
            Field.optional("nodeId", Forms.TEXT, "The Corosync node ID, 1 or higher."),
            Field.optional("machine", Forms.reference(Machine.class), "The host or virtual machine that the node runs on."),
            Field.list("addresses", Forms.TEXT, "The node's address on each Corosync link, in link order."),
            Field.optional("votes", Forms.WHOLE_NUMBER, "The node's quorum votes. Default: 1."),
            Field.texts("corosync", "Other options of the node in the Corosync node list, including `name` if it differs from the name in the CIB."),
            ATTRIBUTES, UTILIZATION,
            Field.optional("platform", Forms.TEXT, PLATFORM),
            Field.list("deviations", Forms.TEXT, "The options that differ in this node's own corosync.conf, as found by an import."),
            new Remark(NodesByHost.AS_WRITTEN, "Whether to use only the keys specified here. Otherwise, machine, addresses and "
                    + "node ID are derived from the host of the same name (since format version 2)."),
            NvForms.FOREIGN);

    private static final RecordForm<RemoteNodeEntry> ENTRY = RecordForm.element(RemoteNodeEntry.class, "entry",
            "Attributes, utilization and platform of a remote or guest node. The node itself is defined by its resource.",
            ATTRIBUTES, UTILIZATION, Field.optional("platform", Forms.TEXT, PLATFORM), NvForms.FOREIGN);

    static final Choice<ClusterElement> NODES = Choice.of(NODE, ENTRY, unmodelled("nodes"));

    static final RecordForm<QuorumDevice> QUORUM_DEVICE = RecordForm.element(QuorumDevice.class, "name", "A quorum device. Options have their Corosync names.",
            Field.optional("place", Forms.reference(Site.class, Rack.class, Machine.class), "The site, rack, host or virtual machine where the qnetd host is located."),
            Field.withDefault("model", Forms.TEXT, "net", "The model. Only `net` exists."),
            Field.texts("net", "Options of the model: `host`, `algorithm`, `tie_breaker`, `tls`."),
            Field.texts("options", "Options of the device: `votes`; `timeout` and `sync_timeout` in milliseconds."),
            Field.texts("heuristics", "Heuristics options, such as `mode` and `exec_NAME`."));

    private NodeForms() {
    }

    /// An object that the model has no type for, in the list that has the rest of its section.
    static RecordForm<Unmodelled> unmodelled(String section) {
        return RecordForm.element(Unmodelled.class, "unmodelled", "A CIB object that Quorate does not support, preserved as XML.",
                new Constant("section", section),
                Field.required("xml", Forms.TEXT, "The XML of the object."));
    }
}
