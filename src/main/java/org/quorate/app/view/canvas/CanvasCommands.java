package org.quorate.app.view.canvas;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.quorate.app.action.Actions;
import org.quorate.app.action.Command;
import org.quorate.app.action.Handler;
import org.quorate.app.panel.palette.PaletteLook;
import org.quorate.app.view.canvas.gesture.Alignment;
import org.quorate.app.view.canvas.gesture.Spots;
import org.quorate.app.view.canvas.state.CanvasModel;
import org.quorate.app.widget.kind.Kind;
import org.quorate.app.widget.kind.Kinds;
import org.quorate.compose.Connected;
import org.quorate.compose.Offer;
import org.quorate.compose.copying.Copying;
import org.quorate.compose.drop.Gathering;
import org.quorate.drawing.scene.Overlay;
import org.quorate.model.Design;
import org.quorate.model.Element;
import org.quorate.model.ElementId;

/// Binds the commands that work on what the canvas shows.
final class CanvasCommands {

    private final CanvasView view;
    private final CanvasModel model;
    private final Consumer<ElementId> link;
    private final Consumer<Runnable> duplicating;
    /// what was selected when the tool for links was last asked for
    private Optional<ElementId> connecting = Optional.empty();

    /// @param link        asks with what an element is to be linked
    /// @param duplicating runs a duplication, and tells what it leaves out
    CanvasCommands(CanvasView view, CanvasModel model, Consumer<ElementId> link, Consumer<Runnable> duplicating) {
        this.duplicating = duplicating;
        this.link = link;
        this.view = view;
        this.model = model;
    }

    void bind(Actions actions) {
        bindView(actions);
        bindEditing(actions);
        bindArranging(actions);
        bindInserting(actions);
    }

    private void bindView(Actions actions) {
        actions.bind(Command.ZOOM_IN, () -> view.lens().step(true));
        actions.bind(Command.ZOOM_OUT, () -> view.lens().step(false));
        actions.bind(Command.ZOOM_100, () -> view.lens().zoomTo(1));
        actions.bind(Command.FIT, () -> view.lens().fit());
        actions.bind(Command.FIT_SELECTION, Handler.when(this::isSelected, model::fitSelection));
        actions.bind(Command.GRID, Handler.toggle(model::hasGrid, () -> model.grid(!model.hasGrid())));
        actions.bind(Command.LEGEND, Handler.toggle(model::hasLegend, () -> model.legend(!model.hasLegend())));
        actions.bind(Command.MINIMAP, Handler.toggle(model::hasMinimap, () -> model.minimap(!model.hasMinimap())));
        actions.bind(Command.SNAP, Handler.toggle(model::isSnapping, () -> model.snap(!model.isSnapping())));
        overlays().forEach((command, overlay) -> actions.bind(command, Handler.toggle(() -> model.overlay() == overlay, () -> model.overlay(overlay))));
    }

    private static Map<Command, Overlay> overlays() {
        Map<Command, Overlay> overlays = new LinkedHashMap<>();
        overlays.put(Command.OVERLAY_NONE, Overlay.NONE);
        overlays.put(Command.OVERLAY_POWER, Overlay.POWER);
        overlays.put(Command.OVERLAY_NETWORK, Overlay.NETWORK);
        overlays.put(Command.OVERLAY_FENCING, Overlay.FENCING);
        overlays.put(Command.OVERLAY_QUORUM, Overlay.QUORUM);
        overlays.put(Command.OVERLAY_PLACEMENT, Overlay.PLACEMENT);
        overlays.put(Command.OVERLAY_SERVICES, Overlay.SERVICES);
        overlays.put(Command.OVERLAY_FINDINGS, Overlay.FINDINGS);
        return overlays;
    }

    private boolean isSelected() {
        return !model.selection().isEmpty();
    }

    private BooleanSupplier several(int least) {
        return () -> model.selection().ids().size() >= least;
    }

