package org.quorate.app.view.cluster;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.action.Handler;
import org.quorate.app.action.Topic;
import org.quorate.app.view.DiagramCommands;
import org.quorate.layout.cluster.ClusterChoices;
import org.quorate.layout.cluster.ClusterLayout;
import org.quorate.layout.cluster.NodeBox;
import org.quorate.layout.cluster.ShownNode;
import org.quorate.model.Rack;
import org.quorate.model.Site;
import org.quorate.model.Topology;

/// Replaces the handlers of other views while the Cluster view is shown.
final class ClusterViewCommands {

    private final ClusterView view;
    private final ClusterModel model;
    private final ClusterEditing editing;
    private final DiagramCommands commands;

    ClusterViewCommands(ClusterView view, ClusterEditing editing, Actions actions) {
        this.view = view;
        this.editing = editing;
        model = view.model();
        commands = new DiagramCommands(view, actions);
    }

    /// Overlays and new objects belong to Hardware.
    static boolean runs(Command command) {
        return command.topic() == Topic.INSERT ? command == Command.CONNECT || command == Command.INSERT_WORKLOAD
                : command.submenu() != Command.Submenu.OVERLAY && command != Command.DUPLICATE_SEVERAL;
    }

    void bind() {
        commands.bind(Set.of(Command.FOLD));
        groupBy(Command.GROUP_BY_NONE, ClusterChoices.GroupBy.NONE);
        groupBy(Command.GROUP_BY_RACK, ClusterChoices.GroupBy.RACK);
        groupBy(Command.GROUP_BY_SITE, ClusterChoices.GroupBy.SITE);
        commands.replace(Command.CONNECT, Handler.when(() -> model.isEditable() && !editing.movable().isEmpty(), editing::connect));
        commands.replace(Command.FOLD, Handler.when(() -> foldable().isPresent(), () -> foldable().ifPresent(view::toggle)));
        commands.replace(Command.SELECT_ALL, Handler.always(() -> select(model.nodes())));
        commands.replace(Command.SELECT_SAME_KIND, selectingAlike(each -> each.node().kind()));
        commands.replace(Command.SELECT_CONNECTED, selectingAlike(each -> each.holder().orElse(each.name())));
    }

    private void groupBy(Command command, ClusterChoices.GroupBy groupBy) {
        commands.replace(command, Handler.toggle(() -> model.choices().groupBy() == groupBy,
                () -> model.choose(model.choices().withGroupBy(groupBy), () -> view.scrollTo(List.copyOf(model.selection().ids()))))
                .onlyWhen(this::hasPlaces));
    }

    private boolean hasPlaces() {
        Topology topology = model.session().design().topology();
        return topology.all(Rack.class).findAny().isPresent() || topology.all(Site.class).findAny().isPresent();
    }

    /// Returns the current box if it belongs to a fold, or the first fold of the current member.
    private Optional<NodeBox> foldable() {
        return model.current().map(ClusterLayout.Spot::box).flatMap(box -> Stream.concat(Stream.of(box),
                model.spots().map(ClusterLayout.Spot::box).filter(held -> held.first().holder().equals(Optional.of(box.first().name()))))
                .filter(each -> each.fold().isPresent()).findFirst());
    }

    private Handler selectingAlike(Function<ShownNode, Object> trait) {
        return Handler.when(() -> model.selected().findAny().isPresent(), () -> {
            Set<Object> wanted = model.selected().map(trait).collect(Collectors.toSet());
            select(model.nodes().filter(node -> wanted.contains(trait.apply(node))));
        });
    }

    private void select(Stream<ShownNode> nodes) {
        model.selection().set(nodes.map(ShownNode::id).filter(model.session().design().topology().elements()::contains).toList());
    }
}
