package org.quorate.app.mode.compare;

import java.util.Optional;
import org.quorate.diff.Survival;
import org.quorate.export.change.ObjectChange;
import org.quorate.export.change.ValueChange;

/// A line of the list of differences.
sealed interface Line {

    /// The group that it stands in.
    String group();

    /// Begins a group.
    ///
    /// @param icon  its literal
    /// @param style that gives the icon its colour
    /// @param open  whether what follows is shown
    record Heading(String group, String text, String icon, String style, boolean open) implements Line {
    }

    /// What was so, or is so.
    ///
    /// @param when  `before`, `now`; empty: neither
    /// @param style of the text
    record Said(String group, String when, String text, String style) implements Line {
    }

    /// A difference, or one of its values.
    ///
    /// @param value empty: nothing more is to be said
    /// @param first whether it names the object
    /// @param at    its line in the design's file, where these are listed
    record Changed(String group, ObjectChange change, Optional<ValueChange> value, boolean first, Optional<Integer> at) implements Line {
    }

    /// How many single failures do a kind of harm, before and now.
    record Tried(String group, Survival survival) implements Line {
    }
}
