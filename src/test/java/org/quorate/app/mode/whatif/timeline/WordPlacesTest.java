package org.quorate.app.mode.whatif.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.app.mode.whatif.timeline.WordPlaces.Place;
import org.quorate.app.mode.whatif.timeline.WordPlaces.Side;
import org.quorate.app.mode.whatif.timeline.WordPlaces.Span;

class WordPlacesTest {

    private static Span bar(double from, double to, double word) {
        return new Span(from, to, word, false);
    }

    private static Span routine(double at, double word) {
        return new Span(at, at + 2, word, true);
    }

    static Stream<Arguments> cases() {
        return Stream.of(
                Arguments.of("in the bar", List.of(bar(0, 100, 80)), List.of("IN")),
                Arguments.of("right of it", List.of(bar(0, 20, 80)), List.of("BESIDE")),
                Arguments.of("below, where other bars follow", List.of(bar(0, 20, 80), bar(20, 30, 50), bar(30, 45, 30)), List.of("BELOW", "BELOW", "BESIDE")),
                Arguments.of("left of a short bar before a long one", List.of(bar(100, 120, 80), bar(120, 220, 50)), List.of("BESIDE", "IN")),
                Arguments.of("not behind a bar that comes later", List.of(bar(0, 20, 80), bar(60, 200, 50)), List.of("BELOW", "IN")),
                Arguments.of("left of the last one", List.of(bar(350, 395, 80)), List.of("BESIDE")),
                Arguments.of("a routine step adds no line", List.of(bar(0, 100, 80), routine(100, 40), bar(102, 200, 50)), List.of("IN", "NOWHERE", "IN")),
                Arguments.of("nowhere without room", List.of(bar(40, 360, 500)), List.of("NOWHERE")),
                Arguments.of("no bars", List.of(), List.of()));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("cases")
    void wordsStandWhereThereIsRoom(String what, List<Span> bars, List<String> sides) {
        assertThat(WordPlaces.of(bars, 400)).extracting(place -> place.side().name()).containsExactlyElementsOf(sides);
    }

    @Test
    void eachLabelIsAtItsTimeAndCoversNothing() {
        Random random = new Random(1);
        for (int round = 0; round < 500; round++) {
            List<Span> bars = random.ints(6, 0, 380).sorted()
                    .mapToObj(from -> new Span(from, Math.min(400, from + 2 + random.nextInt(90)), 20 + random.nextInt(120), random.nextInt(4) == 0)).toList();
            List<Place> places = WordPlaces.of(bars, 400);
            for (int i = 0; i < bars.size(); i++) {
                if (places.get(i).side() != Side.NOWHERE) {
                    assertPlaced(i, bars, places);
                }
            }
        }
    }

    private static void assertPlaced(int index, List<Span> bars, List<Place> places) {
        Place place = places.get(index);
        double end = place.x() + bars.get(index).word();
        assertThat(place.x()).isNotNegative().isLessThanOrEqualTo(bars.get(index).to() + 5);
        assertThat(end).isBetween(bars.get(index).from() - 5, 400.0);
        for (int i = 0; i < bars.size(); i++) {
            Place other = places.get(i);
            if (i != index) {
                assertThat(place.line() > 0 || end <= bars.get(i).from() || place.x() >= bars.get(i).to()).as("bar %d of %s", i, bars).isTrue();
                assertThat(other.side() == Side.NOWHERE || other.line() != place.line() || end <= other.x() || place.x() >= other.x() + bars.get(i).word())
                        .as("label %d of %s", i, bars).isTrue();
            }
        }
    }
}
