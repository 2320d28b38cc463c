package org.quorate.app.files;

import java.io.IOException;
import java.util.Optional;
import org.quorate.designfile.DesignMerge;
import org.quorate.designfile.DesignText;
import org.quorate.designfile.yaml.TreeMerge.Side;
import org.quorate.finding.UnusableFileException;
import org.quorate.model.Design;
import org.quorate.text.Names;

/// What comes of merging the edits of a window with its file. Both parts are empty when there are no edits, or the file is no design.
///
/// @param obstacle a sentence that says why the two do not go together
public record MergeTrial(Optional<BothChanges> both, Optional<String> obstacle) {

    static final MergeTrial NOTHING = new MergeTrial(Optional.empty(), Optional.empty());
    private static final int NAMED = 3;

    /// @param base what both began with
    static MergeTrial of(Design base, Opened mine) {
        if (mine.path().isEmpty() || mine.design().equals(base)) {
            return NOTHING;
        }
        try {
            Opened theirs = Opened.read(mine.path().get());
            return of(theirs, new DesignMerge(parsed(DesignText.write(base, mine.comments())), parsed(mine.text()),
                    parsed(theirs.comments().text())));
        } catch (IOException | UnusableFileException unreadable) {
            return NOTHING;
        }
    }

    private static MergeTrial of(Opened theirs, DesignMerge merge) {
        if (!merge.conflicts().isEmpty()) {
            return apart("both versions changed " + Names.listed(merge.conflicts(), NAMED) + ".");
        }
        try {
            return new MergeTrial(Optional.of(new BothChanges(theirs, parsed(merge.text(Side.OURS)))), Optional.empty());
        } catch (UnusableFileException broken) {
            // without its line, which is in a text that nobody sees
            return apart("the merged design would be invalid. " + broken.problems().getFirst().message());
        }
    }

    private static MergeTrial apart(String why) {
        return new MergeTrial(Optional.empty(), Optional.of("Your edits conflict with the file on disk: " + why));
    }

    private static DesignText.Parsed parsed(String text) throws UnusableFileException {
        return DesignText.parse("the design", text);
    }
}
