package org.quorate.app.mode.whatif.timeline;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Places the labels of a lane, each at the time of its bar: in the bar, directly beside it, or else below it on a further line.
/// Labels are never cut and never overlap. One without room is left out.
final class WordPlaces {

    static final int MOST_LINES = 3;
    private static final double PADDING = 5;
    private static final double GAP = 8;

    private final List<Span> bars;
    private final double width;
    private final List<Place> places;

    private WordPlaces(List<Span> bars, double width) {
        this.bars = bars;
        this.width = width;
        places = new ArrayList<>(Collections.nCopies(bars.size(), Place.NOWHERE));
    }

    /// A bar in pixels.
    ///
    /// @param word      the width of its label
    /// @param isRoutine whether its label takes only the room that the others leave, and adds no line
    record Span(double from, double to, double word, boolean isRoutine) {
    }

    enum Side { IN, BESIDE, BELOW, NOWHERE }

    /// @param x    where the label begins
    /// @param line 0 is that of the bars
    record Place(Side side, double x, int line) {

        private static final Place NOWHERE = new Place(Side.NOWHERE, 0, 0);
    }

    /// @param bars  from left to right
    /// @param width of the lane
    /// @return as many places
    static List<Place> of(List<Span> bars, double width) {
        WordPlaces words = new WordPlaces(bars, width);
        for (boolean routine : List.of(false, true)) {
            int lines = routine ? lines(words.places) : MOST_LINES;
            for (int i = 0; i < bars.size(); i++) {
                if (bars.get(i).isRoutine() == routine) {
                    words.place(i, lines);
                }
            }
        }
        return List.copyOf(words.places);
    }

    static int lines(List<Place> places) {
        return places.stream().mapToInt(Place::line).max().orElse(0) + 1;
    }

    private void place(int index, int lines) {
        Span bar = bars.get(index);
        List<Place> choices = new ArrayList<>();
        if (bar.word() + 2 * PADDING <= bar.to() - bar.from()) {
            choices.add(new Place(Side.IN, bar.from() + PADDING, 0));
        }
        choices.add(new Place(Side.BESIDE, bar.to() + PADDING, 0));
        choices.add(new Place(Side.BESIDE, bar.from() - PADDING - bar.word(), 0));
        for (int line = 1; line < lines; line++) {
            choices.add(new Place(Side.BELOW, bar.from(), line));
            choices.add(new Place(Side.BELOW, bar.to() - bar.word(), line));
        }
        choices.stream().filter(choice -> isFree(index, choice)).findFirst().ifPresent(choice -> places.set(index, choice));
    }

    private boolean isFree(int index, Place place) {
        double end = place.x() + bars.get(index).word();
        if (place.x() < 0 || end > width) {
            return false;
        }
        for (int i = 0; i < bars.size(); i++) {
            Span other = bars.get(i);
            Place taken = places.get(i);
            boolean meetsBar = i != index && place.line() == 0 && place.x() < other.to() && end > other.from();
            boolean meetsLabel = taken.side() != Side.NOWHERE && taken.line() == place.line()
                    && place.x() < taken.x() + other.word() + GAP && end + GAP > taken.x();
            if (meetsBar || meetsLabel) {
                return false;
            }
        }
        return true;
    }
}
