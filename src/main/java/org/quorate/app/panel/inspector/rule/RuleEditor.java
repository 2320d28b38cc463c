package org.quorate.app.panel.inspector.rule;

import java.util.Optional;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.quorate.app.panel.inspector.editor.Changes;
import org.quorate.app.panel.inspector.editor.Editor;
import org.quorate.app.panel.inspector.editor.EditorType;
import org.quorate.app.panel.inspector.editor.FormContext;
import org.quorate.model.CibRule;

/// Edits one rule in the form of a location constraint: as text, with the fields below for what pcs cannot express.
public final class RuleEditor implements Editor<CibRule> {

    private final RuleField text;
    private final Editor<CibRule> fields;
    private final VBox node;

    private RuleEditor(FormContext context, Changes<CibRule> changes, Editor<CibRule> fields) {
        this.fields = fields;
        text = new RuleField(context.facts(), typed -> {
            if (typed.discovery().isPresent()) {
                throw new IllegalArgumentException("Set resource-discovery in its own field below.");
            }
            changes.make(typed::replacing);
        });
        text.managedProperty().bind(text.visibleProperty());
        node = new VBox(4, text, fields.node());
    }

    public static EditorType<CibRule> above(EditorType<CibRule> fields) {
        return (context, changes) -> new RuleEditor(context, changes, fields.create(context, changes));
    }

    @Override
    public Region node() {
        return node;
    }

    @Override
    public void show(CibRule rule) {
        Optional<TypedRule> typed = TypedRule.of(rule, Optional.empty());
        text.show(typed);
        text.setVisible(typed.isPresent());
        fields.show(rule);
    }

    @Override
    public void showNothing(String hint) {
        text.setVisible(false);
        fields.showNothing(hint);
    }

    @Override
    public boolean isWide() {
        return true;
    }
}
