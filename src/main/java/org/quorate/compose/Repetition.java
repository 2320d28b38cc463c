package org.quorate.compose;

import java.util.function.IntFunction;

/// One way to create as many objects as the user asks for.
///
/// @param title   distinguishes it from the other ways
/// @param verdict the result for a number from 1 to [#MOST]
public record Repetition(String title, IntFunction<Verdict> verdict) {

    public static final int MOST = 999;
}
