package org.quorate.app.edit;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.compose.copying.Copying;
import org.quorate.model.Design;
import org.quorate.model.ElementId;
import org.quorate.model.edit.Reinstatement;

/// Elements that were taken out of a design to be pasted.
record Cut(List<ElementId> ids, Design before, Design after) {

    /// As a copy, where one of its names has been given to something else.
    Design putBack(Design now) {
        return Reinstatement.of(before, after, now)
                .or(() -> Copying.paste(now, Copying.clip(before, ids)).map(copy -> copy.edit().apply(now))).orElse(now);
    }

    /// What has been back since and is missing again was deleted.
    ///
    /// @param wayBack the present design and those before it
    boolean waits(Stream<Design> wayBack) {
        return wayBack.takeWhile(design -> design.topology() != after.topology())
                .noneMatch(design -> ids.stream().anyMatch(design.topology().elements()::contains));
    }

    String what() {
        return Deletion.of(before, ids).what();
    }
}
