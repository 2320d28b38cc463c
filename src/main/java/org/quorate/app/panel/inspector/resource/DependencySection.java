package org.quorate.app.panel.inspector.resource;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;
import org.quorate.app.panel.inspector.editor.RowButtons;
import org.quorate.compose.services.ConstraintList;

/// "Colocated with" or "Starts after": a title, a button that adds a resource, and the rows.
final class DependencySection {

    private final ConstraintSection section;
    private final Button add;
    private @Nullable ConstraintList<?> list;

    DependencySection(ResourceContext context, String id, Label title) {
        add = RowButtons.of("Add", "mdi2p-plus", () -> pick(context));
        add.setId("add-" + id);
        add.setAccessibleText("Add to " + title.getText());
        section = new ConstraintSection(context, id, ResourceContext.line(title, ResourceContext.gap(), add), _ -> {});
    }

    Region node() {
        return section.node();
    }

    void show(ConstraintList<?> present) {
        list = present;
        section.show(present);
    }

    private void pick(ResourceContext context) {
        Picker.ofOne(Objects.requireNonNull(list).candidates(),
                name -> context.session().commit(Objects.requireNonNull(list).add(List.of(name)))).show(add, Optional.empty());
    }
}
