package org.quorate.drawing.scene;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.drawing.shape.BundledFonts;
import org.quorate.drawing.shape.Pen;
import org.quorate.drawing.shape.Shape;
import org.quorate.drawing.shape.View;
import org.quorate.layout.Rect;

class FeedLetterTest {

    private static List<Shape> drawn(FeedLetter letter) {
        Pen pen = new Pen(View.at(1), new BundledFonts(), new Rect(0, 0, 40, 20));
        letter.draw(0, 0, 16, 15, pen);
        return pen.shapes();
    }

    @Test
    void feedsDifferWithoutColour() {
        assertThat(drawn(new FeedLetter("A"))).hasExactlyElementsOfTypes(Shape.Fill.class, Shape.Text.class);
        assertThat(drawn(new FeedLetter("B"))).hasExactlyElementsOfTypes(Shape.Frame.class, Shape.Text.class);
        assertThat(LinkKind.POWER_A.dash()).isNotEqualTo(LinkKind.POWER_B.dash());
    }

    @Test
    void anUnknownFeedDoesNotLookLikeFeedA() {
        assertThat(FeedLetter.of(Optional.empty())).isEqualTo(FeedLetter.UNKNOWN).matches(letter -> !letter.isFilled());
    }
}
