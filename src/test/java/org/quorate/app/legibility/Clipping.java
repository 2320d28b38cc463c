package org.quorate.app.legibility;

import java.util.Optional;
import java.util.Set;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.skin.VirtualFlow;

/// What the clips of its ancestors and the window leave of a node.
///
/// @param visible    in the scene; empty if nothing is left
/// @param cutBy      the node that hides a part which the user cannot reach by scrolling down
/// @param scrolledBy the nearest viewport that hides a part which scrolling reaches
record Clipping(Bounds visible, Optional<Node> cutBy, Optional<Node> scrolledBy) {

    /// Rounding, and the space beside a letter.
    static final double SIDE_SLACK = 2;
    /// A line of text is higher than its letters.
    static final double LINE_SLACK = 3.5;

    /// The ids and style classes of tables and diagrams. Only these may scroll sideways.
    private static final Set<String> TABLES = Set.of("table-view", "tree-table-view", "goal-grid");

    static Clipping of(Node node) {
        Bounds visible = node.localToScene(node.getLayoutBounds());
        Optional<Node> cutBy = Optional.empty();
        Optional<Node> scrolledBy = Optional.empty();
        for (Node each = node; each != null && !visible.isEmpty(); each = each.getParent()) {
            if (each.getClip() == null) {
                continue;
            }
            Bounds clip = each.localToScene(each.getClip().getBoundsInParent());
            boolean isBeside = exceedsWidth(visible, clip);
            if (isBeside || exceedsHeight(visible, clip)) {
                boolean isReached = isViewport(each) && (!isBeside || isInTable(each)) && isScrollable(visible, each, clip);
                if (isReached && scrolledBy.isEmpty()) {
                    scrolledBy = Optional.of(each);
                } else if (!isReached && cutBy.isEmpty()) {
                    cutBy = Optional.of(each);
                }
            }
            visible = intersection(visible, clip);
        }
        Scene scene = node.getScene();
        Bounds window = new BoundingBox(0, 0, scene.getWidth(), scene.getHeight());
        if (cutBy.isEmpty() && !visible.isEmpty() && (exceedsWidth(visible, window) || exceedsHeight(visible, window))) {
            cutBy = Optional.of(scene.getRoot());
        }
        return new Clipping(intersection(visible, window), cutBy, scrolledBy);
    }

    static boolean isInTable(Node node) {
        for (Node each = node; each != null; each = each.getParent()) {
            if ((each.getId() != null && TABLES.contains(each.getId())) || each.getStyleClass().stream().anyMatch(TABLES::contains)) {
                return true;
            }
        }
        return false;
    }

    static boolean isViewport(Node node) {
        return node.getParent() instanceof ScrollPane || node.getParent() instanceof VirtualFlow
                || node instanceof org.fxmisc.flowless.VirtualFlow || node.getStyleClass().contains("column-header-background");
    }

    /// Scrolling needs room for a line, and ends at the edge of the content.
    private static boolean isScrollable(Bounds part, Node viewport, Bounds clip) {
        if (viewport.getParent() instanceof ScrollPane pane) {
            Bounds content = pane.getContent().localToScene(pane.getContent().getLayoutBounds());
            if (exceedsHeight(part, content)) {
                return false;
            }
        }
        return clip.getHeight() >= Math.min(part.getHeight(), 14);
    }

    private static boolean exceedsWidth(Bounds inner, Bounds outer) {
        return inner.getMinX() < outer.getMinX() - SIDE_SLACK || inner.getMaxX() > outer.getMaxX() + SIDE_SLACK;
    }

    private static boolean exceedsHeight(Bounds inner, Bounds outer) {
        return inner.getMinY() < outer.getMinY() - LINE_SLACK || inner.getMaxY() > outer.getMaxY() + LINE_SLACK;
    }

    static Bounds intersection(Bounds one, Bounds other) {
        double left = Math.max(one.getMinX(), other.getMinX());
        double top = Math.max(one.getMinY(), other.getMinY());
        return new BoundingBox(left, top, Math.min(one.getMaxX(), other.getMaxX()) - left, Math.min(one.getMaxY(), other.getMaxY()) - top);
    }
}
