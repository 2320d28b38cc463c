package org.quorate.drawing;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.layout.Arrangement;
import org.quorate.layout.Cabling;
import org.quorate.layout.cables.CableLine;
import org.quorate.layout.cables.CableRouter;

/// Routes the cables of an arrangement once, when they are first needed.
final class RoutedCables implements Supplier<List<CableLine>> {

    private final Arrangement arrangement;
    private @Nullable List<CableLine> lines;

    RoutedCables(Arrangement arrangement) {
        this.arrangement = arrangement;
    }

    @Override
    public synchronized List<CableLine> get() {
        if (lines == null) {
            lines = CableRouter.route(List.copyOf(arrangement.boxes()), Cabling.TRACK);
        }
        return lines;
    }
}
