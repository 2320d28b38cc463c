package org.quorate.app.panel.inspector;

import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextInputControl;
import javafx.scene.layout.VBox;
import org.quorate.app.panel.inspector.editor.FoldingSection;
import org.quorate.app.panel.inspector.editor.RowEditor;
import org.quorate.app.panel.inspector.editor.TextEditor;
import org.quorate.app.panel.inspector.resource.ResourceControls;

/// Unfolds a field of the inspector, scrolls to it and gives it the keyboard.
record FieldFocus(ScrollPane scroll, VBox fields, ResourceControls resources) {

    void focus(String component) {
        FoldingSection.attachBodies(fields);
        scroll.applyCss();
        Optional<Node> row = RowEditor.unfoldWith(fields, component);
        scroll.applyCss();
        scroll.layout();
        Optional<Node> field = Optional.ofNullable(resources.node().lookup("#" + component))
                .or(() -> Optional.ofNullable(resources.typeNode().lookup("#" + component)))
                .or(() -> Stream
                        .of("#field-" + component, "#parameter-" + component, "#option-" + component, "#field-instanceAttributes",
                                "#field-name")
                        .map(row.orElse(fields)::lookup).filter(Objects::nonNull).findFirst());
        field.ifPresent(this::scrollTo);
        // what is missing, else what can be typed into; never the heading of a section, which Enter would fold
        Node first = field.stream().flatMap(FieldFocus::controls).filter(control -> !control.getStyleClass().contains("section-heading"))
                .min(Comparator.comparingInt(control -> control instanceof TextInputControl text ? TextEditor.isMissing(text) ? 0 : 1 : 2))
                .orElse(scroll);
        first.requestFocus();
        if (first instanceof TextInputControl input) {
            input.end();
        }
    }

    private static Stream<Node> controls(Node node) {
        if (!node.isVisible() || node.isDisabled()) {
            return Stream.empty();
        }
        return node.isFocusTraversable() ? Stream.of(node)
                : node instanceof Parent parent ? parent.getChildrenUnmodifiable().stream().flatMap(FieldFocus::controls) : Stream.empty();
    }

    /// To the middle, unless it is in view at the start.
    private void scrollTo(Node field) {
        FoldingSection.reveal(field);
        scroll.applyCss();
        scroll.layout();
        double top = scroll.getContent().sceneToLocal(field.localToScene(0, 0)).getY();
        double seen = scroll.getViewportBounds().getHeight();
        double hidden = scroll.getContent().getLayoutBounds().getHeight() - seen;
        scroll.setVvalue(hidden <= 0 ? 0 : Math.clamp((top - seen / 2) / hidden, 0, 1));
    }

    void focusNeeded() {
        FoldingSection.attachBodies(fields);
        fields.applyCss();
        fields.lookupAll(".text-input").stream().map(TextInputControl.class::cast).filter(TextEditor::isMissing).findFirst()
                .ifPresent(field -> {
                    scrollTo(field);
                    field.requestFocus();
                });
    }
}
