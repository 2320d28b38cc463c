package org.quorate.importing;

/// Selects how an import treats the lines that it does not understand.
enum UnreadLines {
    REFUSED,
    /// They are skipped, and what they may have changed is unknown.
    UNKNOWN_EFFECT,
    /// They are skipped, and assumed to change nothing.
    NO_EFFECT
}
