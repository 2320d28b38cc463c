package org.quorate.app.panel.inspector.resource;

import java.util.List;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.layout.VBox;
import org.quorate.app.panel.inspector.rule.RuleField;
import org.quorate.app.panel.inspector.rule.TypedRule;
import org.quorate.app.widget.control.Buttons;
import org.quorate.model.LocationConstraint;
import org.quorate.model.edit.Edit;

/// A location rule among the allowed nodes, which is edited in place.
final class RuleRow extends VBox {

    private final RuleField field;
    private LocationConstraint constraint;

    RuleRow(ResourceContext context, LocationConstraint first) {
        constraint = first;
        field = new RuleField(context.session()::facts,
                typed -> context.session().commit(Edit.entered("Change rule of " + constraint.name(), List.of(typed.in(constraint)))));
        Hyperlink details = new Hyperlink("Show details");
        details.setOnAction(_ -> context.forms().go().accept(constraint.id()));
        Button remove = Buttons.icon("remove-rule", "mdi2c-close", "Remove rule",
                () -> context.remove(Edit.remove("Remove " + constraint.name(), List.of(constraint.id()))));
        getChildren().addAll(
                ResourceContext.line(ResourceContext.title("Location rule", first.name()), ResourceContext.gap(), details, remove),
                field);
        setId("other-" + first.id().value());
        getStyleClass().add("other-constraint");
    }

    /// Whether a row shows all of a constraint, and the constraint applies only to the one selected resource.
    static boolean fits(LocationConstraint constraint, ResourceContext context) {
        boolean isOwn =
                constraint.subject() instanceof LocationConstraint.Named(String name) && context.session().facts().resources().exists(name);
        return isOwn && context.selection().ids().size() == 1 && constraint.role().isEmpty() && TypedRule.of(constraint).isPresent();
    }

    void show(LocationConstraint present) {
        constraint = present;
        field.show(TypedRule.of(present));
    }
}
