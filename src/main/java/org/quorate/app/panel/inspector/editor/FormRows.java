package org.quorate.app.panel.inspector.editor;

import java.util.ArrayList;
import java.util.List;
import javafx.geometry.HPos;
import javafx.geometry.Insets;
import javafx.geometry.Orientation;
import javafx.geometry.VPos;
import javafx.scene.control.Label;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;
import org.quorate.app.widget.control.Hints;

/// Fields below each other. A label stands left of its field; above it, where the form is narrow, the label long or the field
/// wide. Short fields of a narrow form stand in pairs.
public final class FormRows extends Pane {

    /// the least width at which labels stand left
    private static final double WIDE = 264;
    private static final double LABEL = 118;
    private static final double GAP = 10;
    private static final double BETWEEN = 6;
    private static final double UNDER_LABEL = 3;
    private static final double LINE = 26;

    private final List<Row> rows = new ArrayList<>();
    /// forms stand in forms, and each is asked for its height several times by the one around it
    private double measuredWidth = Double.NaN;
    private double measuredHeight;

    /// Whether a field needs little room.
    public enum Size {
        SHORT, USUAL, WHOLE
    }

    private record Row(@Nullable Label label, Region field, Size size) {

        boolean isBeside(double width) {
            return label != null && size != Size.WHOLE && width >= WIDE && label.prefWidth(-1) <= LABEL;
        }

        double height(double width) {
            if (label == null) {
                return field.prefHeight(width);
            }
            return isBeside(width) ? Math.max(LINE, field.prefHeight(width - LABEL - GAP))
                    : label.prefHeight(width) + UNDER_LABEL + field.prefHeight(width);
        }
    }

    public FormRows() {
        getStyleClass().add("form-rows");
    }

    /// Adds an editor with its label; without one it takes the whole width.
    ///
    /// @param help what the field is for; empty: nothing is said
    public void add(String text, String help, Editor<?> editor) {
        add(text, help, editor, editor.isWide() ? Size.WHOLE : Size.USUAL);
    }

    /// Adds a row that takes the whole width.
    void add(Region whole) {
        rows.add(new Row(null, whole, Size.WHOLE));
        getChildren().add(whole);
    }

    public void add(String text, String help, Editor<?> editor, Size size) {
        if (text.isEmpty()) {
            if (!help.isEmpty()) {
                editor.node().setAccessibleHelp(help);
            }
            add(editor.node());
            return;
        }
        Label label = new Label(text);
        label.setMnemonicParsing(false);
        label.getStyleClass().add("field-label");
        label.setLabelFor(editor.node());
        if (!help.isEmpty()) {
            Hints.on(label, help);
            editor.node().setAccessibleHelp(help);
        }
        rows.add(new Row(label, editor.node(), size));
        getChildren().addAll(label, editor.node());
    }

    @Override
    public Orientation getContentBias() {
        return Orientation.HORIZONTAL;
    }

    @Override
    protected double computeMinWidth(double height) {
        return 0;
    }

    @Override
    protected double computePrefWidth(double height) {
        return WIDE;
    }

    @Override
    protected double computeMinHeight(double width) {
        return computePrefHeight(width);
    }

    @Override
    protected double computePrefHeight(double width) {
        double room = width < 0 ? WIDE : width;
        if (room != measuredWidth) {
            measuredHeight = arrange(room, false);
            measuredWidth = room;
        }
        return measuredHeight;
    }

    @Override
    public void requestLayout() {
        measuredWidth = Double.NaN;
        super.requestLayout();
    }

    @Override
    protected void layoutChildren() {
        arrange(getWidth(), true);
        // what changes while it is laid out asks for nothing
        measuredWidth = Double.NaN;
    }

    /// @return the height that is needed
    private double arrange(double width, boolean place) {
        double y = 0;
        for (int i = 0; i < rows.size(); i++) {
            Row row = rows.get(i);
            boolean paired = width < WIDE && row.size() == Size.SHORT && i + 1 < rows.size() && rows.get(i + 1).size() == Size.SHORT;
            double share = paired ? (width - GAP) / 2 : width;
            double height = row.height(share);
            if (place) {
                place(row, 0, y, share);
            }
            if (paired) {
                i++;
                height = Math.max(height, rows.get(i).height(share));
                if (place) {
                    place(rows.get(i), share + GAP, y, share);
                }
            }
            y += height + BETWEEN;
        }
        return Math.max(0, y - BETWEEN);
    }

    private void place(Row row, double x, double y, double width) {
        Label label = row.label();
        double left = x;
        double top = y;
        if (label != null && row.isBeside(width)) {
            layoutInArea(label, x, y, LABEL, LINE, 0, Insets.EMPTY, HPos.LEFT, VPos.CENTER);
            left = x + LABEL + GAP;
        } else if (label != null) {
            double height = label.prefHeight(width);
            layoutInArea(label, x, y, width, height, 0, Insets.EMPTY, HPos.LEFT, VPos.TOP);
            top = y + height + UNDER_LABEL;
        }
        double room = x + width - left;
        if (top == y && label != null) {
            top += Math.max(0, (LINE - row.field().prefHeight(room)) / 2);
        }
        layoutInArea(row.field(), left, top, room, row.field().prefHeight(room), 0, Insets.EMPTY, HPos.LEFT, VPos.TOP);
    }
}
