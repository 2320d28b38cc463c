package org.quorate.designfile;

import java.util.List;
import org.quorate.designfile.form.Choice;
import org.quorate.designfile.form.Field;
import org.quorate.designfile.form.Forms;
import org.quorate.designfile.form.RecordForm;
import org.quorate.model.AclGroup;
import org.quorate.model.AclRole;
import org.quorate.model.AclTarget;
import org.quorate.model.Alert;
import org.quorate.model.ClusterElement;
import org.quorate.model.Tag;

/// Tags, access control lists and alerts.
final class AdministrationForms {

    private static final String OTHER_ID = "The CIB ID, if it differs from the generated ID.";
    private static final Field<?> DESCRIPTION = Field.optional("description", Forms.TEXT, "A free-text description.");
    private static final Field<?> PARAMETERS = NvForms.field("instanceAttributes", "Instance attributes, passed to the alert agent as environment variables.").as("parameters");
    private static final Field<?> META = NvForms.field("metaAttributes", "The meta attributes: `timeout`, `timestamp-format`, `enabled`.").as("meta");
    private static final Field<?> ROLES = Field.list("roles", Forms.TEXT, "The names of the ACL roles, in order.");

    static final Choice<ClusterElement> TAGS = Choice.of(
            RecordForm.element(Tag.class, "tag", "A tag: one name for several objects.",
                    Field.list("references", Forms.TEXT, "The CIB IDs of the tagged objects, in order.").as("of"),
                    NvForms.FOREIGN),
            NodeForms.unmodelled("tags"));

    private static final RecordForm<AclRole.Permission> PERMISSION = RecordForm.of(AclRole.Permission.class, "a permission",
            "An ACL permission: the access level and the part of the CIB that it covers.",
            Field.required("kind", Forms.TEXT, "`read`, `write` or `deny`."),
            Field.optional("xpath", Forms.TEXT, "Applies to all XML elements that match this XPath expression."),
            Field.optional("reference", Forms.TEXT, "Applies to the object with this CIB ID."),
            Field.optional("objectType", Forms.TEXT, "Applies to all XML elements with this name."),
            Field.optional("attribute", Forms.TEXT, "Limits the permission to XML elements that have this attribute."),
            Field.optional("description", Forms.TEXT, "A free-text description."),
            Field.optional("id", Forms.TEXT, OTHER_ID));

    static final Choice<ClusterElement> ACLS = Choice.of(
            RecordForm.element(AclRole.class, "aclRole", "An ACL role: permissions that can be assigned to users and groups.",
                    DESCRIPTION,
                    Field.withDefault("permissions", Forms.lines(PERMISSION), List.of(), "The permissions, in order."),
                    NvForms.FOREIGN).inLines(),
            RecordForm.element(AclTarget.class, "aclUser", "A user that has ACL roles.", ROLES, NvForms.FOREIGN),
            RecordForm.element(AclGroup.class, "aclGroup", "A group of users that has ACL roles.", ROLES, NvForms.FOREIGN),
            NodeForms.unmodelled("acls"));

    private static final RecordForm<Alert.SelectedAttribute> SELECTED = RecordForm.of(Alert.SelectedAttribute.class, "an attribute",
            "A node attribute by name.",
            Field.required("name", Forms.TEXT, "The name."),
            Field.optional("id", Forms.TEXT, OTHER_ID));

    private static final RecordForm<Alert.Select> SELECT = RecordForm.of(Alert.Select.class, "a selection", "The event types that trigger the alert.",
            Field.flag("nodes", "Whether node membership changes trigger the alert."),
            Field.flag("fencing", "Whether fencing events trigger the alert."),
            Field.flag("resources", "Whether resource actions trigger the alert."),
            Field.optional("attributes", Forms.list(SELECTED), "Changes to these node attributes trigger the alert. An empty list selects all attributes."));

    private static final RecordForm<Alert.Recipient> RECIPIENT = RecordForm.of(Alert.Recipient.class, "a recipient",
            "An alert recipient. The alert agent is called once for each recipient.",
            Field.required("value", Forms.TEXT, "The recipient, in the format that the alert agent expects."),
            DESCRIPTION, PARAMETERS, META,
            Field.optional("id", Forms.TEXT, OTHER_ID));

    static final Choice<ClusterElement> ALERTS = Choice.of(
            RecordForm.element(Alert.class, "alert", "An alert: an agent that Pacemaker calls on cluster events.",
                    DESCRIPTION,
                    Field.required("path", Forms.TEXT, "The path of the alert agent."),
                    Field.optional("select", SELECT, "The event types that trigger the alert. Default: all except node attribute changes."),
                    PARAMETERS, META,
                    Field.withDefault("recipients", Forms.lines(RECIPIENT), List.of(), "The recipients, in order."),
                    NvForms.FOREIGN).inLines(),
            NodeForms.unmodelled("alerts"));

    private AdministrationForms() {
    }
}
