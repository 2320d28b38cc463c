package org.quorate.app.panel.inspector.resource;

import atlantafx.base.controls.ToggleSwitch;
import java.util.Objects;
import java.util.Optional;
import javafx.css.PseudoClass;
import javafx.geometry.Bounds;
import javafx.scene.Cursor;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;
import org.quorate.app.panel.inspector.editor.Editor;
import org.quorate.app.panel.inspector.editor.RowButtons;
import org.quorate.app.widget.control.Buttons;
import org.quorate.app.widget.control.Hints;
import org.quorate.app.widget.control.Labels;
import org.quorate.compose.services.AllowedNodes;
import org.quorate.compose.services.ResourceSelection;

/// "Allowed nodes": the rows with their drag handles, "Only these nodes" and "Add node".
final class AllowedNodesSection {

    private static final PseudoClass TARGET = PseudoClass.getPseudoClass("target");
    private static final PseudoClass MIXED = PseudoClass.getPseudoClass("mixed");

    private final ResourceContext context;
    private final ToggleSwitch only = new ToggleSwitch();
    private final Label onlyLabel = new Label();
    private final Label unlisted = Labels.of("", "muted");
    private final Button add;
    private final ConstraintSection section;
    private final RuleButtons rules;
    private @Nullable AllowedNodes nodes;
    private Optional<ConstraintRow> dragged = Optional.empty();
    private boolean isShowing;

    AllowedNodesSection(ResourceContext context) {
        this.context = context;
        only.setId("only-these-nodes");
        only.setAccessibleText("Only these nodes");
        only.selectedProperty().subscribe((_, on) -> {
            if (!isShowing && !context.session().commit(nodes().restrict(on))) {
                showRows(nodes());
            }
        });
        onlyLabel.setLabelFor(only);
        onlyLabel.setOnMouseClicked(_ -> only.fire());
        HBox toggle = ResourceContext.line(onlyLabel, only);
        Hints.on(toggle, () -> nodes().onlyLock().orElse("On: the resource never runs on a node that is not listed."));
        Label title = ResourceContext.title("Allowed nodes", "One location constraint per row. Pacemaker prefers the highest score.");
        section = new ConstraintSection(context, "allowed-nodes", ResourceContext.line(title, ResourceContext.gap(), toggle),
                this::addHandle);
        add = RowButtons.of("Add node", "mdi2p-plus", this::pick);
        add.setId("add-allowed-nodes");
        unlisted.setId("unlisted-nodes");
        rules = new RuleButtons(context, add);
        section.node().getChildren().addAll(unlisted, rules);
        section.node().addEventFilter(MouseEvent.MOUSE_DRAGGED, event -> mark(target(event)));
        section.node().addEventFilter(MouseEvent.MOUSE_RELEASED, event -> {
            mark(Optional.empty());
            target(event).ifPresent(other -> swap(dragged.orElseThrow(), other));
            dragged = Optional.empty();
        });
    }

    Region node() {
        return section.node();
    }

    void show(ResourceSelection selection) {
        rules.show(selection);
        showRows(new AllowedNodes(selection));
    }

    private void showRows(AllowedNodes present) {
        nodes = present;
        section.show(present);
        Optional<Boolean> on = present.only();
        isShowing = true;
        only.setSelected(on.orElse(false));
        isShowing = false;
        only.setDisable(present.onlyLock().isPresent());
        only.pseudoClassStateChanged(MIXED, on.isEmpty());
        onlyLabel.setText(on.isPresent() ? "Only these nodes" : "Only these: " + Editor.MIXED);
        unlisted.setText(on.map(restricted -> unlisted(present, restricted)).orElse(""));
    }

    private static String unlisted(AllowedNodes nodes, boolean restricted) {
        if (!nodes.others().isEmpty()) {
            return "Unlisted nodes: see rules above";
        }
        return restricted ? "Unlisted nodes are not allowed" : "Unlisted nodes are also allowed";
    }

    private AllowedNodes nodes() {
        return Objects.requireNonNull(nodes);
    }

    private void pick() {
        Picker.ofSeveral(nodes().candidates(), names -> context.session().commit(nodes().add(names))).withIcons(context::nodeIcon)
                .show(add, Optional.empty());
    }

    private void addHandle(ConstraintRow row) {
        Button handle = Buttons.icon("swap-score", "mdi2d-drag-vertical", "Drag, or press Up or Down, to swap scores", () -> {});
        handle.setCursor(Cursor.V_RESIZE);
        handle.addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.UP || event.getCode() == KeyCode.DOWN) {
                int next = section.rows().indexOf(row) + (event.getCode() == KeyCode.UP ? -1 : 1);
                if (next >= 0 && next < section.rows().size()) {
                    swap(row, section.rows().get(next));
                }
                event.consume();
            }
        });
        handle.addEventFilter(MouseEvent.MOUSE_PRESSED, _ -> dragged = Optional.of(row));
        row.prepend(handle);
    }

    /// The other row below the pointer while a row is dragged.
    private Optional<ConstraintRow> target(MouseEvent event) {
        return section.rows().stream().filter(row -> dragged.isPresent() && !dragged.get().equals(row)).filter(row -> {
            Bounds bounds = row.node().localToScene(row.node().getLayoutBounds());
            return event.getSceneY() >= bounds.getMinY() && event.getSceneY() <= bounds.getMaxY();
        }).findFirst();
    }

    private void mark(Optional<ConstraintRow> target) {
        section.rows().forEach(row -> row.node().pseudoClassStateChanged(TARGET, target.equals(Optional.of(row))));
    }

    private void swap(ConstraintRow one, ConstraintRow other) {
        context.session().commit(nodes().swap(one.row(), other.row()));
    }
}
