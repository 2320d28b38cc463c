package org.quorate.app.mode.whatif;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.analysis.hardware.Part;
import org.quorate.app.document.DesignSession;
import org.quorate.app.mode.whatif.events.EventMenu;
import org.quorate.app.mode.whatif.play.Playthrough;
import org.quorate.app.task.Tasks;
import org.quorate.app.view.Views;
import org.quorate.app.view.canvas.CanvasView;
import org.quorate.app.view.canvas.state.Picture;
import org.quorate.app.view.canvas.state.Probe;
import org.quorate.drawing.scene.Prospect;
import org.quorate.drawing.state.FoundStandings;
import org.quorate.drawing.state.Standings;
import org.quorate.drawing.state.StandingsReading;
import org.quorate.layout.Arrangement;
import org.quorate.layout.BoxId;
import org.quorate.simulate.whatif.playback.Snapshot;

/// Takes the pointer on the canvas in what-if, and says how everything stands at the moment that is looked at.
final class CanvasProbe implements Probe {

    private final DesignSession session;
    private final Playthrough playthrough;
    private final Views views;
    private final HoverPreview preview;
    private final EventMenu menu;
    private @Nullable Arrangement read;
    private Standings standings = Standings.NONE;

    CanvasProbe(DesignSession session, Playthrough playthrough, CanvasView canvas, Views views, Tasks tasks, EventMenu menu) {
        this.session = session;
        this.playthrough = playthrough;
        this.views = views;
        this.menu = menu;
        preview = new HoverPreview(playthrough, canvas, tasks);
    }

    boolean isBusy() {
        return preview.isBusy();
    }

    /// Takes over the canvas, or shows on it that things stand otherwise.
    void show() {
        preview.forget();
        read = null;
        views.probe(Optional.of(this));
    }

    void leave() {
        preview.forget();
        views.probe(Optional.empty());
    }

    @Override
    public Prospect prospect(Picture picture) {
        return new Prospect(standings(picture), preview.standings(picture.arrangement()));
    }

    @Override
    public Optional<Snapshot> step() {
        return playthrough.snapshot();
    }

    private Standings standings(Picture picture) {
        Arrangement arrangement = picture.arrangement();
        if (arrangement != read) {
            read = arrangement;
            standings = playthrough.snapshot().filter(_ -> picture.design().topology() == session.design().topology())
                    .map(snapshot -> StandingsReading.at(arrangement, snapshot))
                    .orElseGet(() -> FoundStandings.of(picture.facts(), arrangement));
        }
        return standings;
    }

    @Override
    public void click(BoxId box, boolean together) {
        menu.clicked(box).ifPresent(event -> playthrough.add(event, together));
    }

    @Override
    public void hover(Optional<BoxId> box, double x, double y) {
        preview.show(box.flatMap(menu::clicked), x, y);
    }

    @Override
    public void click(Part cable, boolean together) {
        menu.clicked(cable).ifPresent(event -> playthrough.add(event, together));
    }

    @Override
    public void hover(Part cable, double x, double y) {
        preview.show(menu.clicked(cable), x, y);
    }

    @Override
    public void menu(BoxId box, double screenX, double screenY) {
        menu.show(box, views, screenX, screenY);
    }
}
