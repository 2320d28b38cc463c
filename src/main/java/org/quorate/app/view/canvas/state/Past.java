package org.quorate.app.view.canvas.state;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.quorate.layout.Arrangement;
import org.quorate.layout.PreviousPositions;
import org.quorate.model.Design;

/// The latest designs that were shown, with where everything stood, so that undo brings back the picture as well.
final class Past {

    /// boxes in all arrangements together; some 20 MB
    private static final int MOST = 100_000;

    private final Deque<Shown> shown = new ArrayDeque<>();
    private int boxes;

    record Shown(Design design, Arrangement arrangement, PreviousPositions seats) {

        int size() {
            return arrangement.boxes().size();
        }
    }

    void add(Shown latest) {
        find(latest.design()).ifPresent(old -> {
            shown.removeIf(each -> each == old);
            boxes -= old.size();
        });
        shown.addLast(latest);
        boxes += latest.size();
        while (boxes > MOST && shown.size() > 1) {
            boxes -= shown.removeFirst().size();
        }
    }

    /// The very same design; another one that is equal may have come in another way.
    Optional<Shown> find(Design design) {
        return shown.stream().filter(each -> each.design() == design).findFirst();
    }

    void clear() {
        shown.clear();
        boxes = 0;
    }
}