    private void bindEditing(Actions actions) {
        actions.bind(Command.SELECT_ALL, () -> model.selection().set(model.selectable()));
        actions.bind(Command.SELECT_NONE, Handler.when(this::isSelected, model.selection()::clear));
        actions.bind(Command.SELECT_SAME_KIND, Handler.when(this::isSelected, this::selectSameKind));
        actions.bind(Command.SELECT_CONNECTED, Handler.when(this::isSelected, () ->
                model.selection().set(List.copyOf(Connected.with(design(), model.session().facts(), model.selection().ids())))));
        actions.bind(Command.DUPLICATE, Handler.when(this::isSelected, () -> Copying.duplicate(model.toCopy(), model.selection().ids(), model.spared())
                .ifPresent(copy -> duplicating.accept(() -> commit(copy)))));
        actions.bind(Command.DUPLICATE_SEVERAL, Handler.when(this::isSelected, view::duplicateSeveral));
        actions.bind(Command.CONNECT, Handler.toggle(model::isConnecting, () -> {
            // with another object selected meanwhile it begins anew there
            Optional<ElementId> from = model.selection().primary();
            model.connect(!model.isConnecting() || from.isPresent() && !from.equals(connecting));
            connecting = from;
            if (model.isConnecting()) {
                from.ifPresent(link);
            }
        }));
    }

    private void selectSameKind() {
        Function<Element, Kind> kindOf = element -> Kinds.of(element, model.session().facts());
        Optional<Kind> kind = model.selection().primary().flatMap(model::element).map(kindOf);
        model.selection().set(model.selectable().stream().filter(id -> model.element(id).map(kindOf).equals(kind)).toList());
    }

    private void commit(Offer offer) {
        model.session().commit(offer.edit());
        model.selection().set(offer.shows());
        model.follow(offer.shows());
    }

    private void bindArranging(Actions actions) {
        Map<Command, Alignment> alignments = new LinkedHashMap<>();
        alignments.put(Command.ALIGN_LEFT, Alignment.LEFT);
        alignments.put(Command.ALIGN_RIGHT, Alignment.RIGHT);
        alignments.put(Command.ALIGN_TOP, Alignment.TOP);
        alignments.put(Command.ALIGN_BOTTOM, Alignment.BOTTOM);
        alignments.put(Command.CENTRE_ACROSS, Alignment.CENTRE_ACROSS);
        alignments.put(Command.CENTRE_DOWN, Alignment.CENTRE_DOWN);
        alignments.put(Command.DISTRIBUTE_ACROSS, Alignment.DISTRIBUTE_ACROSS);
        alignments.put(Command.DISTRIBUTE_DOWN, Alignment.DISTRIBUTE_DOWN);
        alignments.forEach((command, alignment) -> actions.bind(command, Handler.when(several(alignment.least()),
                () -> align(alignment))));
        actions.bind(Command.LOCK, Handler.toggle(() -> Spots.isLocked(design(), model.selection().ids()),
                () -> model.session().commit(Spots.lock(design(), model.selection().ids()))));
        actions.bind(Command.RELEASE_LINE, Handler.when(() -> model.links().release().isPresent(),
                () -> model.links().release().ifPresent(model.session()::commit)));
        actions.bind(Command.FOLD, Handler.when(this::isSelected, () -> model.session().commit(Spots.fold(design(), model.selection().ids()))));
    }

    private void align(Alignment alignment) {
        model.catchUp();
        model.session().commit(alignment.edit(model.layout(), model.selection().ids()));
    }

    private Design design() {
        return model.session().design();
    }

    private void bindInserting(Actions actions) {
        PaletteLook.commands().forEach((command, item) -> actions.bind(command, () -> view.insert(item)));
        gather(actions, Command.COLOCATE_SELECTED, Gathering::colocated);
        gather(actions, Command.ORDER_SELECTED, Gathering::ordered);
        gather(actions, Command.TAG_SELECTED, Gathering::tagged);
    }

    private void gather(Actions actions, Command command, Function<Gathering, Offer> offer) {
        actions.bind(command, Handler.when(() -> gathering().isPresent(), () -> gathering().map(offer).ifPresent(this::commit)));
    }

    private Optional<Gathering> gathering() {
        return several(2).getAsBoolean() ? Gathering.of(design(), model.session().facts(), model.selection().ids()) : Optional.empty();
    }
}
