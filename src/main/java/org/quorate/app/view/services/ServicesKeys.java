package org.quorate.app.view.services;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.quorate.app.view.DiagramKeys;
import org.quorate.drawing.services.ServicesDiagram;
import org.quorate.layout.services.Neighbours;
import org.quorate.layout.services.Vertex;
import org.quorate.model.ElementId;
import org.quorate.model.Group;
import org.quorate.model.Resource;

/// Moves the selection by keyboard: Left and Right follow edges, Up and Down stay in the column, Page Up and Page Down change the lane.
final class ServicesKeys extends DiagramKeys<ServicesDiagram> {

    private final ServicesView view;
    private final ServicesModel model;

    ServicesKeys(ServicesView view, ServicesModel model) {
        this.view = view;
        this.model = model;
    }

    private Optional<Vertex> current() {
        return model.selected().reversed().stream().findFirst();
    }

    /// Returns the members of the group in the current box.
    private List<ElementId> members(ServicesDiagram diagram) {
        return current().flatMap(box -> ServicesDiagram.group(box, diagram.facts())).stream().flatMap(group -> group.members().stream())
                .flatMap(name -> diagram.facts().resources().find(name).stream()).map(Resource::id).toList();
    }

    @Override
    protected void walk(ServicesDiagram diagram, KeyEvent event) {
        KeyCode key = event.getCode();
        int step = key == KeyCode.LEFT || key == KeyCode.UP || key == KeyCode.PAGE_UP ? -1 : 1;
        List<ElementId> members = members(diagram);
        int member = model.selection().primary().map(members::indexOf).orElse(-1);
        if (member >= 0 && (key == KeyCode.UP || key == KeyCode.DOWN)) {
            model.selection().set(members.get(Math.clamp(member + step, 0, members.size() - 1)));
            return;
        }
        Neighbours neighbours = new Neighbours(diagram.outline(), diagram.layout());
        Optional<Vertex> next = current().map(box -> switch (key) {
            case LEFT, RIGHT -> neighbours.along(box, step);
            case UP, DOWN -> neighbours.inColumn(box, step);
            default -> neighbours.inNextLane(box, step);
        }).orElseGet(() -> neighbours.start(model.selection().ids(), step));
        next.ifPresent(box -> {
            model.selection()
                    .set(Stream.concat(model.selection().ids().stream().filter(id -> event.isShiftDown() && !box.ids().contains(id)),
                            box.ids().stream()).toList());
            view.reveal(box.ids());
        });
    }

    /// Enters a group, or expands a fold.
    @Override
    protected void enter(ServicesDiagram diagram) {
        current().ifPresent(box -> {
            Optional<Group> group = ServicesDiagram.group(box, diagram.facts());
            List<ElementId> inside = box.isFold() ? box.ids() : members(diagram);
            if (!inside.isEmpty() && (box.isFold() || model.selection().ids().stream().noneMatch(inside::contains))) {
                group.filter(each -> !box.ids().contains(each.id()))
                        .ifPresent(each -> model.choose(model.options().withExpanded(List.of(each.id()), true)));
                model.selection().set(inside.getFirst());
            }
            view.reveal(model.selection().ids());
        });
    }

    /// Leaves a group, or clears the selection.
    @Override
    protected void leave(ServicesDiagram diagram) {
        Optional<Vertex> box = current().filter(_ -> model.selection().primary().filter(members(diagram)::contains).isPresent());
        box.flatMap(each -> ServicesDiagram.group(each, diagram.facts()).filter(group -> !each.ids().contains(group.id())))
                .ifPresent(group -> model.choose(model.options().withExpanded(List.of(group.id()), false)));
        model.selection().set(box.map(Vertex::ids).orElse(List.of()));
    }
}
