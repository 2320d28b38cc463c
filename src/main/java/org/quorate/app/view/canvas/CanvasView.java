package org.quorate.app.view.canvas;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.geometry.Insets;
import javafx.scene.Cursor;
import javafx.scene.canvas.Canvas;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.Region;
import org.quorate.agents.AgentDescriptions;
import org.quorate.agents.AgentTrait;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.document.DesignSession;
import org.quorate.app.document.Selection;
import org.quorate.app.shell.DesignView;
import org.quorate.app.shell.ViewFoot;
import org.quorate.app.task.Freshness;
import org.quorate.app.task.Tasks;
import org.quorate.app.view.canvas.gesture.Gesture;
import org.quorate.app.view.canvas.gesture.PaletteGesture;
import org.quorate.app.view.canvas.paint.Colours;
import org.quorate.app.view.canvas.paint.DrawingPainter;
import org.quorate.app.view.canvas.paint.OverlayPainter;
import org.quorate.app.view.canvas.state.CanvasModel;
import org.quorate.app.view.canvas.state.Picture;
import org.quorate.app.view.canvas.state.Probe;
import org.quorate.app.view.canvas.state.Viewport;
import org.quorate.app.widget.control.PendingMark;
import org.quorate.app.widget.theme.Theme;
import org.quorate.app.widget.theme.Themes;
import org.quorate.compose.Offer;
import org.quorate.compose.drop.PaletteItem;
import org.quorate.drawing.Drawing;
import org.quorate.drawing.TitleBlock;
import org.quorate.drawing.look.PortTags;
import org.quorate.drawing.scene.Link;
import org.quorate.drawing.scene.LinkKind;
import org.quorate.drawing.scene.LinkSet;
import org.quorate.drawing.scene.Overlay;
import org.quorate.drawing.scene.Scene;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.Palette;
import org.quorate.drawing.shape.TextMeasure;
import org.quorate.drawing.shape.View;
import org.quorate.export.HardwarePicture;
import org.quorate.export.ViewPicture;
import org.quorate.finding.Finding;
import org.quorate.layout.BoxId;
import org.quorate.layout.Placed;
import org.quorate.model.AgentName;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.Note;
import org.quorate.model.edit.Edit;

/// The canvas: the design's drawing, with signs of interaction above it, brought up to date in the pulse after something changed.
public final class CanvasView extends Region implements DesignView {

    private final CanvasModel model;
    private final PictureSource pictures;
    private Consumer<Runnable> duplicating = Runnable::run;
    private Runnable serviceAdded = () -> { };
    private final Canvas canvas = new Canvas();
    private final Signs signs;
    private final Locks locks;
    private final PointedPorts pointedPorts;
    private final EmptyCanvasHint beginning = new EmptyCanvasHint();
    private final CanvasFoot foot;
    private final AddNetworkButton addNetwork;
    private final DrawingPainter drawingPainter;
    private final OverlayPainter overlayPainter;
    private final PointerInput pointer;
    private final Choices choices;
    private final InlineRename rename;
    private final NoteEditor noteEditor;
    private final TextMeasure measure = new BundledFonts();
    private List<Finding> findings = List.of();
    private Colours colours;
    private Picture drawn;
    private Drawing drawing;
    private Drawing lit;
    private Optional<Set<BoxId>> lights = Optional.empty();
    private boolean hasOutdatedFindings;
    private boolean litDimsBadges;
    private boolean fitted;
    /// what stands in the place of the canvas
    private Optional<Lens> lent = Optional.empty();
    private final Lens own = new Lens() {
        @Override
        public Viewport viewport() {
            return model().viewport();
        }

        @Override
        public void look(Viewport next) {
            model().look(next);
        }

        @Override
        public void fit() {
            model().fit();
        }

        @Override
        public boolean isFitted() {
            return model().isFitted();
        }
    };

    public CanvasView(DesignSession session, Selection selection, Themes themes, Tasks tasks) {
        model = new CanvasModel(session, selection);
        colours = colours(themes.theme());
        drawn = model.picture();
        drawing = draw(drawn);
        drawingPainter = new DrawingPainter(canvas, colours);
        overlayPainter = new OverlayPainter(colours);
        lit = drawing;
        signs = new Signs(model);
        locks = new Locks(model);
        pointedPorts = new PointedPorts(model);
        foot = new CanvasFoot(model, this, own);
        addNetwork = new AddNetworkButton(model, () -> insert(PaletteItem.NETWORK));
        choices = new Choices(this, session);
        rename = new InlineRename(this, model);
        noteEditor = new NoteEditor(this, model);
        pointer = new PointerInput(this, model, choices, this::edit);
        // the canvas fills all of it, so that nothing behind it has to be painted
        setOpaqueInsets(Insets.EMPTY);
        getStylesheets().add(Objects.requireNonNull(CanvasView.class.getResource("canvas.css")).toExternalForm());
        setId("canvas");
        setAccessibleText("Diagram of the design");
        setFocusTraversable(true);
        getChildren().addAll(canvas, pointedPorts);
        getChildren().addAll(overlayPainter.nodes());
        getChildren().addAll(beginning, addNetwork, locks, signs, foot.largeMap(), rename.field(), rename.reason(), noteEditor.field());
        new KeyInput(this, model, pointer, new LinkSearch(this, choices)::reopen);
        pictures = new PictureSource(model, tasks);
        new PendingMark(pictures.freshness()).apply(this);
        model.listen(this::changed);
        focusVisibleProperty().addListener(_ -> requestLayout());
        themes.themeProperty().addListener((_, _, theme) -> {
            colours = colours(theme);
            changed();
        });
        changed();
    }

