package org.quorate.cli.output;

import org.quorate.simulate.StartState;
import org.quorate.simulate.found.FoundState;

/// Prints what is wrong in the status of a CIB.
final class FoundText {

    private FoundText() {
    }

    static void printHeadline(FoundState found, TextOutput out) {
        out.line(found.hasFailure() ? Style.BAD : Style.PLAIN, StartState.AS_FOUND + ": " + found.headline());
    }
}
