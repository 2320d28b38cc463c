package org.quorate.app.palette;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.app.finder.Entry;

/// What can be put into a design by typing: all that is in the palette, and services by the names of their agents.
public final class QuickAdd {

    private QuickAdd() {
    }

    public static List<Entry> entries(PaletteTarget target) {
        return Stream.concat(PaletteLook.commands().values().stream().map(item -> Piece.of(item, target)), Piece.services(target).stream())
                .map(piece -> new Entry(piece.title(), piece.detail(), piece.called(), piece.kind().icon(), piece.insert(),
                        piece.several()))
                .toList();
    }

    /// Services only, for a list in which other entries do not add anything.
    public static Stream<Entry> services(PaletteTarget target) {
        return Piece.services(target).stream().map(piece -> new Entry("Add service " + piece.title(), piece.detail(), piece.called(),
                piece.kind().icon(), piece.insert(), piece.several()));
    }
}