    private void changed() {
        foot.explain(colours, scale());
        requestLayout();
    }

    private static Colours colours(Theme theme) {
        return new Colours(switch (theme) {
            case LIGHT -> Palette.LIGHT;
            case DARK -> Palette.DARK;
            case HIGH_CONTRAST -> Palette.HIGH_CONTRAST;
        });
    }

    private Drawing draw(Picture picture) {
        return model.probe().map(probe -> new Drawing(new Scene(picture.design(), picture.facts(), picture.seen(View.at(1)), List.of()), measure, probe.prospect(picture)))
                .orElseGet(() -> new Drawing(new Scene(picture.design(), picture.facts(), picture.seen(View.at(1)), findings), measure));
    }

    /// What it shows and how; for commands and tests.
    public CanvasModel model() {
        return model;
    }

    /// What the zoom commands work on.
    Lens lens() {
        return lent.orElse(own);
    }

    /// Lets the zoom commands work on another drawing; nothing: on the canvas.
    public void lend(Optional<Lens> other) {
        lent = other;
    }

    /// Marks what was found.
    @Override
    public void showFindings(List<Finding> found) {
        findings = List.copyOf(found);
        model.mark(findings);
        if (model.probe().isEmpty()) {
            drawing = drawing.marking(findings);
            requestLayout();
        }
    }

    /// Dims the marks of findings while a check is overdue.
    public void markFindings(PendingMark check) {
        check.overdue().subscribe(isOverdue -> {
            hasOutdatedFindings = isOverdue;
            requestLayout();
        });
    }

    /// Marks what is to stay as it is.
    public void showLocks(Set<ElementId> locked) {
        locks.show(locked);
        requestLayout();
    }

    /// Gives pointer and keys to a probe, or takes them back; called again when things stand otherwise.
    @Override
    public void probe(Optional<Probe> probe) {
        model.probe(probe);
        setCursor(probe.isPresent() ? Cursor.CROSSHAIR : Cursor.DEFAULT);
        reprobe();
    }

    /// Draws anew what the probe says.
    public void reprobe() {
        drawn = model.picture();
        drawing = draw(drawn);
        requestLayout();
    }

    /// Where an element is, in this node's coordinates; empty when it is not drawn.
    public Optional<Bounds> boundsOf(ElementId id) {
        return model.seen().show(id).map(Placed::bounds).map(model.viewport()::screen)
                .map(rect -> new BoundingBox(rect.x(), rect.y(), rect.width(), rect.height()));
    }

    /// Begins to drag something out of the palette. The palette passes on the pointer's moves and release, in coordinates
    /// of the scene, until [PaletteDrag#finish] or [PaletteDrag#cancel].
    public PaletteDrag beginPaletteDrag(PaletteItem item) {
        model.catchUp();
        Gesture gesture = new PaletteGesture(model, choices, item, item.isService() ? serviceAdded : () -> added(item));
        pointer.use(gesture);
        return new PaletteDrag(this, gesture, pointer);
    }

    @Override
    public void onServiceAdded(Runnable action) {
        serviceAdded = action;
    }

    /// Drops something from the palette without dragging it: onto the selected element if that takes it, otherwise at the middle.
    public void insert(PaletteItem item) {
        model.catchUp();
        if (item.isService()) {
            requestFocus();
            new Insertion(model, choices).askForAgent(item, this::insert);
        } else {
            requestFocus();
            new Insertion(model, choices).insert(item, false, () -> added(item));
        }
    }

    /// A new note waits for its text.
    private void added(PaletteItem item) {
        if (item == PaletteItem.NOTE) {
            model.selection().primary().ifPresent(this::rename);
        }
    }

    /// The same with a service, by its agent.
    public void insert(AgentName agent) {
        requestFocus();
        model.catchUp();
        boolean isAddress = AgentDescriptions.bundled().describe(agent).byDefault().is(AgentTrait.ADDRESS);
        new Insertion(model, choices, Optional.of(agent)).insert(PaletteItem.SERVICE, isAddress, serviceAdded);
    }

