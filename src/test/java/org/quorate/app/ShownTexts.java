package org.quorate.app;

import java.util.HashSet;
import java.util.Set;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Labeled;
import javafx.scene.text.Text;
import org.quorate.app.view.DiagramView;
import org.testfx.util.WaitForAsyncUtils;

/// The texts that a user sees below a node. Passing notes do not count. A diagram counts with its description for screen readers.
///
/// @param undimmed those of them that are not marked as pending
public record ShownTexts(Set<String> all, Set<String> undimmed) {

    private static final double DIMMED_BELOW = 0.6;

    public static ShownTexts below(Node root) {
        ShownTexts texts = new ShownTexts(new HashSet<>(), new HashSet<>());
        WaitForAsyncUtils.waitForAsyncFx(30_000, () -> texts.collect(root, 1));
        return texts;
    }

    private void collect(Node node, double outerOpacity) {
        double opacity = outerOpacity * node.getOpacity();
        if (!node.isVisible() || opacity == 0 || node.getStyleClass().contains("notes")) {
            return;
        }
        String text = switch (node) {
            case Labeled label -> label.getText();
            case Text words when !(node.getParent() instanceof Labeled) -> words.getText();
            case DiagramView<?> diagram -> diagram.getAccessibleText();
            default -> null;
        };
        if (text != null && text.chars().anyMatch(Character::isLetterOrDigit)) {
            all.add(text);
            if (opacity >= DIMMED_BELOW) {
                undimmed.add(text);
            }
        }
        if (node instanceof Parent parent) {
            parent.getChildrenUnmodifiable().forEach(child -> collect(child, opacity));
        }
    }
}
