package org.quorate.app;

import java.time.Duration;
import java.util.List;
import org.quorate.analysis.Facts;
import org.quorate.app.canvas.state.Picture;
import org.quorate.app.control.Repeating;
import org.quorate.app.quorum.QuorumLine;
import org.quorate.app.task.Newest;
import org.quorate.drawing.BundledFonts;
import org.quorate.drawing.Drawing;
import org.quorate.drawing.LinkSet;
import org.quorate.drawing.Scene;
import org.quorate.drawing.TextMeasure;
import org.quorate.drawing.View;
import org.quorate.finding.Finding;
import org.quorate.model.Design;
import org.quorate.rules.Checker;

/// Places, checks and draws the first design of some size a few more times in the background, so that Java has compiled that code by the
/// first edit. A small design is quick enough without, and a large one has it compiled in one go.
final class WarmUp {

    private static final int ROUNDS = 12;
    private static final int FEWEST_ELEMENTS = 100;
    private static final int MOST_ELEMENTS = 1000;
    /// each has a drawing of its own
    private static final List<Double> ZOOMS = List.of(0.3, 0.5, 1.0);

    private final Workspace work;
    private final Newest background;
    private final Repeating rounds = new Repeating(Duration.ofMillis(300), this::round);
    private final TextMeasure measure = new BundledFonts();
    private int left = ROUNDS;

    /// It begins by itself, when such a design has been checked.
    static WarmUp of(Workspace work) {
        return new WarmUp(work);
    }

    private WarmUp(Workspace work) {
        this.work = work;
        background = new Newest(work.tasks());
        work.check().listen(() -> {
            if (left > 0 && work.seen().get() && !work.check().isStale() && isOfSomeSize(work.session().design())) {
                rounds.start();
            }
        });
    }

    boolean isRunning() {
        return rounds.isOn() || background.isBusy();
    }

    private void round() {
        Design design = work.session().design();
        if (!work.check().isStale() && !background.isBusy() && isOfSomeSize(design)) {
            Checker checker = work.checker().apply(design);
            background.run(() -> rehearse(design, checker), _ -> {
            });
        }
        if (--left == 0) {
            rounds.stop();
        }
    }

    private QuorumLine rehearse(Design design, Checker checker) {
        Facts facts = Facts.of(design.topology());
        List<Finding> findings = checker.check(design, facts).findings();
        Drawing drawing = new Drawing(new Scene(design, facts, Picture.of(design, facts).arrangement(), findings), measure);
        ZOOMS.forEach(zoom -> drawing.list(View.at(zoom), LinkSet.NONE));
        return QuorumLine.of(facts);
    }

    private static boolean isOfSomeSize(Design design) {
        int size = design.topology().elements().size();
        return size >= FEWEST_ELEMENTS && size <= MOST_ELEMENTS;
    }
}