    /// The same, and asks how many.
    public void insertSeveral(PaletteItem item) {
        requestFocus();
        model.catchUp();
        if (item.isService()) {
            new Insertion(model, choices).askForAgent(item, this::insertSeveral);
        } else {
            new Insertion(model, choices).insertSeveral(item);
        }
    }

    /// Several services, by their agent.
    public void insertSeveral(AgentName agent) {
        requestFocus();
        model.catchUp();
        new Insertion(model, choices, Optional.of(agent)).insertSeveral(PaletteItem.SERVICE);
    }

    /// Takes back the drag that is under way.
    ///
    /// @return whether there was one
    @Override
    public boolean cancelGesture() {
        boolean busy = pointer.isBusy();
        pointer.cancel();
        return busy;
    }

    /// The links of an element that can be selected.
    List<Link> linksOf(ElementId id) {
        Drawing withDevices = drawing.showing(new LinkSet(Set.of(), Overlay.FENCING.kinds()));
        return withDevices.lines(model.view(), LinkSet.of(Set.of(id))).stream().filter(link -> link.states().element().isPresent()
                && link.kind() != LinkKind.TRUNK && link.ends().stream().anyMatch(end -> end.element().equals(Optional.of(id)))).toList();
    }

    void duplicateSeveral() {
        model.catchUp();
        new Insertion(model, choices).duplicateSeveral();
    }

    /// The design from which the selection is copied.
    public Design toCopy() {
        return model.toCopy();
    }

    /// The elements that are drawn in the boxes of these, also in folded ones.
    public Set<ElementId> drawnInside(Set<ElementId> ids) {
        model.catchUp();
        return model.picture().inside(ids);
    }

    /// @param telling runs a duplication, and tells what it leaves out
    public void duplicatesBy(Consumer<Runnable> telling) {
        duplicating = telling;
    }

    /// Pastes where the pointer is, or into what is selected.
    ///
    /// @return why it has not gone there
    public Optional<String> paste(Offer offer) {
        Pasting.Pasted pasted = new Pasting(model).of(offer, pointer.at());
        model.session().commit(pasted.edit());
        model.selection().set(offer.shows());
        return pasted.refusal();
    }

    /// Lets a typed letter start to rename the selected element.
    public void renameByTyping(BooleanSupplier isAllowed) {
        addEventHandler(KeyEvent.KEY_TYPED, typed -> {
            if (isAllowed.getAsBoolean() && model.probe().isEmpty() && !pointer.isBusy()) {
                editByTyping(typed);
            }
        });
    }

    /// Digits are left to lessons.
    private void editByTyping(KeyEvent typed) {
        String text = typed.getCharacter();
        boolean isCommand = typed.isControlDown() || typed.isMetaDown() || typed.isAltDown();
        if (isCommand || text.isEmpty() || !Character.isLetter(text.charAt(0))) {
            return;
        }
        if (editor().isEmpty() && model.selection().ids().size() == 1) {
            model.selection().primary().ifPresent(this::rename);
        }
        editor().filter(_ -> typed.getTarget() == this).ifPresent(field -> {
            field.replaceSelection(text);
            typed.consume();
        });
    }

    /// The field in which a name or a note is being edited.
    private Optional<TextInputControl> editor() {
        return Stream.<TextInputControl>of(rename.field(), noteEditor.field()).filter(TextInputControl::isVisible).findFirst();
    }

    private void edit(ElementId id) {
        model.session().design().topology().find(id, Note.class).ifPresentOrElse(noteEditor::begin, () -> rename.begin(id));
    }

    /// Brings an element into view and edits its name there, or the text of a note.
    ///
    /// @return whether it is drawn
    @Override
    public boolean rename(ElementId id) {
        model.catchUp();
        edit(id);
        reveal(List.of(id));
        return model.drawn().boundsOf(id).isPresent();
    }

    @Override
    protected void layoutChildren() {
        double width = Math.max(1, getWidth());
        double height = Math.max(1, getHeight());
        canvas.setWidth(width);
        canvas.setHeight(height);
        signs.resizeRelocate(0, 0, width, height);
        beginning.update(model.isEmpty(), width, height);
        model.hold(pointer.isBusy() || editor().isPresent());
        model.resize(width, height);
        fitFirst();
        rename.place();
        noteEditor.place();
        addNetwork.update();
        paint();
        foot.update(drawing, colours, scale(), pointer.at());
    }

    /// A design that has just been opened is shown whole.
    private void fitFirst() {
        if (!fitted && !model.isEmpty() && getWidth() > 1 && model.picture().design() == model.session().design()) {
            fitted = true;
            if (model.session().isUntouched()) {
                model.fit();
            } else {
                model.fitWithRoom();
            }
        }
    }

