package org.quorate.app.panel.inspector;

import java.util.Objects;
import java.util.stream.Stream;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextInputControl;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;

/// Keeps the text field that has the focus at its place on the screen when content above it grows or shrinks.
final class ScrollAnchor {

    private final ScrollPane scroll;
    private final Region content;
    private final Region slack;
    private @Nullable TextInputControl field;
    private double fieldTop;
    private double offset;

    /// @param slack an empty region in the content; it grows when the content above the field shrinks and cannot scroll further
    ScrollAnchor(ScrollPane scroll, Region slack) {
        this.scroll = scroll;
        this.slack = slack;
        content = (Region) scroll.getContent();
        Runnable hold = this::hold;
        scroll.sceneProperty().subscribe((before, now) -> {
            if (before != null) {
                before.removePostLayoutPulseListener(hold);
            }
            if (now != null) {
                now.addPostLayoutPulseListener(hold);
            }
        });
    }

    /// Forgets the field and gives up the space that was added for it.
    void release() {
        field = null;
        slack.setMinHeight(0);
        content.setMinHeight(Region.USE_COMPUTED_SIZE);
    }

    private void hold() {
        Scene scene = scroll.getScene();
        if (scene == null || !(scene.getFocusOwner() instanceof TextInputControl focused)
                || Stream.iterate(focused.getParent(), Objects::nonNull, Parent::getParent).noneMatch(content::equals)) {
            field = null;
            return;
        }
        double moved = top(focused) - fieldTop;
        if (focused.equals(field) && Math.abs(moved) >= 1) {
            scrollTo(offset + moved);
        }
        field = focused;
        fieldTop = top(focused);
        offset = scroll.getVvalue() * hidden();
    }

    private void scrollTo(double wanted) {
        boolean isBelowSlack = fieldTop >= top(slack);
        double space = isBelowSlack ? Math.max(0, slack.getMinHeight() - wanted) : slack.getMinHeight();
        double target = Math.max(0, wanted + space - slack.getMinHeight());
        slack.setMinHeight(space);
        content.setMinHeight(Region.USE_COMPUTED_SIZE);
        content.setMinHeight(Math.max(content.prefHeight(content.getWidth()), target + scroll.getViewportBounds().getHeight()));
        scroll.layout();
        scroll.setVvalue(hidden() == 0 ? 0 : Math.min(1, target / hidden()));
        scroll.layout();
    }

    private double top(Region part) {
        return content.sceneToLocal(part.localToScene(0, 0)).getY();
    }

    private double hidden() {
        return Math.max(0, content.getHeight() - scroll.getViewportBounds().getHeight());
    }
}
