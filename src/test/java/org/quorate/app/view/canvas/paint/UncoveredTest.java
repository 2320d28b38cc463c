package org.quorate.app.view.canvas.paint;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.layout.Rect;

class UncoveredTest {

    @Test
    void eachPixelOfTheGroundIsInOnePartOrUnderACover() {
        Random random = new Random(1);
        Rect ground = new Rect(5, 5, 30, 20);
        for (int round = 0; round < 50; round++) {
            List<Rect> covers = Stream.generate(() -> new Rect(random.nextInt(35), random.nextInt(25), 1 + random.nextInt(15),
                    1 + random.nextInt(15))).limit(round % 9).toList();
            List<Rect> parts = Uncovered.parts(ground, covers);
            for (int pixel = 0; pixel < 40 * 30; pixel++) {
                int x = pixel % 40;
                int y = pixel / 40;
                boolean seen = ground.contains(x, y) && covers.stream().noneMatch(cover -> cover.contains(x, y));
                assertThat(parts.stream().filter(part -> part.contains(x, y)).count()).isEqualTo(seen ? 1 : 0);
            }
        }
    }
}
