package org.quorate.app.panel.inspector.resource;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javafx.scene.control.Button;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.quorate.app.panel.inspector.editor.Editor;
import org.quorate.app.panel.inspector.editor.Editors;
import org.quorate.app.panel.inspector.editor.RowButtons;
import org.quorate.app.panel.inspector.rule.RuleField;
import org.quorate.app.widget.control.Hints;
import org.quorate.app.widget.control.Labels;
import org.quorate.compose.services.AllowedNodes;
import org.quorate.compose.services.NodeGroup;
import org.quorate.compose.services.RequiredConnectivity;
import org.quorate.compose.services.ResourceSelection;
import org.quorate.model.edit.Edit;
import org.quorate.text.Identifiers;

/// The buttons below the allowed nodes that add rules: for a group of nodes, from typed text, or for connectivity.
final class RuleButtons extends VBox {

    private final ResourceContext context;
    private final Button group = RowButtons.of("Restrict to…", "mdi2s-server-network", this::pickGroup);
    private final Button rule = RowButtons.of("Add rule", "mdi2p-plus", this::askForRule);
    private final Button connectivity = RowButtons.of("Requires connectivity to…", "mdi2l-lan", this::askForHosts);
    private final FlowPane buttons = new FlowPane(0, 2, rule, group, connectivity);
    private @Nullable ResourceSelection selection;

    /// @param addNode precedes the other buttons
    RuleButtons(ResourceContext context, Button addNode) {
        super(4);
        this.context = context;
        group.setId("restrict-to-group");
        rule.setId("add-location-rule");
        connectivity.setId("require-connectivity");
        Hints.on(group, "Allows only some kinds of node, or the nodes that are now in a rack or site.");
        buttons.getChildren().addFirst(addNode);
        getChildren().add(buttons);
        addEventHandler(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.ESCAPE && getChildren().size() > 1) {
                closeField();
                event.consume();
            }
        });
    }

    void show(ResourceSelection present) {
        selection = present;
        ResourceContext.showIf(connectivity, new RequiredConnectivity(present).applies());
    }

    private void pickGroup() {
        Map<String, NodeGroup> groups = new LinkedHashMap<>();
        NodeGroup.of(selection())
                .forEach(each -> groups.put(Identifiers.unique(each.title(), 2, title -> !groups.containsKey(title)), each));
        Picker.ofOne(List.copyOf(groups.keySet()),
                title -> context.session().commit(Objects.requireNonNull(groups.get(title)).restrict(selection())))
                .show(group, Optional.empty());
    }

    private void askForRule() {
        RuleField field = new RuleField(context.session()::facts,
                typed -> commit(new AllowedNodes(selection()).addRule(typed.rule(), typed.discovery())));
        field.setId("new-location-rule");
        getChildren().setAll(buttons, field);
        field.startTyping();
    }

    private void askForHosts() {
        Editor<String> hosts = Editors.text("").create(context.forms(),
                change -> commit(new RequiredConnectivity(selection()).to(change.apply(""))));
        hosts.node().setId("connectivity-hosts");
        getChildren().setAll(buttons, hosts.node(),
                Labels.wrapped("Type addresses, such as the gateway's, and press Enter. A node must reach at least one of them.", "muted"));
        applyCss();
        hosts.node().lookup(".text-input").requestFocus();
    }

    private void commit(Edit edit) {
        context.session().commit(edit);
        closeField();
    }

    private void closeField() {
        if (isFocusWithin()) {
            rule.requestFocus();
        }
        getChildren().retainAll(buttons);
    }

    private ResourceSelection selection() {
        return Objects.requireNonNull(selection);
    }
}
