package org.quorate.layout.cluster;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.nodes.Node;
import org.quorate.layout.Rect;
import org.quorate.model.Diagram.Point;

/// The positions of the Cluster view. The members of the first row end at y = 0, however many nodes they hold.
///
/// @param bands the area of each band, and of the nodes that are not connected
/// @param right where the members and links end
public record ClusterLayout(List<Spot> spots, List<Row> rows, List<Frame> frames, List<Caption> captions, List<Rect> bands, double right) {

    /// where the frames and links begin, to the right of the captions
    public static final double LEFT = 104;
    public static final double LINK_PITCH = 34;

    /// @param wire the connection, from the holder to the box; empty if there is none
    public record Spot(NodeBox box, Rect bounds, List<Point> wire) {}

    /// @param above     whether the members are above their links
    /// @param firstLink the y of the first link
    public record Row(List<Spot> members, boolean above, double firstLink) {}

    public record Frame(ClusterOutline.Place place, Rect bounds, Rect title) {}

    /// @param kind empty for the nodes that are not connected
    public record Caption(Optional<Node.Kind> kind, double y) {}

    /// @param links the number of link lines
    /// @param width the width of a member's box
    public static ClusterLayout of(ClusterOutline outline, int links, double width) {
        return new BandStacking(links, width).layout(outline);
    }
}
