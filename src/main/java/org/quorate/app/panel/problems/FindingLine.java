package org.quorate.app.panel.problems;

import java.util.List;
import javafx.geometry.HPos;
import javafx.geometry.Orientation;
import javafx.geometry.VPos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import org.quorate.layout.Rect;

/// Lays out the icons, message, rule and fix of a finding in one row. In a narrow list, the fix is below the message.
final class FindingLine extends Region {

    private static final double WIDE = 800;
    private static final double GAP = 8;
    private static final double RULE = 104;
    private static final double MESSAGE_SHARE = 0.58;

    private final double iconsWidth;
    private final Node message;
    private final Node rule;
    private final Node fix;

    FindingLine(Node icons, double iconsWidth, Node message, Node rule, Node fix) {
        this.iconsWidth = iconsWidth;
        this.message = message;
        this.rule = rule;
        this.fix = fix;
        getStyleClass().add("problem-line");
        getChildren().addAll(icons, message, rule, fix);
    }

    @Override
    public Orientation getContentBias() {
        return Orientation.HORIZONTAL;
    }

    /// The areas of the children.
    private List<Rect> areas(double width) {
        double left = iconsWidth + GAP;
        boolean wide = width >= WIDE;
        double ruleWidth = wide ? RULE : Math.ceil(rule.prefWidth(-1));
        double text = Math.max(1, Math.floor(wide ? (width - left - RULE - 2 * GAP) * MESSAGE_SHARE : width - left - ruleWidth - GAP));
        double fixLeft = wide ? left + text + RULE + 2 * GAP : left;
        double fixWidth = Math.max(1, width - fixLeft);
        double fixHeight = fix instanceof Label label && label.getText().isEmpty() ? 0 : Math.ceil(fix.prefHeight(fixWidth));
        double height = Math.max(Math.ceil(message.prefHeight(text)), wide ? fixHeight : 0);
        return List.of(new Rect(0, 0, iconsWidth, height), new Rect(left, 0, text, height),
                new Rect(left + text + GAP, 0, ruleWidth, height),
                new Rect(fixLeft, wide ? 0 : height, fixWidth, wide ? height : fixHeight));
    }

    @Override
    protected double computePrefHeight(double width) {
        return snappedTopInset() + areas(width < 0 ? WIDE : width).getLast().bottom() + snappedBottomInset();
    }

    @Override
    protected void layoutChildren() {
        List<Rect> areas = areas(getWidth());
        double top = (getHeight() - areas.getLast().bottom()) / 2;
        for (int i = 0; i < areas.size(); i++) {
            Rect area = areas.get(i);
            layoutInArea(getChildren().get(i), area.x(), top + area.y(), area.width(), area.height(), 0, HPos.LEFT, VPos.CENTER);
        }
    }
}
