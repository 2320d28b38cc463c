package org.quorate.app.panel.inspector.resource;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import org.quorate.app.panel.inspector.editor.Editor;
import org.quorate.app.widget.control.Buttons;
import org.quorate.app.widget.control.Labels;
import org.quorate.compose.services.ConstraintList.Row;
import org.quorate.compose.services.Setting;
import org.quorate.model.Score;

/// One row of a [ConstraintSection]: a control for each setting, and a button that removes the constraints.
final class ConstraintRow {

    private final ResourceContext context;
    private final HBox peer = ResourceContext.line();
    private final HBox details = ResourceContext.line();
    private final Region node = new WrappingLine(peer, details);
    private final List<Runnable> shows = new ArrayList<>();
    private Row row;

    ConstraintRow(ResourceContext context, Row first) {
        this.context = context;
        row = first;
        node.getStyleClass().add("constraint-row");
        for (int i = 0; i < first.settings().size(); i++) {
            int index = i;
            Supplier<Setting> setting = () -> row.settings().get(index);
            boolean isNodeScore = index > 0 && first.settings().getFirst().attribute().equals("node");
            Region control = isNodeScore ? score(setting) : choice(setting);
            control.getStyleClass().add("setting-" + setting.get().attribute());
            HBox.setHgrow(control, index == 0 ? Priority.ALWAYS : Priority.NEVER);
            (index == 0 ? peer : details).getChildren().add(control);
        }
        Button remove =
                Buttons.icon("remove-constraint", "mdi2c-close", "Remove constraint", () -> context.remove(row.removal()));
        details.getChildren().add(remove);
    }

    /// Adds a control at the start of the row.
    void prepend(Node control) {
        peer.getChildren().addFirst(control);
    }

    Region node() {
        return node;
    }

    Row row() {
        return row;
    }

    void show(Row present) {
        row = present;
        shows.forEach(Runnable::run);
    }

    private Region score(Supplier<Setting> setting) {
        Editor<String> field = context.field("", setting);
        shows.add(() -> ResourceContext.show(field, setting.get()));
        Label label = Labels.of("Score", "field-label");
        label.setMinWidth(Region.USE_PREF_SIZE);
        label.setLabelFor(field.node());
        details.getChildren().add(label);
        return field.node();
    }

    private Region choice(Supplier<Setting> setting) {
        String attribute = setting.get().attribute();
        Function<String, Optional<Node>> icon = name -> attribute.equals("node") ? context.nodeIcon(name) : Optional.empty();
        ChoiceButton button = new ChoiceButton(attribute,
                below -> Picker.ofOne(setting.get().options().get(), value -> context.session().commit(setting.get().change(value)))
                        .accepting(text -> attribute.equals("score") && new Score(text).value().isPresent()).withIcons(icon)
                        .show(below, setting.get().value()));
        shows.add(() -> button.show(setting.get().value(), setting.get().value().flatMap(icon)));
        return button;
    }
}