    /// Shows another design whole as soon as it is there.
    @Override
    public void fitNext() {
        fitted = false;
        if (model.isEmpty()) {
            model.fit();
        }
        requestLayout();
    }

    @Override
    public ObservableValue<Freshness> freshness() {
        return pictures.freshness();
    }

    private double scale() {
        return getScene() == null || getScene().getWindow() == null ? 1 : getScene().getWindow().getOutputScaleX();
    }

    private void paint() {
        if (model.picture() != drawn) {
            drawn = model.picture();
            drawing = draw(drawn);
        }
        drawing = drawing.showing(model.devices());
        double scale = scale();
        LinkSet links = model.highlighted().isEmpty() ? new LinkSet(spokenOf(), model.overlay().kinds())
                : new LinkSet(Set.of(), Set.of(), model.highlighted());
        light();
        drawingPainter.paint(lit, model.viewport(), model.view(), links, colours, scale, model.hasGrid());
        model.links().show(drawingPainter.lines());
        overlayPainter.paint(model, drawing, colours, scale, isFocusVisible());
        signs.update(drawing, pointer.at().flatMap(at -> drawingPainter.chipAt(at.getX(), at.getY())
                .or(() -> model.shieldAt(at.getX(), at.getY()).filter(_ -> model.probe().isEmpty()).map(shield -> shield.hint(model.seen())))));
        pointedPorts.update(new PortTags(drawing.scene(), measure), pointer.isBusy(), colours, scale);
        locks.update();
    }

    /// Whose links are strong: those of what is selected, and with an overlay of what is pointed at.
    private Set<ElementId> spokenOf() {
        Set<ElementId> ids = new HashSet<>(model.selection().ids());
        model.probe().ifPresent(probe -> ids.removeIf(id -> !probe.showsLinks(id)));
        model.hovered().filter(_ -> !model.overlay().kinds().isEmpty()).ifPresent(ids::add);
        return ids;
    }

    /// What is not looked for steps back, else what the overlay does not speak of.
    private void light() {
        Optional<Set<BoxId>> wanted = model.sought().isEmpty() ? drawing.lit(model.overlay()) : Optional.of(drawing.inside(model.sought()));
        if (!model.highlighted().isEmpty()) {
            wanted = Optional.of(drawing.along(model.highlighted()));
        }
        if (!wanted.equals(lights) || lit.scene() != drawing.scene() || litDimsBadges != hasOutdatedFindings) {
            lights = wanted;
            litDimsBadges = hasOutdatedFindings;
            Drawing marked = hasOutdatedFindings ? drawing.dimmingBadges() : drawing;
            lit = wanted.isEmpty() ? marked : marked.lighting(wanted);
        }
    }

    @Override
    public Command command() {
        return Command.VIEW_HARDWARE;
    }

    @Override
    public Command.Submenu choice() {
        return Command.Submenu.OVERLAY;
    }

    @Override
    public ViewPicture picture() {
        return new HardwarePicture(model.probe().flatMap(Probe::step));
    }

    @Override
    public Region node() {
        return this;
    }

    @Override
    public Optional<ViewFoot> foot() {
        return Optional.of(foot.bar());
    }

    @Override
    public void reveal(Collection<ElementId> ids) {
        if (!shows(ids)) {
            model.follow(ids);
        }
    }

    @Override
    public void seek(Collection<ElementId> ids) {
        model.seek(ids);
    }

    @Override
    public Optional<Edit> linkRemoval() {
        return model.links().selected().map(model.links()::removal);
    }

    /// Whether all of these objects are in sight.
    public boolean shows(Collection<ElementId> ids) {
        return ids.stream().flatMap(id -> model.drawn().boundsOf(id).stream()).allMatch(model::shows);
    }

    /// Prints the whole drawing with what the overlay shows.
    @Override
    public void print(Dialogs dialogs, TitleBlock title) {
        Drawing whole = draw(model.picture()).showing(new LinkSet(Set.of(), model.overlay().kinds()));
        new Printing(whole.lighting(whole.lit(model.overlay())), new LinkSet(Set.of(), model.overlay().kinds()), title)
                .print(dialogs, getScene() == null ? null : getScene().getWindow());
    }

    @Override
    public void bind(Actions actions) {
        new CanvasCommands(this, model, new LinkSearch(this, choices)::open, duplication -> duplicating.accept(duplication)).bind(actions);
        pointer.menu(new CanvasMenu(this, actions));
        model.listen(() -> {
            if (actions.get(Command.CONNECT).onProperty().get() != model.isConnecting()) {
                actions.refresh();
            }
        });
    }
}
