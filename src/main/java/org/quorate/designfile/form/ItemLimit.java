package org.quorate.designfile.form;

import java.util.function.Predicate;

/// Limits the number of elements in some lists of a design, including those that ranges stand for.
///
/// @param lists tests the key of a list
public record ItemLimit(Predicate<String> lists, int most, String message) {}
