package org.quorate.layout;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.model.Design;
import org.quorate.model.Diagram;
import org.quorate.model.Diagram.Point;
import org.quorate.model.Diagram.Size;
import org.quorate.model.Diagram.Spot;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Elements;
import org.quorate.model.Rack;
import org.quorate.model.Site;
import org.quorate.model.Topology;

/// What stays where it was shown.
class PreviousPositionsTest {

    private static final ElementId NORTH = ElementId.of("north");
    private static final ElementId SOUTH = ElementId.of("south");
    private static final ElementId RACK = ElementId.of("rack");

    @Test
    void whatHasShrunkMakesNoRoomForWhatItIsNoLongerBeside() {
        Room room = new Room(0, 0, 20, 20);
        List<Rect> after = room.grown(List.of(new Rect(0, 200, 240, 180), new Rect(260, 0, 240, 210)),
                List.of(new Size(500, 180), new Size(240, 100)));
        assertThat(after).containsExactly(new Rect(0, 200, 500, 180), new Rect(260, 0, 240, 100));
    }

    @Test
    void whatComesOutOfAFoldedSiteLiesOverNothing() {
        Rack inside = new Rack(RACK, "rack", Optional.of(NORTH));
        Design open = design(new Diagram(Map.of()), new Site(NORTH, "north", Optional.empty()), new Site(SOUTH, "south", Optional.empty()),
                inside);
        PreviousPositions seats = seats(open, PreviousPositions.NONE);
        Diagram folded =
                new Diagram(Map.of(NORTH, new Spot(Optional.of(new Point(0, 0)), Optional.empty(), true, false), SOUTH, Spot.at(0, 80)));
        seats = seats(open.withDiagram(folded), seats);
        Design without = design(folded, new Site(SOUTH, "south", Optional.empty()), new Rack(RACK, "rack", Optional.empty()));
        Arrangement arrangement = Packing.arrange(Layouts.tree(without), without.diagram(), seats);
        Rect south = arrangement.bounds(SOUTH).orElseThrow();
        assertThat(south.y()).isEqualTo(80);
        assertThat(arrangement.bounds(RACK).orElseThrow().overlaps(south)).isFalse();
    }

    @Test
    void whatComesNextStandsBesideTheFirst() {
        Rack first = new Rack(NORTH, "rack-1", Optional.empty());
        Design one = design(Diagram.EMPTY, first);
        Design two = design(Diagram.EMPTY, first, new Rack(SOUTH, "rack-2", Optional.empty()));
        Arrangement arrangement = Packing.arrange(Layouts.tree(two), two.diagram(), seats(one, PreviousPositions.NONE));
        Rect before = arrangement.bounds(NORTH).orElseThrow();
        Rect next = arrangement.bounds(SOUTH).orElseThrow();
        assertThat(next.y()).isEqualTo(before.y());
        assertThat(next.x()).isGreaterThan(before.right());
    }

    private static PreviousPositions seats(Design design, PreviousPositions before) {
        return before.after(Packing.arrange(Layouts.tree(design), design.diagram(), before), design.diagram());
    }

    private static Design design(Diagram diagram, Element... elements) {
        return Design.EMPTY.withTopology(Topology.EMPTY.withElements(Elements.of(List.of(elements)))).withDiagram(diagram);
    }
}
