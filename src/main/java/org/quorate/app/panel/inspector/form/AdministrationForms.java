package org.quorate.app.panel.inspector.form;

import static org.quorate.app.panel.inspector.editor.Form.section;

import java.util.List;
import java.util.Optional;
import org.quorate.app.panel.inspector.editor.Codec;
import org.quorate.app.panel.inspector.editor.Controls;
import org.quorate.app.panel.inspector.editor.Editors;
import org.quorate.app.panel.inspector.editor.Field;
import org.quorate.app.panel.inspector.editor.FoldedEditor;
import org.quorate.app.panel.inspector.editor.Form;
import org.quorate.app.panel.inspector.editor.ListEditor;
import org.quorate.app.panel.inspector.editor.OptionalEditor;
import org.quorate.app.panel.inspector.editor.RecordEditor;
import org.quorate.app.widget.words.Summary;
import org.quorate.model.AclGroup;
import org.quorate.model.AclRole;
import org.quorate.model.AclTarget;
import org.quorate.model.Alert;
import org.quorate.model.Tag;

/// Forms of tags, access control and alerts.
final class AdministrationForms {

    private static final String TIMESTAMP = "timestamp-format";

    private AdministrationForms() {
    }

    static List<Form<?>> all() {
        return List.of(tag(), role(), permission(), target(), group(), alert(), recipient(), select(), selectedAttribute());
    }

    private static Form<Tag> tag() {
        return new Form<>(Tag.class, List.of(
                Form.general(ClusterForms.NAME),
                section("Tagged objects", Field.of("references", "", Editors.names("object", Suggestions::taggable))),
                ClusterForms.RAW));
    }

    private static Form<AclRole> role() {
        return new Form<>(AclRole.class, List.of(
                Form.general(ClusterForms.NAME, Field.of("description", "Description", Editors.optionalText("none")).help(ClusterForms.DESCRIPTION)),
                section("Permissions (most specific applies)", Field.of("permissions", "", ListEditor.of(new ListEditor.Items<>(
                        FoldedEditor.of(RecordEditor.of(permission()), Summary::of), "permission",
                        context -> Optional.of(new AclRole.Permission(Optional.empty(), "read", Optional.of("/cib"), Optional.empty(), Optional.empty(), Optional.empty(),
                                Optional.empty())), permission -> true)))),
                ClusterForms.RAW));
    }

    private static Form<AclRole.Permission> permission() {
        return Form.of(AclRole.Permission.class,
                Field.of("kind", "Access", Editors.suggesting(Codec.required("A permission"), "", "read", "write", "deny"))
                        .help("read: view only. write: view and change. deny: no access."),
                Field.of("xpath", "Part of the CIB (XPath)", Editors.suggesting(Codec.TEXT.optional(), "not set", "/cib", "/cib/configuration", "//nodes", "//nvpair[@name='password']"))
                        .help("XPath expression that selects parts of the CIB. Set only one of XPath, Object ID and Object type."),
                Field.of("reference", "Object ID", Editors.naming(Codec.TEXT.optional(), "not set", Suggestions::taggable)).help("CIB ID of the object that the permission applies to"),
                Field.of("objectType", "Object type", Editors.suggesting(Codec.TEXT.optional(), "not set", "primitive", "nvpair", "node", "rsc_location"))
                        .help("Name of a CIB XML element. The permission applies to all such elements."),
                Field.of("attribute", "Attribute", Editors.optionalText("any attribute")).help("Limits the object type to XML elements that have this attribute"),
                Field.of("description", "Description", Editors.optionalText("none")).help(ClusterForms.DESCRIPTION),
                Field.of("id", "CIB ID", Editors.optionalText("generated on export")).help(SetForms.ID_HELP));
    }

    private static Form<AclTarget> target() {
        return new Form<>(AclTarget.class, List.of(
                Form.general(ClusterForms.NAME),
                section("Roles", Field.of("roles", "", Editors.names("role", Suggestions::roles))),
                ClusterForms.RAW));
    }

    private static Form<AclGroup> group() {
        return new Form<>(AclGroup.class, List.of(
                Form.general(ClusterForms.NAME),
                section("Roles", Field.of("roles", "", Editors.names("role", Suggestions::roles))),
                ClusterForms.RAW));
    }

    private static Form<Alert> alert() {
        return new Form<>(Alert.class, List.of(
                Form.general(ClusterForms.NAME,
                        Field.of("path", "Alert agent", Editors.required("A path")).help("Path of the program that Pacemaker calls for each event. Install it on every node."),
                        Field.of("description", "Description", Editors.optionalText("none")).help(ClusterForms.DESCRIPTION)),
                section("Recipients", Field.of("recipients", "", ListEditor.ofRecords("recipient", recipient(),
                        context -> Optional.of(new Alert.Recipient(Optional.empty(), "", Optional.empty(), List.of(), List.of())),
                        recipient -> !recipient.value().isBlank()))),
                section("Event filter", Field.of("select", "", OptionalEditor.of(RecordEditor.of(select()), "event filter",
                        context -> Optional.of(new Alert.Select(true, true, true, Optional.empty()))))),
                section("Meta attributes", Field.of("metaAttributes", "", SetForms.sets("timeout", TIMESTAMP, "enabled"))),
                section("Alert agent parameters", Field.of("instanceAttributes", "", SetForms.sets())),
                ClusterForms.RAW));
    }

    private static Form<Alert.Recipient> recipient() {
        return Form.of(Alert.Recipient.class,
                Field.inRow("value", "Recipient", Editors.line(Codec.required("A recipient"), "address or file")).help("Passed to the alert agent, which is called once per recipient"),
                Field.of("description", "Description", Editors.optionalText("none")).help(ClusterForms.DESCRIPTION),
                Field.of("metaAttributes", "Meta attributes", SetForms.sets("timeout", TIMESTAMP, "enabled")).help("Overrides the alert's attributes for this recipient only"),
                Field.of("instanceAttributes", "Alert agent parameters", SetForms.sets()).help("Overrides the alert's attributes for this recipient only"),
                Field.of("id", "CIB ID", Editors.optionalText("generated on export")).help(SetForms.ID_HELP))
                .saying(recipient -> recipient.description().orElse(""));
    }

    private static Form<Alert.Select> select() {
        return Form.of(Alert.Select.class,
                Field.of("nodes", "", Controls.flag("Alert on node events")),
                Field.of("fencing", "", Controls.flag("Alert on fencing events")),
                Field.of("resources", "", Controls.flag("Alert on resource events")),
                Field.of("attributes", "Node attribute changes", OptionalEditor.of(ListEditor.ofRecords("attribute", selectedAttribute(),
                        context -> Optional.of(new Alert.SelectedAttribute(Optional.empty(), "")), attribute -> !attribute.name().isBlank()),
                        "attribute filter", context -> Optional.of(List.of()))).help("Alert when a listed attribute changes. An empty list means all attributes."));
    }

    private static Form<Alert.SelectedAttribute> selectedAttribute() {
        return Form.of(Alert.SelectedAttribute.class,
                Field.inRow("name", "Attribute", Editors.line(Codec.required("A name"), "node attribute")).help("Name of a node attribute"),
                Field.of("id", "CIB ID", Editors.optionalText("generated on export")).help(SetForms.ID_HELP));
    }
}
