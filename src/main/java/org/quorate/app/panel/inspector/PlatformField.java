package org.quorate.app.panel.inspector;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import javafx.scene.layout.Region;
import org.quorate.analysis.Node;
import org.quorate.app.document.DesignSession;
import org.quorate.app.panel.inspector.editor.Editor;
import org.quorate.app.panel.inspector.editor.Form;
import org.quorate.app.panel.inspector.editor.FormContext;
import org.quorate.app.panel.inspector.editor.RecordEditor;
import org.quorate.compose.RemotePlatforms;
import org.quorate.model.ElementId;
import org.quorate.model.RemoteNodeEntry;

/// The platform of a remote or guest node whose entry is not shown, or does not exist yet.
final class PlatformField {

    private final DesignSession session;
    private final ElementId selected;
    private final Editor<RemoteNodeEntry> editor;

    /// @param selected the resource of the node, or its host or VM
    PlatformField(Form<RemoteNodeEntry> entryForm, ElementId selected, FormContext context, DesignSession session) {
        this.session = session;
        this.selected = selected;
        List<Form.Section> sections =
                entryForm.sections().stream().filter(section -> section.fields().getFirst().component().equals("platform")).toList();
        editor = RecordEditor.of(new Form<>(RemoteNodeEntry.class, sections)).create(context.editing(List.of(selected)), this::commit);
        editor.node().getStyleClass().add("element-form");
        show();
    }

    Region node() {
        return editor.node();
    }

    void show() {
        entry().ifPresent(editor::show);
    }

    private void commit(UnaryOperator<RemoteNodeEntry> change) {
        entry().map(change).ifPresent(changed -> session.commit(RemotePlatforms.set(changed.name(), changed.platform())));
    }

    private Optional<RemoteNodeEntry> entry() {
        return remoteNode(selected, session).map(node -> RemotePlatforms.entry(session.design().topology(), node.name()));
    }

    static Optional<Node> remoteNode(ElementId id, DesignSession session) {
        return session.facts().nodes().all().stream()
                .filter(node -> !node.isClusterNode() && (node.element().equals(id) || node.machine().equals(Optional.of(id)))).findFirst();
    }
}
