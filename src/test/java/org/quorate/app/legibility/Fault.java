package org.quorate.app.legibility;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import javafx.scene.Node;

/// A text that a user cannot read.
///
/// @param path the ids and style classes that lead to its node
public record Fault(Kind kind, String text, String path) {

    private static final int QUOTED_LENGTH = 90;
    private static final int PATH_LENGTH = 5;
    private static final Set<String> SKIN_PARTS = Set.of("text", "viewport", "virtual-flow", "clipped-container", "sheet");

    public enum Kind {
        /// A message, heading or button ends in an ellipsis.
        SHORTENED,
        /// A name or cell is shortened, and no tooltip has its whole text.
        NO_TOOLTIP,
        /// A part is outside an ancestor or the window, and vertical scrolling does not reach it.
        CLIPPED, COVERED, BROKEN_WORD, MAIN_BUTTON_OUT_OF_VIEW
    }

    static Fault of(Kind kind, String text, Node node) {
        return new Fault(kind, text, path(node));
    }

    static Fault of(Kind kind, String text, Node node, Node cause) {
        return new Fault(kind, text, path(node) + " by " + path(cause));
    }

    private static String path(Node node) {
        Deque<String> steps = new ArrayDeque<>();
        for (Node each = node; each != null && steps.size() < PATH_LENGTH; each = each.getParent()) {
            boolean isOwnClass = each.getClass().getName().startsWith("org.quorate") && !each.getClass().isAnonymousClass();
            if (each.getId() != null) {
                steps.addFirst("#" + each.getId());
            } else if (isOwnClass) {
                steps.addFirst(each.getClass().getSimpleName());
            } else if (!each.getStyleClass().isEmpty() && !SKIN_PARTS.contains(each.getStyleClass().getLast())) {
                steps.addFirst("." + each.getStyleClass().getLast());
            }
        }
        return String.join(" ", steps);
    }

    @Override
    public String toString() {
        String quoted = text.length() > QUOTED_LENGTH ? text.substring(0, QUOTED_LENGTH) + "[…]" : text;
        return kind + " \"" + quoted.replace('\n', ' ') + "\" at " + path;
    }
}
