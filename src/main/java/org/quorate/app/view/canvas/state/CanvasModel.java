package org.quorate.app.view.canvas.state;

import java.util.Collection;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import javafx.util.Subscription;
import org.quorate.analysis.Facts;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.Selection;
import org.quorate.compose.Draft;
import org.quorate.drawing.look.NodeShield;
import org.quorate.drawing.scene.LinkSet;
import org.quorate.drawing.scene.Overlay;
import org.quorate.drawing.scene.ShownDevices;
import org.quorate.drawing.scene.ZoomedArrangement;
import org.quorate.drawing.shape.View;
import org.quorate.drawing.state.PathTrace;
import org.quorate.finding.Finding;
import org.quorate.layout.Arrangement;
import org.quorate.layout.Box;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.layout.Rect;
import org.quorate.layout.StoredPositions;
import org.quorate.model.AgentName;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;
import org.quorate.model.edit.Edit;

/// The state of one canvas. Gestures and commands change it, the view paints it. Belongs to the JavaFX thread, needs no toolkit.
public final class CanvasModel {

    /// of a fitted drawing, in pixels
    private static final double MOST_ABOVE = 40;
    /// A drawing grows to the right and down from its first node, and its switches appear above it. In pixels.
    private static final double BESIDE_FIRST = 40;
    private static final double ABOVE_FIRST = 72;

    private final DesignSession session;
    private final Selection selection;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private final Past past = new Past();
    /// Without the moves of a what-if, and without the labels of ports.
    private Picture normal;
    private Picture picture;
    private Picture seenPicture;
    private List<Finding> findings = List.of();
    /// the fence devices that are shown; empty: to be found again
    private Optional<ShownDevices> devices = Optional.empty();
    private ShownDevices seenDevices = ShownDevices.NONE;
    private View seenView = View.at(1);
    private ZoomedArrangement seen;
    private final Framing framing = new Framing(this::extent, this::drawnExtent, this::fitting, this::moved);
    private View view = View.at(1);
    private Feedback feedback = Feedback.NONE;
    private Optional<ElementId> hovered = Optional.empty();
    private boolean snapping = true;
    private boolean connecting;
    private boolean grid = true;
    private final LinkPick links = new LinkPick(this);
    private Set<ElementId> sought = Set.of();
    private List<PathTrace> highlighted = List.of();
    private final Set<Overlay> unexplained = EnumSet.of(Overlay.NONE);
    private boolean minimap = true;
    private Overlay overlay = Overlay.NONE;
    private Optional<Probe> probe = Optional.empty();
    private Supplier<Design> spared = () -> Design.EMPTY;

    public CanvasModel(DesignSession session, Selection selection) {
        this.session = session;
        this.selection = selection;
        this.picture = Picture.of(session.design(), session.facts());
        this.normal = picture;
        this.seenPicture = picture;
        this.seen = picture.seen(seenView).showing(seenDevices);
        past.add(picture.shown());
        selection.listen(this::tell);
    }

