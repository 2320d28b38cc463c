package org.quorate.template;

/// The version of a template's design.
public enum Edition {
    /// The design without goals and the improvements that they need. Lessons start from it, so that their answers and saved
    /// attempts stay valid.
    LESSON,
    CURRENT
}
