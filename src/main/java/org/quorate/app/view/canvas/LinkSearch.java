package org.quorate.app.view.canvas;

import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import org.kordamp.ikonli.javafx.FontIcon;
import org.quorate.analysis.hardware.Part;
import org.quorate.app.view.canvas.gesture.Chooser;
import org.quorate.app.view.canvas.gesture.ConnectGesture;
import org.quorate.app.view.canvas.gesture.LinkGesture;
import org.quorate.app.view.canvas.state.CanvasModel;
import org.quorate.app.view.canvas.state.LinkPick;
import org.quorate.app.widget.control.SearchList;
import org.quorate.app.widget.control.SearchList.Row;
import org.quorate.app.widget.kind.Kinds;
import org.quorate.compose.Offer;
import org.quorate.compose.drop.Linking;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.Statement;
import org.quorate.drawing.shape.View;
import org.quorate.layout.Placed;
import org.quorate.model.Element;
import org.quorate.model.ElementId;

/// Works on links without the mouse. Beside an object stands a list: first the links that it has, of which Enter selects one,
/// then what it can be linked with, by a part of the name. The same list asks where an end of a link is to go.
final class LinkSearch {

    private final CanvasView view;
    private final CanvasModel model;
    private final Chooser chooser;

    LinkSearch(CanvasView view, Chooser chooser) {
        this.view = view;
        this.model = view.model();
        this.chooser = chooser;
    }

    /// Asks with what an element is to be linked.
    void open(ElementId from) {
        showSingleCables(from);
        Point2D place = beside(from);
        List<Link> links = view.linksOf(from);
        ask("Type the name of the object to connect to", place, text -> {
            Stream<Row> lines = links.stream().filter(link -> contains(link.caption(), text))
                    .limit(text.isEmpty() ? SearchList.MOST / 2 : SearchList.MOST)
                    .map(link -> new Row(link.caption(), new FontIcon("mdi2v-vector-polyline"), () -> select(link)));
            Stream<Row> objects = named(text).filter(element -> !element.id().equals(from) && !offers(from, element).isEmpty())
                    .map(element -> row(element, () -> link(from, element, place)));
            // A typed name means the object, although existing lines to it match too.
            return text.isEmpty() ? Stream.concat(lines, objects) : Stream.concat(objects, lines);
        });
    }

    /// The overview has only bundles, so the view zooms in on a card whose cables are wanted.
    private void showSingleCables(ElementId id) {
        Placed card = model.shown().show(id).filter(box -> !box.box().cabling().ports().isEmpty()).orElse(null);
        if (card != null && model.seen().detail().isOverview()) {
            model.look(model.viewport().zoomedTo(View.LEAST_FULL).centred(card.bounds().centerX(), card.bounds().centerY()));
        }
    }

    /// With several selected cards, a cable is moved at once, because selecting it would end their selection.
    private void select(Link link) {
        model.connect(false);
        if (model.selection().ids().size() > 1 && link.states() instanceof Statement.Cable(Part port)
                && model.selection().contains(port.element())) {
            model.links().farEnd(link).ifPresent(this::reopen);
            return;
        }
        model.links().select(link);
        view.requestFocus();
    }

    /// Asks where an end of a link is to go.
    void reopen(LinkPick.Grip end) {
        Point2D place = beside(end.from());
        model.catchUp();
        ask("Type the name of the object to move this end of the line to", place, text -> named(text)
                .filter(element -> !end.on(model, element.id()).choices().isEmpty()).map(element -> row(element,
                        () -> LinkGesture.commit(model, chooser, end.on(model, element.id()).choices(), place.getX(), place.getY()))));
    }

    /// Where the list has room beside an object.
    private Point2D beside(ElementId id) {
        Bounds bounds = view.boundsOf(id).orElse(view.getBoundsInLocal());
        return SearchList.beside(view, bounds.getMaxX(), bounds.getMinY());
    }

    private void ask(String prompt, Point2D place, Function<String, Stream<Row>> rows) {
        SearchList.show(view, prompt, place, rows, () -> model.connect(false));
    }

    /// What can be selected, by a part of the name.
    private Stream<Element> named(String text) {
        return model.selectable().stream().flatMap(id -> model.element(id).stream()).filter(element -> contains(element.name(), text));
    }

    private static boolean contains(String words, String text) {
        return words.toLowerCase(Locale.ROOT).contains(text);
    }

    private Row row(Element element, Runnable take) {
        return new Row(element.name(), Kinds.icon(Kinds.of(element, model.session().facts()), 16), take);
    }

    private List<Offer> offers(ElementId from, Element to) {
        return Linking.of(model.session().design(), model.session().facts(), from, to.id(), model.selection().ids()).choices();
    }

    private void link(ElementId from, Element to, Point2D place) {
        model.connect(false);
        ConnectGesture.commit(model, chooser, offers(from, to), place.getX(), place.getY());
    }
}
