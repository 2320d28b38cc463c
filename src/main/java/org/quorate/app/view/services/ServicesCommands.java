package org.quorate.app.view.services;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.action.Handler;
import org.quorate.app.action.Topic;
import org.quorate.app.panel.palette.PaletteLook;
import org.quorate.app.view.DiagramCommands;
import org.quorate.compose.services.Grouping;
import org.quorate.layout.services.Fold;
import org.quorate.layout.services.Lane;
import org.quorate.layout.services.ServiceOptions;
import org.quorate.layout.services.ServiceOptions.Show;
import org.quorate.layout.services.ServiceOutline;
import org.quorate.layout.services.Vertex;
import org.quorate.model.Bundle;
import org.quorate.model.Clone;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.Primitive;
import org.quorate.model.Resource;
import org.quorate.model.edit.Edit;

/// Binds the commands of the Services view, and replaces the handlers of Hardware while the view is shown.
final class ServicesCommands {

    private static final Set<Command> INSERTING =
            Set.of(Command.INSERT_WORKLOAD, Command.QUICK_ADD, Command.CONNECT, Command.COLOCATE_SELECTED, Command.ORDER_SELECTED,
                    Command.TAG_SELECTED, Command.GROUP_SELECTED);
    private static final Set<Command> ARRANGING = Set.of(Command.FOLD, Command.MEMBER_UP, Command.MEMBER_DOWN);

    private final ServicesView view;
    private final ServicesModel model;
    private final ServicesEditing editing;
    private final Actions actions;

    ServicesCommands(ServicesView view, ServicesModel model, ServicesEditing editing, Actions actions) {
        this.view = view;
        this.model = model;
        this.editing = editing;
        this.actions = actions;
    }

    /// Overlays, and new objects that need a place, belong to Hardware.
    static boolean runs(Command command) {
        if (command.topic() == Topic.INSERT) {
            return INSERTING.contains(command)
                    || Optional.ofNullable(PaletteLook.commands().get(command)).filter(ServicesEditing.ITEMS::contains).isPresent();
        }
        return command.submenu() != Command.Submenu.OVERLAY && command != Command.DUPLICATE_SEVERAL;
    }

    void bind() {
        bindShow(Command.SHOW_ALL, Show.ALL);
        bindShow(Command.SHOW_INFRASTRUCTURE, Show.INFRASTRUCTURE);
        bindShow(Command.SHOW_RELATED, Show.RELATED);
        bindShow(Command.SHOW_FINDINGS, Show.FINDINGS);
        actions.bind(Command.EXPAND_LANES, Handler.when(model::isActive, () -> model.choose(model.options().withLanes(false))));
        actions.bind(Command.COLLAPSE_LANES, Handler.when(model::isActive, () -> model.choose(model.options().withLanes(true))));
        actions.bind(Command.GROUP_SELECTED, Handler.when(() -> model.selection().elements().stream().anyMatch(Primitive.class::isInstance)
                && model.selection().elements().stream().allMatch(each -> each instanceof Resource
                        && model.session().facts().resources().parent(each.name()).isEmpty()
                        && !(each instanceof Clone || each instanceof Bundle)),
                editing::group));
        bindMove(Command.MEMBER_UP, -1);
        bindMove(Command.MEMBER_DOWN, 1);
        replaceHardware();
    }

    private void replaceHardware() {
        new DiagramCommands(view, actions).bind(ARRANGING);
        replace(Command.SELECT_ALL, Handler.always(() -> select(_ -> true)));
        replace(Command.SELECT_SAME_KIND, Handler.when(() -> !model.selected().isEmpty(), () -> {
            Set<Class<?>> kinds = model.selection().elements().stream().map(Element::getClass).collect(Collectors.toSet());
            select(box -> kinds.contains(box.resources().getFirst().getClass()));
        }));
        replace(Command.SELECT_CONNECTED, Handler.when(() -> !model.selected().isEmpty(), this::selectConnected));
        replace(Command.CONNECT, Handler.when(editing::canConnect, editing::connect));
        replace(Command.FOLD, Handler.when(() -> !model.selected().isEmpty(), this::fold));
        PaletteLook.commands().forEach((command, item) -> {
            if (ServicesEditing.ITEMS.contains(item)) {
                replace(command, Handler.always(() -> editing.add(item, Optional.empty())));
            }
        });
    }

    private void replace(Command command, Handler handler) {
        actions.replaceWhile(model::isActive, command, handler);
    }

    /// A filter expands the lanes, so that its result is seen. Without it, a large design returns to collapsed lanes.
    private void bindShow(Command command, Show show) {
        actions.bind(command, new Handler(() -> {
            actions.run(view.command());
            ServiceOptions options = model.options();
            model.choose(new ServiceOptions(show, show == Show.RELATED ? model.selection().ids() : Set.of(),
                    show == Show.RELATED ? Optional.of(false) : Optional.empty(), Set.of(), options.expanded()));
            view.reveal(model.selection().ids());
        }, () -> show != Show.RELATED || !model.selection().isEmpty(), Optional::empty, Optional.of(() -> model.options().show() == show)));
    }

    private void bindMove(Command command, int step) {
        Supplier<Optional<Edit>> move = () -> model.selection().primary().filter(_ -> model.selection().ids().size() == 1)
                .flatMap(id -> Grouping.move(model.session().design(), id, step));
        actions.bind(command, Handler.when(() -> move.get().isPresent(), () -> move.get().ifPresent(model.session()::commit)));
    }

    private void select(Predicate<Vertex> wanted) {
        model.diagram().ifPresent(diagram -> model.selection().set(diagram.outline().graph().boxes().stream().filter(wanted)
                .flatMap(box -> box.ids().stream()).filter(model.session().design().topology().elements()::contains).toList()));
    }

    private void selectConnected() {
        model.diagram().map(diagram -> diagram.outline().graph()).ifPresent(graph -> {
            Set<String> keys = graph.keysOf(model.selection().ids());
            Set<String> related = new HashSet<>(graph.upstream(keys));
            related.addAll(graph.downstream(keys));
            select(box -> related.contains(box.key()));
        });
    }

    /// Folds or expands the stacks of the selected box. For a box outside of stacks, it collapses or expands the lane.
    private void fold() {
        Vertex box = model.selected().getLast();
        ServiceOutline outline = model.diagram().orElseThrow().outline();
        Lane lane = outline.laneOf(box.key()).orElseThrow();
        boolean collapsed = model.options().isCollapsed(lane);
        Optional<Fold> fold = outline.foldOf(box).filter(_ -> !collapsed);
        if (fold.isEmpty()) {
            model.choose(model.options().withLane(lane, !collapsed));
            return;
        }
        List<ElementId> ids = box.isFold() ? box.ids().subList(0, 1)
                : fold.get().positions().stream().filter(position -> position.contains(box)).flatMap(List::stream)
                        .flatMap(each -> each.ids().stream()).toList();
        model.choose(model.options().withExpanded(fold.get().ids(), box.isFold()));
        model.selection().set(ids);
        view.reveal(ids);
    }
}
