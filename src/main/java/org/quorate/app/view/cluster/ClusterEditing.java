package org.quorate.app.view.cluster;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import javafx.geometry.Point2D;
import org.kordamp.ikonli.javafx.FontIcon;
import org.quorate.analysis.nodes.Node;
import org.quorate.app.document.DesignSession;
import org.quorate.app.view.canvas.Choices;
import org.quorate.app.widget.control.SearchList;
import org.quorate.compose.Offer;
import org.quorate.compose.services.HolderChoice;
import org.quorate.compose.services.ResourceSelection;
import org.quorate.layout.Rect;
import org.quorate.layout.cluster.ShownNode;

/// Adds location constraints for the connections of remote nodes and the VMs of guest nodes.
final class ClusterEditing {

    private final ClusterView view;
    private final ClusterModel model;
    private final Choices choices;

    ClusterEditing(ClusterView view, ClusterModel model) {
        this.view = view;
        this.model = model;
        choices = new Choices(view, model.session());
    }

    /// Returns the selected remote and guest nodes.
    List<ShownNode> movable() {
        return model.selected().filter(each -> !each.node().isClusterNode()).toList();
    }

    /// Asks whether nodes prefer, allow or avoid a member.
    void place(List<ShownNode> nodes, String member, double x, double y) {
        DesignSession session = model.session();
        ResourceSelection.of(session.design(), session.facts(), nodes.stream().map(each -> each.node().element()).distinct().toList())
                .filter(_ -> model.isEditable()).ifPresent(resources -> choices.choose(
                        new HolderChoice(resources, member).offers(nodes.stream().map(ShownNode::id).distinct().toList()), x, y,
                        this::commit));
    }

    private void commit(Offer offer) {
        if (model.session().commit(offer.edit())) {
            model.selection().set(offer.shows());
            view.reveal(offer.shows());
        }
    }

    /// Asks for the member of the selected nodes.
    void connect() {
        List<ShownNode> nodes = movable();
        Rect at = view.boundsOf(List.of(nodes.getLast().id())).orElse(new Rect(0, 0, 0, 0));
        Point2D place = SearchList.beside(view, at.right(), at.y());
        view.requestFocus();
        SearchList.show(view, "Type the name of a cluster node", place,
                text -> model.session().facts().nodes().clusterNodes().stream().map(Node::name)
                        .filter(name -> name.toLowerCase(Locale.ROOT).contains(text))
                        .sorted(Comparator.comparing(name -> !name.equalsIgnoreCase(text)))
                        .map(name -> new SearchList.Row(name, new FontIcon("mdi2s-server"),
                                () -> place(nodes, name, place.getX(), place.getY()))),
                () -> {});
    }
}
