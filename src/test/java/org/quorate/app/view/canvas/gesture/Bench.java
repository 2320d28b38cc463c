package org.quorate.app.view.canvas.gesture;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.FixedDesigns;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.Selection;
import org.quorate.app.panel.palette.ServiceAgents;
import org.quorate.app.view.canvas.state.CanvasModel;
import org.quorate.app.view.canvas.state.Feedback;
import org.quorate.compose.Offer;
import org.quorate.compose.Repetition;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.Comments;
import org.quorate.drawing.Drawing;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.LinkSet;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.finding.UnusableFileException;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.model.AgentName;
import org.quorate.model.Design;
import org.quorate.model.Diagram.Point;
import org.quorate.model.Element;
import org.quorate.model.ElementId;

/// A canvas without a window, at 100 %, on which gestures are played.
final class Bench implements Chooser {

    final CanvasModel model;
    final List<Offer> asked = new ArrayList<>();
    private Consumer<Offer> answer = _ -> { };

    private Bench(Design design) {
        DesignSession session = new DesignSession(design, InstantSource.system());
        model = new CanvasModel(session, new Selection(session));
        session.listen((_, _) -> model.show(model.next().get()));
        model.look(model.viewport().resized(1600, 1000).zoomedTo(1));
        model.look(model.viewport().panned(-model.viewport().screenX(0), -model.viewport().screenY(0)));
    }

    static Bench of(Design design) {
        return new Bench(design);
    }

    /// Three cluster nodes in three racks, two remote nodes, four guests with a service in each.
    static Bench ofThreeNodes() {
        return new Bench(FixedDesigns.named("three-node-remotes-guests"));
    }

    Design design() {
        return model.session().design();
    }

    <E extends Element> E get(Class<E> type, String name) {
        return design().topology().named(type, name).orElseThrow();
    }

    <E extends Element> ElementId id(Class<E> type, String name) {
        return get(type, name).id();
    }

    Rect bounds(ElementId id) {
        return model.picture().arrangement().bounds(id).orElseThrow();
    }

    /// Saves as the window does, and opens the text on another canvas.
    Bench savedAndReopened() throws UnusableFileException {
        model.storePositions();
        return of(DesignText.parse("design.yaml", DesignText.write(design(), Comments.NONE)).design());
    }

    Map<BoxId, Rect> boxes() {
        return model.picture().arrangement().boxes().stream().collect(Collectors.toMap(Placed::id, Placed::bounds));
    }

    /// On the heading of an element.
    Pointer on(ElementId id) {
        Rect bounds = bounds(id);
        return pointer(model.viewport().screenX(bounds.x() + 60), model.viewport().screenY(bounds.y() + 12));
    }

    static Pointer later(Pointer pointer, long millis) {
        return new Pointer(pointer.x(), pointer.y(), pointer.shift(), pointer.control(), pointer.alt(), pointer.millis() + millis);
    }

    static Pointer with(Pointer pointer, boolean shift, boolean control, boolean alt) {
        return new Pointer(pointer.x(), pointer.y(), shift, control, alt, pointer.millis());
    }

    static Pointer moved(Pointer pointer, double dx, double dy) {
        return new Pointer(pointer.x() + dx, pointer.y() + dy, pointer.shift(), pointer.control(), pointer.alt(), pointer.millis());
    }

    /// Presses, drags there, and rests for half a second; the button is still held.
    Gesture drag(Pointer from, Pointer to) {
        Gesture gesture = new Press(model, this, from);
        gesture.drag(moved(from, 6, 6));
        gesture.drag(to);
        gesture.drag(later(to, 500));
        return gesture;
    }

    void drop(Pointer from, Pointer to) {
        drag(from, to).finish(later(to, 500));
    }

    void click(Pointer pointer) {
        new Press(model, this, pointer).finish(pointer);
    }

    /// Draws the lines, as the view does in each frame.
    List<Link> lines() {
        Scene scene = new Scene(design(), model.picture().facts(), model.picture().arrangement(), List.of());
        LinkSet wanted = new LinkSet(Set.of(), model.overlay().kinds());
        model.links().show(new Drawing(scene, new BundledFonts()).showing(model.devices()).lines(model.view(), wanted));
        return model.links().drawn();
    }

    static Pointer pointer(double x, double y) {
        return new Pointer(x, y, false, false, false, 0);
    }

    Pointer at(Point world) {
        return pointer(model.viewport().screenX(world.x()), model.viewport().screenY(world.y()));
    }

    /// Moves the pointer to a point and presses there, which starts whatever gesture the window would start.
    Gesture press(Pointer at) {
        lines();
        asked.clear();
        Pointing.hover(model, at.x(), at.y());
        return Pointing.press(model, this, at);
    }

    /// Presses, drags and releases.
    ///
    /// @return the hint before the release
    String pull(Pointer from, Pointer to) {
        Gesture gesture = press(from);
        gesture.drag(to);
        String hint = model.feedback().target().map(Feedback.Target::sentence).orElse("");
        gesture.finish(to);
        return hint;
    }

    /// Chooses one of those that were offered.
    void answer(int number) {
        answer.accept(asked.get(number));
    }

    @Override
    public void choose(List<Offer> offers, double x, double y, Consumer<Offer> then) {
        asked.addAll(offers);
        answer = then;
    }

    /// Takes the first agent, as Enter does.
    @Override
    public void agent(PaletteItem item, double x, double y, Consumer<AgentName> then) {
        then.accept(ServiceAgents.matching(item, "").getFirst().agent());
    }

    /// Offers the numbers from one to three.
    @Override
    public void count(String question, List<Repetition> ways, double x, double y, Consumer<Offer> then) {
        choose(Stream.of(1, 2, 3).flatMap(count -> ways.getFirst().verdict().apply(count).choices().stream()).toList(), x, y, then);
    }

    @Override
    public void reconsider(List<Offer> offers, double x, double y, Consumer<Offer> instead) {
        asked.addAll(offers);
        answer = instead;
    }
}
