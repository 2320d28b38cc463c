package org.quorate.app.panel.status;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import javafx.geometry.HPos;
import javafx.geometry.VPos;
import javafx.scene.layout.Region;

/// Lays out the to-do list. If the row is too narrow, the longest entries get their brief words first, and are cut only after that.
final class StepRow extends Region {

    private static final double NARROWEST_GAP = 6;
    private static final double WIDEST_GAP = 22;

    private final List<StepButton> all;

    StepRow(List<StepButton> buttons) {
        all = buttons;
        getChildren().addAll(buttons);
        setMinWidth(0);
        setPrefWidth(0);
    }

    @Override
    protected void layoutChildren() {
        List<StepButton> buttons = new ArrayList<>(all);
        buttons.removeIf(button -> !button.isVisible());
        int gaps = buttons.size() - 1;
        double room = getWidth() - gaps * NARROWEST_GAP;
        double[] widths = buttons.stream().mapToDouble(button -> button.widthFor(button.state().words())).toArray();
        List<Integer> longestFirst =
                IntStream.range(0, widths.length).boxed().sorted(Comparator.comparingDouble(index -> -widths[index])).toList();
        for (int index : longestFirst) {
            StepButton button = buttons.get(index);
            button.setText(sum(widths) > room ? button.state().brief() : button.state().words());
            widths[index] = button.widthFor(button.getText());
        }
        cutLongest(widths, room);
        double gap = Math.clamp(Math.floor((getWidth() - sum(widths)) / gaps), NARROWEST_GAP, WIDEST_GAP);
        double x = 0;
        for (int index = 0; index < widths.length; index++) {
            layoutInArea(buttons.get(index), x, 0, widths[index], getHeight(), 0, HPos.LEFT, VPos.CENTER);
            x += widths[index] + gap;
        }
    }

    /// Gives each entry at most an equal share of the room that the shorter ones leave.
    private static void cutLongest(double[] widths, double room) {
        List<Integer> shortestFirst =
                IntStream.range(0, widths.length).boxed().sorted(Comparator.comparingDouble(index -> widths[index])).toList();
        double left = Math.max(0, room);
        for (int placed = 0; placed < widths.length; placed++) {
            int index = shortestFirst.get(placed);
            widths[index] = Math.min(widths[index], Math.floor(left / (widths.length - placed)));
            left -= widths[index];
        }
    }

    private static double sum(double[] widths) {
        return IntStream.range(0, widths.length).mapToDouble(index -> widths[index]).sum();
    }
}
