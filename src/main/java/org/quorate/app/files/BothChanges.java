package org.quorate.app.files;

import java.io.IOException;
import java.util.Optional;
import org.quorate.designfile.DesignMerge;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.TreeMerge.Side;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;

/// The edits of a window together with those that somebody else has made in its file, as `quorate merge` has them.
///
/// @param theirs the file as it is now
public record BothChanges(Opened theirs, DesignText.Parsed merged) {

    /// @param base what both began with
    /// @return empty when the window has no edits, both have changed the same, or the file or both together are no design
    static Optional<BothChanges> of(Design base, Opened mine) {
        if (mine.path().isEmpty() || mine.design().equals(base)) {
            return Optional.empty();
        }
        try {
            Opened theirs = Opened.read(mine.path().get());
            DesignMerge merge = new DesignMerge(parsed(DesignText.write(base, mine.comments())), parsed(mine.text()),
                    parsed(theirs.comments().text()));
            return merge.conflicts().isEmpty() ? Optional.of(new BothChanges(theirs, parsed(merge.text(Side.OURS)))) : Optional.empty();
        } catch (IOException | UnusableFileException apart) {
            return Optional.empty();
        }
    }

    private static DesignText.Parsed parsed(String text) throws UnusableFileException {
        return DesignText.parse("the design", text);
    }
}
