package org.quorate.drawing.sketch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.drawing.shape.Font;

class MoveLinesTest {

    private static final Font FONT = Font.text(13, Font.Weight.SEMI_BOLD);

    private static List<String> moves(int count) {
        return IntStream.range(10, 10 + count).mapToObj(number -> "guest" + number + ": node06 → node" + number).toList();
    }

    @Test
    void movesThatFitAreNamedAndNotDivided() {
        assertThat(new MoveLines(moves(3), "Done.").lines(FONT, 420, 2))
                .containsExactly("guest10: node06 → node10 · guest11: node06 → node11", "guest12: node06 → node12 · Done.");
    }

    @Test
    void onlyTheRestIsCounted() {
        assertThat(new MoveLines(moves(40), "Done.").lines(FONT, 420, 2)).hasSize(2).last()
                .isEqualTo("guest12: node06 → node12 · 37 more moves · Done.");
    }

    @Test
    void theFirstMoveIsAlwaysNamed() {
        assertThat(new MoveLines(moves(2), "").lines(FONT, 420, 0)).containsExactly("guest10: node06 → node10 · 1 more move");
        assertThat(new MoveLines(List.of(), "").lines(FONT, 420, 2)).isEmpty();
    }
}
