package org.quorate.app.mode.whatif.timeline;

import java.util.List;
import javafx.geometry.Orientation;
import javafx.scene.AccessibleRole;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Region;
import org.quorate.app.mode.whatif.play.Playthrough;

/// All that happens on one time axis: the axis, which stays, and the lanes, which scroll when there are many. A click looks at the
/// moment that is nearest.
final class LaneView extends Region {

    /// room for half a number and for the scroll bar
    private static final double RIGHT = 24;
    private static final double NAMES = 170;
    private static final double NAMES_AT_LEAST = 60;
    private static final double SCROLL_BAR = 12;
    /// the lines of a host failure, so that the first click does not move the diagram
    private static final int LEAST_LINES = 4;
    private static final int MOST_LINES = 8;
    static final double MOST_HEIGHT = AxisPane.HEIGHT + MOST_LINES * LaneRow.HEIGHT;

    private final Playthrough playthrough;
    private final AxisPane axisPane = new AxisPane();
    private final LanePane lanes = new LanePane();
    private final ScrollPane scroll = new ScrollPane(lanes);
    private List<Playthrough.Moment> moments = List.of();
    private LaneChart chart = LaneChart.of(List.of());
    private TimeAxis axis = TimeAxis.of(0, 1);
    private double left;

    LaneView(Playthrough playthrough) {
        this.playthrough = playthrough;
        setId("timeline-lanes");
        setFocusTraversable(true);
        setAccessibleRole(AccessibleRole.TEXT);
        getStyleClass().add("timeline-lanes");
        scroll.setFitToWidth(true);
        scroll.setFitToHeight(true);
        scroll.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
        scroll.setFocusTraversable(false);
        getChildren().addAll(axisPane, scroll);
        scroll.heightProperty().subscribe(this::reveal);
        lanes.heightProperty().subscribe(this::reveal);
        scroll.vvalueProperty().subscribe(this::snap);
        axisPane.addEventHandler(MouseEvent.MOUSE_PRESSED, event -> seek(event.getX()));
        axisPane.addEventHandler(MouseEvent.MOUSE_DRAGGED, event -> seek(event.getX()));
        lanes.addEventHandler(MouseEvent.MOUSE_CLICKED, event -> seek(event.getX()));
    }

    /// Shows the playthrough as it is now.
    void show() {
        if (!moments.equals(playthrough.moments())) {
            moments = playthrough.moments();
            chart = LaneChart.of(moments);
            axisPane.show(moments);
            lanes.show(chart, moments, playthrough::look);
            scroll.setVvalue(0);
        }
        long time = moments.isEmpty() ? 0 : moments.get(playthrough.now()).time();
        axisPane.look(time);
        lanes.look(playthrough.now(), time);
        reveal();
        requestLayout();
    }

    private void reveal() {
        double hidden = lanes.height() - scroll.getHeight();
        if (hidden > 0 && scroll.getHeight() > 0) {
            LanePane.Extent lane = lanes.extent(playthrough.now());
            double wanted = Math.min(Math.max(scroll.getVvalue() * hidden, lane.bottom() - scroll.getHeight()), lane.top());
            scroll.setVvalue(Math.clamp(wanted / hidden, 0, 1));
        }
        snap();
    }

    /// The lanes move by whole lines, wherever the wheel or the scroll bar stops.
    private void snap() {
        double top = scroll.getVvalue() * Math.max(0, lanes.height() - scroll.getHeight());
        lanes.setTranslateY(Math.rint(top) - Math.rint(top / LaneRow.HEIGHT) * LaneRow.HEIGHT);
    }

    private void seek(double x) {
        requestFocus();
        long wanted = axis.time(x - left);
        int nearest = 0;
        for (int i = 1; i < moments.size(); i++) {
            if (Math.abs(moments.get(i).time() - wanted) < Math.abs(moments.get(nearest).time() - wanted)) {
                nearest = i;
            }
        }
        playthrough.look(nearest);
    }

    @Override
    public Orientation getContentBias() {
        return Orientation.HORIZONTAL;
    }

    @Override
    protected double computePrefHeight(double width) {
        arrange(width > 0 ? width : getWidth());
        return AxisPane.HEIGHT + Math.clamp(lanes.height(), LEAST_LINES * LaneRow.HEIGHT, MOST_LINES * LaneRow.HEIGHT);
    }

    private void arrange(double width) {
        left = Math.max(NAMES_AT_LEAST, lanes.nameWidth(Math.min(NAMES, width / 4)));
        axis = TimeAxis.of(chart.last(), Math.max(1, width - left - RIGHT));
        lanes.arrange(axis, width - left - SCROLL_BAR);
    }

    @Override
    protected void layoutChildren() {
        arrange(getWidth());
        axisPane.use(axis, left);
        lanes.use(axis, left);
        axisPane.resizeRelocate(0, 0, getWidth(), AxisPane.HEIGHT);
        double room = Math.max(0, getHeight() - AxisPane.HEIGHT);
        // no lane is cut through its words
        scroll.resizeRelocate(0, AxisPane.HEIGHT, getWidth(), lanes.height() > room ? room - room % LaneRow.HEIGHT : room);
    }
}
