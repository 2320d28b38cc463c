package org.quorate.app.mode.whatif;

import java.util.List;
import java.util.Optional;
import org.quorate.analysis.Facts;
import org.quorate.app.mode.whatif.play.DesignEngine;
import org.quorate.app.mode.whatif.play.Playthrough;
import org.quorate.app.task.Newest;
import org.quorate.app.task.Tasks;
import org.quorate.app.view.canvas.CanvasView;
import org.quorate.app.view.canvas.state.Feedback;
import org.quorate.drawing.state.Standings;
import org.quorate.layout.Arrangement;
import org.quorate.simulate.whatif.Outcome;
import org.quorate.simulate.whatif.WhatIf;
import org.quorate.simulate.whatif.event.Event;
import org.quorate.simulate.whatif.state.ClusterCondition;

/// Says below the canvas what a click would do, and shows it on the canvas. Computed in the background; what the pointer has left is dropped.
final class HoverPreview {

    private final Playthrough playthrough;
    private final CanvasView canvas;
    private final Newest newest;
    private Optional<Event> over = Optional.empty();
    private Optional<Preview> shown = Optional.empty();

    HoverPreview(Playthrough playthrough, CanvasView canvas, Tasks tasks) {
        this.playthrough = playthrough;
        this.canvas = canvas;
        newest = new Newest(tasks);
    }

    boolean isBusy() {
        return newest.isBusy();
    }

    /// How everything would stand in a picture; empty when nothing is asked, or not answered yet.
    Optional<Standings> standings(Arrangement arrangement) {
        return shown.filter(preview -> preview.arrangement() == arrangement).flatMap(Preview::standings);
    }

    /// The pointer is over something else; x and y are in world units. The picture of what it was over before stays until the next one is
    /// there: between neighbours, which have much in common, nothing flickers.
    ///
    /// @param event what a click does; empty: nothing
    void show(Optional<Event> event, double x, double y) {
        if (event.equals(over)) {
            return;
        }
        over = event;
        if (event.isEmpty()) {
            newest.forget();
            canvas.model().give(Feedback.NONE);
            draw(Optional.empty());
            return;
        }
        DesignEngine engine = playthrough.engine();
        Facts facts = playthrough.facts();
        Optional<ClusterCondition> now = playthrough.condition();
        List<Outcome> past = playthrough.outcomes();
        Arrangement arrangement = canvas.model().picture().arrangement();
        String name = engine.words().phrase(event.get());
        tell(name + ": computing…", x, y);
        newest.run(() -> {
            WhatIf answering = engine.get();
            return Preview.of(facts, answering, past, answering.next(now.orElseGet(answering::running), List.of(event.get())), arrangement);
        }, preview -> {
            tell(name + ": " + preview.sentence(), x, y);
            draw(Optional.of(preview));
        });
    }

    /// What is under the pointer is told anew when it moves.
    void forget() {
        over = Optional.empty();
        newest.forget();
        shown = Optional.empty();
    }

    private void draw(Optional<Preview> next) {
        if (!next.equals(shown)) {
            shown = next;
            canvas.reprobe();
        }
    }

    private void tell(String sentence, double x, double y) {
        canvas.model().give(Feedback.over(new Feedback.Target(Optional.empty(), true, sentence, x, y)));
    }
}
