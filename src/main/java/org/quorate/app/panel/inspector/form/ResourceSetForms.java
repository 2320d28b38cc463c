package org.quorate.app.panel.inspector.form;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.app.panel.inspector.editor.Codec;
import org.quorate.app.panel.inspector.editor.EditorType;
import org.quorate.app.panel.inspector.editor.Editors;
import org.quorate.app.panel.inspector.editor.Field;
import org.quorate.app.panel.inspector.editor.FoldedEditor;
import org.quorate.app.panel.inspector.editor.Form;
import org.quorate.app.panel.inspector.editor.ListEditor;
import org.quorate.app.panel.inspector.editor.RecordEditor;
import org.quorate.app.panel.inspector.parameter.OptionsEditor;
import org.quorate.app.panel.inspector.parameter.OptionsEditor.Known;
import org.quorate.app.widget.words.Summary;
import org.quorate.model.ResourceSet;

/// Forms of sets of resources. Which options count depends on the constraint that they stand in.
///
/// Source: Pacemaker Explained, "Resource Sets"
final class ResourceSetForms {

    private static final Known SEQUENTIAL = Known.of("sequential", "Members depend on each other (sequential)", "true (default)",
            "true: each member depends on the previous member. false: the members are independent of each other.", "true", "false");
    private static final Known ROLE = Known.of("role", "Only in role", "any", "The constraint applies only to members in this role", "Started", "Promoted", "Unpromoted", "Stopped");
    private static final Known ORDERING = Known.of("ordering", "Order of colocated members (deprecated)", "as listed", "Deprecated; use sequential. Pacemaker 3.0 ignores this option.", "group", "listed");

    private ResourceSetForms() {
    }

    static List<Form<?>> all() {
        return List.of(form());
    }

    static EditorType<List<ResourceSet>> ofLocation() {
        return list(ROLE, Known.of("score", "Score", "from the constraint", "Score for the members of this set", "INFINITY", "100", "-INFINITY"), ORDERING);
    }

    static EditorType<List<ResourceSet>> ofColocation() {
        return list(SEQUENTIAL, ROLE, Known.of("score", "Score", "from the constraint", "Colocation score between the members of this set", "INFINITY", "100", "-INFINITY"),
                ORDERING);
    }

    static EditorType<List<ResourceSet>> ofOrder() {
        return list(SEQUENTIAL,
                Known.of("require-all", "Next set waits for all members (require-all)", "true (default)", "false: the next resource set can start as soon as one member of this set is active", "true", "false"),
                Known.of("action", "Action to wait for", "start", "Action that the members must complete before the next set", "start", "stop", "promote", "demote"),
                ROLE,
                Known.of("kind", "How strictly the order applies (kind)", "from the constraint", "How strictly Pacemaker enforces the order within the set", "Mandatory", "Optional", "Serialize"), ORDERING);
    }

    static EditorType<List<ResourceSet>> ofTicket() {
        return list(ROLE, ORDERING);
    }

    private static EditorType<List<ResourceSet>> list(Known... options) {
        return ListEditor.of(new ListEditor.Items<>(FoldedEditor.of(RecordEditor.of(form(options)), Summary::of), "resource set",
                context -> Optional.of(ResourceSet.of(Suggestions.resources(context.topology().get()).stream().limit(1).toList(), Map.of())), set -> true));
    }

    private static Form<ResourceSet> form(Known... options) {
        return Form.of(ResourceSet.class,
                Field.of("resources", "Members (in order)", Editors.names("member", Suggestions::placeable))
                        .help("Resource names. A tag or template means all resources that use it."),
                Field.of("options", "", OptionsEditor.of(options)),
                Field.of("reference", "Resource set to reuse instead (id-ref)", Editors.naming(Codec.TEXT.optional(), "none", Suggestions::resourceSets))
                        .help("CIB ID of another resource set to reuse instead of defining this one"),
                Field.of("id", "CIB ID", Editors.optionalText("generated on export")).help(SetForms.ID_HELP));
    }
}
