package org.quorate.cli;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import org.quorate.designfile.RecoveryNote;
import org.quorate.profile.Places;

/// What the window's recovery files have of a design whose file is gone.
final class Unsaved {

    private Unsaved() {
    }

    /// @return a sentence with a space before it, or nothing
    static String hint(Places places, String file) {
        try {
            Optional<Path> gone = Optional.of(Path.of(file).toAbsolutePath().normalize());
            return RecoveryNote.in(places.recovery()).stream().anyMatch(note -> note.original().map(Path::normalize).equals(gone))
                    ? " A recovery file contains this design. "
                            + "To restore it, close any window that shows it and run quorate without arguments."
                    : "";
        } catch (InvalidPathException none) {
            return "";
        }
    }
}
