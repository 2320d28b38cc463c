package org.quorate.advice.cure;

import java.util.List;

/// Manual work that a cure needs, and that no comparison of designs can tell.
///
/// @param text    an imperative
/// @param objects the names of the objects without which the work is needless, if a plan can buy them
public record Note(String text, List<String> objects) {}