    /// Hears that something is to be painted anew.
    public Subscription listen(Runnable listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    void tell() {
        devices = Optional.empty();
        listeners.forEach(Runnable::run);
    }

    public DesignSession session() {
        return session;
    }

    public Selection selection() {
        return selection;
    }

    /// Of the present design; a large design's picture may lag behind it for a moment.
    public Picture picture() {
        return picture;
    }

    /// The picture whose positions the design stores. Edits of positions start from it.
    public Picture layout() {
        return normal;
    }

    /// What new things are made for.
    ///
    /// @param agent of new services
    public Draft draft(Optional<AgentName> agent) {
        return new Draft(picture.design(), picture.facts(), spared(), agent);
    }

    /// The design whose names and addresses nothing new gets.
    public Design spared() {
        return spared.get();
    }

    /// Keeps the names and addresses of another design from new things.
    public void spare(Supplier<Design> design) {
        spared = design;
    }

    /// How to make the picture of what the session's design has become; that may be done on any thread. What did not change stays where it
    /// is, and what was shown before is shown as it was. A design that has just been opened is arranged anew.
    public Supplier<Picture> next() {
        Design design = session.design();
        Facts facts = session.facts();
        if (session.isUntouched()) {
            past.clear();
            return () -> Picture.of(design, facts);
        }
        Picture before = picture;
        if (!before.facts().observed().equals(facts.observed())) {
            past.clear();
        }
        Optional<Past.Shown> known = past.find(design);
        return () -> known.map(shown -> before.again(shown, facts)).orElseGet(() -> before.next(design, facts));
    }

    /// Makes an edit after which everything is arranged anew, but for what the design says.
    public void layOut(Edit edit) {
        picture = picture.loose();
        if (!session.commit(edit)) {
            show(Picture.of(session.design(), session.facts()));
        }
    }

    /// The design from which the selection is copied.
    public Design toCopy() {
        catchUp();
        return normal.toCopy(selection().ids());
    }

    /// Stores the shown positions in the design, and shows the design as it will open.
    public void storePositions() {
        catchUp();
        session.amend(StoredPositions.of(normal.arrangement(), session.design().diagram()));
        show(Picture.of(session.design(), session.facts()));
    }

    /// Shows another picture. The view stays as it is, unless a fitted drawing has grown out of it.
    public void show(Picture next) {
        normal = next;
        picture = probed();
        past.add(next.shown());
        framing.edited();
        hovered = hovered.filter(id -> next.arrangement().show(id).isPresent());
        tell();
    }

    private Picture probed() {
        Picture labelled = overlay == Overlay.NETWORK ? normal.withPortLabels() : normal;
        return probe.flatMap(Probe::step).filter(_ -> normal.design().topology() == session.design().topology()).map(labelled::at)
                .orElse(labelled);
    }

    /// Makes the picture that of the present design, before something is done by it.
    public void catchUp() {
        if (picture.design() != session.design()) {
            show(next().get());
        }
    }

    public Viewport viewport() {
        return framing.viewport();
    }

    /// Zooms or pans for the user, which ends the fit.
    public void look(Viewport next) {
        framing.look(next);
    }

    private void moved(Viewport next) {
        view = view.zoomed(next.zoom()).in(next.shape());
        tell();
    }

    /// Returns an action that brings back the present view.
    public Runnable rememberView() {
        Viewport now = viewport();
        return isFitted() ? framing::keepInView : () -> look(now.resized(viewport().width(), viewport().height()));
    }

    /// The zoom with the level of detail that goes with it.
    public View view() {
        return view;
    }

    public Feedback feedback() {
        return feedback;
    }

    public void give(Feedback next) {
        feedback = next;
        tell();
    }

    public Optional<ElementId> hovered() {
        return hovered;
    }

    public void hover(Optional<ElementId> next) {
        if (!next.equals(hovered)) {
            hovered = next;
            tell();
        }
    }

    /// The paths of the row that is chosen in Depends on. What-if shows its own paths instead.
    public List<PathTrace> highlighted() {
        return probe.isPresent() ? List.of() : highlighted;
    }

    public void highlight(List<PathTrace> paths) {
        highlighted = paths;
        tell();
    }

    /// What somebody is looking for.
    public Set<ElementId> sought() {
        return sought;
    }

    public void seek(Collection<ElementId> ids) {
        if (!sought.equals(Set.copyOf(ids))) {
            sought = Set.copyOf(ids);
            tell();
        }
    }

    /// Whether what is moved snaps to the grid and to its neighbours.
    public boolean isSnapping() {
        return snapping;
    }

    public void snap(boolean on) {
        snapping = on;
    }

    /// Whether the next drag draws a link.
    public boolean isConnecting() {
        return connecting;
    }

    public void connect(boolean on) {
        connecting = on;
        tell();
    }

    /// Whether the grid's dots are shown.
    public boolean hasGrid() {
        return grid;
    }

    public void grid(boolean on) {
        grid = on;
        tell();
    }

    /// Whether the signs of the present overlay are explained.
    public boolean hasLegend() {
        return !unexplained.contains(overlay);
    }

    /// Explains the signs of the present overlay, or those of none.
    public void legend(boolean on) {
        if (on) {
            unexplained.remove(overlay);
        } else if (overlay == Overlay.NONE) {
            unexplained.add(overlay);
        } else {
            unexplained.addAll(EnumSet.allOf(Overlay.class));
        }
        tell();
    }

    /// Whether a small picture of the whole is shown while not all is in view.
    public boolean hasMinimap() {
        return minimap;
    }

    public void minimap(boolean on) {
        minimap = on;
        tell();
    }

    /// The links as things to point at.
    public LinkPick links() {
        return links;
    }

    public Overlay overlay() {
        return overlay;
    }

    public void overlay(Overlay next) {
        boolean changesLabels = (overlay == Overlay.NETWORK) != (next == Overlay.NETWORK);
        overlay = next;
        if (changesLabels) {
            picture = probed();
        }
        framing.replaced();
        tell();
    }

    /// Who takes the pointer in the place of editing; empty: nobody.
    public Optional<Probe> probe() {
        return probe;
    }

    public void probe(Optional<Probe> next) {
        if (next.isPresent() != probe.isPresent()) {
            framing.replaced();
        }
        framing.edited();
        probe = next;
        picture = probed();
        view = view.withSpare(next.isPresent());
        feedback = Feedback.NONE;
        tell();
    }

    /// The boxes of elements at a point of the screen, the innermost first.
    public List<Placed> hit(double screenX, double screenY) {
        return drawn().at(viewport().worldX(screenX), viewport().worldY(screenY));
    }

    public DrawnBoxes drawn() {
        return drawn(seen());
    }

    private DrawnBoxes drawn(ZoomedArrangement boxes) {
        return new DrawnBoxes(boxes, normal.arrangement(), boxes.detail().isOverview() || picture != normal);
    }

    /// Where everything stands at the present zoom.
    public ZoomedArrangement seen() {
        if (seenPicture != picture || !seenDevices.equals(devices())) {
            seenPicture = picture;
            seenView = View.at(1);
            seen = picture.seen(seenView).showing(devices());
        }
        seenDevices = devices();
        if (!view.equals(seenView)) {
            seenView = view;
            seen = seen.at(view);
        }
        return seen;
    }

    /// The boxes of the picture, without the fence devices that are behind a shield.
    public Arrangement shown() {
        return seen().arrangement();
    }

    /// The fence devices that the overlay, the selection, the search, a path or a finding brings out.
    public ShownDevices devices() {
        if (devices.isEmpty()) {
            Set<ElementId> named = new HashSet<>(selection.ids());
            named.addAll(sought);
            probe.ifPresent(present -> named.removeIf(id -> !present.showsLinks(id)));
            ShownDevices asked = ShownDevices.of(new LinkSet(named, overlay.kinds(), highlighted()), picture.facts());
            devices = Optional.of(asked.with(probe.isPresent() ? List.of() : findings, picture.facts()));
        }
        return devices.orElseThrow();
    }

    /// Tells the findings, because they bring out fence devices.
    public void mark(List<Finding> found) {
        findings = found;
        framing.edited();
        devices = Optional.empty();
    }

    /// The shield at a point of the screen.
    public Optional<NodeShield> shieldAt(double screenX, double screenY) {
        return hit(screenX, screenY).stream().findFirst()
                .flatMap(card -> NodeShield.at(viewport().worldX(screenX), viewport().worldY(screenY), card, seen(), picture.facts()));
    }

    /// Shows everything, at 100 % at most, and keeps it in view until the user zooms or pans.
    public void fit() {
        framing.fit();
        tell();
    }

    public boolean isFitted() {
        return framing.isFitted();
    }

    /// The same for a drawing that has just been begun, which needs ground around it. What was put somewhere by hand stays there.
    public void fitWithRoom() {
        Rect all = shown().bounds();
        if (!picture.design().diagram().spots().isEmpty()) {
            framing.keepInView();
        } else if (shown().children(BoxId.ROOT).size() == 1 && picture.facts().nodes().all().size() == 1) {
            look(Viewport.of(viewport().width(), viewport().height()).panned(BESIDE_FIRST - all.x(), ABOVE_FIRST - all.y()));
            framing.keepInView();
        } else {
            fit();
        }
    }

    private Rect extent() {
        // Trunks run beside the last card.
        return shown().children(BoxId.ROOT).stream().filter(placed -> !placed.box().cabling().ports().isEmpty()).map(Placed::footprint)
                .reduce(shown().bounds(), Rect::union);
    }

    private Rect drawnExtent() {
        return seen().detail().isOverview() ? drawn().bounds() : drawn().bounds().union(extent());
    }

    private Viewport fitting(Viewport screen, Rect all) {
        return Framing.fitting(all, area -> placed(screen, area), at -> seen().at(view.zoomed(at.zoom()).in(at.shape())).bounds());
    }

    /// Spare room goes to the foot, so that a panel that opens there often moves nothing.
    private static Viewport placed(Viewport screen, Rect all) {
        Viewport centred = screen.fitting(all, 1);
        if (all.width() == 0) {
            return screen.zoomedTo(1);
        }
        // An overview may use the space above and below the detailed layout.
        return View.at(centred.zoom()).isFull() ? centred.panned(0, Math.min(0, MOST_ABOVE - centred.screenY(all.y()))) : centred;
    }

    /// Whether the design in normal operation names all its services, if it is fitted to a screen.
    public boolean namesAllIn(double width, double height) {
        Viewport fitted = Viewport.of(width, height).fitting(normal.arrangement().bounds(), 1);
        View whole = View.at(fitted.zoom()).in(fitted.shape());
        return normal.seen(View.at(1)).showing(ShownDevices.NONE).at(whole).detail().names(Box.Kind.SERVICE);
    }

    /// Whether all of an area is in view.
    public boolean shows(Rect area) {
        return viewport().visible().contains(area);
    }

    /// Moves just as far as is needed to show an area. A fitted drawing stays whole.
    public void reveal(Rect area) {
        if (isFitted()) {
            framing.keepInView();
        }
        if (!isFitted() || !shows(area)) {
            look(viewport().revealing(area));
        }
    }

    /// Brings elements and their cables into view, and zooms out if they do not fit.
    public void frame(Collection<ElementId> ids) {
        catchUp();
        Optional<Rect> area = ids.stream().flatMap(id -> picture.arrangement().show(id).stream()).map(Placed::footprint).reduce(Rect::union);
        if (area.isPresent() && !shows(drawn().isRearranged() ? drawn().boundsOf(ids).orElse(area.get()) : area.get())) {
            Viewport fitting = viewport().fitting(area.get(), viewport().zoom());
            if (!isFitted() && fitting.zoom() < viewport().zoom()) {
                look(fitting);
            } else if (!seen().detail().isOverview()) {
                reveal(area.get());
            }
            follow(ids);
        }
    }

    /// Brings what is new into view.
    public void follow(Collection<ElementId> ids) {
        catchUp();
        if (isFitted() && drawn().boundsOf(ids).filter(area -> !shows(area)).isPresent()) {
            // This can change the zoom, and with it the bounds.
            framing.keepInView();
        }
        drawn().boundsOf(ids).filter(area -> !shows(area)).ifPresent(this::reveal);
    }

    /// Tells the size of the screen. A fitted drawing follows it and the edits since the last call; any other keeps its zoom and its place.
    public void resize(double width, double height) {
        framing.update(width, height);
    }

    /// While it is held, during a gesture or a rename, a fitted drawing stays under the pointer.
    public void hold(boolean on) {
        framing.hold(on);
    }

    public void fitSelection() {
        selection.ids().stream().flatMap(id -> shown().bounds(id).stream()).reduce(Rect::union)
                .ifPresent(area -> look(viewport().fitting(area, 1.5)));
        follow(selection.ids());
    }

    /// Whether nothing is drawn.
    public boolean isEmpty() {
        return picture.arrangement().boxes().stream().allMatch(placed -> placed.kind() == Box.Kind.ROOT);
    }

    /// The elements that can be selected by the canvas, in the order of the drawing.
    public List<ElementId> selectable() {
        return picture.arrangement().boxes().stream().flatMap(placed -> placed.id().element().stream()).distinct().toList();
    }

    public Optional<Element> element(ElementId id) {
        return session.design().topology().find(id);
    }
}
