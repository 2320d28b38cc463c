package org.quorate.app.view.canvas;

import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.quorate.app.view.canvas.gesture.Movable;
import org.quorate.app.view.canvas.gesture.Snap;
import org.quorate.app.view.canvas.state.CanvasModel;
import org.quorate.app.view.canvas.state.LinkPick;
import org.quorate.app.view.canvas.state.Walk;
import org.quorate.model.ElementId;

/// The keys that are the canvas' only while it has the focus: walking, nudging, Esc, the space bar.
final class KeyInput {

    private final CanvasView view;
    private final CanvasModel model;
    private final PointerInput pointer;
    private final Consumer<LinkPick.Grip> relink;

    /// @param relink asks where an end of a link is to go
    KeyInput(CanvasView view, CanvasModel model, PointerInput pointer, Consumer<LinkPick.Grip> relink) {
        this.relink = relink;
        this.view = view;
        this.model = model;
        this.pointer = pointer;
        view.addEventHandler(KeyEvent.KEY_PRESSED, this::pressed);
        view.addEventHandler(KeyEvent.KEY_RELEASED, this::released);
    }

    private void pressed(KeyEvent event) {
        if (pointer.isBusy() && (event.getCode().isArrowKey() || event.getCode() == KeyCode.ENTER)) {
            event.consume();
            return;
        }
        boolean isOnLink = model.probe().isEmpty() && !pointer.isBusy() && model.links().selected().isPresent();
        boolean used = isOnLink && link(event) || switch (event.getCode()) {
            case ESCAPE -> escape();
            case TAB -> !event.isShortcutDown() && walk(event.isShiftDown() ? Walk.previous(model) : Walk.next(model));
            case ENTER -> !event.isAltDown() && walk(Walk.into(model));
            case LEFT, RIGHT, UP, DOWN -> nudge(event);
            case SPACE -> pan(true);
            case F10 -> event.isShiftDown() && pointer.menu();
            case CONTEXT_MENU -> pointer.menu();
            default -> false;
        };
        if (used) {
            event.consume();
        }
    }

    /// What the keys do with the selected link and its handles.
    private boolean link(KeyEvent event) {
        int lanes = event.isShiftDown() ? 5 : 1;
        return !event.isShortcutDown() && !event.isAltDown() && switch (event.getCode()) {
            case TAB -> {
                model.links().hold(event.isShiftDown() ? -1 : 1);
                yield true;
            }
            case LEFT -> bend(-lanes, 0);
            case RIGHT -> bend(lanes, 0);
            case UP -> bend(0, -lanes);
            case DOWN -> bend(0, lanes);
            case ENTER -> {
                model.links().held().ifPresentOrElse(
                        handle -> model.links().grip(handle).ifPresentOrElse(relink,
                                () -> model.links().turn(handle).ifPresent(model.session()::commit)),
                        () -> model.links().selected().flatMap(model.links()::farEnd).ifPresent(relink));
                yield true;
            }
            case ESCAPE -> {
                model.links().clear();
                model.selection().clear();
                yield true;
            }
            default -> false;
        };
    }

    private boolean bend(int right, int down) {
        model.links().held().ifPresent(handle -> model.links().move(handle, right, down)
                .ifPresent(edit -> model.session().commit(edit.merging("bend " + handle.use() + handle.at()))));
        return true;
    }

    private void released(KeyEvent event) {
        if (event.getCode() == KeyCode.SPACE) {
            pan(false);
            event.consume();
        }
    }

    private boolean pan(boolean on) {
        pointer.pan(on);
        return true;
    }

    /// first what is under way, then the tool, then the container, then the selection
    private boolean escape() {
        if (pointer.isBusy()) {
            pointer.cancel();
        } else if (model.isConnecting()) {
            model.connect(false);
        } else if (!walk(Walk.out(model))) {
            model.selection().clear();
        }
        return true;
    }

    private boolean walk(Optional<ElementId> next) {
        next.ifPresent(id -> {
            model.selection().set(id);
            view.reveal(model.selection().ids());
        });
        return next.isPresent();
    }

    private boolean nudge(KeyEvent event) {
        boolean menuKey = model.probe().isPresent() || event.isShortcutDown() && event.isShiftDown() || event.isAltDown();
        if (menuKey || model.selection().isEmpty()) {
            return false;
        }
        double step = event.isShortcutDown() ? 1 : event.isShiftDown() ? 10 * Snap.GRID : Snap.GRID;
        double dx = event.getCode() == KeyCode.LEFT ? -step : event.getCode() == KeyCode.RIGHT ? step : 0;
        double dy = event.getCode() == KeyCode.UP ? -step : event.getCode() == KeyCode.DOWN ? step : 0;
        model.catchUp();
        model.session().commit(Movable.nudge(model.layout(), model.selection().ids(), dx, dy).merging("nudge " + model.selection().ids()));
        return true;
    }
}
