package org.quorate.app.view.canvas;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.geometry.Point2D;
import org.quorate.analysis.Facts;
import org.quorate.app.view.canvas.gesture.Movable;
import org.quorate.app.view.canvas.state.CanvasModel;
import org.quorate.compose.Offer;
import org.quorate.compose.Verdict;
import org.quorate.compose.drop.Relocation;
import org.quorate.layout.Placed;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Equipment;
import org.quorate.model.Network;
import org.quorate.model.Note;
import org.quorate.model.QuorumDevice;
import org.quorate.model.Rack;
import org.quorate.model.Site;
import org.quorate.model.edit.Edit;

/// Puts copies where the user points, or into what is selected, as one step.
final class Pasting {

    private final CanvasModel model;

    Pasting(CanvasModel model) {
        this.model = model;
    }

    /// @param refusal why something does not go where the user points
    record Pasted(Edit edit, Optional<String> refusal) {
    }

    /// @param at where the pointer is; empty: not on the canvas
    Pasted of(Offer pasted, Optional<Point2D> at) {
        model.catchUp();
        Optional<Placed> over = at.isPresent() ? at.flatMap(point -> model.hit(point.getX(), point.getY()).stream().findFirst())
                : model.selection().primary().flatMap(model.picture().arrangement()::show);
        List<Optional<ElementId>> targets = targets(over, at.isPresent());
        if (targets.isEmpty()) {
            return new Pasted(pasted.edit(), Optional.empty());
        }
        Design after = pasted.edit().apply(model.picture().design());
        Facts facts = Facts.of(after.topology());
        List<ElementId> standing = Relocation.standing(after, facts, pasted.shows());
        List<Element> shown = pasted.shows().stream().flatMap(id -> after.topology().find(id).stream()).toList();
        if (at.isPresent() && !shown.isEmpty() && shown.stream().allMatch(each -> each instanceof Site || each instanceof Note)) {
            return new Pasted(onTheGround(pasted, at.get()), Optional.empty());
        }
        if (!shown.isEmpty() && shown.stream().allMatch(Network.class::isInstance)) {
            return new Pasted(pasted.edit(),
                    Optional.of("A network appears in the diagram only after an object is connected to it"));
        }
        if (standing.isEmpty()) {
            // a selected service is no wish to go where it runs
            return over.isEmpty() ? new Pasted(pasted.edit(), Optional.empty())
                    : onNode(pasted, after, facts, at.isPresent() ? targets : targets.subList(0, 1));
        }
        boolean alone = standing.size() == pasted.shows().size();
        List<ElementId> moved = new ArrayList<>();
        Edit edit = pasted.edit();
        Optional<String> refusal = Optional.empty();
        for (ElementId id : standing) {
            List<Verdict> verdicts = targets.stream().map(target -> Relocation.of(after, facts, List.of(id), target)).toList();
            Optional<Edit> move = verdicts.stream().flatMap(verdict -> verdict.choices().stream()).findFirst().map(Offer::edit);
            if (move.isEmpty()) {
                refusal = Optional.of(verdicts.getFirst().sentence());
            } else if (alone || !move.get().apply(after).topology().find(id).equals(after.topology().find(id))) {
                // what comes with others and stays in its container keeps its position among them
                moved.add(id);
                edit = edit.then(move.get());
            }
        }
        edit = edit.then(Edit.of("", design -> design.withDiagram(design.diagram().without(new HashSet<>(moved)))));
        Optional<ElementId> first =
                moved.stream().findFirst().filter(id -> after.topology().find(id).filter(Pasting::hasPosition).isPresent());
        if (at.isPresent() && first.isPresent()) {
            edit = edit.then(Movable.dropped(model, first.get(), over, model.viewport().worldX(at.get().getX()),
                    model.viewport().worldY(at.get().getY())));
        }
        return new Pasted(edit, refusal);
    }

    /// What the cluster places goes to a node as by a drop.
    private static Pasted onNode(Offer pasted, Design after, Facts facts, List<Optional<ElementId>> targets) {
        if (!(Relocation.of(after, facts, pasted.shows(), Optional.empty()) instanceof Verdict.Refusal)) {
            return new Pasted(pasted.edit(), Optional.empty());
        }
        List<Verdict> verdicts = targets.stream().filter(target -> target.flatMap(facts.nodes()::on).isPresent()
                || facts.nodes().all().stream().anyMatch(node -> target.equals(Optional.of(node.element()))))
                .map(target -> Relocation.of(after, facts, pasted.shows(), target)).toList();
        return verdicts.stream().flatMap(verdict -> verdict.choices().stream()).findFirst()
                .map(drop -> new Pasted(pasted.edit().then(drop.edit()), Optional.empty()))
                .orElseGet(() -> new Pasted(pasted.edit(), verdicts.stream().map(Verdict::sentence).findFirst()
                        .or(() -> Optional
                                .of("The cluster chooses where a resource runs. To paste it on a node, select or point at that node"))));
    }

    /// Sites and notes stand in nothing. The first comes to the pointer, and the others find room.
    private Edit onTheGround(Offer pasted, Point2D at) {
        return pasted.edit().then(Edit.of("", design -> design.withDiagram(design.diagram().without(new HashSet<>(pasted.shows())))))
                .then(Movable.dropped(model, pasted.shows().getFirst(), Optional.empty(), model.viewport().worldX(at.getX()),
                        model.viewport().worldY(at.getY())));
    }

    /// What may take it, the innermost first; empty stands for the ground, which only the pointer can mean.
    private List<Optional<ElementId>> targets(Optional<Placed> over, boolean pointed) {
        return Stream.concat(Stream.iterate(over, Optional::isPresent, placed -> placed.flatMap(model.picture()::around))
                .flatMap(Optional::stream).map(placed -> placed.id().element()).filter(Optional::isPresent),
                pointed ? Stream.of(Optional.<ElementId>empty()) : Stream.empty()).toList();
    }

    private static boolean hasPosition(Element element) {
        return element instanceof Rack || element instanceof Equipment || element instanceof QuorumDevice;
    }
}
