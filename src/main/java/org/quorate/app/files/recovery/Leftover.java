package org.quorate.app.files.recovery;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.quorate.app.files.FileState;
import org.quorate.model.Design;

/// Edits of a program that did not end properly.
///
/// @param id       names its files in the recovery folder
/// @param original the design file; empty: it was never saved
/// @param base     what that file was like when the edits began
/// @param written  when
/// @param changes  the names of the steps since the last save, the oldest first
/// @param text     of the design file when it was read, with its comments and short forms; empty: there was none
/// @param saved    the design that was last saved, as text; empty: it is that of `text`, or not known
public record Leftover(String id, Optional<Path> original, Optional<FileState> base, Instant written, List<String> changes, Design design,
                       String text, String saved) {

    public Leftover {
        changes = List.copyOf(changes);
    }

    /// What the user calls the design.
    public String name() {
        return original.map(file -> file.getFileName().toString()).orElse("an unsaved design");
    }

    /// The same where one of later edits has just been spoken of.
    String nameAfter(Leftover later) {
        return !name().equals(later.name()) ? name()
                : original.map(file -> original.equals(later.original) ? "earlier changes to " + name() : file.toString())
                        .orElse("another unsaved design");
    }
}
