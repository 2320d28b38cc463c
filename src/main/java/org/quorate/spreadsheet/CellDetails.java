package org.quorate.spreadsheet;

import java.util.EnumSet;
import java.util.Set;

/// The facts about a cell besides the text that it shows.
///
/// @param amount the stored number, without rounding and with the unit that the format shows; empty if the text is to be used
record CellDetails(Set<Mark> marks, String amount) {

    static final CellDetails NONE = new CellDetails(Set.of(), "");

    CellDetails {
        marks = Set.copyOf(marks);
    }

    static CellDetails ofText(String text) {
        return Mark.ofText(text).map(NONE::with).orElse(NONE);
    }

    CellDetails with(Mark mark) {
        Set<Mark> more = EnumSet.of(mark);
        more.addAll(marks);
        return new CellDetails(more, amount);
    }

    /// The facts that matter if the cell holds a size or a count.
    CellDetails asAmount() {
        return marks.contains(Mark.CONVERTED) ? without(Mark.CONVERTED) : this;
    }

    boolean isVoid() {
        return marks.stream().anyMatch(Mark::voidsValue);
    }

    CellDetails without(Mark mark) {
        Set<Mark> fewer = EnumSet.complementOf(EnumSet.of(mark));
        fewer.retainAll(marks);
        return new CellDetails(fewer, amount);
    }
}
