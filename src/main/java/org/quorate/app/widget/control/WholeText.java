package org.quorate.app.widget.control;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import javafx.collections.ListChangeListener;
import javafx.event.EventHandler;
import javafx.scene.Node;
import javafx.scene.control.Control;
import javafx.scene.control.Labeled;
import javafx.scene.control.PasswordField;
import javafx.scene.control.TextField;
import javafx.scene.control.Tooltip;
import javafx.scene.input.MouseEvent;
import javafx.stage.Window;

/// Shows the whole text of any shortened label, cell or field in a tooltip. The text precedes the tooltip that the node has anyway.
public final class WholeText {

    /// The key under which JavaFX keeps the tooltip of a node. It has no accessor.
    private static final String TOOLTIP = "javafx.scene.control.Tooltip";
    private static final EventHandler<MouseEvent> POINTER = WholeText::pointerMoved;
    private static final ListChangeListener<Window> WINDOWS = _ -> watchWindows();

    private WholeText() {
    }

    /// Applies to all windows, dialogs and popups from now on.
    public static void showInTooltips() {
        Window.getWindows().removeListener(WINDOWS);
        Window.getWindows().addListener(WINDOWS);
        watchWindows();
    }

    private static void watchWindows() {
        Window.getWindows().forEach(window -> window.addEventFilter(MouseEvent.MOUSE_MOVED, POINTER));
    }

    private static void pointerMoved(MouseEvent event) {
        for (Node node = event.getTarget() instanceof Node target ? target : null; node != null; node = node.getParent()) {
            Optional<String> whole = shortenedText(node);
            if (whole.isPresent()) {
                showUntilExit(node, whole.get());
                return;
            }
        }
    }

    private static Optional<String> shortenedText(Node node) {
        if (node instanceof Labeled label && label.isTextTruncated()) {
            return Optional.ofNullable(label.getText());
        }
        if (node instanceof TextField field && !(field instanceof PasswordField)) {
            double room = field.getWidth() - field.getInsets().getLeft() - field.getInsets().getRight();
            return Optional.ofNullable(field.getLength() == 0 ? field.getPromptText() : field.getText())
                    .filter(text -> ShortNames.width(text, field.getFont()) > room);
        }
        // The label of a menu button ignores the pointer.
        if (node instanceof Control control) {
            return control.getChildrenUnmodifiable().stream().filter(Node::isMouseTransparent).filter(Node::isVisible)
                    .flatMap(part -> shortenedText(part).stream()).findFirst();
        }
        return Optional.empty();
    }

    /// The tooltip of an ancestor would win, so it is removed meanwhile.
    private static void showUntilExit(Node node, String whole) {
        Map<Node, Tooltip> others = new LinkedHashMap<>();
        for (Node each = node; each != null; each = each.getParent()) {
            if (each.hasProperties() && each.getProperties().get(TOOLTIP) instanceof Tooltip other) {
                others.put(each, other);
            }
        }
        String hint = others.values().stream().findFirst().map(Tooltip::getText).orElse("");
        if (hint.contains(whole)) {
            return;
        }
        Tooltip tooltip = Hints.tooltip(hint.isEmpty() ? whole : whole + "\n" + hint);
        others.forEach(Tooltip::uninstall);
        Tooltip.install(node, tooltip);
        node.addEventHandler(MouseEvent.MOUSE_EXITED, new EventHandler<>() {
            @Override
            public void handle(MouseEvent event) {
                node.removeEventHandler(MouseEvent.MOUSE_EXITED, this);
                if (node.getProperties().get(TOOLTIP) == tooltip) {
                    Tooltip.uninstall(node, tooltip);
                }
                others.forEach(WholeText::restore);
            }
        });
    }

    /// A cell that was reused meanwhile can have a newer tooltip.
    private static void restore(Node node, Tooltip tooltip) {
        if (!node.getProperties().containsKey(TOOLTIP)) {
            Tooltip.install(node, tooltip);
        }
    }
}
