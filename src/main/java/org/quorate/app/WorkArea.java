package org.quorate.app;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.app.canvas.CanvasView;
import org.quorate.app.dialog.Dialogs;
import org.quorate.app.palette.PaletteTarget;
import org.quorate.app.problems.UnseenRemedy;
import org.quorate.app.shell.Notices;
import org.quorate.app.shell.WindowFrame;
import org.quorate.finding.Finding;
import org.quorate.model.ElementId;

/// The canvas and the panels in their frame, and the navigation between them.
final class WorkArea {

    private final Workspace work;
    private final CanvasView canvas;
    private final Panels panels;
    private final WindowFrame frame;

    WorkArea(Workspace work, Program program, Dialogs dialogs, Notices notices, ExportSaving exports) {
        this.work = work;
        canvas = new CanvasView(work.session(), work.selection(), program.themes(), work.tasks());
        work.check().listen(this::showFindings);
        panels = Panels.of(work, dialogs, paletteTarget(), notices, new Panels.Requests(this::go, this::choose, canvas::reveal,
                canvas::seek,
                this::reveal, this::explain, exports::save, this::makeRoom, this::focusField, new UnseenRemedy(work.session(), notices)));
        frame = new WindowFrame(canvas.node(), panels.side(), panels.lower(), panels.right());
    }

    CanvasView canvas() {
        return canvas;
    }

    Panels panels() {
        return panels;
    }

    WindowFrame frame() {
        return frame;
    }

    PaletteTarget paletteTarget() {
        return new CanvasTarget(canvas, () -> {
            frame.reveal(panels.inspector());
            panels.inspector().focusNeeded();
        });
    }

    void openPanel(String id) {
        panels.find(id).ifPresent(frame::open);
    }

    /// Selects an object, scrolls to it and gives the canvas the focus.
    void go(ElementId id) {
        work.selection().set(id);
        canvas.reveal(List.of(id));
        canvas.requestFocus();
    }

    void addToSelection(ElementId id) {
        choose(Stream.concat(work.selection().ids().stream(), Stream.of(id)).toList());
        canvas.requestFocus();
    }

    /// Starts renaming on the canvas, or in the inspector if the canvas does not draw the object.
    void rename(ElementId id) {
        work.selection().set(id);
        if (!canvas.rename(id)) {
            frame.open(panels.inspector());
        }
    }

    private void showFindings() {
        work.check().value().filter(_ -> !work.check().isStale()).ifPresent(result -> canvas.showFindings(result.findings()));
    }

    private void choose(List<ElementId> ids) {
        work.selection().set(ids);
        canvas.reveal(ids);
    }

    private void reveal(Finding finding) {
        canvas.reveal(finding.subjects());
        if (!panels.preview().showsDesignFile()) {
            frame.reveal(panels.inspector());
        }
    }

    private void explain(Finding finding) {
        frame.reveal(panels.problems());
        panels.problems().open(finding);
    }

    private void focusField(String component) {
        frame.reveal(panels.inspector());
        panels.inspector().focus(component);
    }

    private void makeRoom(double height) {
        frame.makeRoomBelow(height);
    }
}
