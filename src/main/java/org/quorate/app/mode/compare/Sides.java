package org.quorate.app.mode.compare;

/// The titles of the two compared versions, such as the names of their files.
record Sides(String before, String now) {
}
