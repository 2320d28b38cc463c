package org.quorate.layout.services;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.layout.Rect;

/// The positions of the lanes, boxes and edges of the Services view.
///
/// @param boxes the vertices of expanded lanes, by key
public record ServiceLayout(Rect bounds, List<Row> rows, Map<String, Rect> boxes, List<Route> routes) {

    /// the height of a collapsed lane, and of a lane's title
    public static final double TITLE = 34;
    /// the space above and below the boxes of a fold, for its frame
    public static final double FOLD_MARGIN = 34;
    /// the space between the border of a lane and its boxes
    public static final double PADDING = 16;

    /// A lane with its position.
    ///
    /// @param foot the top of the space below the boxes
    public record Row(Lane lane, Rect bounds, boolean collapsed, double foot) {
    }

    public static ServiceLayout of(ServiceOutline outline, Measures measures, RowCache cache) {
        return new LaneStacking(outline, measures, cache).layout();
    }

    /// Returns a route for an omitted edge, if both its boxes are visible.
    public Optional<Route> extraRoute(Edge omitted) {
        return box(omitted.from()).flatMap(from -> box(omitted.to()).map(to -> Routing.above(omitted, from, to)));
    }

    public Optional<Rect> box(String key) {
        return Optional.ofNullable(boxes.get(key));
    }
}
