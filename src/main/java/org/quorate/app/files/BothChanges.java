package org.quorate.app.files;

import org.quorate.designfile.DesignText;

/// The edits of a window together with those that somebody else has made in its file, as `quorate merge` has them.
///
/// @param theirs the file as it is now
public record BothChanges(Opened theirs, DesignText.Parsed merged) {
}
