package org.quorate.app.files;

/// What may become of the open design when files arrive.
enum OpenDesign {
    /// the user has already agreed to close it
    RELEASED,
    REPLACE, REPLACE_OR_MERGE
}
