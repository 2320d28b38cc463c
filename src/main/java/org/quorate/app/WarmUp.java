package org.quorate.app;

import javafx.animation.Animation;
import javafx.animation.KeyFrame;
import javafx.animation.Timeline;
import javafx.util.Duration;
import org.quorate.analysis.Facts;
import org.quorate.app.canvas.state.Picture;
import org.quorate.app.quorum.QuorumLine;
import org.quorate.app.task.Newest;
import org.quorate.model.Design;
import org.quorate.rules.Checker;

/// Places and checks the first design of some size a few more times in the background, so that Java has compiled that code by the first
/// edit. A small design is quick enough without, and a large one has it compiled in one go.
final class WarmUp {

    private static final int ROUNDS = 12;
    private static final int FEWEST_ELEMENTS = 100;
    private static final int MOST_ELEMENTS = 1000;

    private final Timeline rounds;
    private boolean begun;

    /// It begins by itself, when such a design has been checked.
    static WarmUp of(Workspace work) {
        return new WarmUp(work);
    }

    private WarmUp(Workspace work) {
        Newest background = new Newest(work.tasks());
        rounds = new Timeline(new KeyFrame(Duration.millis(300), _ -> {
            Design design = work.session().design();
            if (!work.check().isStale() && !background.isBusy() && isOfSomeSize(design)) {
                Checker checker = work.checker().apply(design);
                background.run(() -> {
                    Facts facts = Facts.of(design.topology());
                    Picture.of(design, facts);
                    checker.check(design, facts);
                    return QuorumLine.of(facts);
                }, _ -> {
                });
            }
        }));
        rounds.setCycleCount(ROUNDS);
        work.check().listen(() -> {
            if (!begun && work.seen().get() && !work.check().isStale() && isOfSomeSize(work.session().design())) {
                begun = true;
                rounds.play();
            }
        });
    }

    boolean isRunning() {
        return rounds.getStatus() == Animation.Status.RUNNING;
    }

    private static boolean isOfSomeSize(Design design) {
        int size = design.topology().elements().size();
        return size >= FEWEST_ELEMENTS && size <= MOST_ELEMENTS;
    }
}
