package org.quorate.advice;

import java.util.List;
import java.util.stream.Stream;

/// Says that no simulated change cures a weakness.
///
/// @param reasons for each cause, its kind of cure or what the owner must decide
public record NoAdvice(Weakness weakness, List<String> reasons) implements Proposal {

    public static final String HEADING = "Quorate found no change that cures this.";

    @Override
    public List<Line> lines() {
        return Stream.concat(Stream.of(new Line(Role.CHANGE, HEADING)), reasons.stream().map(text -> new Line(Role.DETAIL, text))).toList();
    }
}
