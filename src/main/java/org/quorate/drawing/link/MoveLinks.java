package org.quorate.drawing.link;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.drawing.look.StandingTags;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.LinkKind;
import org.quorate.drawing.scene.Statement;
import org.quorate.drawing.scene.ZoomedArrangement;
import org.quorate.drawing.shape.View;
import org.quorate.drawing.state.Standings;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;

/// Arrows from where machines and services were to where they go in a what-if.
public final class MoveLinks {

    private final ZoomedArrangement seen;
    private final boolean toRow;
    private final Detours detours;

    /// @param toRow whether an arrow points at the row that says what has arrived
    public MoveLinks(ZoomedArrangement seen, View view, boolean toRow) {
        this.seen = seen;
        this.toRow = toRow;
        detours = new Detours(seen, view);
    }

    /// Some links, and after them the arrows, which keep off them. Those of one machine to one other are one arrow.
    public List<Link> after(List<Link> others, List<Standings.Move> moves) {
        List<Link> links = new ArrayList<>(others);
        Set<List<BoxId>> pairs = new HashSet<>();
        for (Standings.Move move : moves) {
            seen.find(move.from()).ifPresent(from -> seen.find(move.to()).filter(to -> pairs.add(move.isDrawn() ? List.of(from.id(), to.parent()) : List.of(from.parent(), to.id())))
                    .filter(to -> !to.equals(from)).flatMap(to -> link(move, from, to, links)).ifPresent(links::add));
        }
        return links;
    }

    /// A box that has moved names its former machine, so it needs no arrow that would cross texts. Nor does an overview get one.
    private Optional<Link> link(Standings.Move move, Placed from, Placed to, List<Link> others) {
        Optional<Double> row = toRow && !move.isDrawn() && StandingTags.hasRow(to, seen)
                ? Optional.of(StandingTags.row(to, seen).centerY()) : Optional.empty();
        Routes routes = new Routes(seen);
        // what is walled in by its neighbours leaves from its machine
        boolean needsArrow = !move.isDrawn() && !seen.detail().isOverview();
        return Stream.of(from, routes.outer(from)).distinct().filter(start -> !start.bounds().contains(to.bounds()))
                .flatMap(start -> detours.arrow(start, to, row, others).stream()).findFirst()
                .or(() -> needsArrow ? Optional.of(routes.beside(from, to, others.size())) : Optional.empty())
                .map(route -> new Link(move.from().part((move.from().part() + " to " + move.to()).strip()), LinkKind.MOVE, move.name() + " moves", Set.of(move.from(), move.to()),
                new Statement.Consequence(Optional.empty()), route,
                Link.End.SQUARE, Link.End.TRIANGLE, ""));
    }
}
