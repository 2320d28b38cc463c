package org.quorate.template;

/// The version of a template's design.
public enum Edition {
    /// The design of version 0.2.0, without goals. Lessons start from it, so that their answers and saved attempts stay valid.
    LESSON,
    CURRENT
}
