package org.quorate.app.panel.inspector;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.quorate.analysis.nodes.Node;
import org.quorate.analysis.work.Lazy;
import org.quorate.app.document.DesignSession;
import org.quorate.app.panel.inspector.editor.Editor;
import org.quorate.app.panel.inspector.editor.Form;
import org.quorate.app.panel.inspector.editor.FormContext;
import org.quorate.app.panel.inspector.editor.RecordEditor;
import org.quorate.compose.RemotePlatforms;
import org.quorate.model.ElementId;
import org.quorate.model.RemoteNodeEntry;

/// The platform of a remote or guest node whose entry is not shown, or does not exist yet. The field appears when the
/// selected object becomes such a node, so that the rest of the inspector keeps its state.
final class PlatformField {

    private final DesignSession session;
    private final ElementId selected;
    private final Lazy<Editor<RemoteNodeEntry>> editor;
    private final VBox holder = new VBox();

    /// @param selected the resource of the node, or its host or VM
    PlatformField(Form<RemoteNodeEntry> entryForm, ElementId selected, FormContext context, DesignSession session) {
        this.session = session;
        this.selected = selected;
        List<Form.Section> sections =
                entryForm.sections().stream().filter(section -> section.fields().getFirst().component().equals("platform")).toList();
        editor = new Lazy<>(() -> {
            Editor<RemoteNodeEntry> created =
                    RecordEditor.of(new Form<>(RemoteNodeEntry.class, sections)).create(context.editing(List.of(selected)), this::commit);
            created.node().getStyleClass().add("element-form");
            return created;
        });
        holder.managedProperty().bind(holder.visibleProperty());
        show();
    }

    Region node() {
        return holder;
    }

    void show() {
        Optional<RemoteNodeEntry> entry = entry();
        holder.setVisible(entry.isPresent());
        if (entry.isEmpty()) {
            holder.getChildren().clear();
            return;
        }
        if (holder.getChildren().isEmpty()) {
            holder.getChildren().add(editor.get().node());
        }
        editor.get().show(entry.get());
    }

    private void commit(UnaryOperator<RemoteNodeEntry> change) {
        entry().map(change).ifPresent(changed -> session.commit(RemotePlatforms.set(changed.name(), changed.platform())));
    }

    private Optional<RemoteNodeEntry> entry() {
        return remoteNode(selected, session).map(node -> RemotePlatforms.entry(session.design().topology(), node.name()));
    }

    private static Optional<Node> remoteNode(ElementId id, DesignSession session) {
        return session.facts().nodes().all().stream()
                .filter(node -> !node.isClusterNode() && (node.element().equals(id) || node.machine().equals(Optional.of(id)))).findFirst();
    }
}
