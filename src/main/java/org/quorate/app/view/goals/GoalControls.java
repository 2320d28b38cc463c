package org.quorate.app.view.goals;

import java.util.Optional;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import org.quorate.app.shell.WindowFrame;
import org.quorate.app.widget.control.Buttons;

/// Creates the small controls of the Goals view.
final class GoalControls {

    private GoalControls() {
    }

    static Button button(String id, String text, Runnable action) {
        Button button = Buttons.of(text, action);
        button.setId(id);
        button.setMinWidth(Region.USE_PREF_SIZE);
        return button;
    }

    static Hyperlink link(String id, String text, Runnable action) {
        Hyperlink link = new Hyperlink(text);
        link.setId(id);
        link.setMnemonicParsing(false);
        link.setWrapText(true);
        link.setMinHeight(Region.USE_PREF_SIZE);
        link.setOnAction(_ -> action.run());
        return link;
    }

    static CheckBox box(String id, String text, boolean isSelected) {
        CheckBox box = new CheckBox(text);
        box.setId(id);
        box.setMnemonicParsing(false);
        box.setSelected(isSelected);
        return box;
    }

    /// Keeps each time on one line with its unit.
    static String unbroken(String text) {
        return text.replaceAll("(?<=\\d) s\\b", "\u00a0s");
    }

    /// Returns a text with a link at its right.
    static HBox withLink(Label text, Hyperlink link) {
        link.setMinWidth(Region.USE_PREF_SIZE);
        link.setAccessibleHelp(text.getText());
        return new HBox(10, text, link);
    }

    /// Returns the first control of a form that Tab reaches.
    static Optional<Node> firstInput(Node form) {
        if (form.isFocusTraversable()) {
            return Optional.of(form);
        }
        return form instanceof Parent parent
                ? parent.getChildrenUnmodifiable().stream().filter(Node::isVisible).flatMap(child -> firstInput(child).stream()).findFirst()
                : Optional.empty();
    }

    static ScrollPane scrolling(Node content) {
        ScrollPane pane = new ScrollPane(content);
        pane.setFitToWidth(true);
        pane.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
        pane.sceneProperty().flatMap(Scene::focusOwnerProperty).subscribe((_, owner) -> {
            if (WindowFrame.isWithin(owner, content)) {
                scrollTo(pane, content.sceneToLocal(owner.localToScene(owner.getLayoutBounds())));
            }
        });
        return pane;
    }

    private static void scrollTo(ScrollPane pane, Bounds target) {
        double height = pane.getViewportBounds().getHeight();
        double hidden = pane.getContent().getLayoutBounds().getHeight() - height;
        if (hidden > 0) {
            pane.setVvalue(Math.min(Math.max(pane.getVvalue() * hidden, target.getMaxY() - height), target.getMinY()) / hidden);
        }
    }
}
