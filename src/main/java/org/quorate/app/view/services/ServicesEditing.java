package org.quorate.app.view.services;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.geometry.Point2D;
import org.kordamp.ikonli.javafx.FontIcon;
import org.quorate.app.view.canvas.Choices;
import org.quorate.app.widget.control.SearchList;
import org.quorate.app.widget.kind.Kinds;
import org.quorate.compose.Draft;
import org.quorate.compose.Offer;
import org.quorate.compose.drop.PaletteDrop;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.compose.services.Dependencies;
import org.quorate.compose.services.Grouping;
import org.quorate.drawing.services.ServicesDrawing;
import org.quorate.layout.Rect;
import org.quorate.layout.services.ServiceGraph;
import org.quorate.layout.services.Vertex;
import org.quorate.model.AgentName;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Group;

/// The edits of the Services view: constraints, groups and new resources. An edit of a fold applies to all its stacks.
final class ServicesEditing {

    /// the items of the palette that need no place in the hardware
    static final Set<PaletteItem> ITEMS = Set.of(PaletteItem.WEB_SERVER, PaletteItem.DATABASE, PaletteItem.FLOATING_IP, PaletteItem.SERVICE,
            PaletteItem.BUNDLE, PaletteItem.TEMPLATE, PaletteItem.TAG,
            PaletteItem.LOCATION, PaletteItem.TICKET, PaletteItem.ACL_ROLE, PaletteItem.ACL_USER, PaletteItem.ACL_GROUP, PaletteItem.ALERT);

    private final ServicesView view;
    private final ServicesModel model;
    private final Choices choices;
    private Runnable serviceAdded = () -> {};

    ServicesEditing(ServicesView view, ServicesModel model) {
        this.view = view;
        this.model = model;
        choices = new Choices(view, model.session());
    }

    private Draft draft() {
        return new Draft(model.session().design(), model.session().facts());
    }

    private void commit(Offer offer) {
        model.commit(offer, () -> view.scrollTo(offer.shows()));
    }

    private List<Vertex> boxes() {
        return model.selected().stream().filter(vertex -> !vertex.isJunction()).toList();
    }

    /// Asks which constraints make one box depend on another. If all exist already, they are selected.
    void link(Vertex primary, Vertex dependent, double x, double y) {
        model.editable().filter(_ -> !dependent.isJunction() && !primary.key().equals(dependent.key())).ifPresent(diagram -> {
            List<Offer> offers = new Dependencies(draft(), primary.resources(), dependent.resources()).offers();
            if (offers.isEmpty()) {
                model.selection().set(diagram.outline().graph().allAt(primary.key()).stream()
                        .filter(edge -> edge.to().equals(dependent.key()))
                        .flatMap(edge -> edge.constraints().stream()).toList());
            } else {
                choices.choose(offers, x, y, this::commit);
            }
        });
    }

    boolean canConnect() {
        return boxes().size() == 1 || boxes().size() == 2;
    }

    /// Makes the second selected box depend on the first. For one box, lists its edges and asks for the dependent.
    void connect() {
        List<Vertex> boxes = boxes();
        Rect at = view.boundsOf(boxes.getLast().ids()).orElse(new Rect(0, 0, 0, 0));
        Point2D place = SearchList.beside(view, at.right(), at.y());
        Vertex primary = boxes.getFirst();
        view.requestFocus();
        if (boxes.size() == 2) {
            link(primary, boxes.getLast(), place.getX(), place.getY());
            return;
        }
        model.editable().ifPresent(diagram -> SearchList.show(view, "Type the name of the dependent resource", place, text -> {
            ServicesDrawing names = new ServicesDrawing(diagram, Set.of(), ServicesDrawing.Use.PICTURE);
            ServiceGraph graph = diagram.outline().graph();
            Stream<SearchList.Row> edges = graph.allAt(primary.key()).stream()
                    .map(edge -> new SearchList.Row(names.name(edge), new FontIcon("mdi2v-vector-polyline"),
                            () -> model.selection().set(edge.constraints())))
                    .filter(row -> row.text().toLowerCase(Locale.ROOT).contains(text));
            Stream<SearchList.Row> others = graph.boxes().stream().filter(box -> !box.key().equals(primary.key())
                    && box.resources().stream().anyMatch(each -> each.name().toLowerCase(Locale.ROOT).contains(text)))
                    .sorted(Comparator.comparing(box -> !box.name().equalsIgnoreCase(text)))
                    .map(box -> new SearchList.Row(box.name(), Kinds.icon(Kinds.of(box.resources().getFirst(), diagram.facts()), 16),
                            () -> link(primary, box, place.getX(), place.getY())));
            return text.isEmpty() ? Stream.concat(edges.limit(SearchList.MOST / 2), others) : Stream.concat(others, edges);
        }, () -> {}));
    }

    /// Returns the offer to group the selection. Folds of one size are grouped stack by stack.
    Optional<Offer> grouping() {
        List<Vertex> boxes = model.isActive() ? boxes() : List.of();
        boolean folds =
                !boxes.isEmpty() && boxes.stream().allMatch(box -> box.isFold() && box.ids().size() == boxes.getFirst().ids().size());
        return Grouping.of(draft(), !folds ? List.of(List.copyOf(model.selection().ids()))
                : IntStream.range(0, boxes.getFirst().ids().size()).mapToObj(i -> boxes.stream().map(box -> box.ids().get(i)).toList())
                        .toList());
    }

    void group() {
        grouping().ifPresent(this::commit);
    }

    void onServiceAdded(Runnable action) {
        serviceAdded = action;
    }

    /// A service joins the selected group. A tag or ticket refers to the selected resource.
    boolean add(PaletteItem item, Optional<AgentName> agent) {
        if (!ITEMS.contains(item)) {
            return false;
        }
        view.requestFocus();
        if (item.isService() && agent.isEmpty()) {
            choices.agent(item, view.getWidth() / 3, view.getHeight() / 4, chosen -> add(item, Optional.of(chosen)));
            return true;
        }
        Draft draft = new Draft(model.session().design(), model.session().facts(), Design.EMPTY, agent);
        Optional<ElementId> onto = model.selection().primary()
                .filter(id -> !item.isService() || draft.design().topology().find(id, Group.class).isPresent());
        Stream.of(onto, Optional.<ElementId>empty()).flatMap(target -> PaletteDrop.of(draft, item, target).choices().stream()).findFirst()
                .ifPresent(this::commit);
        if (item.isService()) {
            serviceAdded.run();
        }
        return true;
    }
}
