package org.quorate.app.view.canvas.gesture;

import java.util.ArrayList;
import java.util.List;
import org.quorate.model.Design;
import org.quorate.model.ElementId;

/// Records the edits of a [RandomUser], so that a test can repeat them in a window.
public final class RandomSteps {

    /// The design and the selection after an edit.
    public record Step(Design design, List<ElementId> selected) {
    }

    private RandomSteps() {
    }

    /// Each step changes the design.
    public static List<Step> from(Design start, long seed, int count) {
        Bench bench = Bench.of(start);
        RandomUser user = new RandomUser(seed, bench);
        List<Step> steps = new ArrayList<>();
        while (steps.size() < count) {
            Design before = bench.design();
            user.act();
            if (!bench.design().equals(before)) {
                steps.add(new Step(bench.design(), List.copyOf(bench.model.selection().ids())));
            }
        }
        return steps;
    }
}
