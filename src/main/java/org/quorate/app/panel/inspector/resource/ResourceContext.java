package org.quorate.app.panel.inspector.resource;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.dialog.impact.ImpactDialog;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.Selection;
import org.quorate.app.panel.inspector.editor.Editor;
import org.quorate.app.panel.inspector.editor.Editors;
import org.quorate.app.panel.inspector.editor.FormContext;
import org.quorate.app.panel.inspector.editor.RowButtons;
import org.quorate.app.widget.control.Hints;
import org.quorate.app.widget.control.Icons;
import org.quorate.app.widget.control.Labels;
import org.quorate.app.widget.kind.Kinds;
import org.quorate.compose.impact.Impact;
import org.quorate.compose.services.Advice;
import org.quorate.compose.services.Setting;
import org.quorate.finding.Fix;
import org.quorate.model.edit.Edit;

/// The parts of the window that the resource controls use.
///
/// @param fixes applies a fix if it is safe
public record ResourceContext(DesignSession session, Selection selection, FormContext forms, Consumer<Fix> fixes, Dialogs dialogs) {

    /// Removes constraints, but asks first if a service would move into a guest node.
    void remove(Edit removal) {
        new ImpactDialog(session, dialogs).ask(removal, List.of()).map(Impact::edit).ifPresent(session::commit);
    }

    /// A text field for the setting that a supplier returns at the time of the edit.
    Editor<String> field(String prompt, Supplier<Setting> setting) {
        return Editors.text(prompt).create(forms, change -> session.commit(setting.get().change(change.apply(""))));
    }

    static void show(Editor<String> field, Setting setting) {
        setting.value().ifPresentOrElse(field::show, () -> field.showNothing(Editor.MIXED));
    }

    Optional<Node> nodeIcon(String name) {
        return session.facts().nodes().find(name).flatMap(node -> session.design().topology().find(node.machine().orElse(node.element())))
                .map(element -> Kinds.icon(Kinds.of(element, session.facts()), 14));
    }

    /// Shows warnings, each with the button of its fix.
    void show(VBox box, List<Advice> advice) {
        box.getChildren().setAll(advice.stream().map(this::card).toList());
        showIf(box, !advice.isEmpty());
    }

    private Node card(Advice advice) {
        Label text = Labels.wrapped(advice.text());
        text.setGraphic(Icons.of("mdi2a-alert", "warning-icon"));
        VBox card = new VBox(text);
        card.getStyleClass().add("advice");
        advice.fix().map(edit -> new Fix(edit.label(), edit, false))
                .ifPresent(fix -> card.getChildren().add(RowButtons.of(fix.label(), "mdi2p-plus", () -> fixes.accept(fix))));
        return card;
    }

    static void showIf(Node node, boolean shown) {
        node.setVisible(shown);
        node.setManaged(shown);
    }

    /// The label at the start of a control's line.
    static Label title(String text, String help) {
        Label label = Labels.of(text, "control-title");
        label.setMinWidth(Region.USE_PREF_SIZE);
        Hints.on(label, help);
        return label;
    }

    static HBox line(Node... parts) {
        HBox line = new HBox(parts);
        line.getStyleClass().add("control-line");
        return line;
    }

    static Region gap() {
        Region gap = new Region();
        HBox.setHgrow(gap, Priority.ALWAYS);
        return gap;
    }
}
